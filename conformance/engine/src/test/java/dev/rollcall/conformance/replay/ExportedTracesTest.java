package dev.rollcall.conformance.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Wanted;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.model.FollowedSteps;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An implementation that passes exploration replays the exported traces. If it chooses other results than they have,
 * the replay neither passes nor reports a divergence.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the children are shell scripts")
class ExportedTracesTest {
  private static final String SPEC = """
      ---- MODULE Pick ----
      EXTENDS Naturals, Sequences, TLC
      VARIABLE x
      Init == %s
      Set(v) == x' = v
      Some == \\E k \\in {"a", "b"} : Set(k)
      Pick == %s
      Drop == x # "" /\\ x' = ""
      Next == Pick \\/ Drop %s
      NotB == x # "b"
      ====
      """;
  private static final String ONE_START = "x = \"\"";
  private static final String INNER = "x = \"\" /\\ \\E k \\in {\"a\", \"b\"} : x' = k";
  /** Extracts the choices k and j, which are empty if a request has none. */
  private static final String CHILD = """
      while read -r r; do a=; k=; j=
        case $r in *'"k":"'*) k=${r#*\\"k\\":\\"}; k=${k%%%%\\"*} ;; esac
        case $r in *'"j":"'*) j=${r#*\\"j\\":\\"}; j=${j%%%%\\"*} ;; esac
        case $r$x in
          *'"reset"'*) x= ;;
          *'"Pick"'*'}') %s ;;
          *'"Drop"'*[a-z]) x= ;;
          *) a='"refused":"no",' ;;
        esac; echo "{$a\\"state\\":{\\"x\\":\\"$x\\"}}"; done
      """;
  private static final String FOLLOWS = "x=${k:-a}$j";
  private static final TraceHeader HEADER = TraceHeader.of("Pick", "Pick", "TLC", List.of("x"));

  @TempDir
  Path directory;

  /** Has no parameter for the choice. Its strategy maps the value that the engine wants to the one that it takes. */
  static class Picker {
    private final UnaryOperator<String> strategy;
    @SpecVariable
    String x = "";

    Picker(UnaryOperator<String> strategy) {
      this.strategy = strategy;
    }

    @SpecAction
    boolean pick(@Wanted("x") String wanted) {
      boolean isFree = x.isEmpty();
      x = isFree ? strategy.apply(wanted) : x;
      return isFree;
    }

    @SpecAction
    boolean drop() {
      boolean isTaken = !x.isEmpty();
      x = "";
      return isTaken;
    }
  }

  /** Chooses the parameter of its action. */
  static final class ParameterPicker {
    @SpecVariable
    String x = "";

    @SpecAction(chooses = "k")
    void pick() {
      x = "a";
    }

    @SpecAction(environment = true)
    void drop() {
      x = "";
    }
  }

  private TlcRun model(String pick) throws IOException {
    return model(ONE_START, pick, "", "");
  }

  private TlcRun model(String init, String pick, String moreSteps, String checks) throws IOException {
    return TlcRun.of(Files.writeString(directory.resolve("Pick.tla"), SPEC.formatted(init, pick, moreSteps)),
        Files.writeString(directory.resolve("Pick.cfg"), "INIT Init NEXT Next " + checks)).withWorkers(1);
  }

  private static ExplorableSystem.Factory picker(UnaryOperator<String> strategy) {
    return AnnotatedSystem.of(() -> new Picker(strategy));
  }

  private static ChildProcess child(String pick, ChildProcess.Options options) {
    return ChildProcess.factory(List.of("sh", "-c", CHILD.formatted(pick)), options);
  }

  private static ChildProcess childWithoutModel(String pick, List<TraceSource> traces) {
    return child(pick, ChildProcess.Options.forTraces(traces, header -> Optional.empty()));
  }

  private static TraceSource written(Trace trace) {
    String json = ItfWriter.toString(trace, ItfWriter.Layout.COMPACT);
    return TraceSource.of("exported", () -> ItfReader.of("exported", json));
  }

  private static TraceSource written(List<TraceState> states) {
    return written(new Trace(HEADER, states));
  }

  private static List<TraceSource> covering(TlcRun run) {
    CoveringTraces covering = new CoveringTraces();
    assertThat(covering.explore(run).passed()).isTrue();
    var suite = covering.suite();
    List<TraceSource> traces = new ArrayList<>();
    covering.traces(suite, suite.walks(), HEADER, CoveringTraces.Enabled.ALWAYS)
        .forEach(trace -> traces.add(written(trace)));
    return traces;
  }

