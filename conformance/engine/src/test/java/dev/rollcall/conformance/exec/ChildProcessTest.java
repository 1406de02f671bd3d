package dev.rollcall.conformance.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The protocol and its failures, with shell scripts as children. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the children are shell scripts")
class ChildProcessTest {
  private static final String RESET = "read r; echo '{\"state\":{\"n\":0}}'; ";
  /** Counts to 2. Its answers carry nothing that the engine has not asked for. */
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
  void when_a_child_has_only_reset_perform_and_project_then_replays_reuse_its_process() throws IOException {
    Exploration found = explore(UP, "", GUARD);
    assertThat(found.passed()).isTrue();
    assertThat(found.performed()).isEqualTo(2);
    assertThat(found.coverage().refusals().total()).isEqualTo(1);
    // The walk runs while the explorer's system may still be open.
    assertThat(log()).containsOnly("started").hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void when_a_child_has_snapshots_then_they_are_restored() throws IOException {
    assertThat(explore(UP, "\"snapshots\":true", GUARD).passed()).isTrue();
    assertThat(log()).contains("restored");
  }

  @Test
  void when_a_guard_is_missing_then_the_disabled_step_is_found_unless_it_is_the_environments() throws IOException {
    assertThat(explore(UP, "", "true").divergence().orElseThrow().trace().steps()).isEqualTo(2);
    assertThat(explore(UP, "\"environment\":[\"Up\"]", "true").passed()).isTrue();
  }

  @Test
  void when_a_parameter_ranges_over_the_state_then_its_other_values_are_tried_too() throws IOException {
    String next = "Up(k) == k < 2 /\\ n' = k + 1\nNext == \\E k \\in {n} : Up(k)";
    assertThat(explore(next, "", GUARD).divergence().orElseThrow().text("")).contains("Up(k = 1)");
  }

  @Test
  void when_a_step_returns_a_variable_that_is_not_shown_then_the_value_is_compared() throws IOException {
    String spec = "VARIABLES n, r\nInit == n = 0 /\\ r = 0\nUp == n < 2 /\\ n' = n + 1 /\\ r' = n'\nNext == Up";
    String child = COUNTER.formatted("\"unobserved\":[\"r\"]", GUARD)
        .replace("echo '{}'; else", "echo '{\"returned\":{\"r\":'RESULT'}}'; else");
    assertThat(explore(spec, child.replace("RESULT", "$n")).passed()).isTrue();
    assertThat(explore(spec, child.replace("RESULT", "1")).divergence()).isPresent();
  }

  @Test
  void when_a_trace_has_no_model_then_the_missing_refusals_are_reported() throws IOException {
    try (ChildProcess child = ChildProcess.factory(sh(COUNTER.formatted("", GUARD)), options())) {
      assertThat(child.notChecked()).singleElement().asString().contains("no disabled step was tried");
    }
  }

  @Test
  void when_the_program_is_missing_then_that_is_said() throws IOException {
    failure(List.of(directory.resolve("absent").toString()), options()).hasMessageContaining("cannot be started");
  }

  @Test
  void when_a_child_floods_standard_error_and_exits_then_the_request_and_its_last_words_are_shown() throws IOException {
    failure(sh(RESET + RESET + "read r; yes noise | head -n 200000 >&2; echo last $((6 * 7)) >&2; exit 3"), options())
        .hasMessageContainingAll("exited with code 3", "{\"op\":\"perform\",\"action\":\"Up\",\"params\":{}}",
            "last 42")
        .message().hasSizeLessThan(10_000);
  }

  @Test
  void when_a_child_hangs_then_the_timeout_is_stated() throws IOException {
    failure(sh("exec sleep 600"), options().withTimeout(Duration.ofMillis(200)))
        .hasMessageContainingAll("did not answer within 0.2 s", "\"op\":\"reset\"");
  }

  @Test
  void when_a_child_prints_other_text_then_it_is_ended_with_its_descendants() throws Exception {
    failure(sh("sleep 600 & echo $! >\"$0/log\"; echo port $((80 + 1)); wait"), options())
        .hasMessageContainingAll("no answer", "line: port 81");
    assertEnded();
  }

  @Test
  void when_a_child_exits_and_a_descendant_holds_its_pipes_then_that_is_ended_too() throws Exception {
    failure(sh("sleep 600 & echo $! >\"$0/log\"; " + RESET + "read r; exit 4"), options())
        .hasMessageContaining("exited with code 4");
    assertEnded();
  }

  /** A process that nobody has reaped is still listed, but has no command any more. */
  private void assertEnded() throws IOException, InterruptedException {
    long pid = Long.parseLong(log().get(0));
    while (ProcessHandle.of(pid).flatMap(process -> process.info().command()).isPresent()) {
      Thread.sleep(20);
    }
  }

  @Test
  void when_a_line_never_ends_then_the_limit_is_stated() throws IOException {
    failure(sh("yes | tr -d '\\n'"), options()).hasMessageContaining("more than 1,048,576 bytes");
  }

  @Test
  void when_project_is_answered_without_the_state_then_that_is_said() throws IOException {
    failure(sh("while read r; do echo '{}'; done"), options())
        .hasMessageContainingAll("answered without \"state\"", "{\"op\":\"project\"}");
  }

  @Test
  void when_a_refusal_changes_a_variable_but_not_the_snapshot_then_it_diverges() throws IOException {
    String child = COUNTER.formatted("\"snapshots\":true", GUARD).replace("else echo", "else n=3; echo")
        .replace("snapshot\\\":$n", "snapshot\\\":$((n < 2 ? n : 2))");
    assertThat(explore("VARIABLE n\nInit == n = 0\n" + UP, child).divergence().orElseThrow().diverged().kind())
        .isEqualTo(ReplayResult.Kind.CHANGED_THOUGH_REFUSED);
  }

  @Test
  void when_a_step_is_offered_but_never_enabled_then_it_is_tried() throws IOException {
    for (String next : List.of("Up(k) == k = 0 /\\ n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, n + 7} : Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, 7} : k = 0 /\\ Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nNext == \\E k \\in {0, 7} : IF k > n THEN FALSE ELSE Up(k)",
        "Up(k) == n < 2 /\\ n' = n + 1\nLow == {j \\in {0, 7} : j <= n}\nNext == \\E k \\in Low : Up(k)")) {
      assertThat(explore(next, "", GUARD).divergence().orElseThrow().text("")).contains("trying Up(k = 7)");
    }
  }

  @Test
  void when_an_argument_has_no_value_behind_a_guard_then_the_step_is_not_asked_for() throws IOException {
    String next = "Up(k) == n' = k\nNext == n < 2 /\\ Up(<<1, 2>>[n + 1])";
    Exploration found = explore(next, "", GUARD + " && [ -z \"${r##*\\\"$((n + 1))\\\"*}\" ]");
    assertThat(found.passed()).isTrue();
    assertThat(found.coverage().refusals().total()).isEqualTo(4);
  }
}
