package dev.rollcall.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.SpecHash;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The Java API does not pass an outdated trace, nor skip a trace or a counterexample. */
class SkippedTracesTest {
  private static final ExplorableSystem.Factory FACTORY = AnnotatedSystem.of(Once::new);

  @TempDir
  Path temp;
  private Path spec;
  private Path config;
  private Path trace;

  static final class Once {
    @SpecVariable
    int x;

    @SpecAction
    boolean go() {
      boolean isFirst = x == 0;
      x = 1;
      return isFirst;
    }
  }

  @BeforeEach
  void export() throws IOException {
    spec = Files.writeString(temp.resolve("Once.tla"), """
        ---- MODULE Once ----
        CONSTANT Size
        VARIABLE x
        Init == x = 0
        Go == x = 0 /\\ x' = 1
        Next == Go
        ====
        """);
    config = configure(1);
    TraceHeader header =
        TraceHeader.of("Once", "Once", "TLC", List.of("x")).withConstants(Map.of("Size", Value.of(1)));
    trace = temp.resolve("exported.itf.json");
    ItfWriter.write(new Trace(SpecHash.recordedIn(header, TlcRun.of(spec, config)),
        List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of("x", Value.of(0))),
            new TraceState(1, "Go", Map.of(), Map.of("x", Value.of(1))))),
        trace, ItfWriter.Layout.COMPACT);
  }

  private Path configure(int size) throws IOException {
    return Files.writeString(temp.resolve("Once.cfg"),
        "INIT Init NEXT Next CHECK_DEADLOCK FALSE CONSTANT Size = " + size);
  }

  private static void run(Stream<DynamicTest> tests) throws Throwable {
    for (DynamicTest test : tests.toList()) {
      test.getExecutable().execute();
    }
  }

  private void assertRefusedOnlyAfterAnEdit(ThrowingCallable replay) throws IOException {
    assertThatCode(replay).doesNotThrowAnyException();
    Files.writeString(spec, Files.readString(spec).replace("Go == x = 0", "Go == x # 1"));
    assertThatThrownBy(replay).isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContainingAll("exported.itf.json", "is outdated");
  }

  private void replayAsFurtherTrace() throws Throwable {
    run(ConformanceTests.replayPerAction(Conformance.of(spec, config, FACTORY), List.of(trace)));
  }

  @Test
  void a_further_trace_of_a_shared_replay_must_be_current() throws IOException {
    assertRefusedOnlyAfterAnEdit(this::replayAsFurtherTrace);
  }

  @Test
  void a_further_trace_may_have_other_constants() throws IOException {
    configure(2);

    assertThatCode(this::replayAsFurtherTrace).doesNotThrowAnyException();
  }

  @Test
  void a_trace_of_a_listed_model_must_be_current() throws IOException {
    Files.writeString(temp.resolve("models.json"), """
        {"models": [{"name": "Once", "module": "Once", "cfg": "Once.cfg", "set": "quick", "system": "once",
          "about": "One step."}]}""");

    assertRefusedOnlyAfterAnEdit(() -> run(ConformanceTests.perTrace(List.of(trace), FACTORY, temp)));
  }

  @Test
  void a_trace_of_a_model_that_is_not_listed_is_refused() throws IOException {
    Files.writeString(temp.resolve("models.json"), "{}");

    assertThatThrownBy(() -> run(ConformanceTests.perTrace(List.of(trace), FACTORY, temp)))
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("has no model Once");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the child is a shell script")
  void a_trace_must_be_current_for_a_child_process_that_has_its_model() throws IOException {
    List<String> program = List.of("sh", "-c", """
        while read -r r; do case $r in *reset*) x=0 ;; *Go*) x=1 ;; esac; echo "{\\"state\\":{\\"x\\":$x}}"; done""");

    assertRefusedOnlyAfterAnEdit(() -> {
      try (ChildProcess child = ChildProcess.factory(program, ChildProcess.Options.forModel(TlcRun.of(spec, config)))) {
        new Replayer(child).replay(TraceSource.file(trace), new ActionCoverage());
      }
    });
  }

  @Test
  void a_counterexample_of_tlc_in_a_directory_of_traces_is_refused() throws IOException {
    Path dump = Files.writeString(temp.resolve("tlc.json"), """
        {"counterexample": {"action": [], "state": [[1, {"x": 0}]]}}""");

    assertThatThrownBy(() -> ConformanceTests.perTrace(temp, FACTORY)).hasMessageStartingWith(dump + ": this counter");
  }

  @Test
  void the_traces_in_subdirectories_are_replayed_and_named_by_their_paths() throws IOException {
    Path deep = Files.createDirectory(temp.resolve("regressions")).resolve("exported.itf.json");
    Files.writeString(deep, """
        {"vars": ["x"], "states": [{"x": 0}, {"#meta": {"action": "Go", "params": {}}, "x": 2}]}""");

    assertThat(ConformanceTests.perTrace(temp, FACTORY)).extracting(DynamicTest::getDisplayName)
        .containsExactly("exported.itf.json", "regressions/exported.itf.json");
    assertThatThrownBy(() -> run(ConformanceTests.perTrace(temp, FACTORY)))
        .hasMessageStartingWith("regressions/exported.itf.json diverges");
  }

  @Test
  void a_module_in_a_library_directory_is_part_of_the_hash() throws IOException {
    Path library = Files.createDirectory(temp.resolve("library"));
    Path module = Files.move(spec, library.resolve("Once.tla"));
    Path root = Files.writeString(temp.resolve("Root.tla"), "---- MODULE Root ----\nEXTENDS Once\n====\n");
    TlcRun model = TlcRun.of(root, config).withLibrary(library);
    String recorded = SpecHash.of(model);

    assertThat(SpecHash.isCurrent(recorded, model)).isTrue();
    Files.writeString(module, Files.readString(module).replace("Go == x = 0", "Go == x # 1"));
    assertThat(SpecHash.isCurrent(recorded, model)).isFalse();
  }
}
