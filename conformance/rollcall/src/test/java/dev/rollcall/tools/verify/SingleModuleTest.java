package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code check}, {@code prove} and {@code diff} with {@code --spec FILE.tla} and {@code --library}. */
@Tag("slow")
class SingleModuleTest {
  private static final String RING = """
      ---- MODULE Ring ----
      EXTENDS Naturals, TLAPS, FiniteSetTheorems
      VARIABLE x
      Max == 3
      Init == x = 0
      Next == (x < Max /\\ x' = x + 1) \\/ (x = Max /\\ x' = 0)
      Spec == Init /\\ [][Next]_x /\\ WF_x(Next)
      Returns == []<>(x = 0)
      Settles == <>[](x = 0)
      NotFive == x # 5
      NotTwo == x # 2
      THEOREM Spec => []NotFive BY PTL, SMTT(30), FS_Subset, NatInduction
      ====
      """;

  @TempDir
  Path temp;
  private Path spec;

  @BeforeEach
  void writeSpec() throws IOException {
    spec = write("spec/Ring.tla", RING);
    configure("PROPERTY Returns INVARIANT NotFive");
  }

  private Path write(String name, String text) throws IOException {
    Path file = temp.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private void configure(String properties) throws IOException {
    write("spec/Ring.cfg", "SPECIFICATION Spec " + properties);
  }

  private CommandRun run(Object... arguments) {
    return CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--spec", spec, "--out", temp.resolve("out")))
        .map(Object::toString).toArray(String[]::new));
  }

  private static void expect(CommandRun run, int exit, String... texts) {
    assertThat(run.out() + run.err()).contains(texts);
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
  }

  /** Moves {@code Max} to a module in a library, and returns the library. */
  private Path library() throws IOException {
    write("spec/Ring.tla", RING.replace("Max == 3\n", "").replace("Naturals,", "Naturals, Limits,"));
    return write("my library/Limits.tla", "---- MODULE Limits ----\nMax == 3\n====\n").resolveSibling("");
  }

  @Test
  void the_check_command_accepts_a_standalone_module_and_adds_no_files_to_its_directory() throws IOException {
    Path other = write("spec/Other.cfg", "unused");

    expect(run("check"), 0, "ok   Ring: 4 distinct states, 4 transitions");
    try (Stream<Path> files = Files.list(temp.resolve("spec"))) {
      assertThat(files).containsExactlyInAnyOrder(spec, other, temp.resolve("spec/Ring.cfg"));
    }
  }

  @Test
  void a_constraint_on_liveness_is_named_in_the_verdict_or_refused_if_no_fair_behaviour_is_left() throws IOException {
    configure("PROPERTY Returns CONSTRAINT NotTwo");
    expect(run("verify"), 2, "no fair behaviour stays within the constraint NotTwo");
    write("spec/Ring.tla", RING.replace("(x = Max /", "(x > 0 /"));
    expect(run("verify", "--no-export"), 0, "liveness holds only within the constraint NotTwo", "VERIFIED");
  }

  @Test
  void check_prints_a_counterexample_from_its_initial_state_and_shows_the_loop_of_a_liveness_violation()
      throws IOException {
    expect(run("check", "--cfg", write("Small.cfg", "SPECIFICATION Spec INVARIANT NotTwo")), 1, "FAIL Small",
        "NotTwo is violated after 2 steps", "initial state: {x=0}", "0  Init\n             x = 0\n", "x: 1 -> 2");
    configure("PROPERTY Settles");
    expect(run("check"), 1, "Settles is violated", "then back to state 0 by ");
    write("spec/Ring.tla", RING.replace(" /\\ WF_x(Next)", ""));
    expect(run("check"), 1, "Settles is violated", "has no fairness condition");
    configure("PROPERTY Returns");
    expect(run("check"), 1, "Returns is violated", "then it stutters forever", "has no fairness condition");
  }

  @Test
  void check_and_verify_give_the_file_and_line_of_a_violated_property() throws IOException {
    configure("INVARIANT NotTwo");
    expect(run("check"), 1, "Violated property: NotTwo (Ring.tla, line 11)");
    expect(run("verify"), 1, "Violated property: NotTwo (Ring.tla, line 11)");
  }

  @Test
  void an_infinite_or_empty_model_is_refused() throws IOException {
    configure("");
    write("spec/Ring.tla", RING.replace("x < Max", "TRUE"));
    expect(run("check", "--max-states", 10), 2, "more than 10 distinct states", "CONSTRAINT");
    write("spec/Ring.tla", RING.replace("Init == x = 0", "Init == x \\in {}"));
    expect(run("check"), 2, "no initial state");
  }

