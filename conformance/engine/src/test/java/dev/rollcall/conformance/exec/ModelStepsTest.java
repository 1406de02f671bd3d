package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which steps are sent to a child process, and how the omitted ones are reported. */
class ModelStepsTest {
  @TempDir
  Path directory;

  private ModelSteps steps(String next) throws IOException {
    return ModelSteps.of(TlcRun.of(Files.writeString(directory.resolve("Steps.tla"), """
        ---- MODULE Steps ----
        EXTENDS Naturals
        CONSTANTS Users, None
        VARIABLES on, holder
        Init == on = Users /\\ holder = None
        A(x) == holder' = "a" /\\ UNCHANGED on
        B(x, y) == UNCHANGED <<on, holder>>
        Next == %s
        ====
        """.formatted(next)), Files.writeString(directory.resolve("Steps.cfg"),
        "INIT Init NEXT Next CHECK_DEADLOCK FALSE CONSTANTS Users = {\"a\", \"b\"} None = None")));
  }

  private static List<String> asked(ModelSteps steps) {
    return steps.asked().stream().map(ActionInstance::step).toList();
  }

  /** Returns the steps for a trace that counts from 0 to {@code length}, in a model that does while the guard holds. */
  private ModelSteps stepsOfCounting(String guard, int length) throws IOException {
    return stepsOfReplay(guard + " /\\ n' = i + 1", length);
  }

  private ModelSteps stepsOfReplay(String action, int length) throws IOException {
    return stepsOfReplay(action, length, "");
  }

  private ModelSteps stepsOfReplay(String action, int length, String checks) throws IOException {
    TlcRun run = TlcRun.of(Files.writeString(directory.resolve("Count.tla"), """
        ---- MODULE Count ----
        EXTENDS Naturals
        VARIABLE n
        Init == n = 0
        Up(i) == %s
        Next == \\E i \\in {n} : Up(i)
        ====
        """.formatted(action)), Files.writeString(directory.resolve("Count.cfg"), "INIT Init NEXT Next " + checks));
    List<TraceState> states = IntStream.rangeClosed(0, length)
        .mapToObj(n -> new TraceState(n, n == 0 ? TraceState.INIT : "Up", Map.of(), Map.of("n", Value.of(n)))).toList();
    Trace trace = new Trace(TraceHeader.of("Count", "Count", "test", List.of("n")), states);
    return ModelSteps.ofTraces(run, List.of(TraceSource.of("counting", () -> trace.stream("counting"))));
  }

  @Test
  @Tag("slow")
  void a_replay_in_a_large_model_tries_the_steps_of_its_traces_and_of_the_first_states() throws IOException {
    ModelSteps steps = stepsOfCounting("n < 2000", 1);

    assertThat(asked(steps)).hasSize(StepSearch.MAX_STATES_OF_REPLAY);
    assertThat(steps.notChecked())
        .contains("steps that occur neither in the traces nor in the first 1000 states of the model");
    assertThat(asked(stepsOfCounting("TRUE", 1005))).hasSize(1006).contains("Up(i = 1005)");
  }

  @Test
  void a_replay_searches_fewer_states_if_they_have_many_successors() throws IOException {
    ModelSteps steps = stepsOfReplay("n' \\in (i + 1)..(i + 100)", 1);

    assertThat(steps.notChecked())
        .contains("steps that occur neither in the traces nor in the first 200 states of the model");
  }

  @Test
  void a_replay_in_a_small_model_tries_all_of_its_steps() throws IOException {
    ModelSteps steps = stepsOfCounting("n < 3", 1);

    assertThat(steps.notChecked()).containsExactly("Up with i not in {0, 1, 2, 3}");
  }

  @Test
  void a_replay_tries_the_same_steps_if_a_property_of_the_model_is_refused() throws IOException {
    assertThat(asked(stepsOfReplay("n < 3 /\\ n' = i + 1", 1, "PROPERTY Init"))).hasSize(4);
  }

