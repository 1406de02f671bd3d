package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.exec.ChildProcess.Options;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a value chosen by an existential quantifier inside an action is sent to the child process as an extra
 * parameter (a choice parameter).
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the children are shell scripts")
@Tag("slow")
class ChildChoicesTest {
  private static final String SPEC = """
      ---- MODULE Sum ----
      EXTENDS Naturals
      VARIABLES n, u
      vars == <<n, u>>
      Init == n = 0 /\\ u = 0
      Add == n < 4 /\\ u' = u /\\ \\E k \\in 1..3 : k # 2 /\\ n' = n + k
      Terminating == %s
      Next == Add \\/ Terminating
      ====
      """;
  private static final String AT_THE_END = "n >= 4 /\\ UNCHANGED vars";
  /** A shell script that implements only the action Add. If a request omits the parameter k, the script uses 0. */
  private static final String CHILD = """
      while read -r r; do a=; case $r in
        *'"reset"'*) n=0; a='%s' ;;
        *'"Add"'*) k=0; case $r in *bigint*) k=${r#*bigint\\":\\"}; k=${k%%%%\\"*} ;; esac
          if %s; then n=$((n + %s)); else a='"refused":"no",'; fi ;;
        *) echo "$r" >>"$0/others"; a='"refused":"unknown",' ;;
      esac; echo "{$a\\"state\\":{\\"n\\":$n%s}}"; done
      """;
  private static final String GUARDS = "[ $n -lt 4 -a $k -ne 0 -a $k -ne 2 ]";

  @TempDir
  Path directory;

