package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.exec.ChildProcess.Options;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the steps per second of the Rust example. Runs only when selected by name. */
class StepRateBenchmark {
  private static final int ROUNDS = 8;
  private static final int STEPS = 40_000;

  @Test
  void the_step_rate_of_the_rust_example_is_measured(@TempDir Path directory) throws Exception {
    String lock = directory.resolve("fenced_lock").toString();
    assertThat(new ProcessBuilder("rustc", "--edition", "2021", "-O", "-o", lock, "../examples/fenced_lock.rs")
        .inheritIO().start().waitFor()).isZero();
    Path specs = Path.of("src/test/resources/adopting");
    TlcRun run = TlcRun.of(specs.resolve("FencedLock.tla"), specs.resolve("FencedLock.cfg"));
    ModelSteps model = ModelSteps.of(run);
    Map<String, Value> client = Map.of("c", Value.of("a"));
    try (ChildProcess child = ChildProcess.factory(List.of(lock), Options.forModel(run))) {
      for (int round = 1; round <= ROUNDS; round++) {
        try (SystemUnderTest system = child.start(model.header(), model.first())) {
          long start = System.nanoTime();
          // The fencing token keeps increasing, so all responses differ and none is served from the parse cache.
          for (int step = 0; step < STEPS; step++) {
            system.perform(step % 2 == 0 ? "Acquire" : "Release", client);
          }
          double rate = STEPS * 1e9 / (double) (System.nanoTime() - start);
          assertThat(system.project()).containsEntry("token", Value.of(STEPS / 2));
          System.out.printf(Locale.ROOT, "round %d: %,.0f steps a second%n", round, rate);
        }
      }
    }
  }
}
