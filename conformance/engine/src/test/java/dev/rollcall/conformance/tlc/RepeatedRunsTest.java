package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepeatedRunsTest {
  private static final List<TlcRun> RUNS =
      List.of(
          Specs.lock("Passes"), Specs.lock("Three"), Specs.lock("Symmetric"),
          Specs.lock("SymmetricViolated"), Specs.lock("InvariantViolated"),
          Specs.lock("ActionViolated"), Specs.lock("OnlyTemporalViolated"),
          Specs.lock("TemporalPasses"), Specs.lock("MissingConstant"), Specs.counter("Passes"),
          Specs.counter("RefinementViolated"), Specs.counter("EvaluationError"),
          Specs.counter("LoopViolated"), Specs.run("Undefined", "InitNext"));

  /** All of a result that must not depend on what ran before. */
  private static String essence(CheckResult result) {
    RunStats s = result.stats();
    return result.outcome() + " " + s.generated() + " " + s.distinct() + " " + s.depth() + " "
        + result.coverage();
  }

  /** Tells which copy of TLC a run has used. With a listener that may keep states, a run has a fresh one. */
  private static final class Copy implements TransitionListener {
    volatile ClassLoader loader;

    @Override
    public void onInitial(StateHandle state) {
      loader = state.getClass().getClassLoader();
    }

    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {}
  }

  private static ClassLoader copyUsedBy(TlcRun run) {
    Copy copy = new Copy();
    return Tlc.check(run.withTransitions(copy), result -> copy.loader);
  }

  @Test
  void when_runs_follow_each_other_then_they_share_a_copy_of_tlc() {
    // A copy may be discarded by chance, if a thread of its run is slow to end.
    Set<ClassLoader> copies = new HashSet<>();
    for (int i = 0; i < 4; i++) {
      Stream.of("Symmetric", "InvariantViolated", "OnlyTemporalViolated")
          .forEach(config -> copies.add(copyUsedBy(Specs.lock(config))));
    }
    assertThat(copies).hasSizeLessThan(4);
  }

  /** That of the fingerprint set returns buffers to a static pool, and a later run could then get a null buffer. */
  @Test
  void when_a_run_has_ended_then_no_finalizer_of_it_can_disturb_the_next() throws ClassNotFoundException {
    Class<?> fingerprints = copyUsedBy(Specs.lock("Passes")).loadClass("tlc2.tool.fp.DiskFPSet");

    assertThat(fingerprints.getDeclaredMethods()).extracting(Method::getName).contains("close")
        .doesNotContain("finalize");
  }

  @Test
  void when_a_caller_gives_up_before_its_run_has_begun_then_no_other_run_gets_its_copy() {
    Tlc.check(Specs.lock("Passes"));
    CompletableFuture<Void> mayBegin = new CompletableFuture<>();
    TlcCopy abandoned = TlcCopy.borrow(List.of());
    abandoned.launch(new Thread(new ThreadGroup("slow"), mayBegin::join));
    abandoned.close();
    try (TlcCopy next = TlcCopy.borrow(List.of())) {
      assertThat(next).isNotSameAs(abandoned);
    } finally {
      mayBegin.complete(null);
    }
  }

  @Test
  void when_states_outlive_their_run_then_its_copy_of_tlc_is_not_used_again() {
    Copy kept = new Copy();
    Tlc.check(Specs.lock("Passes").withTransitions(kept));
    assertThat(copyUsedBy(Specs.lock("Passes"))).isNotSameAs(kept.loader);
  }

  @Test
  void when_an_earlier_run_had_the_same_strings_then_a_choice_among_them_is_as_in_a_fresh_copy(@TempDir Path directory)
      throws IOException {
    Path config = Files.writeString(directory.resolve("Choice.cfg"), "INIT Init NEXT Next INVARIANT Never");
    TlcRun run = TlcRun.of(directory, "Choice", config);
    for (String strings : List.of("\"left\", \"right\"", "\"right\", \"left\"")) {
      Files.writeString(directory.resolve("Choice.tla"), """
          ---- MODULE Choice ----
          VARIABLE x
          Init == x = CHOOSE s \\in {%s} : TRUE
          Next == UNCHANGED x
          Never == x # x
          ====""".formatted(strings));
      assertThat(essence(Tlc.check(run))).isEqualTo(essence(Tlc.check(run.withTransitions(new Copy()))));
    }
  }

  @Test
  void when_runs_are_repeated_side_by_side_then_each_gives_what_it_gave_alone() {
    Map<TlcRun, String> alone = new LinkedHashMap<>();
    RUNS.forEach(run -> alone.put(run, essence(Tlc.check(run.withTransitions(new Copy())))));
    Map<TlcRun, CompletableFuture<String>> again = new LinkedHashMap<>();
    RUNS.forEach(run -> again.put(run, CompletableFuture.supplyAsync(() -> essence(Tlc.check(run)))));
    alone.forEach((run, essence) -> assertThat(again.get(run).join()).as("%s", run.configFile()).isEqualTo(essence));
  }
}
