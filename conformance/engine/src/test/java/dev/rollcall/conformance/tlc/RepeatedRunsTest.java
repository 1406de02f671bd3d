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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RepeatedRunsTest {
  private static final List<TlcRun> RUNS =
      List.of(
          Specs.lock("Passes"), Specs.lock("Three"), Specs.lock("Symmetric"),
          Specs.lock("SymmetricViolated"), Specs.lock("InvariantViolated"),
          Specs.lock("ActionViolated"), Specs.lock("OnlyTemporalViolated"),
          Specs.lock("TemporalPasses"), Specs.lock("MissingConstant"), Specs.counter("Passes"),
          Specs.counter("RefinementViolated"), Specs.counter("EvaluationError"),
          Specs.counter("LoopViolated"), Specs.run("Undefined", "InitNext"));

  /** Summarizes the outcome, counts and coverage. Earlier runs must not affect any of them. */
  private static String summary(CheckResult result) {
    RunStats s = result.stats();
    return result.outcome() + " " + s.generated() + " " + s.distinct() + " " + s.depth() + " "
        + result.coverage();
  }

  /**
   * A listener that records a run's class loader. Like any listener, it makes the run load a fresh copy of TLC, because
   * listeners may retain states.
   */
  private static final class LoaderRecorder implements TransitionListener {
    volatile ClassLoader loader;

    @Override
    public void onInitial(StateHandle state) {
      loader = state.getClass().getClassLoader();
    }

    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {}
  }

  private static ClassLoader copyUsedBy(TlcRun run) {
    LoaderRecorder copy = new LoaderRecorder();
    return Tlc.check(run.withTransitions(copy), result -> copy.loader);
  }

  @Test
  void consecutive_runs_reuse_a_loaded_copy_only_of_the_bundled_tlc() {
    // Tolerate a few extra copies of TLC, because a thread that exits late prevents reuse of its copy.
    Set<ClassLoader> copies = new HashSet<>();
    for (int i = 0; i < 4; i++) {
      Stream.of("Symmetric", "InvariantViolated", "OnlyTemporalViolated")
          .forEach(config -> copies.add(copyUsedBy(Specs.lock(config))));
    }
    if (IsolatedLoader.isBundled()) {
      assertThat(copies).hasSizeLessThan(4);
    } else {
      assertThat(copies).as("the static state of another TLC is unknown, and cannot be reset").hasSize(12);
    }
  }

  /** The fingerprint set's finalizer returns buffers to a static pool, which could give a later run a null buffer. */
  @Test
  void finalizers_are_removed_from_tlc_classes() throws ClassNotFoundException {
    Class<?> fingerprints = copyUsedBy(Specs.lock("Passes")).loadClass("tlc2.tool.fp.DiskFPSet");

    assertThat(fingerprints.getDeclaredMethods()).extracting(Method::getName).contains("close")
        .doesNotContain("finalize");
  }

  @Test
  void a_copy_of_tlc_is_not_reused_while_the_thread_of_an_abandoned_run_is_alive() {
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
  void a_copy_of_tlc_is_not_reused_if_a_listener_may_retain_its_states() {
    LoaderRecorder kept = new LoaderRecorder();
    Tlc.check(Specs.lock("Passes").withTransitions(kept));
    assertThat(copyUsedBy(Specs.lock("Passes"))).isNotSameAs(kept.loader);
  }

  @Test
  void strings_interned_by_an_earlier_run_do_not_affect_the_choose_operator(@TempDir Path directory)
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
      assertThat(summary(Tlc.check(run))).isEqualTo(summary(Tlc.check(run.withTransitions(new LoaderRecorder()))));
    }
  }

  @Test
  void concurrent_runs_give_the_same_results_as_isolated_runs() {
    Map<TlcRun, String> alone = new LinkedHashMap<>();
    RUNS.forEach(run -> alone.put(run, summary(Tlc.check(run.withTransitions(new LoaderRecorder())))));
    Map<TlcRun, CompletableFuture<String>> again = new LinkedHashMap<>();
    RUNS.forEach(run -> again.put(run, CompletableFuture.supplyAsync(() -> summary(Tlc.check(run)))));
    alone.forEach((run, summary) -> assertThat(again.get(run).join()).as("%s", run.configFile()).isEqualTo(summary));
  }
}
