package dev.rollcall.doctor;

import dev.rollcall.ActorHost;
import dev.rollcall.DamagedValueException;
import dev.rollcall.MembershipChange;
import dev.rollcall.NodeState;
import dev.rollcall.doctor.Defect.Kind;
import dev.rollcall.protocol.journal.JournalEntry;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Heartbeat;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.protocol.schema.Suspicion;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks a cluster's stored entries. An entry and its dependencies are read in one transaction. Not thread-safe; scoped
 * to that transaction.
 *
 * <p>Normal operation leaves some stale data, which is not a defect: stale failure votes, receipts and notification
 * counters of departed nodes, actors that await migration, elections with a departed leader, and unused load counters
 * of departed processes.
 */
final class EntryCheck {
  /** The maximum number of actors or elections counted per host. A longer scan might outlast its transaction. */
  private static final int MAX_COUNTED = 200_000;

  private static final int COUNT_BATCH_SIZE = 10_000;

  /**
   * Malformed keys of these kinds are safe to remove. Members scan these key ranges and report every malformed key, so
   * no Rollcall version can use such a key for valid data.
   */
  private static final Set<KeyKind> REMOVABLE_IF_MALFORMED = Set.of(Kinds.HEARTBEAT, Kinds.SUSPICION, Kinds.PLACED,
      Kinds.HOST, Kinds.ARRIVAL, Kinds.AVAILABILITY, Kinds.REQUIRED, Kinds.STRATEGY, Kinds.WAITER, Kinds.WAKEUP);

  private final ReadView reads;
  private final Keys keys;
  private final Registry registry;
  private final Placements actors;
  private final Placements elections;

  EntryCheck(ReadView reads, Keys keys) {
    this.reads = reads;
    this.keys = keys;
    this.registry = new Registry(reads, keys);
    this.actors = new Placements(reads, keys);
    this.elections = new Placements(reads, keys.elections());
  }

  /**
   * Returns the keys to prefetch before checking this entry. The list is a hint: it may omit keys or name absent ones.
   */
  static List<Bytes> related(Keys cluster, KeyValue entry) {
    Optional<StoredKey> stored = StoredKey.of(cluster, entry.key());
    if (stored.isEmpty()) {
      return List.of();
    }
    StoredKey key = stored.get();
    Keys keys = key.keys();
    KeyKind kind = key.kind();
    if (kind == Kinds.NODE) {
      return List.of(keys.incarnation(), keys.format(), keys.viewNumber(), keys.heartbeat(key.node()));
    } else if (kind == Kinds.HEARTBEAT) {
      return List.of(keys.node(key.node()));
    } else if (kind == Kinds.SUSPICION) {
      return List.of(keys.incarnation(), keys.heartbeat(key.node()));
    } else if (kind == Kinds.CHANGE) {
      return List.of(keys.viewNumber(), keys.incarnation());
    } else if (kind == Kinds.PLACED || kind == Kinds.ARRIVAL) {
      return List.of(keys.actors().placement(key.actor()));
    } else if (kind == Kinds.PLACEMENT) {
      return relatedToPlacement(keys, key, entry);
    } else if (kind == Kinds.VACANCIES) {
      return IntStream.range(0, ActorKeys.GROUPS).mapToObj(keys.actors()::vacancies).toList();
    } else if (kind == Kinds.GROUP_VACANCIES) {
      return List.of(keys.actors().vacancies());
    }
    return List.of();
  }

  private static List<Bytes> relatedToPlacement(Keys keys, StoredKey key, KeyValue entry) {
    try {
      return PlacementRecord.decode(entry.key(), entry.value()).host().map(host -> List.of(
          keys.incarnation(), keys.actors().placed(host, key.actor()), keys.actors().host(host)))
          .orElse(List.of());
    } catch (DamagedValueException e) {
      return List.of();
    }
  }

  /** Returns the entry's defects. Also returns a defect for each required key that is missing. */
  List<Defect> defects(KeyValue entry) {
    Optional<StoredKey> stored = StoredKey.of(keys, entry.key());
    if (stored.isEmpty()) {
      return List.of(malformed(entry));
    }
    KeyCheck keyCheck = new KeyCheck(entry, stored.get());
    try {
      keyCheck.run();
    } catch (DamagedValueException e) {
      // Report only damage to this entry. A damaged dependency is reported separately, and this entry cannot be checked
      // until the dependency is repaired.
      if (e.key().equals(entry.key())) {
        keyCheck.unreadable(e);
      }
    }
    return keyCheck.defects;
  }

  private Defect malformed(KeyValue entry) {
    Optional<KeyKind> kind = StoredKey.kindOf(keys, entry.key());
    boolean removable = kind.filter(REMOVABLE_IF_MALFORMED::contains).isPresent();
    return new Defect(Kind.UNKNOWN, entry.key(), Optional.of(entry.value()), "this release writes no such key",
        removable ? Advice.REMOVE : kind.equals(Optional.of(Kinds.NODE)) ? Advice.NO_NODE : Advice.UNKNOWN,
        removable);
  }

