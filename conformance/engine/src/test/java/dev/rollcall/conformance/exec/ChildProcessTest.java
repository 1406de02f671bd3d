package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.conformance.exec.ChildProcess.Options;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the child process protocol and its failure modes, with shell scripts as children. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the children are shell scripts")
@Tag("slow")
class ChildProcessTest {
  private static final String RESET = "read r; echo '{\"state\":{\"n\":0}}'; ";
  /** A shell script that counts to 2, and omits all optional response fields. */
  private static final String COUNTER = """
      echo started >>"$0/log"
      while read -r r; do case $r in
        *'"reset"'*) n=0; echo '{%s}' ;;
        *'"project"'*) echo "{\\"state\\":{\\"n\\":$n}}" ;;
        *'"restore"'*) n=${r#*bigint\\":\\"}; n=${n%%%%\\"*}; echo restored >>"$0/log"; echo '{}' ;;
        *'"snapshot"'*) echo "{\\"snapshot\\":$n}" ;;
        *) if %s; then n=$((n + 1)); echo '{}'; else echo '{"refused":"no"}'; fi ;;
      esac; done
      """;
  private static final String GUARD = "[ $n -lt 2 ]";
  private static final String UP = "Up == n < 2 /\\ n' = n + 1\nNext == Up";

  @TempDir
  Path directory;

  private List<String> sh(String script) {
    return List.of("sh", "-c", script, directory.toString());
  }

  private Exploration explore(String next, String reset, String guard) throws IOException {
    return explore("VARIABLE n\nInit == n = 0\n" + next, COUNTER.formatted(reset, guard));
  }

