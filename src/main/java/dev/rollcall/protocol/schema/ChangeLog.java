package dev.rollcall.protocol.schema;

import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipChange;
import dev.rollcall.MembershipChange.Kind;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The log of recent membership changes, which lets a process update its view incrementally. Each transaction that
 * creates a view writes one entry. The log may have gaps: format 1 does not require it, and only the latest
 * {@value #MAX_ENTRIES} entries are retained. On a gap, a process reads all node records instead. Stateless.
 *
 * <p>The journal cannot replace this log, because it is optional and contains every heartbeat.
 */
public final class ChangeLog {
  public static final int MAX_ENTRIES = 1_000;

  private static final int VERSION = 1;

  /** The kinds of change in the order of their stored codes, which start at 1. */
  private static final List<Kind> KINDS = List.of(Kind.JOINED, Kind.LEFT, Kind.FAILED);

  private ChangeLog() {}

  public static Bytes encode(MembershipChange change) {
    ValueWriter writer = new ValueWriter(VERSION).writeByte(KINDS.indexOf(change.kind()) + 1)
        .writeLong(change.incarnation()).writeText(change.node().value());
    return (change.kind() == Kind.JOINED ? writer.writeText(change.address()).writeTags(change.tags()) : writer)
        .toBytes();
  }

  /** Decodes the change log entry for the given view number. */
  public static MembershipChange decode(Keys keys, long viewNumber, KeyValue entry) {
    return decode(entry.key(), entry.value(), viewNumber, keys::shared);
  }

  /** Decodes a value without parsing its key, as the change that led to view 1. */
  static MembershipChange decodeAsFirst(Bytes key, Bytes value) {
    return decode(key, value, 1, node -> node);
  }

  private static MembershipChange decode(Bytes key, Bytes value, long viewNumber, UnaryOperator<NodeId> intern) {
    return ValueReader.read(key, value, VERSION, reader -> {
      int code = reader.readByte();
      if (code < 1 || code > KINDS.size()) {
        throw Damage.of(reader.key(), "its change type is unknown: " + code);
      }
      Kind kind = KINDS.get(code - 1);
      long incarnation = reader.readNumber("its incarnation", 1);
      NodeId node = intern.apply(reader.readNodeId());
      return kind == Kind.JOINED
          ? new MembershipChange(viewNumber, node, kind, incarnation, reader.readText(), reader.readTags())
          : new MembershipChange(viewNumber, node, kind, incarnation);
    });
  }

  /** Lists the keys to prefetch: the current view number, and the membership changes after view {@code from}. */
  public static void declareReads(Keys keys, long from, ReadSet reads) {
    reads.key(keys.viewNumber());
    if (from > 0 && from < Long.MAX_VALUE) {
      reads.range(new KeyRange(keys.change(from + 1), keys.changes().end()), MAX_ENTRIES);
    }
  }

  /**
   * Returns the changes from one view to another, in order, up to the first that is missing or damaged.
   *
   * @param damage called if a change is damaged
   */
  static List<MembershipChange> read(
      ReadView reads, Keys keys, long from, long to, Consumer<DamagedValueException> damage) {
    List<MembershipChange> changes = new ArrayList<>();
    if (from >= to || to - from > MAX_ENTRIES) {
      return changes;
    }
    try {
      for (KeyValue entry : reads.getRange(new KeyRange(keys.change(from + 1), keys.change(to).successor()))) {
        long next = from + 1 + changes.size();
        if (!entry.key().equals(keys.change(next))) {
          break;
        }
        changes.add(decode(keys, next, entry));
      }
    } catch (DamagedValueException e) {
      damage.accept(e);
    }
    return changes;
  }
}