  /** Counts the entries of this index; empty if there are too many to count. */
  private OptionalLong count(KeyRange index) {
    KeyRange range = index;
    long count = 0;
    while (true) {
      List<KeyValue> read = reads.getRange(range, COUNT_BATCH_SIZE, false);
      count += read.size();
      if (read.size() < COUNT_BATCH_SIZE) {
        return OptionalLong.of(count);
      } else if (count >= MAX_COUNTED) {
        return OptionalLong.empty();
      }
      range = new KeyRange(read.getLast().key().successor(), range.end());
    }
  }

  /** Checks one entry and collects its defects. */
  private final class KeyCheck {
    private final KeyValue entry;
    private final StoredKey key;
    private final Keys keys;
    private final Placements placements;
    /** The noun used in messages: "actors" or "elections". */
    private final String placed;
    private final List<Defect> defects = new ArrayList<>(1);

    KeyCheck(KeyValue entry, StoredKey key) {
      this.entry = entry;
      this.key = key;
      this.keys = key.keys();
      this.placements = isOfElection() ? elections : actors;
      this.placed = isOfElection() ? "elections" : "actors";
    }

    private boolean isOfElection() {
      return keys.actors().areOfElections();
    }

    private void run() {
      if (key.kind() == Kinds.JOURNAL) {
        JournalEntry.of(keys, entry);
      } else {
        key.kind().check(entry.key(), entry.value());
        checkConsistency(key.kind());
      }
    }

    /** Compares a decodable entry with the entries that it depends on. A kind without any needs no case. */
    private void checkConsistency(KeyKind kind) {
      if (kind == Kinds.FORMAT) {
        registry.format();
      } else if (kind == Kinds.NODE) {
        node(registry.existingRecord(key.node()));
      } else if (kind == Kinds.HEARTBEAT) {
        heartbeat(registry.heartbeat(key.node()).orElseThrow());
      } else if (kind == Kinds.SUSPICION) {
        suspicion(Suspicion.decode(entry.key(), entry.value()));
      } else if (kind == Kinds.VIEW_NUMBER) {
        checkPresent(keys.primary(), "there was a view", Advice.PRIMARY);
      } else if (kind == Kinds.CHANGE) {
        change(ChangeLog.decode(keys, key.viewNumber(), entry));
      } else if (kind == Kinds.PRIMARY) {
        registry.primary().holder().ifPresent(this::holder);
      } else if (kind == Kinds.PLACEMENT) {
        placements.placement(key.actor()).host().ifPresent(this::placedAt);
      } else if (kind == Kinds.PLACED || kind == Kinds.ARRIVAL) {
        index();
      } else if (kind == Kinds.HOST) {
        host(placements.load(key.host()));
      } else if (kind == Kinds.VACANCIES) {
        vacancies(placements.totalVacancies());
      } else if (kind == Kinds.GROUP_VACANCIES) {
        checkPresent(keys.actors().vacancies(), "elections became vacant", Advice.VACANCIES);
      }
    }

    private void node(NodeRecord record) {
      checkAssigned("its incarnation", record.incarnation());
      checkPresent(keys.format(), "there are nodes", Advice.NO_FORMAT);
      if (record.state().isMember()) {
        checkPresent(keys.viewNumber(), "there are members", Advice.VIEW_NUMBER);
      }
      if (record.state().isAlive()) {
        checkPresent(keys.heartbeat(key.node()), key.node() + " is " + record.state().specName(), Advice.HEARTBEAT);
      }
    }

    private void heartbeat(Heartbeat heartbeat) {
      NodeRecord record = registry.record(key.node());
      if (record == null || !record.state().isAlive()) {
        removable(Kind.ORPHANED, key.node() + " is " + registry.state(key.node()).specName()
            + ", and such nodes send no heartbeats");
      } else if (heartbeat.incarnation() != record.incarnation()) {
        report(Kind.INCONSISTENT, "it has incarnation " + heartbeat.incarnation() + ", but the record of "
            + key.node() + " has " + record.incarnation(), Advice.HEARTBEAT);
      }
    }

    private void suspicion(Suspicion suspicion) {
      Optional<Heartbeat> heartbeat = registry.heartbeat(key.node());
      if (key.node().equals(key.voter())) {
        removable(Kind.INCONSISTENT, "a node cannot suspect itself");
      } else if (heartbeat.isEmpty()) {
        removable(Kind.ORPHANED, key.node() + " has no heartbeat that could be suspected");
      } else if (isAhead(suspicion.seen(), heartbeat.get())) {
        removable(Kind.INCONSISTENT, key.voter() + " cannot have seen heartbeat " + suspicion.seen().counter()
            + " of incarnation " + suspicion.seen().incarnation() + ", which " + key.node() + " has not sent");
      } else if (suspicion.voterIncarnation() > registry.incarnation()) {
        removable(Kind.INCONSISTENT, "the voter's incarnation is " + suspicion.voterIncarnation()
            + ", which was never assigned");
      }
    }