  private static ReplaySuite.Summary replay(SystemUnderTest.Factory factory, List<TraceSource> traces)
      throws IOException, InterruptedException {
    return new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, false)).run(traces, (a, b, c) -> {});
  }

  private static void assertVerified(TlcRun run, ExplorableSystem.Factory factory) {
    assertThat(Explorer.run(run, factory, ExploreOptions.ALL).passed()).isTrue();
  }

  private static void assertUnfinished(SystemUnderTest.Factory factory, List<TraceSource> traces, String reason) {
    assertThatThrownBy(() -> replay(factory, traces)).isInstanceOf(OtherResultException.class)
        .hasMessageContainingAll("cannot decide", reason).hasMessageNotContaining("diverge");
  }

  @ParameterizedTest
  @ValueSource(strings = {
      INNER,
      "x = \"\" /\\ Some",
      "x = \"\" /\\ \\E k \\in {\"b\"} : x' = k",
      "x = \"\" /\\ \\E k \\in {\"a\", \"b\"} : \\E j \\in {k, \"c\"} : x' = k \\o j",
      "x = \"\" /\\ (x' = \"a\" \\/ \\E k, j \\in {\"b\", \"c\"} : x' = k \\o j)",
      "\\E j \\in {\"c\", \"d\"} : x = \"\" /\\ \\E k \\in {\"a\", \"b\"} : x' = k \\o j"})
  void a_verified_process_replays_the_choices_inside_an_action_with_and_without_the_model(String pick)
      throws Exception {
    TlcRun run = model(pick);
    List<TraceSource> traces = covering(run);
    try (ChildProcess child = child(FOLLOWS, ChildProcess.Options.forModel(run));
        ChildProcess alone = childWithoutModel(FOLLOWS, traces)) {
      assertVerified(run, child);

      assertThat(replay(child, traces).failures()).isEmpty();
      assertThat(replay(alone, traces).failures()).isEmpty();
    }
  }

  @Test
  void a_verified_class_is_not_sent_the_choices_and_replays_the_traces() throws Exception {
    TlcRun run = model(INNER);
    assertVerified(run, picker(wanted -> wanted));

    assertThat(replay(picker(wanted -> wanted), covering(run)).failures()).isEmpty();
  }

  @Test
  void walks_counterexamples_and_guard_traces_record_their_choices_too() throws Exception {
    List<TraceSource> traces = new ArrayList<>();
    Tlc.walk(model(INNER), new WalkOptions(1, 1, 20)).traces().forEach(walk -> traces.add(written(walk)));
    Outcome violated = Tlc.check(model(ONE_START, INNER, "", "INVARIANT NotB")).outcome();
    traces.add(written(((Outcome.Violated) violated).counterexample().steps()));
    FollowedSteps guard = Tlc.evaluate(model(INNER.replace("\"a\", ", "")),
        spec -> FollowedSteps.untilForbidden(spec, List.of("Pick", "Pick")).orElseThrow());
    traces.add(written(guard.states()));

    try (ChildProcess child = childWithoutModel(FOLLOWS, traces)) {
      assertThat(replay(child, traces).failures()).isEmpty();
    }
    assertUnfinished(picker(wanted -> "a"), traces.subList(0, 2), "2 of 2");
  }

  @Test
  void generated_tests_send_choices_and_omit_an_unnamed_stuttering_step() throws Throwable {
    TlcRun run = model(ONE_START, INNER, "\\/ UNCHANGED x", "");
    try (ChildProcess child = child(FOLLOWS, ChildProcess.Options.forModel(run))) {
      for (ExplorableSystem.Factory factory : List.of(child, picker(wanted -> wanted))) {
        assertVerified(run, factory);
        Conformance check = Conformance.of(directory.resolve("Pick.tla"), directory.resolve("Pick.cfg"), factory);
        for (DynamicTest test : ConformanceTests.replayPerAction(check, List.of()).toList()) {
          if (!test.getDisplayName().equals("Next")) {
            test.getExecutable().execute();
          }
        }
      }
    }
  }

  @Test
  void a_process_that_crashes_on_choices_is_asked_without_them_even_if_the_model_is_unknown() throws Exception {
    List<TraceSource> traces = covering(model(INNER.replace(", \"b\"", "")));
    try (ChildProcess child = childWithoutModel("[ -z \"$k\" ] || exit 1; x=a", traces)) {
      assertThat(replay(child, traces).failures()).isEmpty();
      assertThat(child.notChecked()).anyMatch(text -> text.startsWith("the choices inside Pick"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_replay_restarts_a_process_once_for_a_choice_and_not_for_each_value(boolean knowsModel) throws Exception {
    TlcRun run = model("x # \"aaa\" /\\ \\E k \\in {x \\o \"a\"} : x' = k");
    List<TraceSource> traces = covering(run);
    Path crashes = directory.resolve("crashes");
    String script = """
        while read -r r; do a=; case $r$x in
          *'"k":'*) echo >>"$0"; exit 1 ;; *'"reset"'*|*'"Drop"'*a) x= ;;
          *'"Pick"'*aaa|*'"Drop"'*) a='"refused":"no",' ;; *'"Pick"'*) x=${x}a ;;
        esac; echo "{$a\\"state\\":{\\"x\\":\\"$x\\"}}"; done
        """;
    try (ChildProcess child = ChildProcess.factory(List.of("sh", "-c", script, crashes.toString()),
        ChildProcess.Options.forTraces(traces, header -> Optional.of(run).filter(_ -> knowsModel)))) {
      assertThat(replay(child, traces).failures()).isEmpty();
    }

    assertThat(Files.readAllLines(crashes)).hasSize(1);
  }

  @Test
  void a_process_that_refuses_unknown_parameters_replays_the_steps_that_it_takes_without_choices() throws Exception {
    String strict = "if [ -z \"$k\" ]; then x=a; else a='\"refused\":\"unknown parameter\",'; fi";
    List<TraceSource> one = covering(model(INNER.replace(", \"b\"", "")));
    List<TraceSource> two = covering(model(INNER));
    try (ChildProcess child = childWithoutModel(strict, two)) {
      assertThat(replay(child, one).failures()).isEmpty();
      assertThat(replay(child, two).failures()).isNotEmpty()
          .allMatch(failure -> failure.diverged().kind() == Kind.REFUSED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {
      INNER,
      "x = \"\" /\\ x' \\in {\"a\", \"b\"}",
      "x = \"\" /\\ (x' = \"a\" \\/ x' = \"b\")",
      "x = \"\" /\\ \\E k \\in {\"c\"} : Some"})
  void another_allowed_result_is_neither_a_pass_nor_a_divergence_but_a_forbidden_one_diverges(String pick)
      throws Exception {
    TlcRun run = model(pick);
    List<TraceSource> traces = covering(run);
    try (ChildProcess child = child("x=a", ChildProcess.Options.forModel(run))) {
      assertVerified(run, child);

      assertUnfinished(child, traces, "x is a instead of b. The spec allows both");
    }
    assertUnfinished(picker(wanted -> "a"), traces, "The spec allows both");
    assertThat(replay(picker(wanted -> "z"), traces).failures()).isNotEmpty()
        .allMatch(failure -> failure.diverged().kind() == Kind.STATE_DIFFERS);
  }

  @Test
  void a_trace_cannot_decide_on_another_result_if_the_step_has_too_many_to_list() throws Exception {
    TlcRun run = model("x = \"\" /\\ x' \\in {\"a\"} \\cup {ToString(i) : i \\in 1..20}");
    List<TraceSource> traces = covering(run);

    assertUnfinished(picker(wanted -> "a"), traces, "too many results");
    assertUnfinished(picker(wanted -> "z"), traces, "may be right or wrong");
    assertThat(replay(picker(wanted -> wanted), traces).failures()).isEmpty();
  }

  @Test
  void a_trace_cannot_decide_on_another_start_if_there_are_too_many_initial_states_to_list() throws Exception {
    TlcRun run = model("x \\in {ToString(i) : i \\in 1..20}", INNER, "", "");

    assertUnfinished(picker(wanted -> wanted), covering(run), "too many results");
  }

  @Test
  void another_initial_state_is_no_divergence_and_hides_none_in_a_later_trace() throws Exception {
    String init = "x \\in {\"\", \"c\", \"d\"}";
    TlcRun run = model(init, INNER, "", "");
    assertVerified(run, picker(wanted -> wanted));
    List<TraceSource> traces = new ArrayList<>(covering(run));
    List<TraceState> fromC = ((Outcome.Violated) Tlc
        .check(model(init, "x = \"c\" /\\ x' = \"b\"", "", "INVARIANT NotB")).outcome()).counterexample().steps();

    assertUnfinished(picker(wanted -> wanted), traces, "Init has another result");
    assertUnfinished(picker(wanted -> wanted), List.of(written(fromC)), "Init has another result");
    traces.add(written(Tlc.walk(model(INNER), new WalkOptions(1, 1, 1)).traces().get(0)));
    assertThat(replay(picker(wanted -> "z"), traces).failures()).isNotEmpty();
  }

  @Test
  void a_class_that_chooses_a_parameter_is_not_blamed_for_its_choice() throws Exception {
    TlcRun run = model("\\E k \\in {\"a\", \"b\"} : x' = k");
    assertVerified(run, AnnotatedSystem.of(ParameterPicker::new));

    assertUnfinished(AnnotatedSystem.of(ParameterPicker::new), covering(run), "chooses k itself");
  }

  @Test
  void a_trace_that_lists_no_other_results_demands_its_own() throws Exception {
    String json = """
        {"vars": ["x"], "states": [{"x": ""}, {"#meta": {"action": "Pick", "params": {}}, "x": "b"}]}""";

    assertThat(replay(picker(wanted -> "a"), List.of(TraceSource.of("old", () -> ItfReader.of("old", json))))
        .failures()).hasSize(1);
  }
}
