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
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.ProductionMutants;
import dev.rollcall.tools.membership.SharedStore;
import dev.rollcall.tools.migration.MigrationFactory;
import dev.rollcall.tools.migration.MigrationMutants;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What production does when one of its guards is missing, seen from the journal that it leaves. */
class JournalMutantsTest {
  private enum Found { NOTHING_DONE, ACCEPTED, REJECTED }

  /** Starts production, or a mutant of it, as a trace begins. */
  private interface Start extends BiFunction<Trace, SharedStore, ExplorableSystem> {}

  /**
   * Guards whose loss no journal shows, besides every guard of the lease: it tells neither what clocks say, who reaches
   * whom, nor whose settings or memory is whose, and the others write nothing on these traces.
   */
  private static final Set<String> UNSEEN = Set.of("ElectPrimary.quorum", "MarkNodeFailed.quorum",
      "MigrateActors.quorum", "NodeJoinComplete.quorum", "NodeRecover.superseded", "SyncViews.owns", "SyncViews.state",
      "NodeJoin.settings", "SendHeartbeat.clone");

  /**
   * Guards without which nothing else is written: another check still refuses, only a process's belief differs, or no
   * trace leads to where the guard matters.
   */
  private static final Set<String> WRITING_NOTHING =
      Set.of("NodeJoinComplete.joining", "NodeLeave.state", "SendHeartbeat.claims", "TakeDueActor.lease");

  /** Until its guard matters, each mutant leaves the same journals as the others. */
  private final Map<List<JournalEvent>, Boolean> rejected = new HashMap<>();

  /** Takes a mutant along all traces, and tries what the specification forbids there until a journal shows it. */
  private Found find(Start mutant, String name, List<Trace> traces, JournalValidator validator) {
    Found found = Found.NOTHING_DONE;
    for (Trace trace : traces) {
      SharedStore store = SharedStore.embedded();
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
      // A second check caught what the guard would have refused, and nothing was written.
      return false;
    }
  }

  private boolean isRejected(SharedStore store, JournalValidator validator) {
    try {
      return rejected.computeIfAbsent(
          TraceJournals.in(store), journal -> !validator.validate(journal.iterator()).isAccepted());
    } catch (DamagedValueException e) {
      // The event itself is out of range.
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
  void the_journal_shows_what_a_missing_guard_lets_pass() {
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
