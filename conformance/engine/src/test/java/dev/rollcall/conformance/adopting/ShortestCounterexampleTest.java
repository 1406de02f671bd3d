package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a shortest counterexample is reported, even if exploration first finds a longer one. */
class ShortestCounterexampleTest {
  @TempDir
  private Path temp;

  /** Counts modulo 20, in steps of one or two. */
  static class Dial {
    /** How often each Dial object has been turned. Static, so that copying a Dial does not copy its count. */
    private static final Map<Dial, Integer> WORN = Collections.synchronizedMap(new WeakHashMap<>());

    private final int breaksAtStep;
    private final int breaksAtPosition;
    private int position;

    Dial(int breaksAtStep, int breaksAtPosition) {
      this.breaksAtStep = breaksAtStep;
      this.breaksAtPosition = breaksAtPosition;
    }

    void one() {
      turn(1);
    }

    void two() {
      turn(2);
    }

    /**
     * Advances the position, but with a deliberate bug that ignores some turns by 1. The bug occurs at one configured
     * position, or at every fourth position after a configured number of turns.
     */
    private void turn(int by) {
      int steps = WORN.merge(this, 1, Integer::sum);
      boolean isLost = by == 1 && (position == breaksAtPosition || (steps >= breaksAtStep && position % 4 == 3));
      position = isLost ? position : (position + by) % 20;
    }

    int position() {
      return position;
    }

    Dial copy() {
      Dial copy = new Dial(breaksAtStep, breaksAtPosition);
      copy.position = position;
      return copy;
    }
  }

  interface Replayed {
    @SpecAction
    void one();

    @SpecAction
    void two();

    @SpecVariable
    int position();
  }

  @SpecState(copy = "copy")
  interface Copied extends Replayed {}

  private TlcRun model() throws IOException {
    Path spec = Files.write(temp.resolve("Dial.tla"), List.of("---- MODULE Dial ----", "EXTENDS Naturals",
        "VARIABLE position", "Init == position = 0", "One == position' = (position + 1) % 20",
        "Two == position' = (position + 2) % 20", "Next == One \\/ Two", "===="));
    return TlcRun.of(spec, Files.writeString(temp.resolve("Dial.cfg"), "INIT Init NEXT Next")).withWorkers(1);
  }

  private static void assertShortest(Exploration found, Check check, int steps) {
    Divergence divergence = found.divergence().orElseThrow();
    assertThat(divergence.check()).isEqualTo(check);
    assertThat(divergence.trace().steps()).isEqualTo(steps);
    assertThat(divergence.text("")).doesNotContain("not known");
  }

  @Test
  void a_correct_class_has_no_counterexample() throws IOException {
    assertThat(Explorer.run(model(), AnnotatedSystem.of(Copied.class, () -> new Dial(1000, -1)), ExploreOptions.ALL)
        .passed()).isTrue();
  }

  @Test
  void a_counterexample_from_a_long_walk_is_shortened_even_if_it_has_no_loops_to_remove() throws IOException {
    assertShortest(Explorer.run(model(), AnnotatedSystem.of(Copied.class, () -> new Dial(6, -1)), ExploreOptions.ALL),
        Check.LIVE_WALK, 6);
  }

  @Test
  void the_counterexample_is_shortest_even_if_the_bug_depends_on_the_path_taken_to_a_state() throws IOException {
    // The bug needs at least 6 steps, and occurs at positions 3, 7, 11 and so on. Exploration reaches those positions
    // after 2, 4 and 6 steps, so it first hits the bug at step 7, from position 11.
    assertShortest(Explorer.run(model(), AnnotatedSystem.of(Replayed.class, () -> new Dial(6, -1)), ExploreOptions.ALL),
        Check.TRANSITION, 6);
  }

  @Test
  @Tag("slow")
  void the_report_warns_if_the_search_for_a_shorter_path_was_cut_off() throws IOException {
    Exploration found =
        Explorer.run(model(), AnnotatedSystem.of(Copied.class, () -> new Dial(22, -1)), ExploreOptions.ALL);

    assertThat(found.divergence().orElseThrow().text("")).contains("not known to be a shortest one: the search");
  }

  @Test
  void a_counterexample_from_several_workers_is_shortened() throws IOException {
    assertShortest(Explorer.run(model().withWorkers(2), AnnotatedSystem.of(Copied.class, () -> new Dial(1000, 14)),
        ExploreOptions.ALL), Check.TRANSITION, 8);
  }

  @Test
  @Tag("slow")
  void the_report_warns_that_a_parallel_search_may_miss_the_shortest_path() throws IOException {
    Exploration found = Explorer.run(model().withWorkers(2), "Dial",
        AnnotatedSystem.of(Copied.class, () -> new Dial(1000, 14)), ExploreOptions.ALL, List.of());

    assertThat(found.divergence().orElseThrow().text("")).contains("not known to be a shortest one");
  }

  /** A faulty implementation of the Ladder spec: its Climb action never gets past rung 4. */
  static class Ladder {
    private int rung;

    void climb() {
      rung = Math.min(rung + 1, 4);
    }

    void leap() {
      rung = rung == 0 ? 7 : 4;
    }

    int rung() {
      return rung;
    }

    Ladder copy() {
      Ladder copy = new Ladder();
      copy.rung = rung;
      return copy;
    }
  }

  @SpecState(copy = "copy")
  interface LadderSpec {
    @SpecAction(environment = true)
    void climb();

    @SpecAction(environment = true)
    void leap();

    @SpecVariable
    int rung();
  }

  @Test
  void the_shortest_counterexample_is_found_even_if_the_class_and_tlc_reach_states_in_different_orders()
      throws IOException {
    // TLC first reaches rung 7 by the action Climb, but the class gets there only by Leap. Rung 7 is therefore explored
    // last, although it is on the shortest path to the bug.
    Path spec = Files.write(temp.resolve("Ladder.tla"), List.of("---- MODULE Ladder ----", "EXTENDS Naturals",
        "VARIABLE rung", "Init == rung = 0", "Climb == rung < 5 /\\ rung' \\in IF rung = 0 THEN {1, 7} ELSE {rung + 1}",
        "Leap == rung \\in {0, 7} /\\ rung' = IF rung = 0 THEN 7 ELSE 4", "Next == Climb \\/ Leap", "===="));
    TlcRun run =
        TlcRun.of(spec, Files.writeString(temp.resolve("Ladder.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE"));
    ExplorableSystem.Factory ladders = AnnotatedSystem.of(LadderSpec.class, Ladder::new);

    Divergence asMet = Explorer.run(run, "Ladder", ladders, ExploreOptions.ALL, List.of()).divergence().orElseThrow();
    assertThat(asMet.trace().steps()).isEqualTo(5);
    assertThat(asMet.text("")).contains("not known to be a shortest one");
    assertShortest(Explorer.run(run, ladders, ExploreOptions.ALL), Check.TRANSITION, 3);
  }
}
