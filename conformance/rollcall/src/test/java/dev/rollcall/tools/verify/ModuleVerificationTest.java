package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.Json;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code verify --spec FILE.tla}, and the other commands that check a user's own specification. */
@Tag("slow")
class ModuleVerificationTest {
  @TempDir
  Path temp;
  private Path spec;
  private Path out;

  @BeforeEach
  void writeSpec() throws IOException {
    spec = CounterFiles.write(temp.resolve("spec"));
    out = temp.resolve("out");
  }

  /** With a maximum of 1, no counter can be cleared, so the model has a deadlock. */
  private void configure(int max, String more) throws IOException {
    Files.writeString(spec.resolveSibling("Counter.cfg"), CounterFiles.config(max) + more);
  }

  private void edit(String text, String replacement) throws IOException {
    Files.writeString(spec, Files.readString(spec).replace(text, replacement));
  }

  private String program(String fault) {
    return "\"%s\" -XX:TieredStopAtLevel=1 -cp \"%s\" %s %s \"%s\"".formatted(
        Path.of(System.getProperty("java.home"), "bin", "java"), System.getProperty("java.class.path"),
        CounterProgram.class.getName(), fault, temp.resolve("pid"));
  }

  private String run(int exit, String... arguments) {
    CommandRun run = CommandRun.of(Stream
        .concat(Stream.of(arguments), Stream.of("--spec", spec.toString(), "--out", out.toString()))
        .toArray(String[]::new));
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
    return run.out() + run.err();
  }

  private Verdict verdict() throws IOException {
    return Json.mapper().readValue(out.resolve("verdict.json").toFile(), Verdict.class);
  }

  @Test
  void a_conforming_program_gets_a_verdict_traces_and_a_report() throws IOException {
    assertThat(run(0, "verify", "--exec", program("none"))).contains("ok   conformance      18 transitions",
        "every checked step of production is a step of the spec");

    assertThat(verdict().verified()).isTrue();
    assertThat(verdict().productionTaken()).isEqualTo(verdict().specTaken()).containsOnlyKeys("Up", "Clear");
    assertThat(TraceFiles.in(out.resolve("traces/covering-Counter"))).isNotEmpty();
    assertThat(out.resolve("junit.xml")).content().contains("rollcall.explorations").doesNotContain("<failure");
    assertThat(out.resolve("report.html")).content().doesNotContain("NoSplitBrain");
  }

  @Test
  void a_failed_assert_is_a_violation_with_a_verdict_a_trace_and_a_report() throws IOException {
    edit("EXTENDS ", "EXTENDS TLC, ");
    edit("====", "Low == Assert(\\A n \\in DOMAIN count : count[n] < 2, \"high\")\n====");
    configure(2, "\nINVARIANT Low\n");

    assertThat(run(1, "verify")).contains("NOT VERIFIED", "Assert \"high\" (Counter.tla:", "after 2 steps");
    assertThat(TraceFiles.in(out.resolve("counterexamples"))).hasSize(1);
    assertThat(out.resolve("report.html")).exists();
  }

  @Test
  void a_failed_assert_in_the_initial_predicate_is_a_violation_for_an_exploration() throws IOException {
    edit("EXTENDS ", "EXTENDS TLC, ");
    edit("Init ==", "Init == Assert(FALSE, \"never\") /\\");

    assertThat(run(1, "explore", "--exec", program("none"))).contains("FAIL Counter: Assert \"never\"");
  }

  @Test
  void an_export_prints_its_size_and_can_be_skipped() throws IOException {
    assertThat(run(0, "verify", "--no-export")).contains("export not run: --no-export was given");
    assertThat(out.resolve("traces")).doesNotExist();

    String output = run(0, "verify");
    long bytes =
        TraceFiles.in(out.resolve("traces/covering-Counter")).stream().mapToLong(file -> file.toFile().length()).sum();
    assertThat(output).contains(String.format(Locale.ROOT, "; %.1f kB", bytes / 1e3));
  }

  @Test
  void an_undeclared_constant_is_refused_with_and_without_a_program() throws IOException {
    Files.writeString(spec.resolveSibling("Counter.cfg"), "\nCONSTANT Maxx = 2\n", StandardOpenOption.APPEND);

    assertThat(run(2, "verify")).contains("would ignore the value of Maxx");
    assertThat(run(2, "verify", "--exec", program("none"))).contains("would ignore the value of Maxx");
    assertThat(out.resolve("report.html")).content().contains("would ignore the value of Maxx");
  }

