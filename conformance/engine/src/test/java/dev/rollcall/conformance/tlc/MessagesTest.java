package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that what TLC says about a specification reaches the caller. */
class MessagesTest {
  private static final String COUNT = "Next == x' = (x + 1) % 3\n";
  private static final String MISSPELT = "Next == x' = [[debt |-> x] EXCEPT !.dept = 1].debt";
  private static final String SPEC = "INIT Init NEXT Next ";

  @TempDir
  Path temp;

  /** A model, and the words in which TLC comments on it. */
  record Case(String says, String definitions, String config) {}

  static Stream<Case> warnings() {
    return Stream.of(
        new Case("The EXCEPT was applied to non-existing fields of the value at line 5", MISSPELT, SPEC),
        new Case("The variable x was changed while it is specified as UNCHANGED",
            "VARIABLE y\nBoth == Init /\\ y = 0\nNext == x' \\in {0, 1} /\\ UNCHANGED <<x, y>>",
            "INIT Both NEXT Next"),
        new Case("less than two elements", COUNT + "CONSTANT S\nAlike == Permutations(S)",
            SPEC + "CONSTANT S = {a} SYMMETRY Alike"),
        new Case("Multiple declarations or definitions for symbol Twice", COUNT + "Twice == 1\nINSTANCE Other", SPEC));
  }

  static Stream<Case> errors() {
    return Stream.of(
        new Case("not in its domain", "Take(i) == x' = [k \\in {7, 9} |-> k][i]\nNext == \\E i \\in {x} : Take(i)",
            SPEC),
        new Case("Attempted to select nonexistent field", MISSPELT + " + [a |-> x].b", SPEC),
        new Case("Evaluating invariant Safe failed", COUNT + "Safe == 1 \\div (2 - x) < 5", SPEC + "INVARIANT Safe"),
        new Case("The second argument of \\div is 0", COUNT + "Near == 1 \\div (2 - x) < 5", SPEC + "CONSTRAINT Near"));
  }

  static Stream<Case> warningsAndErrors() {
    return Stream.concat(warnings(), errors());
  }

  private TlcRun model(String definitions, String config) throws IOException {
    Files.writeString(temp.resolve("Other.tla"), "---- MODULE Other ----\nTwice == 2\n====\n");
    Path module = Files.writeString(temp.resolve("M.tla"),
        "---- MODULE M ----\nEXTENDS Naturals, TLC\nVARIABLE x\nInit == x = 0\n" + definitions + "\n====\n");
    return TlcRun.of(module, Files.writeString(temp.resolve("M.cfg"), config));
  }

  @ParameterizedTest
  @MethodSource("warnings")
  void a_warning_is_reported_once_and_the_model_passes(Case given) throws IOException {
    List<TlcMessage> delivered = new ArrayList<>();
    CheckResult result = Tlc.check(model(given.definitions, given.config).withMessages(delivered::add));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.warnings()).singleElement().asString().contains(given.says).doesNotContain("-nowarning");
    assertThat(result.output()).isEmpty();
    assertThat(delivered).isEqualTo(result.messages());
  }

  @ParameterizedTest
  @MethodSource("errors")
  void the_error_is_the_one_that_ended_the_search(Case given) throws IOException {
    assertThat(Specs.error(Tlc.check(model(given.definitions, given.config))).message()).contains(given.says)
        .doesNotContain("Exception");
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("warningsAndErrors")
  void an_unpatched_tlc_says_the_same_and_has_no_further_warning(Case given, @TempDir Path scratch) throws IOException {
    TlcRun run = model(given.definitions, given.config);
    UnpatchedTlc.check(run, scratch, 300);
    List<String> lines = Files.readAllLines(scratch.resolve("output"));
    String ours = Tlc.check(run).warnings().toString();
    assertThat(String.join(" ", lines)).contains(given.says);
    assertThat(lines).filteredOn(line -> line.startsWith("Warning: ") && !line.contains("garbage collector"))
        .allSatisfy(line -> assertThat(ours).contains(line.substring("Warning: ".length()).strip()));
  }

  @Tag("slow")
  @Test
  void an_endless_recursion_gets_the_explanation_of_tlc() throws IOException {
    SpecError error = Specs.error(Tlc.check(model("RECURSIVE F(_)\nF(n) == F(0)\nNext == x' = F(x)", SPEC)));
    assertThat(error.message()).contains("recursive function definition").doesNotContain("\tat ");
  }

  @Test
  void an_error_in_a_shared_operator_names_its_callers() throws IOException {
    CheckResult result =
        Tlc.check(model("Share(n) == 1 \\div n\nFine == Share(1)\nWrong == Share(x)\nNext == x' = Fine + Wrong", SPEC));
    assertThat(result.output()).singleElement().asString().endsWith("innermost first: M.tla:5, M.tla:7, M.tla:8");
  }

  /** Each version of TLC must do one of the two. */
  @Test
  void an_alias_is_shown_or_reported_as_ignored() throws IOException {
    String definitions = COUNT + "Low == x < 1\nShown == [twice |-> 2 * x]";
    assertThat(Tlc.check(model(definitions, SPEC + "INVARIANT Low ALIAS Shown")).messages().toString())
        .containsPattern("ALIAS of state 1: .*twice = 2|ALIAS is ignored");
    assertThat(Tlc.check(model(definitions, SPEC + "INVARIANT Low")).messages()).isEmpty();
  }

  @Test
  void a_syntax_error_is_not_repeated_as_a_warning() throws IOException {
    assertThat(Tlc.check(model("Next == (", SPEC)).messages()).isEmpty();
  }

  @Test
  void output_is_limited_and_does_not_displace_a_later_warning() throws IOException {
    CheckResult result =
        Tlc.check(model("Next == PrintT(x) /\\ x' = IF x < 200 THEN x + 1 ELSE [[a |-> x] EXCEPT !.b = 1].a", SPEC));
    assertThat(result.output()).hasSize(TlcMessages.MAX_PER_KIND + 1).startsWith("0", "1")
        .endsWith("only the first 50 distinct lines are shown");
    assertThat(result.warnings()).singleElement().asString().contains("EXCEPT");
  }

  @Test
  void a_large_value_is_cut_to_one_line() throws IOException {
    CheckResult result = Tlc.check(model(COUNT + "ASSUME Print([i \\in 1..3000 |-> i], TRUE)", SPEC));
    assertThat(result.output()).singleElement().asString().hasSize(2000).hasLineCount(1).endsWith("...");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_search_that_the_spec_stops_is_no_pass(int last) throws IOException {
    TlcRun run = model(COUNT + "Low == x < 2\nBudget == TLCSet(\"exit\", x = " + last + ")",
        SPEC + "INVARIANT Low CONSTRAINT Budget");
    assertThat(Tlc.check(run).outcome()).isEqualTo(SpecError.STOPPED_EARLY);
  }

  @Test
  void a_search_that_ends_within_its_budget_passes() throws IOException {
    assertThat(Tlc.check(model(COUNT + "Budget == TLCSet(\"exit\", x > 5)", SPEC + "CONSTRAINT Budget")).passed())
        .isTrue();
  }

  @Tag("slow")
  @Test
  void the_messages_of_distributed_workers_reach_the_server() throws IOException {
    CheckResult result = TlcCluster.check(model(MISSPELT + " /\\ PrintT(x)", SPEC));
    assertThat(result.output()).contains("0");
    assertThat(result.warnings()).filteredOn(warning -> warning.contains("EXCEPT")).hasSize(1);
  }
}