    private static boolean isAhead(Heartbeat seen, Heartbeat sent) {
      return seen.incarnation() > sent.incarnation()
          || seen.incarnation() == sent.incarnation() && seen.counter() > sent.counter();
    }

    private void change(MembershipChange change) {
      long current = registry.viewNumber();
      if (current == 0) {
        // The view number is missing, which is reported as a separate defect.
        return;
      }
      if (change.viewNumber() > current) {
        removable(Kind.INCONSISTENT, "the current view has number " + current);
      } else if (change.viewNumber() <= current - ChangeLog.MAX_ENTRIES) {
        removable(Kind.ORPHANED,
            "only the changes to the latest " + ChangeLog.MAX_ENTRIES + " views are kept, and the current one "
                + "has number " + current);
      } else if (change.incarnation() > registry.incarnation()) {
        removable(Kind.INCONSISTENT, "its incarnation is " + change.incarnation() + ", which was never assigned");
      }
    }

    private void holder(PrimaryRecord.Holder holder) {
      NodeRecord record = registry.record(holder.node());
      if (record == null || record.state() != NodeState.ACTIVE || record.incarnation() != holder.incarnation()) {
        report(Kind.INCONSISTENT, "it is held by incarnation " + holder.incarnation() + " of " + holder.node()
            + ", which is not Active", Advice.PRIMARY);
      }
    }

    private void placedAt(ActorHost host) {
      checkAssigned("the incarnation of its host", host.incarnation());
      checkPresent(keys.actors().placed(host, key.actor()), key.actor() + " is placed there",
          isOfElection() ? Advice.INDEX_OF_ELECTIONS : Advice.INDEX);
      checkPresent(keys.actors().host(host), placed + " are placed there", Advice.COUNT);
    }

    private void vacancies(long total) {
      long sum = placements.vacancies().stream().mapToLong(Long::longValue).sum();
      if (total != sum) {
        report(Kind.INCONSISTENT, "it counts " + total + " vacancies, but the counters of all groups add up to " + sum,
            Advice.VACANCIES);
      }
    }

    private void index() {
      if (!placements.placement(key.actor()).isAt(key.host())) {
        removable(Kind.ORPHANED, key.actor() + " is not placed there");
      }
    }

    private void host(long count) {
      checkAssigned("the incarnation of the process", key.host().incarnation());
      OptionalLong counted = count(keys.actors().placed(key.host()));
      if (counted.isEmpty() || counted.getAsLong() == count) {
        return;
      }
      if (isUnused()) {
        removable(Kind.ORPHANED,
            "it counts " + count + " " + placed + " at a process that is gone, and none is placed there");
      } else {
        report(Kind.INCONSISTENT,
            "it counts " + count + " " + placed + ", but " + counted.getAsLong() + " are placed there",
            Advice.COUNT);
      }
    }

    /** Returns whether the host has departed and has no actors. Only then does the primary delete its load counter. */
    private boolean isUnused() {
      return !registry.isActive(key.host()) && count(keys.actors().placed(key.host())).equals(OptionalLong.of(0));
    }

    /** Reports an unassigned incarnation number as a defect, because a new process could get that number later. */
    private void checkAssigned(String what, long incarnation) {
      if (incarnation > registry.incarnation()) {
        report(Kind.INCONSISTENT, what + " is " + incarnation + ", but the last one assigned is "
            + registry.incarnation() + " (key " + Keys.describe(keys.incarnation()) + ")",
            Advice.INCARNATION);
      }
    }

    private void checkPresent(Bytes needed, String because, String advice) {
      if (reads.get(needed) == null) {
        defects.add(new Defect(
            Kind.INCONSISTENT, needed, Optional.empty(), "it is missing, although " + because, advice, false));
      }
    }

    private void unreadable(DamagedValueException cause) {
      String problem = cause.problem();
      if (Damage.isOfNewerRelease(cause)) {
        report(Kind.UNKNOWN, problem, Advice.NEWER_RELEASE);
      } else if (isRemovableIfDamaged()) {
        removable(Kind.DAMAGED, problem);
      } else {
        report(Kind.DAMAGED, problem, Advice.ofDamaged(key));
      }
    }

    private boolean isRemovableIfDamaged() {
      try {
        return key.kind().repair().isRemoval()
            || key.kind() == Kinds.HEARTBEAT && !registry.state(key.node()).isAlive()
            || key.kind() == Kinds.HOST && isUnused();
      } catch (DamagedValueException e) {
        return false;
      }
    }

    private void removable(Kind kind, String problem) {
      defects.add(new Defect(kind, entry.key(), Optional.of(entry.value()), problem, Advice.REMOVE, true));
    }

    private void report(Kind kind, String problem, String advice) {
      defects.add(new Defect(kind, entry.key(), Optional.of(entry.value()), problem, advice, false));
    }
  }
}
