package dev.rollcall.protocol.schema;

import dev.rollcall.ActorHost;
import dev.rollcall.Placement;
import dev.rollcall.store.Bytes;
import java.util.Optional;

/**
 * The stored placement of an actor. A host fences a write by reading this record in the writing transaction. The record
 * keeps its epoch when the actor loses its host. Immutable.
 *
 * <p>TLA+: {@code epoch} and {@code host}.
 *
 * @param epoch increases by one with each new host; 0 before the first host
 * @param host the process where the actor is placed; empty if the actor has no host
 */
public record PlacementRecord(long epoch, Optional<ActorHost> host) {
  /** The placement before the first activation. */
  public static final PlacementRecord NONE = new PlacementRecord(0, Optional.empty());

  private static final int VERSION = 1;

  public boolean isVacant() {
    return host.isEmpty();
  }

  public boolean isAt(ActorHost process) {
    return host.isPresent() && host.get().equals(process);
  }

  public PlacementRecord placedAt(ActorHost process) {
    return new PlacementRecord(epoch + 1, Optional.of(process));
  }

  /** Returns a copy that is marked as released for migration. The epoch is unchanged. */
  public PlacementRecord released() {
    return new PlacementRecord(epoch, host.map(ActorHost::released));
  }

  public PlacementRecord vacated() {
    return new PlacementRecord(epoch, Optional.empty());
  }

  public Optional<Placement> placement() {
    return host.map(process -> new Placement(process, epoch));
  }

  public Bytes encode() {
    ValueWriter writer = new ValueWriter(VERSION).writeLong(epoch).writeByte(host.isPresent() ? 1 : 0);
    host.ifPresent(process -> writer.writeLong(process.incarnation()).writeText(process.node().value()));
    return writer.toBytes();
  }

  public static PlacementRecord decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, reader -> new PlacementRecord(
        reader.readNumber("its epoch", 1), reader.readFlag() ? Optional.of(readHost(reader)) : Optional.empty()));
  }

  private static ActorHost readHost(ValueReader reader) {
    long incarnation = reader.readNumber("the host's incarnation", 1);
    return new ActorHost(reader.readNodeId(), incarnation);
  }
}
