package dev.rollcall.conformance.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests that each phase of a long run reports progress, and that an interrupt stops the workers. */
class LongRunsTest {
  private static final Path SPEC = Path.of("src/test/resources/door");
  private static final TlcRun DOOR = TlcRun.of(SPEC, "Door", SPEC.resolve("Small.cfg")).withWorkers(1);
  private static final ClosedModel MODEL = ClosedModel.read(DOOR, "Small", Set.of()).orElseThrow();
  private static final ExploreOptions WALKS = ExploreOptions.ALL.withChecks(Set.of(Check.TRANSITION, Check.LIVE_WALK));

  private final List<String> phases = new CopyOnWriteArrayList<>();

  private ProgressListener recording() {
    return new ProgressListener() {
      @Override
      public void onProgress(Progress progress) {}

      @Override
      public void onPhase(String description) {
        phases.add(description);
      }
    };
  }

  @Test
  void an_interrupt_stops_a_worker_in_the_middle_of_a_level() throws InterruptedException {
    Thread caller = Thread.currentThread();
    List<Thread> expansions = new CopyOnWriteArrayList<>();
    TransitionListener interrupting = new TransitionListener() {
      @Override
      public void onInitial(StateHandle state) {}

      @Override
      public void onExpanded(StateHandle state, List<Transition> steps) {
        expansions.add(Thread.currentThread());
        if (expansions.size() == 2) { // The second level has two states.
          caller.interrupt();
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        }
      }
    };

    try (ClosedExplorer explorer =
        new ClosedExplorer(MODEL, Door.factory(), WALKS, ClosedExplorer.Options.DEFAULT, Optional.of(interrupting))) {
      assertThatThrownBy(explorer::explore).hasMessageContaining("interrupted");
    }

    assertThat(Thread.interrupted()).isTrue();
    expansions.get(1).join();
    assertThat(expansions).hasSize(2);
  }

  @Test
  void a_system_that_leaves_its_thread_interrupted_is_explored_to_the_end() {
    ExplorableSystem.Factory door = Door.factory(Door.Flaw.INTERRUPTS_ITSELF);

    Exploration found = Explorer.run(MODEL, door, WALKS, List.of(), ClosedExplorer.Options.DEFAULT);

    assertThat(Thread.interrupted()).as("the live walks ran on this thread").isTrue();
    assertThat(found.passed()).isTrue();
    assertThat(found.performed()).isEqualTo(24);
  }

  @Test
  void live_walks_are_counted() {
    Explorer.run(MODEL, Door.factory(), WALKS, List.of(), ClosedExplorer.Options.DEFAULT.withProgress(recording()));

    assertThat(phases).startsWith("planning live walks").last().asString().matches("live walk (\\d+) of \\1");
  }

  @Test
  void the_search_for_a_shorter_counterexample_is_reported() {
    Explorer.run(DOOR.withProgress(recording()), Door.factory(Door.Flaw.WEARS_OUT), WALKS);

    assertThat(phases).endsWith("searching for a shorter counterexample");
  }

  @Test
  void after_a_liveness_violation_the_search_for_its_property_is_reported() {
    Path specs = Path.of("src/test/resources/tlc");
    TlcRun run = TlcRun.of(specs, "Lock", specs.resolve("LockTemporalViolated.cfg")).withWorkers(1);

    Tlc.check(ModelCheck.upTo(10_000, run.withProgress(recording())));

    assertThat(phases).last().asString().matches("violated, checking \\w+ alone, \\d+ states");
  }
}