  @Test
  void an_action_keeps_its_name_in_the_output_when_it_is_conjoined_with_a_condition() throws IOException {
    write("spec/Ring.tla", RING.replaceFirst("Next == .*", "Tick == x' = x + 1\nNext == Tick /\\\\ x' <= Max"));
    configure("CHECK_DEADLOCK FALSE");

    expect(run("check"), 0, "4 distinct states", "Tick  3");
  }

  @Test
  void arguments_that_need_a_manifest_are_rejected_when_the_spec_is_a_single_module() {
    expect(run("check", "--pin"), 2, "give no MODEL, --pin");
    expect(run("prove", "Ring"), 2, "give no NAME");
    expect(run("diff", "HEAD", "Ring"), 2, "give no MODEL");
    expect(CommandRun.of("check", "--library", temp.toString()), 2, "--library needs --spec FILE.tla");
    expect(CommandRun.of("check", "--spec", temp.toString()), 2, "as in --spec " + temp.resolve("FILE.tla"));
    expect(CommandRun.of("check", "Ring.tla", "--spec", "../../tla"), 2, "name a module with --spec Ring.tla");
  }

  @Test
  void a_failed_proof_suggests_a_command_that_infers_the_missing_invariant() throws IOException {
    Path library = library();
    write("spec/Ring.tla", Files.readString(spec).replace("x < Max", "x = 0").replace("x' = 0", "x' = 5"));
    CommandRun failed =
        run("prove", "--library", library, "--cfg", write("P.cfg", "INIT Init NEXT Next INVARIANT NotFive"));
    expect(failed, 1, "NotFive may not hold");

    List<String> words = Shell.split(failed.out().split("missing invariants: ", -1)[1]);
    expect(CommandRun.of(words.stream().skip(1).toArray(String[]::new)), 0, "the proof holds with");
  }

  @Test
  void the_prove_command_fails_if_it_proves_none_of_the_properties() throws IOException {
    expect(run("prove"), 0, "1 of 2 properties proved");
    configure("PROPERTY Returns");
    expect(run("prove"), 1, "FAIL Ring: 0 of 1 property proved");
  }

  @Test
  void a_change_in_a_library_module_is_seen_by_the_next_run() throws IOException {
    Path library = library();

    expect(run("check"), 2, "Limits.tla", "--library");
    expect(run("check", "--library", temp, "--library", library), 0, "4 distinct states");
    write("my library/Limits.tla", "---- MODULE Limits ----\nMax == 5\n====\n");
    expect(run("check", "--library", library), 1, "NotFive is violated");
  }

  @Test
  void preflight_and_validate_accept_the_library_option() throws IOException {
    String library = write("library/Counter.tla", Files.readString(CounterFiles.write(temp.resolve("counter"))))
        .resolveSibling("").toString();
    String module = write("Top.tla", "---- MODULE Top ----\nEXTENDS Counter\n====\n").toString();
    String cfg = write("Top.cfg", CounterFiles.config(2)).toString();
    String log = write("log.jsonl", "{\"action\": \"Up\", \"params\": {\"n\": \"a\"}}\n").toString();

    expect(CommandRun.of("preflight", module, cfg, "--library", library), 0, "Clear");
    expect(CommandRun.of("preflight", module, cfg, "--library", library + "2"), 2, "library2");
    expect(CommandRun.of("validate", "--spec", module, "--library", library, log), 0, "VERIFIED");
  }

  @Test
  void a_user_supplied_tlaps_module_replaces_the_built_in_one() throws IOException {
    write("spec/TLAPS.tla", "---- MODULE TLAPS ----\nPTL == TRUE\nSMTT(t) == TRUE\nMax == 1\n====\n");
    write("spec/Ring.tla", RING.replace("Max == 3\n", ""));

    expect(run("check"), 0, "2 distinct states");
  }

  @Test
  void diff_accepts_an_old_version_of_the_module_that_has_a_different_name() throws IOException {
    Path library = library();
    Path old = write("Old.tla", Files.readString(spec).replace("MODULE Ring", "MODULE Old"));

    expect(run("diff", old, "--library", library), 0, "Both versions use", "No behaviour differs in 1 model.");
    write("spec/Ring.tla", Files.readString(spec).replace("x' = 0", "x' = 1"));
    CommandRun changed = run("diff", old, "--library", library);
    expect(changed, 1, "newly allowed: Next in Ring", "x: 3 -> 1");
    assertThat(changed.out()).doesNotContain("implementation");
    expect(run("diff", temp.resolve("None.tla")), 2, "no such file", "None.tla");
  }

