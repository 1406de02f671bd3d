package dev.rollcall.tools.conflicts;

import static dev.rollcall.tools.mutants.MutantFactory.withStoreWrapper;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import dev.rollcall.tools.migration.MigrationFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Drops each read conflict of each action in turn, in the states of the witness traces. */
class DroppedConflictsTest {
  private static final Keys KEYS = new Keys("replay");

  private final ConflictDropper dropper = new ConflictDropper();
  private final Set<Object> tried = new HashSet<>();
  private final Set<String> reported = new TreeSet<>();

  private void dropEachConflict(String systemName, MembershipFactory factory) throws IOException {
    SystemUnderTest.Factory dropping = withStoreWrapper(factory, dropper::wrap);
    for (Path file : CommittedTraces.of(systemName)) {
      Trace trace = ItfReader.readAll(file);
      try (MembershipSystem system = (MembershipSystem) dropping.start(trace.header(), trace.states().get(0))) {
        for (TraceState state : trace.states().subList(1, trace.states().size())) {
          system.instances().stream().filter(step -> factory.protocolActions().contains(step.action()))
              .forEach(step -> dropEachConflict(system, step, factory.javaClassOf(step.action()).orElseThrow()));
          system.perform(state.action(), state.params());
        }
      }
    }
  }

  private void dropEachConflict(MembershipSystem system, ActionInstance step, String javaClass) {
    Object before = system.snapshot();
    Runnable run = () -> {
      try {
        system.perform(step.action(), step.params());
      } finally {
        system.restore(before);
      }
    };
    Set<KeyRange> conflicts = dropper.conflictsOf(run);
    if (!tried.add(List.of(step.action(), conflicts))) {
      return;
    }
    for (KeyRange conflict : conflicts) {
      // A heartbeat's conflict on its receipt only stands in for one on the primary record.
      if (KEYS.receipts().contains(conflict.begin()) && conflicts.contains(KeyRange.single(KEYS.primary()))) {
        continue;
      }
      assertThatThrownBy(() -> dropper.without(conflict, run), "%s without a conflict on %s", step.step(),
          Keys.describe(conflict.begin())).isInstanceOf(RuleViolation.class)
          .hasMessageContainingAll(ConflictRule.NAME, step.action(), javaClass);
      reported.add(step.action());
    }
  }

  @Test
  void each_read_conflict_of_a_membership_action_is_required() throws IOException {
    MembershipFactory factory = new MembershipFactory();
    dropEachConflict("membership", factory);
    assertThat(factory.protocolActions()).filteredOn(action -> !reported.contains(action))
        .as("the actions that never write").containsExactly("SyncViews");
  }

  @Test
  void each_read_conflict_of_an_action_on_actors_is_required() throws IOException {
    MembershipFactory factory = new MigrationFactory();
    dropEachConflict("migration", factory);
    assertThat(reported).containsExactlyInAnyOrderElementsOf(factory.protocolActions());
  }

  @Test
  void each_read_conflict_of_an_action_on_elections_is_required() throws IOException {
    MembershipFactory factory = new MigrationFactory(ActorActions.OF_ELECTIONS);
    dropEachConflict("elections", factory);
    assertThat(reported).containsExactlyInAnyOrderElementsOf(factory.protocolActions());
  }

  @Test
  void a_replay_reports_a_violated_rule_with_the_action_the_key_and_the_code_that_reads() throws IOException {
    Trace trace = ItfReader.readAll(Path.of("../traces/MemberLeaves.itf.json"));
    Replayer replayer = new Replayer(withStoreWrapper(new MembershipFactory(), dropper::wrap));
    dropper.without(KeyRange.single(KEYS.viewNumber()), () -> assertThat(
        replayer.replay(trace.stream("MemberLeaves"), new ActionCoverage()))
        .isInstanceOfSatisfying(ReplayResult.Diverged.class, diverged -> {
          assertThat(diverged.kind()).isEqualTo(ReplayResult.Kind.INVARIANT_VIOLATED);
          assertThat(diverged.details().violations()).singleElement().asString().contains(ConflictRule.NAME,
              "NodeJoin (dev.rollcall.protocol.NodeJoin) reads cluster/replay/view_number",
              "a concurrent write would go unnoticed", "viewNumber (Registry.java:");
        }));
  }
}
