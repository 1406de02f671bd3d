package dev.rollcall.tools.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replays the witnesses of actors on several stores. */
class ActorTracesTest {
  private static ReplaySuite.Summary replay(SystemUnderTest.Factory factory)
      throws IOException, InterruptedException {
    return new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, false))
        .run(CommittedTraces.sourcesOf("migration"), (traces, steps, failures) -> {});
  }

  @Test
  @Tag("slow")
  void actor_traces_cover_every_action_with_the_same_results_on_the_embedded_and_an_external_store() throws Exception {
    ReplaySuite.Summary embedded = replay(new MigrationFactory());
    ReplaySuite.Summary other = replay(new MigrationFactory().on(MemoryStore::new));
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
    assertThat(replay(new MigrationFactory().on(unsure)).failures()).isEmpty();
  }
}