  private void addWarningAndOutput() throws IOException {
    edit("Naturals", "Naturals, TLC");
    edit("![n] = 0]", "![n] = 0, ![\"c\"] = 0]");
    edit("count[n] = 2", "count[n] = 2 /\\ PrintT(<<\"clearing\", count[n]>>)");
  }

  @Test
  void warnings_and_output_reach_the_console_the_report_and_github() throws IOException {
    addWarningAndOutput();
    Path summary = temp.resolve("summary.md");
    CommandRun run = CommandRun.of(Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", summary.toString()),
        "verify", "--spec", spec.toString(), "--out", out.toString());

    assertThat(run.exit()).isZero();
    assertThat(run.out()).containsOnlyOnce("--   warning: Counter: The EXCEPT")
        .contains("--   output: Counter: <<\"clearing\", 2>>", "Counter.tla,line=11::Counter: The EXCEPT", "::notice");
    assertThat(verdict().messages()).hasSize(2);
    assertThat(summary).content().contains("The EXCEPT", "&lt;&lt;");
    assertThat(out.resolve("report.html")).content().contains("The EXCEPT");
  }

  @Test
  void each_command_prints_a_message_once_and_nothing_from_behind_a_false_guard() throws IOException {
    Path earlier = CounterFiles.write(temp.resolve("earlier"));
    addWarningAndOutput();

    assertThat(List.of(run(0, "check"), run(0, "export"), run(0, "explore", "--exec", program("none")),
        run(0, "diff", earlier.toString()))).allSatisfy(
            text -> assertThat(text).containsOnlyOnce("warning: The EXCEPT").containsOnlyOnce("output: "));
    assertThat(CommandRun.of("check", "--spec", spec.toString(), "--out", out.toString()).out())
        .startsWith("ok   Counter").contains("     warning: The EXCEPT").doesNotContain("output: ");
  }

  @Test
  void a_stopped_search_is_not_verified_and_keeps_its_output() throws IOException {
    edit("Naturals", "Naturals, TLC");
    edit("====", "Budget == PrintT(\"counting\") /\\ TLCSet(\"exit\", count[\"a\"] = 1)\n====");
    configure(2, "CONSTRAINT Budget");

    assertThat(run(2, "verify")).contains("the search is incomplete", "output: Counter: \"counting\"");
    assertThat(verdict().verified()).isFalse();
  }

  @Test
  void a_program_is_explored_without_the_symmetry() throws IOException {
    addSymmetry();

    assertThat(run(0, "verify")).contains("bounds: Names = {a, b}, Max = 2, SYMMETRY Alike");
    assertThat(run(0, "verify", "--exec", program("none"))).contains("9 of 9 states").doesNotContain("SYMMETRY Alike");
    assertThat(run(1, "verify", "--exec", program("asymmetric"))).contains("Up(n = a)");
  }

  @Test
  void a_program_is_explored_without_the_symmetry_of_a_listed_model_whose_system_is_named_like_one_of_rollcall()
      throws IOException {
    addSymmetry();
    useManifest("locks");

    assertThat(run(0, "check", "--pin", "Counter")).contains("6 distinct states");
    assertThat(run(0, "explore", "Counter", "--exec", program("none"))).contains("9 of 9 states");
    assertThat(run(1, "explore", "Counter", "--exec", program("asymmetric"))).contains("Up(n = a)");
  }

  private void addSymmetry() throws IOException {
    edit("Naturals", "Naturals, TLC");
    edit("====", "Alike == Permutations(Names)\n====");
    Files.writeString(spec.resolveSibling("Counter.cfg"), CounterFiles.config(2).replace("\"", "") + "SYMMETRY Alike");
  }

  /** Lists the model in a manifest, whose directory the later commands get as their specification. */
  private void useManifest(String system) throws IOException {
    Files.writeString(spec.resolveSibling("models.json"), """
        {"models": [{"name": "Counter", "module": "Counter", "system": "%s"}]}""".formatted(system));
    spec = temp.resolve("spec");
  }

  @Test
  void a_step_without_a_name_is_refused_only_where_a_program_is_checked() throws IOException {
    edit("\\/ Clear(n)", "\\/ (count[n] = 2 /\\ count' = [count EXCEPT ![n] = 0])");
    run(0, "verify");

    String traces = out.resolve("traces/covering-Counter").toString();
    assertThat(List.of(run(2, "replay", traces, "--exec", program("none")), run(2, "verify", "--exec", program("none")),
        CommandRun.of("preflight", spec.toString(), spec.resolveSibling("Counter.cfg").toString()).out()))
        .allSatisfy(text -> assertThat(text).contains("a step that changes count has no name", "line 12"));
  }

