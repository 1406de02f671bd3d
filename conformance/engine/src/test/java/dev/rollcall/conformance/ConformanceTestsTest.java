package dev.rollcall.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** Checks which of the generated JUnit tests pass, fail or are aborted. */
class ConformanceTestsTest {
  private static final String SPEC = """
      ---- MODULE Level ----
      EXTENDS Naturals
      CONSTANT Max
      VARIABLE n
      Init == n = 0
      Up == n < Max /\\ n' = n + 1
      Down == n > 0 /\\ n' = n - 1
      Drop == n = 3 /\\ n' = 0
      Next == Up \\/ Down \\/ Drop
      Low == n < 2
      ====
      """;

  @TempDir
  private Path directory;

  @SpecState(copy = "copy")
  interface LevelSpec {
    @SpecAction(refusal = "it is full")
    boolean up();

    @SpecAction(refusal = "it is empty")
    boolean down();

    @SpecAction(refusal = "it is not at 3")
    boolean drop();

    @SpecVariable
    int n();
  }

  static final class Level {
    private final int max;
    private final int dropsTo;
    private int n;

    Level(int start, int max, int dropsTo) {
      this.n = start;
      this.max = max;
      this.dropsTo = dropsTo;
    }

    boolean up() {
      return moveIf(n < max, n + 1);
    }

    boolean down() {
      return moveIf(n > 0, n - 1);
    }

    boolean drop() {
      return moveIf(n == 3, dropsTo);
    }

    private boolean moveIf(boolean isAllowed, int next) {
      n = isAllowed ? next : n;
      return isAllowed;
    }

    int n() {
      return n;
    }

    Level copy() {
      return new Level(n, max, dropsTo);
    }
  }

  /** Has the actions of a level, but ends after two steps. One action leads to a wrong state. */
  static final class Fork {
    private final String wrong;
    private int n;

    Fork(String wrong, int start) {
      this.wrong = wrong;
      this.n = start;
    }

    boolean up() {
      return move("Up", 0, 1);
    }

    boolean down() {
      return move("Down", 1, 2);
    }

    boolean drop() {
      return move("Drop", 1, 3);
    }

    private boolean move(String action, int from, int to) {
      if (n != from) {
        return false;
      }
      n = action.equals(wrong) ? -1 : to;
      return true;
    }

    int n() {
      return n;
    }

    Fork copy() {
      return new Fork(wrong, n);
    }
  }

  private Conformance of(String settings, Supplier<Level> level) throws IOException {
    return Conformance.of(Files.writeString(directory.resolve("Level.tla"), SPEC),
        Files.writeString(directory.resolve("Level.cfg"), "INIT Init NEXT Next CONSTANT " + settings), LevelSpec.class,
        level);
  }

  private static List<String> results(Stream<DynamicTest> tests) {
    return tests.map(test -> {
      Throwable thrown = catchThrowable(test.getExecutable()::execute);
      return test.getDisplayName()
          + (thrown == null ? " passed" : thrown instanceof TestAbortedException ? " aborted" : " failed");
    }).toList();
  }

  @Test
  void all_tests_of_a_conforming_class_pass_and_share_one_exploration() throws Throwable {
    AtomicInteger created = new AtomicInteger();
    Conformance conformance = of("Max = 3", () -> {
      created.incrementAndGet();
      return new Level(0, 3, 0);
    });
    int beforehand = created.get();
    List<DynamicTest> tests = ConformanceTests.perAction(conformance).toList();
    assertThat(created).hasValue(beforehand);
    tests.get(2).getExecutable().execute();
    int byOneTest = created.get();
    assertThat(results(tests.stream()))
        .containsExactly("Down passed", "Drop passed", "Up passed", "the whole model passed");
    assertThat(created).hasValue(byOneTest).hasValueGreaterThan(beforehand);
  }