  private TlcRun run(String terminating) throws IOException {
    return TlcRun.of(Files.writeString(directory.resolve("Sum.tla"), SPEC.formatted(terminating)),
        Files.writeString(directory.resolve("Sum.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE"));
  }

  private ChildProcess child(TlcRun run, boolean hides, String guard, String amount) {
    String script = CHILD.formatted(hides ? "\"unobserved\":[\"u\"]," : "", guard, amount, hides ? "" : ",\\\"u\\\":0");
    return ChildProcess.factory(List.of("sh", "-c", script, directory.toString()), Options.forModel(run));
  }

  private Exploration explore(String terminating, boolean hides, String guard, String amount) throws IOException {
    TlcRun run = run(terminating);
    try (ChildProcess child = child(run, hides, guard, amount)) {
      return Explorer.run(run, child, ExploreOptions.ALL);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_child_process_reaches_every_state_if_it_obeys_requested_choices_and_pluscal_termination_is_skipped(
      boolean hides)
      throws IOException {
    Exploration found = explore(AT_THE_END, hides, GUARDS, "k");

    assertThat(found.divergence()).isEmpty();
    assertThat(found.reached()).isEqualTo(7);
    assertThat(found.choices().ignored()).isEmpty();
    assertThat(found.neverTaken()).isEmpty();
    assertThat(found.untriedGuards()).noneMatch(guard -> guard.startsWith("Terminating"));
    assertThat(directory.resolve("others")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_child_process_conforms_if_it_ignores_the_requested_choice_and_makes_another_valid_one(boolean hides)
      throws IOException {
    Exploration found = explore(AT_THE_END, hides, "[ $n -lt 4 ]", "3");

    assertThat(found.divergence()).isEmpty();
    assertThat(found.choices().ignored()).as("k = 1 and k = 2, in two states").hasValue("4, such as Add(k = 1)");
    assertThat(found.reached()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_child_process_diverges_if_it_accepts_a_nondeterministic_choice_that_a_guard_forbids(boolean hides)
      throws IOException {
    Divergence found = explore(AT_THE_END, hides, "[ $n -lt 4 -a $k -ne 0 ]", "k").divergence().orElseThrow();

    assertThat(found.text("")).contains("Add(k = 2)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_missing_guard_is_detected_even_if_the_child_requires_a_nondeterministic_choice_in_each_request(boolean hides)
      throws IOException {
    Divergence found = explore(AT_THE_END, hides, "[ $k -ne 0 -a $k -ne 2 ]", "k").divergence().orElseThrow();

    assertThat(found.check()).isEqualTo(Check.REFUSAL);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_child_process_diverges_if_it_refuses_a_nondeterministic_choice_that_the_spec_allows(boolean hides)
      throws IOException {
    Divergence found = explore(AT_THE_END, hides, "[ $n -lt 4 -a $k -eq 1 ]", "k").divergence().orElseThrow();

    assertThat(found.trace().states()).map(TraceState::step).containsExactly("Init", "Add(k = 3)");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requests_omit_a_nondeterministic_choice_if_the_child_process_crashes_on_each_of_its_values(boolean hides)
      throws IOException {
    TlcRun run = run(AT_THE_END);
    try (ChildProcess child = child(run, hides, "[ $k -eq 0 ] || exit 1; [ $n -lt 4 ]", "3")) {
      Exploration found = Explorer.run(run, child, ExploreOptions.ALL);

      assertThat(found.passed()).isTrue();
      assertThat(found.reached()).isEqualTo(3);
      assertThat(child.notChecked()).singleElement().asString().startsWith("the choices inside Add");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void it_is_an_error_if_the_child_process_crashes_on_only_one_value_of_a_nondeterministic_choice(int k) {
    assertThatThrownBy(() -> explore(AT_THE_END, false, "[ $k -ne " + k + " ] || exit 1; [ $n -lt 4 ]", "3"))
        .isInstanceOf(ChildProcessException.class).hasMessageContaining("{\"#bigint\":\"" + k + "\"}");
  }

  private TlcRun offering(String enabled, String disabled) throws IOException {
    TlcRun run = run(AT_THE_END);
    Files.writeString(directory.resolve("Sum.tla"), """
        ---- MODULE Sum ----
        VARIABLES n, u
        Init == n = 0 /\\ u = 0
        Add(k) == UNCHANGED <<n, u>>
        Next == Add(%s) \\/ (n = 1 /\\ Add(%s))
        ====
        """.formatted(enabled, disabled));
    return run;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_argument_is_not_sent_to_the_child_process_if_its_type_occurs_only_in_disabled_steps(boolean hides)
      throws IOException {
    TlcRun run = offering("1", "\"none\"");
    try (ChildProcess child = child(run, hides, "[ $k -eq 1 ] || exit 1", "0")) {
      assertThat(Explorer.run(run, child, ExploreOptions.ALL).passed()).isTrue();
    }
  }

  @Test
  void a_child_process_may_crash_on_a_record_argument_with_unexpected_fields_but_must_not_accept_it()
      throws IOException {
    TlcRun run = offering("[vote |-> 1]", "[ask |-> 2]");
    try (ChildProcess failing = child(run, false, "[ $k -eq 1 ] || exit 1", "0");
        ChildProcess taking = child(run, false, "true", "0")) {
      assertThat(Explorer.run(run, failing, ExploreOptions.ALL).passed()).isTrue();
      assertThat(failing.notChecked()).contains("Add with records of other shapes, on which the program fails");
      assertThat(Explorer.run(run, taking, ExploreOptions.ALL).divergence().orElseThrow().text("")).contains("ask");
    }
  }

  @Test
  void a_counterexample_records_the_nondeterministic_choices_so_that_it_can_be_replayed() throws IOException {
    TlcRun run = run(AT_THE_END);
    try (ChildProcess child = child(run, false, GUARDS, "(n == 3 && k == 3 ? 2 : k)")) {
      Divergence found = Explorer.run(run, child, ExploreOptions.ALL).divergence().orElseThrow();

      assertThat(found.trace().states()).map(TraceState::step).containsExactly("Init", "Add(k = 3)", "Add(k = 3)");
      assertThat(new Replayer(child).replay(found.trace().stream("found"), new ActionCoverage()))
          .isInstanceOfSatisfying(Diverged.class, diverged -> assertThat(diverged.step()).isEqualTo(2));
    }
  }

  @Test
  void an_action_named_terminating_is_sent_to_the_child_process_if_it_changes_the_state() throws IOException {
    Exploration found = explore("n >= 4 /\\ n' = 0 /\\ UNCHANGED u", false, GUARDS, "k");

    assertThat(found.divergence().orElseThrow().text("")).contains("Terminating");
  }
}