  @Test
  void without_a_program_nothing_is_claimed_about_one() {
    assertThat(run(0, "verify", "--details")).contains("TLC found no violation", "conformance not run")
        .doesNotContain("production", "FAIL");
  }

  @Test
  void a_divergence_is_in_the_verdict_the_junit_report_and_the_page() throws IOException {
    assertThat(run(1, "verify", "--exec", program("unguarded"))).contains("Broken guard: count[n] < Max",
        "the implementation differs.");

    assertThat(verdict().answer().kind()).isEqualTo("implementation");
    assertThat(Path.of(verdict().answer().trace())).isRegularFile();
    assertThat(out.resolve("junit.xml")).content().contains("<failure message=\"the implementation diverges");
    assertThat(out.resolve("report.html")).content().contains("explored-Counter");
  }

  @Test
  void a_violated_invariant_ends_the_run_before_the_program_starts() throws IOException {
    edit("====", "Low == count[\"a\"] < 2\n====");
    configure(2, "INVARIANT Low");

    assertThat(run(1, "verify", "--exec", program("none"))).contains("Low is violated after 2 steps");
    assertThat(verdict().models().get(0).violated()).isEqualTo("Low");
    assertThat(temp.resolve("pid")).doesNotExist();
  }

  @Test
  void a_deadlock_fails_the_verification_unless_the_configuration_allows_it() throws IOException {
    configure(1, "");
    assertThat(run(1, "verify")).contains("no step is possible after 2 steps", "add CHECK_DEADLOCK FALSE");
    assertThat(verdict().answer().kind()).isEqualTo("specification");
    assertThat(out.resolve("junit.xml")).content().contains("<failure message=\"model Counter: no step");
    assertThat(out.resolve("report.html")).content().contains("Counter.Deadlock");

    configure(1, "CHECK_DEADLOCK FALSE");
    run(0, "verify");
  }

  @Test
  void a_deadlock_fails_check_and_explore_unless_the_configuration_allows_it() throws IOException {
    configure(1, "CHECK_DEADLOCK FALSE");
    run(0, "check");

    configure(1, "");
    String advice = "add CHECK_DEADLOCK FALSE to " + spec.resolveSibling("Counter.cfg");
    List<String> outputs = new ArrayList<>(List.of(run(1, "check"), run(1, "explore", "--exec", program("none")),
        run(1, "check", "--distributed", "--port", "0", "--local-workers", "1")));
    useManifest("counter");
    outputs.addAll(List.of(run(1, "check"), run(1, "explore", "Counter", "--exec", program("none"))));
    assertThat(outputs)
        .allSatisfy(text -> assertThat(text).contains("no step is possible after 2 steps", advice, "2  Up(n = "));
  }

  @Test
  void options_that_would_leave_a_named_check_undone_are_refused() throws IOException {
    Path blind = Files.writeString(temp.resolve("blind.sh"),
        "while read r; do echo '{\"unobserved\": [\"count\"], \"state\": {}}'; done");
    assertThat(run(2, "explore", "--strict-choices", "--exec", "sh \"" + blind + '"'))
        .contains("--strict-choices cannot be checked without observing count");

    useManifest("counter");
    assertThat(run(2, "check", "--max-states", "5")).contains("--max-states has no effect");
    assertThat(run(2, "check", "--list", "--print-cfg", "Counter")).contains("--print-cfg has no effect");
    assertThat(run(2, "check", "--print-cfg", "Counter", "--pin")).contains("checks nothing");
    assertThat(run(2, "explore", "--list", "Counter")).contains("leave out --list or Counter");
    assertThat(run(2, "explore", "--exec-timeout", "5s")).contains("--exec-timeout has no effect without --exec");

    Files.writeString(spec.resolve("models.json"), """
        {"models": [{"name": "Counter", "module": "Counter", "system": "counter", "set": "full"}]}""");
    assertThat(run(2, "check")).contains("has no standard model");
    assertThat(run(2, "explore")).contains("no standard model");
  }

  @Test
  void an_action_that_the_program_never_takes_fails_unless_it_is_rare() throws IOException {
    configure(1, "CHECK_DEADLOCK FALSE");
    run(1, "verify", "--exec", program("none"));
    assertThat(verdict().problems()).singleElement().asString().contains("never takes Clear");
    run(0, "verify", "--exec", program("none"), "--rare", "Clear");
  }

