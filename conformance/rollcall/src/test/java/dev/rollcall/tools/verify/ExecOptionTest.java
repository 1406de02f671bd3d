package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code explore}, {@code replay} and {@code report} with {@code --exec}. */
@Tag("slow")
class ExecOptionTest {
  private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  @TempDir
  Path temp;
  private Path spec;
  private Path out;
  private Path pid;

  @BeforeEach
  void writeSpec() throws IOException {
    spec = CounterFiles.write(temp.resolve("my spec"));
    out = temp.resolve("my results");
    pid = temp.resolve("pid");
  }

  private String program(String fault) {
    return "\"" + JAVA + "\" -XX:TieredStopAtLevel=1 -cp \"" + CLASS_PATH + "\" " + CounterProgram.class.getName() + " "
        + fault + " \"" + pid + "\"";
  }

  private CommandRun run(String command, String fault, String... more) {
    return CommandRun.of(Stream.concat(Stream.of(command, "--spec", spec.toString(), "--out", out.toString(), "--exec",
        program(fault), "--exec-timeout", "2m"), Stream.of(more)).toArray(String[]::new));
  }

  /** Runs the command line suggested in an earlier command's output. */
  private static CommandRun paste(CommandRun earlier, String command) {
    List<String> words = Shell.split(
        earlier.out().lines().filter(line -> line.contains("rollcall " + command + " ")).findFirst().orElseThrow());
    return CommandRun.of(words.stream().skip(1).toArray(String[]::new));
  }

  private Optional<ProcessHandle> child() throws IOException {
    return ProcessHandle.of(Long.parseLong(Files.readString(pid))).filter(ProcessHandle::isAlive);
  }

  private String coveringTraces() {
    assertThat(CommandRun.of("export", "--spec", spec.toString(), "--out", out.toString()).exit()).isZero();
    return out.resolve("traces").toString();
  }

  @Test
  void explore_reports_its_speed_and_the_skipped_checks_when_a_program_conforms() throws IOException {
    CommandRun run = run("explore", "none");

    assertThat(run.out()).as(run.err()).contains("ok   Counter: 9 of 9 states, 18 steps performed, 18 refused",
        "steps/s", "not checked: hidden state", "store failures (store failures cannot be injected)");
    assertThat(run.exit()).isZero();
    assertThat(child()).isEmpty();
  }

  @Test
  void explore_reports_the_missing_guard_of_a_program_and_prints_commands_to_reproduce_the_failure() {
    CommandRun run = run("explore", "unguarded");

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("prefix  2 steps", "Broken guard: count[n] < Max (Counter.tla, line 7)");
    assertThat(paste(run, "explore").out()).contains("prefix  2 steps");
    assertThat(paste(run, "report").exit()).isZero();
    assertThat(out.resolve("traces.html")).content().contains("count[n] \\u003c Max");
    assertThat(run("replay", "unguarded", out.resolve("failures/explored-Counter.itf.json").toString()).exit()).isOne();
  }

  @Test
  void explore_fails_if_an_action_never_occurs_unless_the_rare_option_exempts_that_action() throws IOException {
    String cfg = Files.writeString(temp.resolve("One.cfg"), CounterFiles.config(1) + "CHECK_DEADLOCK FALSE")
        .toString();

    CommandRun run = run("explore", "none", "--cfg", cfg);

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("FAIL One",
        "the model One never takes Clear: no reachable state allows it with Max = 1", "One.cfg", "--rare Clear")
        .doesNotContain("the program never takes", "larger bounds");
    assertThat(run("explore", "none", "--cfg", cfg, "--rare", "Clear").out()).contains("ok   One",
        "never taken in this model: Clear");
  }

  @Test
  void explore_fails_if_the_model_has_no_transitions() throws IOException {
    Files.writeString(spec.resolveSibling("Counter.cfg"), CounterFiles.config(0) + "CHECK_DEADLOCK FALSE");

    CommandRun run = run("explore", "none", "--rare", "Up,Clear");

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("the model has no step");
  }

  @Test
  void the_error_output_of_a_crashed_program_is_shown() {
    CommandRun run = run("explore", "crashes");

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("out of counters").doesNotContain("bug in rollcall");
  }

  @Test
  void a_timeout_of_the_checked_program_is_reported_as_an_input_error() {
    CommandRun run = CommandRun.of("explore", "--spec", spec.toString(), "--out", out.toString(), "--exec",
        program("hangs"), "--exec-timeout", "200ms");

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).doesNotContain("bug in rollcall");
  }

  @Test
  void terminating_the_command_also_terminates_the_checked_program() throws Exception {
    Process command =
        TestProcesses.builder(JAVA, "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH, Rollcall.class.getName(),
            "explore", "--spec", spec.toString(), "--out", out.toString(), "--exec", program("hangs"), "--exec-timeout",
            "10m").redirectErrorStream(true).redirectOutput(temp.resolve("output").toFile()).start();
    try {
      await("the program starts").atMost(Duration.ofMinutes(10)).until(() -> !command.isAlive() || Files.exists(pid));
      ProcessHandle child = child().orElseThrow();

      command.destroy();

      assertThat(child.onExit().get().isAlive()).isFalse();
    } finally {
      command.descendants().forEach(ProcessHandle::destroyForcibly);
      command.destroyForcibly();
    }
  }

  @Test
  void replaying_exported_traces_detects_a_missing_guard() {
    String traces = coveringTraces();

    assertThat(run("replay", "none", traces).exit()).isZero();
    CommandRun run = run("replay", "unguarded", traces);
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.out()).contains("Broken guard: count[n] < Max", "list the action under \"environment\"");
    assertThat(paste(run, "replay").exit()).isEqualTo(1);
  }

  @Test
  void replay_detects_a_missing_guard_without_a_specification() {
    CommandRun run = CommandRun.of("replay", "--out", out.toString(), "--exec", program("unguarded"), "--exec-timeout",
        "2m", coveringTraces());

    assertThat(run.out()).as(run.err()).contains("DIVERGED");
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  void the_html_report_shows_the_state_of_a_program_that_diverges_from_the_specification() {
    CommandRun run = run("report", "wrong", coveringTraces());

    assertThat(run.exit()).as(run.err()).isEqualTo(1);
    assertThat(out.resolve("traces.html")).content().contains("STATE_DIFFERS", "\"implementation\":\"{\\\"count\\\"");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      explore --exec x                      | give a MODEL
      explore --exec x --mutant m Quick     | --mutant has no effect with --exec
      explore --rare Up Quick               | --rare has no effect without --exec
      explore --cfg My.cfg Quick            | add --spec FILE.tla
      explore --exec 'x Quick               | the quote ' at character 1 is not closed
      explore --exec ./no-such-program Quick | no-such-program
      report --exec x                       | give traces
      """)
  void invalid_option_combinations_are_bad_input(String line, String message) {
    CommandRun run = CommandRun.into(temp, line + " --spec ../../tla");

    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains(message).doesNotContain("bug in rollcall");
  }

  @Test
  void splitting_a_command_line_into_words_treats_only_quotes_and_white_space_as_special() {
    assertThat(Shell.split(" a\t'b \"c' \"\" x\"y z\" C:\\bin\\$HOME ")).containsExactly("a", "b \"c", "", "xy z",
        "C:\\bin\\$HOME");
  }
}