  @Test
  void if_one_action_is_selected_then_only_its_test_runs_and_any_divergence_fails_that_test() throws IOException {
    try {
      System.setProperty("rollcall.action", "Up");
      assertThat(results(ConformanceTests.perAction(of("Max = 3", () -> new Level(0, 3, 0)))))
          .containsExactly("Up passed");
      Conformance wrongDrop = of("Max = 3", () -> new Level(0, 3, 1));
      assertThat(results(ConformanceTests.perAction(wrongDrop))).containsExactly("Up failed");
      System.setProperty("rollcall.action", "Upp");
      assertThatThrownBy(() -> ConformanceTests.perAction(wrongDrop))
          .hasMessage("-Drollcall.action=Upp matches no test. Give one of [Down, Drop, Up, the whole model]");
    } finally {
      System.clearProperty("rollcall.action");
    }
  }

  @Test
  void a_diverging_action_fails_its_own_test_and_aborts_the_others()
      throws IOException {
    List<DynamicTest> tests = ConformanceTests.perAction(of("Max = 3", () -> new Level(0, 3, 1))).toList();
    assertThatThrownBy(tests.get(1).getExecutable()::execute).hasMessageContaining("at step 4, Drop");
    assertThat(results(tests.stream()))
        .containsExactly("Down aborted", "Drop failed", "Up aborted", "the whole model aborted");
  }

  @Test
  void a_missing_guard_fails_the_test_of_the_action_that_lacks_it() throws IOException {
    assertThat(results(ConformanceTests.perAction(of("Max = 0 CHECK_DEADLOCK FALSE", () -> new Level(0, 1, 0)))))
        .containsExactly("Down aborted", "Drop aborted", "Up failed", "the whole model aborted");
  }

  @Test
  void the_generated_test_for_the_whole_model_fails_on_a_wrong_initial_state_or_a_violated_property()
      throws IOException {
    List<String> expected = List.of("Down aborted", "Drop aborted", "Up aborted", "the whole model failed");
    assertThat(results(ConformanceTests.perAction(of("Max = 3", () -> new Level(1, 3, 0))))).isEqualTo(expected);
    assertThat(results(ConformanceTests.perAction(of("Max = 3 INVARIANT Low", () -> new Level(0, 3, 0)))))
        .isEqualTo(expected);
  }

  @Test
  void if_an_action_is_never_taken_then_its_test_fails_or_is_aborted_if_the_action_is_marked_rare() throws IOException {
    Conformance small = of("Max = 2", () -> new Level(0, 2, 0));
    assertThat(results(ConformanceTests.perAction(small)))
        .containsExactly("Down passed", "Drop failed", "Up passed", "the whole model passed");
    assertThat(results(ConformanceTests.perAction(small.withRareActions("Drop"))))
        .containsExactly("Down passed", "Drop aborted", "Up passed", "the whole model passed");
  }

  @Test
  @Tag("slow")
  void no_tests_are_generated_for_an_invalid_or_empty_model() throws IOException {
    Conformance unloadable = of("Other = 1", () -> new Level(0, 3, 0));
    assertThatThrownBy(() -> ConformanceTests.perAction(unloadable)).isInstanceOf(AssertionError.class)
        .hasMessageContaining("Max");
    Conformance violated = of("Max = 3 INVARIANT Low", () -> new Level(0, 3, 0));
    assertThatThrownBy(() -> ConformanceTests.perTrace(violated)).hasMessageContaining("Low is violated");
    Conformance empty = of("Max = 0 CHECK_DEADLOCK FALSE", () -> new Level(0, 0, 0));
    assertThatThrownBy(() -> ConformanceTests.perTrace(empty)).hasMessageContaining("has no step");
  }

  @Test
  @Tag("slow")
  void a_class_with_a_wrong_transition_or_guard_fails_at_least_one_of_the_generated_trace_tests() throws IOException {
    assertThat(results(ConformanceTests.perTrace(of("Max = 3", () -> new Level(0, 3, 1)))))
        .anyMatch(result -> result.endsWith(" failed"));
    assertThat(results(ConformanceTests.perTrace(of("Max = 3", () -> new Level(0, 4, 0)))))
        .anyMatch(result -> result.endsWith(" failed"));
  }

  @Test
  void each_trace_file_becomes_a_test_and_an_empty_directory_is_an_error() throws IOException {
    var factory = AnnotatedSystem.forReplay(LevelSpec.class, () -> new Level(0, 3, 0));
    assertThatThrownBy(() -> ConformanceTests.perTrace(directory, factory)).hasMessageContaining("no *.itf.json file");
    writeStepUp("b.itf.json", 1);
    writeStepUp("a.itf.json", 2);
    assertThat(results(ConformanceTests.perTrace(directory, factory)))
        .containsExactly("a.itf.json failed", "b.itf.json passed");
  }

