package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the exit codes and messages of the command line. */
class RollcallTest {
  private static final Path WITNESS = Path.of("../traces/SecondNodeJoins.itf.json");

  @TempDir
  private Path temp;
  private String out = "";
  private String err = "";

  /** Runs a command on one thread, with a temporary output directory. */
  private int run(String command, Object... arguments) {
    List<String> all = new ArrayList<>(List.of(command));
    for (Object argument : arguments) {
      all.add(argument.toString());
    }
    all.addAll(List.of("--out", temp.resolve("out").toString(), "--threads", "1"));
    return execute(all.toArray(String[]::new));
  }

  private int execute(String... arguments) {
    CommandRun done = CommandRun.of(arguments);
    out = done.out();
    err = done.err();
    return done.exit();
  }

  private DoorSpec door() {
    return DoorSpec.in(temp);
  }

  private int check(DoorSpec spec, String... models) {
    List<Object> arguments = new ArrayList<>(List.of((Object[]) models));
    arguments.addAll(List.of("--spec", spec.directory()));
    return run("check", arguments.toArray());
  }

  /** Writes a copy of a valid trace in which the last occurrence of a string is replaced. */
  private Path altered(String old, String text) throws IOException {
    String witness = Files.readString(WITNESS);
    assertThat(witness).contains(old);
    int at = witness.lastIndexOf(old);
    return Files.writeString(temp.resolve("altered.itf.json"),
        witness.substring(0, at) + text + witness.substring(at + old.length()));
  }

