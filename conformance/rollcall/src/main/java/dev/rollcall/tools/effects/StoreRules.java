package dev.rollcall.tools.effects;

import dev.rollcall.MembershipChange;
import dev.rollcall.NodeState;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.protocol.schema.ChangeLog;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.tools.effects.StoreDiff.Entry;
import dev.rollcall.tools.effects.StoreDiff.EntryChange;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks a step's writes to unmodelled data, such as commit receipts and the counters that trigger watches. The runtime
 * needs this data, but a comparison with the specification would not reveal that it is missing.
 */
final class StoreRules {
  /** Rule: a step must not change unrelated data, and must leave cleanup to the runtime. */
  static final String KEPT = "OtherDataIsKept";
  /** Rule: a step must make all required bookkeeping writes, such as a commit receipt or a change log entry. */
  static final String COMPLETE = "WritesAreComplete";
  /**
   * Rule: a step must write only declared kinds of key, because {@code EffectMutants} and the {@code doctor} command
   * handle no others.
   */
  static final String DECLARED = "KeysAreDeclared";

  private static final Set<KeyKind> NEED_RECEIPT = Set.of(Kinds.NODE, Kinds.PRIMARY, Kinds.SUSPICION);
  /** The kinds that no step may delete. The state comparison checks the deletion of modelled data. */
  private static final Set<KeyKind> PERMANENT = Set.of(Kinds.FORMAT, Kinds.RECEIPT, Kinds.AVAILABILITY, Kinds.REQUIRED,
      Kinds.VIEW_NUMBER, Kinds.PRIMARY, Kinds.INCARNATION, Kinds.HOST, Kinds.ARRIVED, Kinds.VACATED, Kinds.EPOCH_FLOOR,
      Kinds.VACANCIES, Kinds.GROUP_VACANCIES, Kinds.WAITER, Kinds.WAKEUP, Kinds.WOKEN, Kinds.JOURNAL,
      Kinds.STRATEGY, Kinds.PROBER, Kinds.DEPARTURE);

  private final SimulatedCluster cluster;
  private final Registry registry;
  private final String action;
  private final List<Entry> entries;
  private final List<InvariantViolation> violations = new ArrayList<>(0);

  private StoreRules(SimulatedCluster cluster, String action, List<Entry> entries) {
    this.cluster = cluster;
    this.registry = cluster.registry();
    this.action = action;
    this.entries = entries;
  }

  /** Returns the rules that the cluster's last step violated. */
  static List<InvariantViolation> violatedBy(SimulatedCluster cluster, String action, List<Entry> entries) {
    StoreRules rules = new StoreRules(cluster, action, entries);
    entries.stream().filter(entry -> entry.stored() == null)
        .forEach(entry -> rules.addViolation(DECLARED, entry, "which has no kind: declare one in Kinds"));
    if (!rules.violations.isEmpty()) {
      return rules.violations;
    }
    for (Entry entry : entries) {
      if (entry.change() == EntryChange.NONE) {
        continue;
      }
      if (entry.kind() == Kinds.FAILURES || entry.kind() == Kinds.EVICTION) {
        rules.addViolation(KEPT, entry, "which no action may write");
      } else if (entry.change() == EntryChange.DELETE && !rules.mayDelete(entry)) {
        rules.addViolation(KEPT, entry, "which must stay");
      } else {
        rules.requireCompanions(entry);
      }
    }
    return rules.violations;
  }

  private boolean mayDelete(Entry entry) {
    StoredKey key = entry.stored();
    if (entry.kind() == Kinds.HEARTBEAT) {
      return !registry.state(key.node()).isAlive();
    } else if (entry.kind() == Kinds.CHANGE) {
      return key.viewNumber() <= registry.viewNumber() - ChangeLog.MAX_ENTRIES;
    } else if (entry.kind() == Kinds.ARRIVAL) {
      return action.equals("ActivateActor") || !placements(key).placement(key.actor()).isAt(key.host());
    }
    return !PERMANENT.contains(entry.kind());
  }