  @Test
  void a_model_with_a_view_is_verified_without_an_export_and_the_verdict_names_it() throws IOException {
    edit("====", "Seen == count\n====");
    configure(2, "VIEW Seen");
    assertThat(run(0, "verify", "--exec", program("none")))
        .contains("export not run: the model has a SYMMETRY or a VIEW", "Max = 2, VIEW Seen");
    assertThat(verdict().notRun().toString()).contains("states that the VIEW merges");
  }

  @Test
  void a_crashed_program_or_an_unreadable_module_leaves_a_verdict_of_bad_input() throws IOException {
    run(2, "verify", "--exec", program("crashes"));
    assertThat(verdict().badInput()).isTrue();
    assertThat(verdict().problems()).singleElement().asString().contains("out of counters");

    edit("Naturals", "Naturals, Limits");
    assertThat(run(2, "verify")).doesNotContain("Community");
    assertThat(verdict().problems()).singleElement().asString().contains("Limits");
  }

  @Test
  void a_missing_community_module_is_named_with_its_download() throws IOException {
    edit("Naturals", "Naturals, SequencesExt");
    assertThat(run(2, "check")).contains("SequencesExt is one of the TLA+ Community Modules",
        "curl -fL -o CommunityModules-deps.jar https://").containsPattern(
            "rollcall check .*--spec .* --tlc tla2tools-1.8.0.jar --library CommunityModules-deps.jar");
  }

  @Test
  void options_for_the_other_kind_of_specification_are_refused() {
    assertThat(run(2, "verify", "--accept")).contains("with --spec FILE.tla, give no --quick");
    assertThat(run(2, "verify", "--rare", "Up")).contains("--rare has no effect without --exec");
    assertThat(run(2, "verify", "--exec-timeout", "5s")).contains("--exec-timeout has no effect without --exec");
    assertThat(CommandRun.of("verify", "--exec", "program").err()).contains("add --spec FILE.tla");
  }

  @Test
  void a_module_that_is_edited_during_the_run_is_not_verified() throws IOException {
    Path script = Files.writeString(temp.resolve("edit.sh"), "echo >>\"" + spec + "\"; exec " + program("none"));
    assertThat(run(1, "verify", "--exec", "sh \"" + script + '"')).contains("edited during this run",
        "Modified: " + spec);
    assertThat(verdict().answer().kind()).isEqualTo("inconsistent");
  }

  /** Returns a command that counts its starts, runs a shell command with the module as $1, and starts the program. */
  private String programAfter(String preparation) throws IOException {
    Path script = Files.writeString(temp.resolve("start.sh"),
        "set -e\necho >>\"$2\"\n" + preparation + "\nexec " + program("none"));
    return "sh \"%s\" \"%s\" \"%s\"".formatted(script, spec, Files.writeString(temp.resolve("starts"), ""));
  }

  private int starts() throws IOException {
    return Files.readAllLines(temp.resolve("starts")).size();
  }

  private int startsOfOneAttempt() throws IOException {
    run(0, "verify", "--exec", programAfter(""));
    return starts();
  }

  @Test
  void a_module_that_is_stashed_and_restored_during_the_run_is_checked_again() throws IOException {
    int once = startsOfOneAttempt();
    run(0, "verify", "--exec", programAfter("""
        [ -e "$1.git" ] || (
          export GIT_DIR="$1.git" GIT_WORK_TREE="${1%/*}" GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
          cd "$GIT_WORK_TREE"
          git init -q
          git config user.name test
          git config user.email test@example.com
          git commit -q --allow-empty -m empty
          git add "$1"
          git stash -q
          git stash pop -q
        ) </dev/null >&2"""));
    assertThat(starts()).isEqualTo(2 * once);
  }

  @Test
  void a_program_that_changes_the_permissions_of_the_module_and_links_it_is_checked_once() throws IOException {
    int once = startsOfOneAttempt();
    run(0, "verify", "--exec", programAfter("chmod a+r \"$1\"; ln \"$1\" \"$1.$$\""));
    assertThat(starts()).isEqualTo(once);
  }

  @Test
  void a_program_that_rewrites_the_module_fails_after_one_repetition_and_the_file_is_named() throws IOException {
    int once = startsOfOneAttempt();
    assertThat(run(1, "verify", "--exec", programAfter("cp \"$1\" \"$1.$$\"; mv \"$1.$$\" \"$1\"")))
        .contains("again when the run was repeated: " + spec).doesNotContain("run it again");
    assertThat(verdict().answer().kind()).isEqualTo("inconsistent");
    assertThat(starts()).isEqualTo(2 * once);
  }
}