  private List<DynamicTest> replayed(String settings, Supplier<Level> level, Path... more) throws IOException {
    return ConformanceTests.replayPerAction(of(settings, level), List.of(more)).toList();
  }

  /** The model has two traces. The replay of the second one resumes after the step that they share. */
  @ParameterizedTest
  @ValueSource(strings = {"Down", "Drop"})
  void a_shared_replay_fails_the_diverging_action_and_saves_a_trace_from_the_initial_state(String wrong)
      throws IOException {
    Path spec = Files.writeString(directory.resolve("Fork.tla"), """
        ---- MODULE Fork ----
        VARIABLE n
        Init == n = 0
        Up == n = 0 /\\ n' = 1
        Down == n = 1 /\\ n' = 2
        Drop == n = 1 /\\ n' = 3
        Next == Up \\/ Down \\/ Drop
        ====
        """);
    Path cfg = Files.writeString(directory.resolve("Fork.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
    Conformance conformance = Conformance.of(spec, cfg, LevelSpec.class, () -> new Fork(wrong, 0));
    List<DynamicTest> tests = ConformanceTests.replayPerAction(conformance, List.of()).toList();
    List<String> results = results(tests.stream());
    assertThat(results).filteredOn(result -> !result.endsWith("aborted")).containsExactly(wrong + " failed");

    String message =
        catchThrowable(tests.get(results.indexOf(wrong + " failed")).getExecutable()::execute).getMessage();
    assertThat(message).containsPattern("^Fork trace [12] diverges; saved as ").contains("at step 2, " + wrong);
    Path saved = Path.of(message.lines().findFirst().orElseThrow().replaceFirst(".* saved as ", ""));
    assertThat(ItfReader.readAll(saved).states()).extracting(TraceState::action).containsExactly("Init", "Up", wrong);
    Files.delete(saved);
  }

  @Test
  @Tag("slow")
  void a_shared_replay_fails_on_a_missing_guard_or_a_violated_property() throws IOException {
    assertThat(results(replayed("Max = 3", () -> new Level(0, 4, 0)).stream())).contains("Up failed");
    assertThat(results(replayed("Max = 3 INVARIANT Low", () -> new Level(0, 3, 0)).stream()))
        .contains("the whole model failed");
  }

  @Test
  @Tag("slow")
  void a_shared_replay_fails_on_an_action_that_is_never_taken_or_on_a_diverging_file() throws IOException {
    assertThat(results(replayed("Max = 2", () -> new Level(0, 2, 0)).stream()))
        .containsExactly("Down passed", "Drop failed", "Up passed", "the whole model passed");
    writeStepUp("a.itf.json", 2);
    assertThat(results(replayed("Max = 3", () -> new Level(0, 3, 0), directory.resolve("a.itf.json")).stream()))
        .contains("Up failed");
  }

  @Test
  void one_trace_can_be_selected_by_name_but_a_selection_is_never_empty() throws IOException {
    var factory = AnnotatedSystem.forReplay(LevelSpec.class, () -> new Level(0, 3, 0));
    writeStepUp("a.itf.json", 2);
    writeStepUp("b.itf.json", 1);
    List<Path> files = TraceFiles.in(directory);
    assertThatThrownBy(() -> ConformanceTests.perTrace(List.of(), factory)).hasMessageContaining("is empty");
    try {
      System.setProperty("rollcall.trace", "b");
      assertThat(results(ConformanceTests.perTrace(files, factory))).containsExactly("b.itf.json passed");
      System.setProperty("rollcall.trace", "c");
      assertThatThrownBy(() -> ConformanceTests.perTrace(files, factory))
          .hasMessage("-Drollcall.trace=c matches no test. Give one of [a.itf.json, b.itf.json]");
    } finally {
      System.clearProperty("rollcall.trace");
    }
  }

  private static List<String> failures(Stream<DynamicTest> tests) {
    return tests.map(test -> catchThrowable(test.getExecutable()::execute)).filter(AssertionError.class::isInstance)
        .map(Throwable::getMessage).toList();
  }

  @Test
  @Tag("slow")
  void every_kind_of_test_names_the_broken_guard_and_its_values() throws IOException {
    Conformance unguarded = of("Max = 3", () -> new Level(0, 4, 0));
    for (Stream<DynamicTest> tests : List.of(ConformanceTests.perAction(unguarded),
        ConformanceTests.replayPerAction(unguarded, List.of()), ConformanceTests.perTrace(unguarded))) {
      assertThat(failures(tests).get(0)).contains("Broken guard: n < Max (Level.tla, line 6)\n    n = 3\n");
    }
  }

  @Test
  void only_the_first_of_several_similar_failures_lists_its_steps() throws IOException {
    writeStepUp("a.itf.json", 2);
    writeStepUp("b.itf.json", 3);
    var factory = AnnotatedSystem.forReplay(LevelSpec.class, () -> new Level(0, 3, 0));
    assertThat(failures(ConformanceTests.perTrace(directory, factory))).satisfiesExactly(
        first -> assertThat(first).contains("n: 0 -> 2"),
        second -> assertThat(second).hasLineCount(4).contains("step 1, Up", "As in a.itf.json", "trace=b.itf.json"));
  }

  private static Path savedBy(Throwable failure) {
    return Path.of(failure.getMessage().replaceFirst("(?s).* saved as ([^\n]*).*", "$1"));
  }

  @Test
  void a_long_failure_saves_all_of_its_steps() throws IOException {
    Throwable failure = catchThrowable(of("Max = 50", () -> new Level(0, 51, 0))::check);

    assertThat(failure).hasMessageContainingAll("steps not shown",
        "mvn test -Dtest='ConformanceTestsTest#a_long_failure_saves_all_of_its_steps' -Drollcall.replay=");
    assertThat(ItfReader.readAll(savedBy(failure)).steps()).isEqualTo(50);
  }

  @Test
  void a_saved_trace_fails_before_tlc_runs_but_never_replaces_the_whole_check() throws IOException {
    Conformance wrongDrop = of("Max = 3", () -> new Level(0, 3, 1));
    Path saved = savedBy(catchThrowable(wrongDrop::check));
    try {
      System.setProperty("rollcall.replay", saved.toString());
      assertThatThrownBy(ConformanceTests.perAction(wrongDrop).toList().get(1).getExecutable()::execute)
          .hasMessageContaining("still diverges");
      Files.delete(directory.resolve("Level.tla"));
      assertThatThrownBy(wrongDrop::check).hasMessageContainingAll("still diverges", "at step 4, Drop");
      assertThatThrownBy(of("Max = 3 INVARIANT Low", () -> new Level(0, 3, 0))::check)
          .hasMessageContaining("Low is violated");
      Files.delete(saved);
      assertThatThrownBy(wrongDrop::check).hasMessageContaining("cannot be read");
    } finally {
      System.clearProperty("rollcall.replay");
    }
  }

  @Test
  void a_violated_property_and_a_trace_test_save_their_traces() throws IOException {
    String command = "-Dtest='ConformanceTestsTest#a_violated_property_and_a_trace_test_save_their_traces'";
    Throwable violated = catchThrowable(of("Max = 3 INVARIANT Low", () -> new Level(0, 3, 0))::check);
    assertThat(violated).hasMessageEndingWith(command);
    assertThat(ItfReader.readAll(savedBy(violated)).steps()).isEqualTo(2);

    DynamicTest first = ConformanceTests.perTrace(of("Max = 3", () -> new Level(1, 3, 0))).toList().get(0);
    Throwable diverged = catchThrowable(first.getExecutable()::execute);
    assertThat(diverged).hasMessageContaining(command + " -Drollcall.trace='trace 1'");
    assertThat(savedBy(diverged)).isRegularFile().isNotEqualTo(savedBy(violated));
  }

  private void writeStepUp(String file, int to) throws IOException {
    ItfWriter.write(new Trace(TraceHeader.of("Level", "", "", List.of("n")),
        List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of("n", Value.of(0))),
            new TraceState(1, "Up", Map.of(), Map.of("n", Value.of(to))))),
        directory.resolve(file), ItfWriter.Layout.COMPACT);
  }
}
