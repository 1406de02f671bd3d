package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.DamagedValueException;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.tools.harness.SharedStore;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.mutants.MigrationMutants;
import dev.rollcall.tools.mutants.ProductionMutants;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Removes each guard from the implementation in turn, and tests whether journal validation detects the removal. */
@Tag("slow")
class JournalMutantsTest {
  private enum Found { NOTHING_DONE, ACCEPTED, REJECTED }

  /** Offers no outdated snapshot. A mutant may throw on one, before it has written the journal that is tested here. */
  private static final class CurrentDataStore extends ForwardingStore {
    CurrentDataStore(Store connection) {
      super(connection);
    }

    @Override
    public Optional<Transaction> beginSpeculative(Duration timeout) {
      return Optional.empty();
    }
  }

  /** Starts the implementation, or a mutant, in the initial state of a trace. */
  private interface Start extends BiFunction<Trace, SharedStore, ExplorableSystem> {}

  /**
   * Journal validation cannot detect the removal of these guards, nor of the lease guards. Most of them check something
   * that no journal records: clocks, reachability, settings or local state. For the rest, removal causes no write on
   * these traces.
   */
  private static final Set<String> UNSEEN = Set.of("ElectPrimary.quorum", "MarkNodeFailed.quorum",
      "MigrateActors.quorum", "NodeJoinComplete.quorum", "NodeRecover.superseded", "SyncViews.owns", "SyncViews.state",
      "NodeJoin.settings", "SendHeartbeat.clone");

  /**
   * Removing one of these guards changes no write to the store. Either another check still refuses the step, or only
   * local state differs, or no trace exercises the guard.
   */
  private static final Set<String> WRITING_NOTHING =
      Set.of("NodeJoinComplete.joining", "NodeLeave.state", "SendHeartbeat.claims", "TakeDueActor.lease");

  /** Caches validation results, because all mutants write identical journals until their missing guard matters. */
  private final Map<List<JournalEvent>, Boolean> rejected = new HashMap<>();

  /**
   * Replays the traces on a mutant until validation rejects the mutant's journal. In each state, also tries the steps
   * that the specification disables.
   */
  private Found find(Start mutant, String name, List<Trace> traces, JournalValidator validator) {
    Found found = Found.NOTHING_DONE;
    for (Trace trace : traces) {
      SharedStore store = SharedStore.embedded();
      store.wrapConnections(CurrentDataStore::new);
      try (ExplorableSystem system = mutant.apply(trace, store)) {
        for (TraceState state : trace.states()) {
          if (state.index() > 0) {
            system.perform(state.action(), state.params());
          }
          Found here = tryForbidden(system, name, state, () -> isRejected(store, validator));
          found = here.compareTo(found) > 0 ? here : found;
          if (found == Found.REJECTED) {
            return found;
          }
        }
        if (isRejected(store, validator)) {
          return Found.REJECTED;
        }
      }
    }
    return found;
  }

  private static Found tryForbidden(
      ExplorableSystem system, String mutant, TraceState state, BooleanSupplier isRejected) {
    Found found = Found.NOTHING_DONE;
    for (ActionInstance step : system.instances()) {
      if (mutant.startsWith(step.action() + ".") && !state.enabled().orElseThrow().contains(step.step())) {
        Object before = system.snapshot();
        if (isPerformed(system, step)) {
          if (isRejected.getAsBoolean()) {
            return Found.REJECTED;
          }
          found = Found.ACCEPTED;
        }
        system.restore(before);
      }
    }
    return found;
  }

  private static boolean isPerformed(ExplorableSystem system, ActionInstance step) {
    try {
      return system.perform(step.action(), step.params()) instanceof StepResult.Performed;
    } catch (RuntimeException e) {
      // The guard is missing, but another check in the implementation stopped the step, so nothing was written.
      return false;
    }
  }

  private boolean isRejected(SharedStore store, JournalValidator validator) {
    try {
      return rejected.computeIfAbsent(
          TraceJournals.in(store), journal -> !validator.validate(journal.iterator()).isAccepted());
    } catch (DamagedValueException e) {
      // The event has an out-of-range value and cannot even be decoded.
      return true;
    }
  }

  private static Start membership(Protocol protocol) {
    return (trace, store) -> new MembershipFactory(protocol, TraceJournals.JOURNAL)
        .starting(trace.header(), trace.states().get(0)).apply(store);
  }

  private static Start migration(ActorActions actions) {
    return (trace, store) -> new MigrationFactory(actions, TraceJournals.JOURNAL)
        .starting(trace.header(), trace.states().get(0)).apply(store);
  }

  private static <T> T validating(Function<JournalValidator, T> body) {
    List<NodeId> nodes = IntStream.rangeClosed(1, 5).mapToObj(i -> NodeId.of("n" + i)).toList();
    return JournalValidator.load(Path.of("../../tla"), nodes, 1, JournalSnapshot.EMPTY, body);
  }

  @Test
  void journal_validation_detects_a_missing_guard_if_the_effect_is_visible_in_the_journal() {
    Map<String, Found> found = validating(validator -> {
      Map<String, Found> all = new TreeMap<>();
      List<Trace> ofMembership = TraceJournals.traces("membership");
      ProductionMutants.protocols().forEach((name, protocol) -> {
        if (!name.startsWith("Settlement.")) {
          all.put(name, find(membership(protocol), name, ofMembership, validator));
        }
      });
      List<Trace> ofActors = TraceJournals.traces("migration");
      MigrationMutants.actions()
          .forEach((name, actions) -> all.put(name, find(migration(actions), name, ofActors, validator)));
      ActorActions ofElections = ActorActions.OF_ELECTIONS;
      ProductionMutants.withoutEachGuard(List.<ActorAction>of(ofElections.action(TakeDueActor.class)))
          .forEach((name, action) -> all.put(
              name, find(migration(ofElections.with(action)), name, TraceJournals.traces("elections"), validator)));
      return all;
    });
    Map<String, Found> expected = new TreeMap<>();
    found.keySet().forEach(mutant -> expected.put(mutant, WRITING_NOTHING.contains(mutant) ? Found.NOTHING_DONE
        : mutant.endsWith(".lease") || UNSEEN.contains(mutant) ? Found.ACCEPTED : Found.REJECTED));
    assertThat(found).isEqualTo(expected).hasSizeGreaterThan(40);
  }
}
