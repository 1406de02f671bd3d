package dev.rollcall.tools.conflicts;

import dev.rollcall.protocol.schema.EntryKind;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What depends on a kind of key. This decides who may write it, and whether a read of it needs a conflict. */
enum KeyUse {
  /** A specification describes the key, or it is a commit receipt. Only actions may write it. */
  SPECIFIED(Kinds.NODE, Kinds.HEARTBEAT, Kinds.SUSPICION, Kinds.INCARNATION, Kinds.VIEW_NUMBER, Kinds.CHANGE,
      Kinds.PRIMARY, Kinds.PLACEMENT, Kinds.PLACED, Kinds.ARRIVAL, Kinds.EPOCH_FLOOR, Kinds.RECEIPT),

  /**
   * {@code WaitQueue.tla} describes the key, so only a visit to the queue may write it. But it is only advice: the
   * placement alone decides who holds a lock or election.
   */
  QUEUE(Kinds.WAITER, Kinds.WAKEUP),

  /** No specification describes the key, but a step can be wrong if it relies on an outdated value. */
  BOOKKEEPING(Kinds.FORMAT, Kinds.HOST, Kinds.JOURNAL),

  /** The key decides only when a member tries a step, and with which target. An action must not read it. */
  ADVICE(Kinds.FAILURES, Kinds.EVICTION, Kinds.AVAILABILITY, Kinds.REQUIRED, Kinds.ARRIVED, Kinds.VACATED,
      Kinds.VACANCIES, Kinds.GROUP_VACANCIES, Kinds.WOKEN, Kinds.STRATEGY, Kinds.PROBER, Kinds.DEPARTURE);

  @SuppressWarnings("ImmutableEnumChecker") // The set and its kinds are immutable.
  private final Set<KeyKind> listed;

  KeyUse(KeyKind... listed) {
    this.listed = Set.of(listed);
  }

  /** Returns whether a kind has this use. A journaled entry is a variable of the specification, and is not listed. */
  boolean includes(KeyKind kind) {
    return kind instanceof EntryKind<?> entry && entry.isJournaled() ? this == SPECIFIED : listed.contains(kind);
  }

  /** Returns the kinds that have no use, or several. */
  static List<KeyKind> undecided() {
    return Kinds.all().stream().filter(kind -> Stream.of(values()).filter(use -> use.includes(kind)).count() != 1)
        .toList();
  }

  /** Returns the ranges of all keys with this use. */
  List<KeyRange> ranges(Keys keys) {
    List<KeyRange> ranges = new ArrayList<>();
    for (KeyKind kind : Kinds.all()) {
      for (Layer layer : Layer.values()) {
        if (kind.isIn(layer) && includes(kind)) {
          ranges.add(keys.range(kind, layer));
        }
      }
    }
    return ranges;
  }
}
