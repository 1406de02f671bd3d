package dev.rollcall.protocol.schema;

import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One committed protocol transaction: the action, its process, and all changes. Immutable.
 *
 * <p>Replaying a cluster's events in order reconstructs the TLA+ variables {@code registry}, {@code viewNumber},
 * {@code term} and {@code primary} after each step. {@code owner} is the incarnation in a node record, and
 * {@code suspicions} holds the votes that {@link Registry#voters} would count. Steps that write nothing have no event:
 * environment steps, adopting a view, and giving up a role locally.
 *
 * <p>{@code docs/formats.md} shows the encoding byte for byte.
 *
 * @param millis the acting node's wall-clock time in milliseconds since 1970, for display and retention. Events are
 *     ordered by key, not by this time
 * @param action the name of the TLA+ action
 * @param incarnationBefore the incarnation of the process before the step; 0 if it had not joined
 * @param incarnation the incarnation of the process after the step; 0 if it has left or given up its incarnation
 * @param changes the changes in write order; at most 255
 */
public record JournalEvent(
    long millis, String action, NodeId node, long incarnationBefore, long incarnation, Optional<NodeId> target,
    List<Change> changes) {
  private static final int VERSION = 1;

  /** The offset of the timestamp. It must never change, because the expiry check reads it in events of any version. */
  private static final int TIME = 1;

  /** @throws IllegalArgumentException if there are too many changes */
  public JournalEvent {
    changes = List.copyOf(changes);
    if (changes.size() > 255) {
      throw new IllegalArgumentException(
          action + " made " + changes.size() + " changes, but an event can hold only 255");
    }
  }

  public Bytes encode() {
    ValueWriter writer = new ValueWriter(VERSION).writeLong(millis).writeText(action).writeText(node.value())
        .writeLong(incarnationBefore).writeLong(incarnation).writeByte(target.isPresent() ? 1 : 0);
    target.ifPresent(t -> writer.writeText(t.value()));
    writer.writeByte(changes.size());
    changes.forEach(change -> ChangeCodec.write(change, writer));
    return writer.toBytes();
  }

  public static JournalEvent decode(Bytes key, Bytes value) {
    return ValueReader.read(key, value, VERSION, JournalEvent::read);
  }

  private static JournalEvent read(ValueReader reader) {
    long millis = reader.readLong();
    String action = reader.readText();
    NodeId node = reader.readNodeId();
    long before = reader.readNumber("the incarnation before", 0);
    long after = reader.readNumber("the incarnation after", 0);
    Optional<NodeId> target = reader.readFlag() ? Optional.of(reader.readNodeId()) : Optional.empty();
    int count = reader.readByte();
    List<Change> changes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      changes.add(ChangeCodec.read(reader));
    }
    return new JournalEvent(millis, action, node, before, after, target, changes);
  }

  /** Returns the timestamp of an encoded event of any version, ignoring the rest; empty if the value is too short. */
  public static OptionalLong millisOf(Bytes value) {
    return value.length() < TIME + Long.BYTES ? OptionalLong.empty() : OptionalLong.of(value.bigEndianLong(TIME));
  }
}
