package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.validate.TraceValidator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a false ASSUME is also reported by the features that bypass TLC's search. */
class AssumptionsTest {
  @TempDir
  Path directory;

  private TlcRun run;

  @BeforeEach
  void write() throws IOException {
    run = TlcRun.of(Files.writeString(directory.resolve("Small.tla"), """
        ---- MODULE Small ----
        CONSTANT Size
        ASSUME Size = 3
        VARIABLE n
        Init == n = 0
        Next == n' = Size
        ====
        """), Files.writeString(directory.resolve("Small.cfg"), "INIT Init NEXT Next CONSTANT Size = 2"));
  }

  @Test
  void a_false_assumption_fails_log_validation() {
    assertThatThrownBy(() -> TraceValidator.load(run, Set.of(), validator -> true))
        .isInstanceOfSatisfying(SpecErrorException.class, e -> assertThat(e.error().line()).isEqualTo(3))
        .hasMessageContaining("ASSUME is false");
  }

  @Test
  void a_model_with_a_false_assumption_cannot_be_loaded_for_exploration() {
    assertThatThrownBy(() -> ClosedModel.read(run, "Small", Set.of())).hasMessageContaining("ASSUME is false");
  }

  @Test
  void a_false_assumption_fails_a_random_walk() {
    assertThat(Tlc.walk(run, new WalkOptions(1, 1, 1)).outcome()).isInstanceOfSatisfying(Outcome.Violated.class,
        violated -> assertThat(violated.kind()).isEqualTo(Outcome.Kind.ASSUMPTION));
  }

  @Test
  void trace_replay_against_a_child_process_fails_if_an_assumption_is_false() throws IOException {
    TraceSource trace = TraceSource.file(
        Files.writeString(directory.resolve("one.itf.json"), "{\"vars\": [\"n\"], \"states\": [{\"n\": 0}]}"));
    ChildProcess.Options options = ChildProcess.Options.forTraces(trace, header -> Optional.of(run));
    assertThatThrownBy(() -> ChildProcess.factory(List.of(directory.resolve("absent").toString()), options))
        .hasMessageContaining("ASSUME is false");
  }
}