  private void requireCompanions(Entry entry) {
    StoredKey key = entry.stored();
    if (entry.kind() == Kinds.PRIMARY) {
      requireReceipt(entry);
    } else if (entry.kind() == Kinds.NODE) {
      requireReceipt(entry);
      require(registry.state(key.node()).isAlive() == registry.heartbeat(key.node()).isPresent(), entry,
          "a node must have a heartbeat exactly while it is alive");
      require(
          entry.change() != EntryChange.INSERT || registry.format() > 0 && isWritten(Kinds.INCARNATION, _ -> true),
          entry, "a joining node must write the format and take a new incarnation");
    } else if (entry.kind() == Kinds.HEARTBEAT) {
      require(cluster.stored().getRange(cluster.keys().suspicions(key.node())).isEmpty(), entry,
          "suspicions of the former heartbeat must be deleted");
    } else if (entry.kind() == Kinds.VIEW_NUMBER) {
      require(cluster.stored().get(cluster.keys().change(registry.viewNumber())) != null, entry,
          "each view must have an entry in the change log");
    } else if (entry.kind() == Kinds.CHANGE) {
      requireKindOfChange(entry);
    } else if (entry.kind() == Kinds.RECEIPT) {
      require(NEED_RECEIPT.stream().anyMatch(kind -> isWritten(kind, _ -> true)), entry,
          "only a step that changes a record, the primary or a suspicion needs a receipt. If the action may safely run "
              + "twice, return true from its isRepeatable(); otherwise add its key to StoreRules.NEED_RECEIPT");
    } else if (entry.kind() == Kinds.ARRIVAL) {
      require(
          entry.change() != EntryChange.INSERT
              || isWritten(Kinds.ARRIVED, counter -> counter.node().equals(key.node())),
          entry, "the node's counter of arrivals must change, or its watch does not fire");
    } else if (entry.kind() == Kinds.PLACEMENT) {
      requireCompanionsOfPlacement(entry);
    }
  }

  /**
   * Checks the kind of a change log entry. Comparing views is not enough: a leave and a failure produce the same view,
   * but are reported differently to applications.
   */
  private void requireKindOfChange(Entry entry) {
    long view = entry.stored().viewNumber();
    if (view == registry.viewNumber()) {
      for (MembershipChange change : registry.changesSince(view - 1)) {
        NodeState state = registry.state(change.node());
        require(change.kind() == kindOfChangeTo(state), entry,
            "it says " + change.kind() + " of " + change.node() + ", which is " + state.specName());
      }
    }
  }

  private static MembershipChange.Kind kindOfChangeTo(NodeState state) {
    if (state.isMember()) {
      return MembershipChange.Kind.JOINED;
    }
    return state == NodeState.FAILED ? MembershipChange.Kind.FAILED : MembershipChange.Kind.LEFT;
  }

  /**
   * Checks that the step wrote a receipt for resolving an unknown commit outcome. SendHeartbeat and FindSilent are
   * exempt, because their stored heartbeats serve as receipts.
   */
  private void requireReceipt(Entry entry) {
    require(isWritten(Kinds.RECEIPT, _ -> true) || action.equals("SendHeartbeat") || action.equals("FindSilent"),
        entry,
        "it must leave a receipt, or an unknown outcome cannot be settled. Return false from its isRepeatable()");
  }

  private void requireCompanionsOfPlacement(Entry entry) {
    StoredKey key = entry.stored();
    if (entry.change() == EntryChange.UPDATE && placements(key).placement(key.actor()).isVacant()) {
      require(placements(key).vacatedBefore(Long.MAX_VALUE, Integer.MAX_VALUE).containsValue(key.actor()), entry,
          "a vacant actor must be listed as vacated, or it is never forgotten");
      require(!entry.isOfElections()
          || isWritten(Kinds.VACANCIES, _ -> true) && isWritten(Kinds.GROUP_VACANCIES, _ -> true), entry,
          "the counters of vacancies must change, or the watches of observers do not fire");
    }
    for (Entry arrival : entries) {
      if (arrival.kind() == Kinds.ARRIVAL && arrival.change() == EntryChange.NONE
          && arrival.isOfElections() == entry.isOfElections() && arrival.stored().actor().equals(key.actor())) {
        addViolation(COMPLETE, entry, "but its arrival at the former host must be deleted");
      }
    }
  }

  private Placements placements(StoredKey key) {
    return new Placements(cluster.stored(), key.keys());
  }

  private boolean isWritten(KeyKind kind, Predicate<StoredKey> which) {
    return entries.stream()
        .anyMatch(entry -> entry.kind() == kind && entry.change() != EntryChange.NONE && which.test(entry.stored()));
  }

  private void require(boolean holds, Entry entry, String rule) {
    if (!holds) {
      addViolation(COMPLETE, entry, "but " + rule);
    }
  }

  private void addViolation(String rule, Entry entry, String why) {
    violations.add(new InvariantViolation(rule, action + " " + entry.describe() + ", " + why));
  }
}