  @Test
  void diff_checks_the_old_version_of_a_spec_with_the_old_configuration() throws IOException {
    write("old/Ring.tla", RING);
    write("old/Ring.cfg", "SPECIFICATION Spec CONSTANT Max = 2");

    expect(run("diff", temp.resolve("old")), 1, "no longer allowed: Next in Ring", "x: 2 -> 0");
  }

  @Test
  void diff_fails_for_a_model_that_it_cannot_compare() throws IOException {
    write("spec/Ring.tla", RING.replace("Init ==", "ASSUME Max = 2\nInit =="));

    expect(run("diff", write("old/Ring.tla", RING.replace("x < Max", "Max > x"))), 1, "could not be compared");
  }

  @Test
  void diff_accepts_a_git_revision() throws IOException, InterruptedException {
    for (String git : List.of("init -q", "add .", "-c user.name=a -c user.email=a@example.org commit -qm first")) {
      assertThat(TestProcesses.builder(Shell.split("git " + git)).directory(temp.toFile()).start().waitFor()).isZero();
    }
    write("spec/Ring.tla", RING.replace("Max == 3", "Max == 4"));

    expect(run("diff", "HEAD"), 1, "changed definition Max", "x: 3 -> 4");
    spec = CounterFiles.write(temp.resolve("spec"));
    expect(run("diff", "HEAD"), 2, "the revision 'HEAD' has no Counter.tla");
  }

  @Test
  void validate_lists_liveness_as_not_checked_and_names_a_violated_invariant() throws IOException {
    Path log = write("run.jsonl", "{\"action\": \"Next\"}\n".repeat(2));
    String[] validate = {"validate", "--spec", spec.toString(), log.toString()};
    expect(CommandRun.of(validate), 0, "VERIFIED", "not checked: liveness, in Returns");
    configure("INVARIANT NotTwo");
    expect(CommandRun.of(validate), 1, "event 2, Next: NotTwo is violated");
  }

  @Test
  void a_pass_says_what_it_checked_and_what_it_ignored() throws IOException {
    configure("INVARIANT NotFive");
    for (String command : List.of("check", "prove")) {
      expect(run(command), 0, "checked: NotFive\n", "checked: THEOREM (Ring.tla, line 12)\n");
    }
    expect(run("verify"), 0, "ok   theorems         1 checked by TLC", "ok   traces exported  1 JSON trace in ");
    configure("");
    expect(run("check"), 0, "checked: no property", "ignored: THEOREM (Ring.tla, line 12)\n");
  }

  @Test
  void a_proof_is_stated_with_the_assumptions_that_limit_it() throws IOException {
    write("spec/Ring.tla", RING.replace("Max == 3", "CONSTANT Max ASSUME Max \\in 1..4"));
    configure("INVARIANT NotFive CONSTANT Max = 3");
    write("spec/Ring.tla", Files.readString(spec).replace("x # 5", "x \\in 0..Max /\\ x # 5"));
    assertThat(run("prove").out()).containsPattern("ok .* for any Max.*ASSUME Max .in 1\\.\\.4");
  }

  @Test
  void an_ignored_choice_is_counted_and_fails_only_with_strict_choices() throws IOException {
    write("spec/Ring.tla", """
        ---- MODULE Ring ----
        VARIABLE x
        Pick == x = 0 /\\ \\E k \\in {1, 2} : x' = k
        Back == x # 0 /\\ x' = 0
        Next == Pick \\/ Back
        Spec == x = 0 /\\ [][Next]_x
        ====
        """);
    configure("");
    String child = "sh " + write("child.sh", """
        while read -r r; do a=; case $r$x in
          *reset*) x=0 ;; *Pick*0) x=1 ;; *Back*1) x=0 ;; *perform*) a='"refused":"no",' ;;
        esac; echo "{$a\\"state\\":{\\"x\\":$x}}"; done
        """);
    String note = "choices that the program ignored: 1, such as Pick(k = 2)";
    expect(run("explore", "--exec", child), 0, note);
    expect(run("explore", "--exec", child, "--strict-choices"), 1, "FAIL Ring", note, "--strict-choices forbids");
  }