  private void assertInputError(String... parts) {
    assertThat(err).startsWith("error: ").contains(parts).doesNotContain("\tat ", "bug in rollcall");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "verify", "check", "explore", "benchmark", "load", "failover", "worker", "export",
      "replay", "mutants", "journal", "completion"})
  void the_help_of_a_command_explains_its_exit_codes(String command) {
    assertThat(command.isEmpty() ? execute("--help") : execute(command, "--help")).isZero();
    assertThat(out).contains("Usage: rollcall").containsIgnoringWhitespaces(
        "Exit codes: 0 verified, 1 violation found, 2 bad usage or input, such as an error in the specification.");
    assertThat(err).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify --fast", "xyzzy", "replay", "export", "export --witnesses --covering Small",
      "export x.itf.json",
      "verify --quick --full", "verify --seed", "verify --store nowhere", "mutants --in nowhere", "journal"})
  void a_usage_error_prints_the_synopsis(String line) {
    assertThat(execute(line.split(" "))).isEqualTo(2);
    assertThat(err).contains("Usage: rollcall");
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify", "check", "mutants", "export --witnesses"})
  void the_error_for_a_missing_spec_directory_names_the_spec_option(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(List.of("--spec", temp.resolve("nowhere").toString()));
    assertThat(execute(words.toArray(String[]::new))).isEqualTo(2);
    assertThat(err).contains("nowhere", "no such file", "--spec").doesNotContain("\tat ");
  }

  @Test
  void the_version_is_alone_on_standard_output_and_the_commit_is_on_standard_error() {
    assertThat(execute("--version")).isZero();
    assertThat(out.lines()).containsExactly("rollcall 0.1.0");
    assertThat(err.strip()).matches("commit (unknown|[0-9a-f]{40}(-dirty)?)");
  }

  @Test
  void the_top_level_help_fits_one_screen_and_lists_every_command() {
    assertThat(execute("--help")).isZero();
    assertThat(out.lines()).hasSizeLessThanOrEqualTo(50).allMatch(line -> line.length() <= 80);
    Rollcall.commandLine().getSubcommands().keySet().forEach(name -> assertThat(out)
        .containsOnlyOnce(name.equals("help") ? "rollcall help COMMAND" : "\n  " + name + " "));
  }

  @Test
  void the_help_of_every_command_has_an_example() {
    Rollcall.commandLine().getSubcommands().forEach((name, command) -> assertThat(command.getUsageMessage()).as(name)
        .contains(name.equals("help") ? "COMMAND" : "Example"));
  }

  @Test
  void the_watch_option_works_only_through_the_verify_script() {
    assertThat(execute("verify", "--watch")).isEqualTo(2);
    assertThat(err).contains("scripts/verify --watch");
  }

  @Test
  void an_aborted_verification_overwrites_the_verdict_file_of_the_previous_run_with_not_verified() throws IOException {
    Path verdict = Files.writeString(temp.resolve("verdict.json"), "{\"verified\" : true}");
    assertThat(execute("verify", "--spec", "../../tla", "--store", "fdb", "--cluster-file",
        temp.resolve("nowhere").toString(), "--out", temp.toString())).isEqualTo(2);
    assertThat(verdict).content().contains("\"verified\" : false", "the verification has not ended");
  }

  @Test
  void a_missing_manifest_is_named_in_the_verdict_and_the_report() {
    assertThat(execute("verify", "--spec", temp.resolve("nowhere").toString(), "--out", temp.toString())).isEqualTo(2);
    assertThat(temp.resolve("verdict.json")).content().contains("\"verified\" : false", "models.json");
    assertThat(temp.resolve("report.html")).content().contains("nowhere");
  }

  @Test
  @Tag("slow")
  void a_verification_waits_for_another_that_uses_the_same_output_directory() throws IOException, InterruptedException {
    Path verdict = Files.writeString(temp.resolve("verdict.json"), "");
    Process process;
    try (FileChannel other =
        FileChannel.open(temp.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      other.lock();
      process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Rollcall.class.getName(),
          "verify", "--spec", temp.resolve("nowhere").toString(), "--out", temp.toString()).start();
      assertThat(process.errorReader().lines().anyMatch(line -> line.startsWith("Waiting for another verification")))
          .isTrue();
      assertThat(verdict).isEmptyFile();
    }
    assertThat(process.waitFor()).isEqualTo(2);
    assertThat(verdict).isNotEmptyFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"explore Nowhere", "benchmark Nowhere", "explore --mutant Join.nothing",
      "benchmark LivenessQuick", "explore LivenessQuick"})
  @Tag("slow")
  void the_explore_command_rejects_an_unknown_model_or_an_unknown_mutant_or_a_liveness_model(String line) {
    assertThat(execute((line + " --spec ../../tla").split(" "))).isEqualTo(2);
    assertThat(err).startsWith("error: ").doesNotContain("\tat ");
  }

  @Test
  void exploring_a_model_that_names_an_unknown_implementation_is_an_input_error() {
    assertThat(run("explore", "Small", "--spec", door().directory())).isEqualTo(2);
    assertThat(err).startsWith("error: no implementation is named \"door\"")
        .contains("[membership, migration, elections, timing, ownership, locks, queue]");
  }

  @Test
  @Tag("slow")
  void exploring_a_mutant_reports_each_model_and_saves_the_diverging_trace() {
    Path spec = Path.of("..", "..", "tla");
    assertThat(run("explore", "Quick", "QuickCuts", "--mutant", "ElectPrimary.vacant", "--spec", spec)).isEqualTo(1);
    assertThat(out).contains("FAIL Quick", "(disabled in the spec)",
        "scripts/rollcall explore Quick --mutant ElectPrimary.vacant").contains("FAIL QuickCuts");
    assertThat(temp.resolve("out/failures/explored-Quick.itf.json")).isRegularFile();
  }

  @Test
  void a_passing_model_is_reported_with_its_state_counts() {
    assertThat(check(door(), "Small")).isZero();
    assertThat(out).contains("ok   Small: 21 distinct states, 24 transitions, depth 9", "Acquire");
  }

  @Test
  void the_error_for_an_unknown_model_shows_how_to_list_the_models() {
    assertThat(check(door(), "NoSuchModel")).isEqualTo(2);
    assertInputError("no model is named NoSuchModel", "check --list prints all");
  }

  @ParameterizedTest
  @CsvSource({"check Quik, Quick", "explore --mutant MarkNodeFailed.qorum, MarkNodeFailed.quorum",
      "mutants nodejoin.lft, NodeJoin.left", "demo --without SendHeartbeat.alve, SendHeartbeat.alive"})
  void a_misspelt_name_gets_a_suggestion(String line, String meant) {
    assertThat(execute((line + (line.startsWith("demo") ? "" : " --spec ../../tla")).split(" "))).isEqualTo(2);
    assertInputError("did you mean " + meant + "?", "--list");
    assertThat(
        execute((line.split(" ")[0] + " --list" + (line.startsWith("demo") ? "" : " --spec ../../tla")).split(" ")))
        .isZero();
  }

  @ParameterizedTest
  @CsvSource({"check Quick --out /dev/null/x, not a writable directory", "demo --minutes 5, --storm",
      "check --threads 0, --threads 0"})
  void invalid_options_are_rejected_before_any_work_begins(String line, String named) {
    assertThat(execute(line.split(" "))).isEqualTo(2);
    assertThat(err).startsWith("error: ").contains(named);
    assertThat(out).isEmpty();
  }

  @Test
  void the_completion_script_covers_commands_and_options() {
    assertThat(execute("completion")).isZero();
    assertThat(out).contains("complete -F _complete_rollcall", "--distributed");
  }

  @Test
  void a_violated_invariant_writes_a_counterexample() throws IOException {
    DoorSpec spec =
        door().replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses");
    assertThat(check(spec)).isEqualTo(1);
    Path trace = temp.resolve("out/counterexamples/Small.MutualExclusion.itf.json");
    assertThat(out).contains("FAIL Small", "MutualExclusion is violated after 2 steps", "counterexample: " + trace,
        "holder: {} -> {", "to see it again: scripts/rollcall check Small --spec ")
        .doesNotContain("all properties hold");
    assertThat(trace).content().contains("\"module\": \"Door\"", "\"action\": \"Acquire\"");
  }

  @Test
  void the_check_command_fails_if_the_state_count_differs_from_the_one_expected_in_the_manifest() {
    assertThat(check(door().replacing("models.json", "\"distinct\": 21", "\"distinct\": 20"))).isEqualTo(1);
    assertThat(out).containsSubsequence("FAIL Small: only the pin differs; 21 distinct states",
        "distinct states: found 21, the manifest says 20", "all properties hold",
        "scripts/rollcall check --pin Small --spec ");
  }

  @Test
  void the_warning_of_a_stale_pin_has_a_command_that_can_be_pasted() throws IOException {
    DoorSpec spec = door().replacing("models.json", "\"distinct\": 21", "\"distinct\": 20");
    Pins.markStale(spec.directory(), "Small");
    assertThat(check(spec)).isZero();
    assertThat(out + err).contains("renew it with scripts/rollcall check --pin Small --spec ");
  }

  @Test
  void the_check_command_prints_a_self_contained_tlc_configuration_that_names_its_tla_module() {
    assertThat(run("check", "--print-cfg", "QuickCuts", "--spec", Path.of("..", "..", "tla"))).isZero();
    assertThat(out).startsWith("SPECIFICATION Spec").contains("\\* For the module MCClusterMembership.tla")
        .contains("  Faults = {\"cut\", \"partition\"}", "  NoSplitBrain").doesNotContain("EXTENDS");
    assertThat(check(door(), "--print-cfg", "Smal")).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void a_missing_tlc_jar_is_an_input_error() throws IOException, InterruptedException {
    // Use a child process, because a JVM cannot switch to another TLC jar.
    Process process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Dtla2tools.jar=none.jar", "-cp", System.getProperty("java.class.path"),
        Rollcall.class.getName(),
        "check", "--spec", door().directory().toString(), "--out", temp.toString()).start();
    err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isEqualTo(2);
    assertThat(err).contains("error: -Dtla2tools.jar=none.jar cannot be read");
    assertThat(run("check", "--tlc", "none.jar")).isEqualTo(2);
    assertThat(err).contains("--tlc: no such file: none.jar");
  }

  @Test
  @Tag("slow")
  void the_tlc_option_overrides_the_property_and_is_replaced_in_the_suggested_command() throws Exception {
    Path spec = Files.writeString(temp.resolve("Newer.tla"), "---- MODULE Newer ----\nEXTENDS TLCExt\n====\n");
    Files.writeString(temp.resolve("Newer.cfg"), "");
    Process process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-Dtla2tools.jar=none.jar", "-cp", System.getProperty("java.class.path"),
        Rollcall.class.getName(), "check", "--tlc", Tlc.jar().toString(), "--spec", spec.toString(), "--out",
        temp.toString()).redirectErrorStream(true).start();
    out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isEqualTo(2);
    assertThat(out).contains(
        "rollcall check" + Shell.option("--spec", spec) + Shell.option("--out", temp) + " --tlc tla2tools-1.8.0.jar");
  }

  @Test
  void a_parse_error_in_the_spec_is_reported_with_its_line() {
    assertThat(check(door().replacing("Door.tla", "/\\ UNCHANGED uses", "/\\ UNCHANGED usse"))).isEqualTo(2);
    assertThat(out + err).contains("Door.tla, line 25");
  }

  @Test
  void a_command_fails_if_its_output_cannot_be_written() {
    PrintStream before = System.out;
    System.setOut(new PrintStream(new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        throw new IOException("No space left on device");
      }
    }, true, StandardCharsets.UTF_8));
    try {
      assertThat(Rollcall.run("mutants", "--list")).isEqualTo(Rollcall.BAD_INPUT);
    } finally {
      System.setOut(before);
    }
  }

  @Test
  void a_valid_trace_replays_successfully() {
    assertThat(run("replay", WITNESS)).isZero();
    assertThat(out).startsWith("ok   1 trace, ");
  }

  @Test
  void the_error_for_a_missing_trace_names_the_file() {
    assertThat(run("replay", temp.resolve("nowhere.itf.json"))).isEqualTo(2);
    assertInputError("no such file or directory", "nowhere.itf.json");
  }

  @Test
  void replay_rejects_a_device_file_because_it_is_not_a_regular_file() {
    assertThat(run("replay", "/dev/null")).isEqualTo(2);
    assertInputError("/dev/null is not a regular file");
  }

  @Test
  void replay_can_read_the_actions_of_a_trace_from_a_given_state_variable() throws IOException {
    String others = Files.readString(WITNESS)
        .replaceAll("\"#meta\": \\{\"index\": (\\d+), \"action\": (\"\\w+\"), \"params\": (\\{[^}]*})[^\n]*}",
            "\"clock\": $1, \"last\": {\"name\": $2, \"params\": $3}");
    Path file = Files.writeString(temp.resolve("others.itf.json"),
        others.replace("\"vars\": [", "\"vars\": [\"clock\", \"last\", "));
    assertThat(run("replay", file)).isEqualTo(2);
    assertInputError("only in the trace: clock, last");
    assertThat(run("replay", file, "--action-from", "last", "--ignore", "clock")).isZero();
    assertThat(out).startsWith("ok   1 trace, ");
  }

  @Test
  void an_oversized_trace_can_be_replayed_with_the_limit_option_that_the_error_message_suggests() throws IOException {
    Path file = Files.writeString(temp.resolve("long.itf.json"), Files.readString(WITNESS)
        .replaceFirst("\"#meta\": \\{", "$0\"remark\": \"" + "x".repeat(200_000) + "\", "));
    assertThat(run("replay", file)).isEqualTo(2);
    assertInputError("--limit textLength=N");
    assertThat(run("replay", file, "--limit", "textLength=200000")).isZero();
  }

  @Test
  void a_directory_without_traces_is_an_input_error() {
    assertThat(run("replay", temp)).isEqualTo(2);
    assertInputError("there are no traces (*.itf.json) in " + temp);
  }

  @Test
  void a_truncated_trace_is_reported_with_its_line_number() throws IOException {
    String witness = Files.readString(WITNESS);
    String half = witness.substring(0, witness.length() / 2);
    Path file = Files.writeString(temp.resolve("half.itf.json"), half);
    assertThat(run("replay", file)).isEqualTo(2);
    assertInputError("half.itf.json:" + half.lines().count() + ":", "truncated");
  }

  @Test
  void the_error_for_an_unknown_action_lists_the_known_actions() throws IOException {
    assertThat(run("replay", altered("\"action\": \"NodeJoin", "\"action\": \"NodeJump"))).isEqualTo(2);
    assertInputError("altered.itf.json", "unknown action \"NodeJump", "NodeJoin, ");
  }

  @Test
  void a_trace_state_with_a_missing_variable_is_an_input_error() throws IOException {
    String witness = Files.readString(WITNESS);
    String line = witness.lines().filter(l -> l.contains("\"viewNum\": ")).reduce((a, b) -> b).orElseThrow();
    assertThat(run("replay", altered(line + "\n", ""))).isEqualTo(2);
    assertInputError("altered.itf.json", "viewNum");
  }

  @Test
  void a_trace_that_names_an_unknown_process_is_an_input_error() throws IOException {
    assertThat(run("replay", altered("\"params\": {\"p\": \"n", "\"params\": {\"p\": \"m"))).isEqualTo(2);
    assertInputError("altered.itf.json", "one of the processes [n1, n2");
  }

  @Test
  void an_altered_trace_state_is_reported_as_a_divergence() throws IOException {
    assertThat(run("replay", altered("\"term\": {\"#bigint\": \"1\"}", "\"term\": {\"#bigint\": \"9\"}"))).isEqualTo(1);
    Path prefix = temp.resolve("out/failures/replay.itf.json");
    assertThat(out).contains("1 of 1 trace", "term", "9", prefix.toString(), "FAIL 1 trace");
    assertThat(prefix).isRegularFile();
  }

  @ParameterizedTest
  @ValueSource(strings = {"verify --store fdb --cluster-file", "replay ../traces --store fdb --cluster-file"})
  void a_missing_cluster_file_is_reported_before_any_work_begins(String line) {
    assertThat(execute((line + " " + temp.resolve("nowhere.cluster")).split(" "))).isEqualTo(2);
    assertThat(err).startsWith("error: the cluster file ").contains("nowhere.cluster", "FDB_CLUSTER_FILE",
        "--cluster-file");
    assertThat(out).isEmpty();
  }

  @Test
  void a_pattern_that_matches_no_mutant_is_an_input_error() {
    assertThat(run("mutants", "Nothing*", "--spec", door().directory())).isEqualTo(2);
    assertInputError("no mutant is named Nothing*");
  }

  @Test
  void spec_mutants_are_selected_by_pattern() {
    assertThat(run("mutants", "Acquire.f*", "--in", "spec", "--spec", door().directory())).isZero();
    assertThat(out).contains("ok   spec: Acquire.free", "TLC refuted MutualExclusion in 3 states")
        .doesNotContain("Acquire.limit", "production");
  }

  @Test
  @Tag("slow")
  void the_mutants_command_exits_with_code_1_if_a_mutant_survives() {
    DoorSpec spec =
        door().replacing("models.json", "\"violates\": \"MutualExclusion\"", "\"violates\": \"UsesNeverFall\"");
    assertThat(run("mutants", "Acquire.free", "--in", "SPEC", "--spec", spec.directory())).isEqualTo(1);
    assertThat(out).contains("FAIL spec: Acquire.free", "survived");
  }

  @Test
  @Tag("slow")
  void replaying_traces_kills_an_implementation_mutant() {
    assertThat(
        run("mutants", "ElectPrimary.vacant", "--in", "production", "--spec", "../../tla", "--replay", "../traces"))
        .isZero();
    assertThat(out).contains("ok   production: ElectPrimary.vacant").doesNotContain("spec   ");
  }

  @Test
  void export_fails_if_the_length_of_a_witness_trace_differs_from_the_one_expected_in_the_manifest() {
    DoorSpec spec = door().replacing("models.json", "\"depth\": 4", "\"depth\": 5");
    assertThat(run("export", "--witnesses", "--spec", spec.directory(), "--traces", temp.resolve("traces")))
        .isEqualTo(1);
    assertThat(out).contains("FAIL EachWasInside: reached in 4 states, the manifest says 5",
        "SomeoneComesOut.itf.json: 2 steps");
    assertThat(temp.resolve("traces/SomeoneComesOut.itf.json")).isRegularFile();
  }

  @Test
  void replay_succeeds_when_the_store_option_selects_the_memory_store() {
    assertThat(run("replay", "--store", "memory", WITNESS)).isZero();
    assertThat(out).startsWith("ok   1 trace, ");
  }

  @Test
  void export_writes_a_suite_of_traces_that_covers_a_model() {
    assertThat(run("export", "--covering", "Small", "--spec", door().directory())).isZero();
    assertThat(temp.resolve("out/traces/covering-Small")).isNotEmptyDirectory();
  }

  @Test
  void a_covering_suite_cannot_be_exported_from_a_model_with_symmetry() {
    DoorSpec spec = door().replacing("Small.cfg", "INVARIANTS", "SYMMETRY Sym\nINVARIANTS")
        .replacing("Door.tla", "Naturals, FiniteSets", "Naturals, FiniteSets, TLC")
        .replacing("Door.tla", "Next ==", "Sym == Permutations(Clients)\nNext ==");
    assertThat(run("export", "--covering", "Small", "--spec", spec.directory())).isEqualTo(2);
    assertInputError("Small.cfg: it uses SYMMETRY", "Use a configuration without it");
  }

  @ParameterizedTest
  @CsvSource({"plantuml, .puml, @startuml", "shiviz, .log, (?<host>"})
  void a_trace_is_exported_as_a_diagram(String format, String suffix, String start) {
    assertThat(run("export", "--format", format, WITNESS)).isZero();
    Path diagram = temp.resolve("out/traces/diagrams/SecondNodeJoins" + suffix);
    assertThat(out).isEqualTo(diagram + System.lineSeparator());
    assertThat(diagram).content().startsWith(start).contains("NodeJoinComplete");
  }
}
