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

/** A false ASSUME is reported wherever steps are taken without TLC's search. */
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
  void no_log_is_validated() {
    assertThatThrownBy(() -> TraceValidator.load(run, Set.of(), validator -> true))
        .isInstanceOfSatisfying(SpecErrorException.class, e -> assertThat(e.error().line()).isEqualTo(3))
        .hasMessageContaining("ASSUME is false");
  }

  @Test
  void no_closed_model_is_read() {
    assertThatThrownBy(() -> ClosedModel.read(run, "Small", Set.of())).hasMessageContaining("ASSUME is false");
  }

  @Test
  void no_walk_is_taken() {
    assertThat(Tlc.walk(run, new WalkOptions(1, 1, 1)).outcome()).isInstanceOfSatisfying(Outcome.Violated.class,
        violated -> assertThat(violated.kind()).isEqualTo(Outcome.Kind.ASSUMPTION));
  }

  @Test
  void no_trace_is_replayed_on_a_child() throws IOException {
    TraceSource trace = TraceSource.file(
        Files.writeString(directory.resolve("one.itf.json"), "{\"vars\": [\"n\"], \"states\": [{\"n\": 0}]}"));
    ChildProcess.Options options = ChildProcess.Options.forTraces(trace, header -> Optional.of(run));
    assertThatThrownBy(() -> ChildProcess.factory(List.of(directory.resolve("absent").toString()), options))
        .hasMessageContaining("ASSUME is false");
  }
}