  private Exploration explore(String definitions, String script) throws IOException {
    TlcRun run = TlcRun.of(
        Files.writeString(directory.resolve("Count.tla"),
            "---- MODULE Count ----\nEXTENDS Naturals\n" + definitions + "\n====\n"),
        Files.writeString(directory.resolve("Count.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE")).withWorkers(1);
    try (ChildProcess child = ChildProcess.factory(sh(script), Options.forModel(run))) {
      return Explorer.run(run, child, ExploreOptions.ALL);
    }
  }

  private TraceSource trace() throws IOException {
    return TraceSource.file(Files.writeString(directory.resolve("up.itf.json"), """
        {"vars": ["n"], "states": [{"n": 0}, {"#meta": {"action": "Up", "params": {}}, "n": 1}]}"""));
  }

  private Options options() throws IOException {
    return Options.forTraces(trace(), header -> Optional.empty()).withTimeout(Duration.ofMinutes(2));
  }

  private AbstractThrowableAssert<?, ?> failure(List<String> command, Options options) {
    return assertThatThrownBy(() -> {
      try (ChildProcess child = ChildProcess.factory(command, options)) {
        new Replayer(child).replay(trace(), new ActionCoverage());
      }
    }).isInstanceOf(ChildProcessException.class);
  }

  private List<String> log() throws IOException {
    return Files.readAllLines(directory.resolve("log"));
  }

  @Test
  void a_child_process_without_snapshot_support_is_reused_instead_of_restarted_for_each_replay() throws IOException {
    Exploration found = explore(UP, "", GUARD);
    assertThat(found.passed()).isTrue();
    assertThat(found.performed()).isEqualTo(2);
    assertThat(found.coverage().refusals().total()).isEqualTo(1);
    // Exploration may still hold one child process when the final walk through the state graph starts a second.
    assertThat(log()).containsOnly("started").hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void snapshots_are_restored_if_the_child_supports_them() throws IOException {
    assertThat(explore(UP, "\"snapshots\":true", GUARD).passed()).isTrue();
    assertThat(log()).contains("restored");
  }

  @Test
  void a_missing_guard_is_detected_unless_the_child_process_declares_the_action_as_an_environment_action()
      throws IOException {
    assertThat(explore(UP, "", "true").divergence().orElseThrow().trace().steps()).isEqualTo(2);
    assertThat(explore(UP, "\"environment\":[\"Up\"]", "true").passed()).isTrue();
  }

  @Test
  void a_parameter_whose_domain_depends_on_the_state_is_also_tried_with_values_from_other_states() throws IOException {
    String next = "Up(k) == k < 2 /\\ n' = k + 1\nNext == \\E k \\in {n} : Up(k)";
    assertThat(explore(next, "", GUARD).divergence().orElseThrow().text("")).contains("Up(k = 1)");
  }

  @Test
  void a_return_value_from_the_child_process_is_checked_against_an_unobserved_spec_variable() throws IOException {
    String spec = "VARIABLES n, r\nInit == n = 0 /\\ r = 0\nUp == n < 2 /\\ n' = n + 1 /\\ r' = n'\nNext == Up";
    String child = COUNTER.formatted("\"unobserved\":[\"r\"]", GUARD)
        .replace("echo '{}'; else", "echo '{\"returned\":{\"r\":'RESULT'}}'; else");
    assertThat(explore(spec, child.replace("RESULT", "$n")).passed()).isTrue();
    assertThat(explore(spec, child.replace("RESULT", "1")).divergence()).isPresent();
  }

  @Test
  void a_replay_without_a_model_reports_that_refusals_were_not_checked() throws IOException {
    try (ChildProcess child = ChildProcess.factory(sh(COUNTER.formatted("", GUARD)), options())) {
      assertThat(child.notChecked()).singleElement().asString().contains("no disabled step was tried");
    }
  }

  /** Explores a counter whose refusals carry the state and the snapshot, so they are batched. */
  private Exploration exploreInBatches(String beforeRefusal) throws IOException {
    return explore("VARIABLE n\nInit == n = 0\nUp(k) == k = n /\\ n' = n + 1\nNext == \\E k \\in 0..3 : Up(k)", """
        show() { echo "{$1\\"state\\":{\\"n\\":$n},\\"snapshot\\":$n}"; }
        while read -r r; do k=${r#*bigint\\":\\"}; k=${k%%\\"*}; case $r in
          *'"reset"'*) n=0; show '"snapshots":true,' ;;
          *'"restore"'*) n=$k; show ;;
          *'"perform"'*) if [ $k = $n ]; then n=$((n + 1)); show; else BEFORE; show '"refused":"no",'; fi ;;
          *) show ;;
        esac; done
        """.replace("BEFORE", beforeRefusal));
  }

  @Test
  void a_step_that_is_wrongly_taken_in_a_batch_is_reported_although_the_child_then_exits() throws IOException {
    Exploration found = exploreInBatches("[ $n$k = 21 ] && show && exit");

    assertThat(found.divergence().orElseThrow().text("")).contains("try  Up(k = 1)");
  }

  @Test
  void a_refusal_without_a_state_in_a_batch_is_checked_in_the_state_that_it_left() throws IOException {
    String bare = "[ $n$k = 20 ] && echo '{\"refused\":\"no\"}' && n=%s && continue";

    Exploration unchanged = exploreInBatches(bare.formatted(2));
    Exploration changed = exploreInBatches(bare.formatted(1));

    assertThat(unchanged.passed()).isTrue();
    assertThat(unchanged.coverage().refusals().total()).isEqualTo(16);
    // The next step of the batch, Up(1), undoes the change.
    assertThat(changed.divergence().orElseThrow().text("")).contains("try  Up(k = 0)");
  }

  @Test
  void a_missing_executable_is_reported() throws IOException {
    failure(List.of(directory.resolve("absent").toString()), options()).hasMessageContaining("cannot be started");
  }

  @Test
  void an_exit_is_reported_with_the_request_and_the_tail_of_standard_error() throws IOException {
    failure(sh(RESET + RESET + "read r; yes noise | head -n 200000 >&2; echo last $((6 * 7)) >&2; exit 3"), options())
        .hasMessageContainingAll("exited with code 3", "{\"op\":\"perform\",\"action\":\"Up\",\"params\":{}}",
            "last 42")
        .message().hasSizeLessThan(10_000);
  }

  @Test
  void a_hanging_child_is_reported_with_the_timeout() throws IOException {
    failure(sh("exec sleep 600"), options().withTimeout(Duration.ofMillis(200)))
        .hasMessageContainingAll("did not answer within 0.2 s", "\"op\":\"reset\"");
  }

  @Test
  void a_child_that_prints_invalid_output_is_killed_with_its_descendants() throws Exception {
    failure(sh("sleep 600 & echo $! >\"$0/log\"; echo port $((80 + 1)); wait"), options())
        .hasMessageContainingAll("invalid answer", "line: port 81");
    assertEnded();
  }

  @Test
  void a_descendant_that_holds_the_pipes_of_an_exited_child_is_killed() throws Exception {
    failure(sh("sleep 600 & echo $! >\"$0/log\"; " + RESET + "read r; exit 4"), options())
        .hasMessageContaining("exited with code 4");
    assertEnded();
  }

  /** Waits until the logged process has ended. A zombie process is still listed, but has no command. */
  private void assertEnded() throws IOException {
    long pid = Long.parseLong(log().get(0));
    await("the process ends")
        .until(() -> ProcessHandle.of(pid).flatMap(process -> process.info().command()), Optional::isEmpty);
  }

  @Test
  void an_endless_output_line_is_reported_with_the_size_limit() throws IOException {
    failure(sh("yes | tr -d '\\n'"), options()).hasMessageContaining("more than 1,048,576 bytes");
  }

  @Test
  void a_child_process_that_answers_a_state_query_without_the_state_causes_an_error() throws IOException {
    failure(sh("while read r; do echo '{}'; done"), options())
        .hasMessageContainingAll("answered without \"state\"", "{\"op\":\"project\"}");
  }

  @Test
  void a_refused_step_that_changes_a_variable_is_detected_even_if_the_snapshot_is_unchanged() throws IOException {
    String child = COUNTER.formatted("\"snapshots\":true", GUARD).replace("else echo", "else n=3; echo")
        .replace("snapshot\\\":$n", "snapshot\\\":$((n < 2 ? n : 2))");
    assertThat(explore("VARIABLE n\nInit == n = 0\n" + UP, child).divergence().orElseThrow().diverged().kind())
        .isEqualTo(ReplayResult.Kind.CHANGED_THOUGH_REFUSED);
  }

  @Test
  void a_step_that_is_never_enabled_is_still_tried() throws IOException {
    for (String next : List.of("Up(k) == k = 0 /\\ n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, n + 7} : Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, 7} : k = 0 /\\ Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, 7} : IF k > n THEN FALSE ELSE Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nLow == {j \\in {0, 7} : j <= n}\nNext == \\E k \\in Low : Up(k)")) {
      assertThat(explore(next, "", GUARD).divergence().orElseThrow().text("")).contains("trying Up(k = 7)");
    }
  }

  @Test
  void a_disabled_step_is_not_sent_to_the_child_if_its_argument_cannot_be_evaluated() throws IOException {
    String next = "Up(k) == n' = k\nNext == n < 2 /\\ Up(<<1, 2>>[n + 1])";
    Exploration found = explore(next, "", GUARD + " && [ -z \"${r##*\\\"$((n + 1))\\\"*}\" ]");
    assertThat(found.passed()).isTrue();
    assertThat(found.coverage().refusals().total()).isEqualTo(4);
  }
}