  @Test
  void a_verified_program_replays_its_traces_unless_it_makes_other_choices() throws IOException {
    write("spec/Ring.tla", """
        ---- MODULE Ring ----
        VARIABLE x
        vars == <<x>>
        Pick == x = 0 /\\ \\E k \\in {1, 2} : x' = k
        Terminating == x # 0 /\\ UNCHANGED vars
        Next == Pick \\/ Terminating
        Spec == x = 0 /\\ [][Next]_x
        ====
        """);
    configure("");
    String child = "sh " + write("child.sh", """
        while read -r r; do a=; case $r$x in
          *reset*) x=0 ;; *Pick*'"2"'*0) x=$1 ;; *Pick*0) x=1 ;; *perform*) a='"refused":"no",' ;;
        esac; echo "{$a\\"state\\":{\\"x\\":$x}}"; done
        """);
    Path traces = temp.resolve("out/traces");

    expect(run("verify", "--exec", child + " 2"), 0, "VERIFIED");
    expect(run("replay", "--exec", child + " 2", traces), 0, "ok   2 traces");
    expect(CommandRun.of("replay", "--exec", child + " 2", "--out", temp.resolve("out").toString(), traces.toString()),
        0, "ok   2 traces");
    expect(run("replay", "--exec", child + " 1", traces), 2, "1 of 2 traces cannot decide", "x is 1 instead of 2");
    expect(run("replay", "--exec", child + " 3", traces), 1, "DIVERGED", "the step is Pick(k = 2)");
  }

  @Test
  void the_trace_of_a_failure_does_not_blame_a_corrected_program_for_another_allowed_result() throws IOException {
    write("spec/Ring.tla", """
        ---- MODULE Ring ----
        VARIABLE x
        Pick == x = 0 /\\ x' \\in {1, 2}
        Drop == x # 0 /\\ x' = 0
        Spec == x = 0 /\\ [][Pick \\/ Drop]_x
        ====
        """);
    configure("");
    String child = "sh " + write("child.sh", """
        while read -r r; do a=; case $r$x in
          *reset* | *Drop*[1-9]) x=0 ;; *Pick*0) x=$1 ;; *perform*) a='"refused":"no",' ;;
        esac; echo "{$a\\"state\\":{\\"x\\":$x}}"; done
        """);
    Path failure = temp.resolve("out/failures/explored-Ring.itf.json");

    expect(run("explore", "--exec", child + " 3"), 1, "DIVERGED");
    expect(run("replay", "--exec", child + " 3", failure), 1, "DIVERGED");
    assertThat(Stream.of(" 1", " 2").map(result -> run("replay", "--exec", child + result, failure).exit()))
        .containsExactlyInAnyOrder(0, 2);
  }

  @Test
  void every_command_accepts_a_latin_1_comment() throws IOException {
    Files.writeString(spec, RING.replace("Max ==", "\\* café\nMax =="), StandardCharsets.ISO_8859_1);
    Files.writeString(write("spec/Ring.cfg", "\uFEFFSPECIFICATION Spec INVARIANT NotFive\n"), "\\* café\n",
        StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);

    expect(run("check"), 0, "ok   Ring");
    expect(run("verify"), 0, "VERIFIED");
    expect(run("prove"), 0, "Ring");
    CommandRun diff = run("diff", spec);
    assertThat(diff.exit()).as(diff.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "verify", "prove", "diff"})
  void every_command_refuses_a_latin_1_string(String command) throws IOException {
    Path earlier = write("earlier/Ring.tla", RING);
    Object[] arguments = command.equals("diff") ? new Object[] {command, earlier} : new Object[] {command};
    Files.writeString(spec, RING.replace("x # 5", "\"é\" = \"ë\""), StandardCharsets.ISO_8859_1);

    expect(run(arguments), 2, "Ring.tla, line 10", "save it as UTF-8");
  }

  @Test
  void diff_refuses_a_latin_1_string_in_the_earlier_version() throws IOException {
    Path earlier = Files.writeString(write("earlier/Ring.tla", ""), RING.replace("x # 5", "\"é\" = \"ë\""),
        StandardCharsets.ISO_8859_1);

    expect(run("diff", earlier), 2, "in the earlier version: Ring.tla, line 10", "save it as UTF-8");
  }

  @Test
  void verify_shows_from_which_initial_state_a_counterexample_starts() throws IOException {
    write("spec/Ring.tla", RING.replace("Init == x = 0", "Init == x \\in {0, 1}"));
    configure("INVARIANT NotTwo");

    assertThat(run("verify").out()).containsPattern("0  Init\\s+x = 1\n");
  }
}
