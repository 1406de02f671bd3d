package dev.rollcall.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import dev.rollcall.tools.CommittedTraces;
import dev.rollcall.tools.migration.MigrationFactory;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the checked-in traces kill all actor protocol mutants, except those that replay cannot detect. */
class MigrationMutantsTest {
  private static ReplaySuite.Summary replay(SystemUnderTest.Factory factory, boolean stopAtFirstFailure)
      throws IOException, InterruptedException {
    return new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, stopAtFirstFailure))
        .run(CommittedTraces.sourcesOf("migration"), (traces, steps, failures) -> {});
  }

  static Stream<Named<SystemUnderTest.Factory>> mutants() {
    return MigrationMutants.all().stream().filter(Implementation.Mutant::replayable)
        .map(mutant -> Named.of(mutant.name(), mutant.variant().factory()));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Tag("slow")
  void the_committed_traces_detect_the_removal_of_each_actor_guard(SystemUnderTest.Factory mutant) throws Exception {
    assertThat(replay(mutant, true).failures()).as("traces that diverge").isNotEmpty();
  }

  @Test
  void actor_traces_cover_every_action_with_the_same_results_on_the_embedded_and_an_external_store() throws Exception {
    ReplaySuite.Summary embedded = replay(new MigrationFactory(), false);
    ReplaySuite.Summary other = replay(new MigrationFactory().on(MemoryStore::new), false);
    assertThat(embedded.refusals()).isPositive();
    assertThat(embedded.coverage().missing(
        ActorActions.STANDARD.all().stream().map(action -> action.name()).toList())).isEmpty();
    assertThat(other.failures()).isEmpty();
    assertThat(other.coverage().counts()).isEqualTo(embedded.coverage().counts());
    assertThat(other.coverage().refusals().counts()).isEqualTo(embedded.coverage().refusals().counts());
  }

  @Test
  void actor_traces_replay_despite_unknown_commit_outcomes() throws Exception {
    Supplier<Store> unsure = () -> new ScriptedStore(
        new MemoryStore(), begun -> begun % 3 == 0 ? Fault.UNKNOWN_COMMITTED : Fault.NONE);
    assertThat(replay(new MigrationFactory().on(unsure), false).failures()).isEmpty();
  }
}
