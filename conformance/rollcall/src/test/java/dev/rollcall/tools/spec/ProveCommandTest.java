package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code prove} on a small lock specification in a temporary directory. */
@Tag("slow")
class ProveCommandTest {
  private static final String SPEC = """
      ---- MODULE Lock ----
      EXTENDS Naturals, FiniteSets
      CONSTANTS Clients, None, Most
      VARIABLES holders, latest
      Init == holders = {} /\\ latest = None
      Acquire(c) ==
        /\\ holders = {}
        /\\ holders' = holders \\union {c}
        /\\ latest' = c
      Release(c) ==
        /\\ holders' = holders \\ {c}
        /\\ UNCHANGED latest
      Next == \\E c \\in Clients : Acquire(c) \\/ Release(c)
      TypeOK == holders \\subseteq Clients /\\ latest \\in Clients \\union {None}
      OneHolder == \\A c, d \\in holders : c = d
      RECURSIVE Size(_)
      Size(S) == IF S = {} THEN 0 ELSE 1 + Size(S \\ {CHOOSE c \\in S : TRUE})
      FewHolders == Size(holders) < 2
      Bounds == Cardinality(holders) <= Most
      ====
      """;
  private static final String CONFIG = """
      INIT Init
      NEXT Next
      CONSTANTS
        Clients = {c1, c2}
        None = None
        Most = 2
      CONSTRAINT Bounds
      INVARIANTS TypeOK OneHolder FewHolders
      """;
  private static final String LEFT = ", \"left\": [\"FewHolders\"]";
  private static final String MODELS = """
      {"proofs": [{"name": "AnyClients", "module": "Lock", "cfg": "Lock.cfg", "set": "quick", "left": ["FewHolders"]}]}
      """;

  @TempDir
  private Path temp;

  @BeforeEach
  void writeTheSpec() throws IOException {
    write("Lock.tla", SPEC);
    write("Lock.cfg", CONFIG);
    write("models.json", MODELS);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(temp.resolve(file), text);
  }

  private CommandRun prove(String... arguments) {
    return CommandRun.of(Stream.of(Stream.of("prove"), Stream.of(arguments),
        Stream.of("--spec", temp.toString(), "--out", temp.resolve("out").toString())).flatMap(all -> all)
        .toArray(String[]::new));
  }

  @Test
  void an_untranslatable_proof_is_reported_and_the_later_proofs_still_run() throws IOException {
    write("Arms.tla", """
        ---- MODULE Arms ----
        VARIABLE x
        Init == x = 0
        Step == CASE x = 1 -> x' = 0 [] x = 2 -> x' = 1
        Next == Step
        TypeOK == x \\in {0, 1}
        ====
        """);
    write("Arms.cfg", "INIT Init NEXT Next INVARIANT TypeOK");
    write("models.json",
        MODELS.replace("[{",
            "[{\"name\": \"First\", \"module\": \"Arms\", \"cfg\": \"Arms.cfg\", \"set\": \"quick\"}, {"));

    CommandRun done = prove();

    assertThat(done.err()).contains("error: First", "CASE");
    assertThat(done.out()).contains("ok   AnyClients");
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }

  @Test
  void a_successful_proof_lists_its_constants_and_the_properties_left_to_tlc() {
    CommandRun done = prove();
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).startsWith("ok   AnyClients: 2 of 3 properties proved for any Clients, where ")
        .contains("\n     left to TLC: FewHolders, because it uses RECURSIVE Size (Lock.tla, line 18)\n")
        .contains("\n     TLC cross-check: no violation in all 5 states and ");
  }

  @Test
  void an_unproved_invariant_fails_unless_the_manifest_lists_it() throws IOException {
    write("models.json", MODELS.replace(LEFT, ""));
    for (CommandRun done : List.of(prove(), prove("--infer"))) {
      assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VIOLATION);
      assertThat(done.out()).startsWith("FAIL AnyClients: ").contains("no violation in all 5 states",
          "Rewrite FewHolders (Lock.tla, line 18), or add it to \"left\" in models.json");
    }
  }

  @Test
  void an_unproved_invariant_of_a_single_module_has_to_move_to_another_configuration() {
    CommandRun done = CommandRun.of("prove", "--spec", temp.resolve("Lock.tla").toString(), "--out",
        temp.resolve("out").toString());
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(done.out()).contains("FAIL Lock: FewHolders is not proved", "move it from " + temp.resolve("Lock.cfg"));
  }

  @Test
  void the_prove_command_fails_if_tlc_finds_a_violation_of_a_property_that_was_not_proved() throws IOException {
    write("Lock.tla", SPEC.replace("(holders) < 2", "(holders) < 1"));
    CommandRun done = prove();
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(done.out()).startsWith("FAIL AnyClients: 0 of 3 properties proved")
        .contains("TLC finds that FewHolders is violated after 1 step", "Acquire(c = c1)", "counterexample: ",
            "Violated property: FewHolders (Lock.tla, line ");
  }

  @Test
  void a_counterexample_to_induction_is_printed_and_written_as_a_trace() throws IOException {
    write("Lock.tla", SPEC.replace("  /\\ holders = {}\n", ""));
    CommandRun done = prove("Lock");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(done.out()).startsWith("FAIL AnyClients: 0 of 3 properties proved for any Clients, where ")
        .contains("after Acquire(c = ", "OneHolder may not hold (Lock.tla, line 14)",
            "a state in which all invariants hold:\n             holders = {c", "holders: {c",
            "TLC confirms this counterexample.",
            "to see it again: scripts/rollcall prove AnyClients --spec " + temp);
    String file = done.out().lines().filter(line -> line.contains("counterexample: ")).findFirst().orElseThrow()
        .replaceFirst(".*: ", "");
    assertThat(Path.of(file)).exists();
    CommandRun page = CommandRun.of("report", file, "--spec", temp.toString(), "--out", temp.resolve("out").toString());
    assertThat(page.exit()).as(page.err()).isEqualTo(Rollcall.VERIFIED);
  }

  @Test
  void the_infer_option_prints_the_missing_invariant_and_changes_no_file() throws IOException {
    String spec = SPEC.replace("  /\\ holders = {}\n", "  /\\ latest = None\n");
    write("Lock.tla", spec);
    assertThat(prove().out()).contains(
        "to search for the missing invariants: scripts/rollcall prove AnyClients --spec " + temp + " --infer");
    CommandRun done = prove("--infer");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).startsWith("ok   AnyClients: the proof holds with 1 lemma")
        .contains("\nLemma1 == latest = None => holders = {}\n", "\nINVARIANTS Lemma1");
    assertThat(temp.resolve("Lock.tla")).hasContent(spec);
    assertThat(temp.resolve("Lock.cfg")).hasContent(CONFIG);

    CommandRun late = prove("--infer", "--time", "1ms");
    assertThat(late.exit()).as(late.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(late.out()).startsWith("FAIL AnyClients: no lemmas found: the time limit was reached");
  }

  @Test
  void the_prove_command_rejects_a_time_limit_unless_invariant_inference_is_requested() {
    CommandRun done = prove("--time", "1m");
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: --time limits the search of --infer");
  }

  @Test
  void a_misspelt_proof_name_gets_a_suggestion() {
    CommandRun done = prove("AnyClient");
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: no proof is named AnyClient; did you mean AnyClients?")
        .contains("prove --list");
    assertThat(prove("--list").out()).isEqualToNormalizingNewlines("AnyClients\n");
  }

  @Test
  void the_prove_command_reports_an_input_error_if_the_manifest_lists_no_proofs() throws IOException {
    write("models.json", MODELS.replaceAll("\\{\"name[^}]*}", ""));
    Files.delete(temp.resolve("Lock.cfg"));
    CommandRun done = prove();
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: ").contains("models.json lists no proofs");
  }

  @Test
  void a_parse_error_names_its_line_in_the_spec() throws IOException {
    write("Lock.tla", SPEC.replace("\\subseteq Clients", "\\subseteq Clients2"));
    CommandRun done = prove();
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).contains("error: AnyClients: ", "Lock.tla, line 14", "Clients2").doesNotContain("\tat ");
  }

  @Test
  void an_untranslatable_assignment_is_reported_with_the_unsupported_construct() throws IOException {
    write("Lock.tla", SPEC.replace("latest' = c", "latest' = LET RECURSIVE Same(_) Same(d) == Same(d) IN Same(c)"));
    CommandRun done = prove();
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).contains("error: AnyClients cannot be proved: ", "RECURSIVE Same", "Lock.tla, line 9")
        .doesNotContain("\tat ");
  }

  @Test
  void the_type_of_a_variable_is_inferred_without_a_type_invariant() throws IOException {
    write("Lock.cfg", CONFIG.replace("TypeOK ", ""));
    assertThat(prove().out()).startsWith("ok   AnyClients: 1 of 2 properties proved");
  }

  @Test
  void the_manifest_decides_whether_an_unproved_cardinality_property_fails_the_proof() throws IOException {
    String counted = SPEC.replace("FewHolders == Size", "FewHolders == Cardinality");
    write("Lock.tla", counted.replace("/\\ holders = {}\n", "/\\ latest = None\n"));
    write("Lock.cfg", CONFIG.replace("OneHolder ", ""));
    String counterexample = "FewHolders may not hold (Lock.tla, line 18)";
    write("models.json", MODELS.replace(LEFT, ""));
    CommandRun failed = prove();
    assertThat(failed.exit()).as(failed.out()).isEqualTo(Rollcall.VIOLATION);
    assertThat(failed.out()).startsWith("FAIL AnyClients: ")
        .contains(counterexample, "--infer", "FAIL AnyClients: FewHolders is not proved, because it counts");
    assertThat(prove("--infer").out()).startsWith("ok   AnyClients: the proof holds with 1 lemma")
        .contains("3 of 3 properties proved");

    write("models.json", MODELS);
    CommandRun listed = prove();
    assertThat(listed.exit()).isEqualTo(Rollcall.VERIFIED);
    assertThat(listed.out()).doesNotContain(counterexample, "--infer");

    write("Lock.tla", counted);
    CommandRun proved = prove();
    assertThat(proved.exit()).isEqualTo(Rollcall.VERIFIED);
    assertThat(proved.out()).contains("note: AnyClients: FewHolders is proved now");
  }

  @Test
  void the_error_for_a_missing_z3_names_the_dependency() throws IOException, InterruptedException {
    String separator = System.getProperty("path.separator");
    String libraries = Stream.of(System.getProperty("java.class.path").split(separator))
        .filter(library -> !library.contains("z3-turnkey")).collect(Collectors.joining(separator));
    Process process = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-cp", libraries, Rollcall.class.getName(), "prove", "--spec", temp.toString())
        .start();
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(err).contains("error: proofs need Z3", "tools.aqua:z3-turnkey").doesNotContain("\tat ");
  }
}
