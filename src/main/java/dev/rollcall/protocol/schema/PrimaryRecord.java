package dev.rollcall.protocol.schema;

import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.store.Bytes;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored term and primary. A primary fences a write by reading this record in the writing transaction. Immutable.
 *
 * <p>TLA+: {@code term} and {@code primary}.
 *
 * @param term the term of the latest election; 0 before the first election
 * @param holder the node that was elected in that term; empty if it resigned or is gone
 */
public record PrimaryRecord(long term, Optional<Holder> holder) {
  /** The record before the first election. */
  public static final PrimaryRecord NONE = new PrimaryRecord(0, Optional.empty());

  private static final int VERSION = 1;

  /**
   * The node that is primary.
   *
   * @param electedAt milliseconds since the epoch on the holder's wall clock; for display only
   */
  public record Holder(NodeId node, long incarnation, long electedAt) {}

  public boolean isHeldBy(NodeId node) {
    return holder.isPresent() && holder.get().node().equals(node);
  }

  public boolean isHeldBy(NodeId node, long incarnation, long inTerm) {
    return term == inTerm && isHeldBy(node) && holder.get().incarnation() == incarnation;
  }

  public PrimaryRecord vacated() {
    return new PrimaryRecord(term, Optional.empty());
  }

  public PrimaryRecord elect(Holder next) {
    return new PrimaryRecord(term + 1, Optional.of(next));
  }

  public Optional<PrimaryInfo> info() {
    return holder.map(h -> new PrimaryInfo(h.node(), h.incarnation(), term, Instant.ofEpochMilli(h.electedAt())));
  }

  public Bytes encode() {
    ValueWriter writer = new ValueWriter(VERSION).writeLong(term).writeByte(holder.isPresent() ? 1 : 0);
    holder.ifPresent(h -> writer.writeLong(h.incarnation()).writeLong(h.electedAt()).writeText(h.node().value()));
    return writer.toBytes();
  }

  public static PrimaryRecord decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, reader -> new PrimaryRecord(
        reader.readNumber("its term", 1), reader.readFlag() ? Optional.of(readHolder(reader)) : Optional.empty()));
  }

  private static Holder readHolder(ValueReader reader) {
    long incarnation = reader.readNumber("the holder's incarnation", 1);
    long electedAt = reader.readLong();
    return new Holder(reader.readNodeId(), incarnation, electedAt);
  }
}