  @Test
  void all_argument_combinations_are_tried_even_if_the_next_state_relation_omits_some() throws IOException {
    assertThat(asked(steps("\\E i \\in 0..1 : B(i, 1 - i)")))
        .containsExactlyInAnyOrder("B(x = 0, y = 0)", "B(x = 0, y = 1)", "B(x = 1, y = 0)", "B(x = 1, y = 1)");
  }

  @Test
  void argument_combinations_do_not_mix_values_from_steps_whose_argument_types_differ() throws IOException {
    assertThat(asked(steps("B(\"n\", 1) \\/ B(\"r\", [f |-> 1]) \\/ B(\"s\", [g |-> 1])"))).hasSize(3);
  }

  @Test
  void extra_argument_combinations_are_capped_with_a_notice_but_all_spec_steps_are_kept() throws IOException {
    ModelSteps steps = steps("\\E i \\in 1..40 : B(i, i)");

    assertThat(steps.asked()).hasSize(1040).containsAll(steps.instances());
    assertThat(steps.notChecked()).contains("B with new combinations beyond the first 1000")
        .allMatch(clause -> clause.length() < 120);
  }

  @Test
  void an_argument_is_still_tried_if_a_set_operation_excludes_it_from_the_quantifier_domain() throws IOException {
    assertThat(asked(steps("\\E u \\in on \\cap {\"a\"} : A(u)"))).contains("A(x = b)");
    assertThat(asked(steps("\\E u \\in {\"a\"} \\cap on : A(u)"))).contains("A(x = b)");
    assertThat(asked(steps("\\E u \\in on \\ {\"b\"} : A(u)"))).contains("A(x = b)");
  }

  @Test
  void a_next_state_relation_without_named_subactions_is_treated_as_one_action_named_next() throws IOException {
    assertThat(asked(steps("\\E u \\in Users : u \\in on /\\ on' = on \\ {u} /\\ UNCHANGED holder")))
        .containsExactly("Next(u = a)", "Next(u = b)");
  }

  @Test
  void a_step_without_a_name_is_refused_only_if_it_changes_a_variable() throws IOException {
    assertThatThrownBy(() -> steps("A(1) \\/ (holder = \"a\" /\\ on' = {} /\\ UNCHANGED holder)"))
        .isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContainingAll("a step that changes on has no name", "line 8, col 18");
    assertThat(asked(steps("A(1) \\/ UNCHANGED <<on, holder>>"))).containsExactly("A(x = 1)");
  }

  @Test
  void the_pluscal_terminating_action_is_skipped_even_if_it_comes_from_an_instantiated_module() throws IOException {
    Files.writeString(directory.resolve("Inner.tla"), """
        ---- MODULE Inner ----
        VARIABLE x
        vars == <<x>>
        Init == x = 0
        Step == x' = 1
        Terminating == x = 1 /\\ UNCHANGED vars
        Next == Step \\/ Terminating
        ====
        """);
    Path outer =
        Files.writeString(directory.resolve("Outer.tla"), "---- MODULE Outer ----\nVARIABLE x\nINSTANCE Inner\n====\n");
    assertThat(ModelSteps.of(TlcRun.of(outer, Files.writeString(directory.resolve("Outer.cfg"), "INIT Init NEXT Next")))
        .skipped()).containsExactly("Terminating");
  }

  @Test
  void the_report_lists_the_argument_values_that_were_tried() throws IOException {
    assertThat(steps("\\E u \\in Users : A(u) \\/ B(u, 1)").notChecked())
        .containsExactly("A, B with x not in {a, b}", "B with y not in {1}");
  }

  @Test
  void a_step_is_skipped_and_reported_if_its_argument_type_occurs_only_in_disabled_steps() throws IOException {
    ModelSteps steps = steps("\\E u \\in Users \\cup {None} : u = \"a\" /\\ A(u)");

    assertThat(asked(steps)).containsExactly("A(x = a)", "A(x = b)");
    assertThat(steps.notChecked()).contains("A with arguments of a kind that none of its enabled steps has");
  }

  @Test
  void an_argument_type_is_tried_even_if_its_steps_are_enabled_only_after_the_initial_state() throws IOException {
    assertThat(asked(steps("A(1) \\/ (holder # None /\\ A(None))"))).containsExactly("A(x = 1)", "A(x = None)");
  }
}
