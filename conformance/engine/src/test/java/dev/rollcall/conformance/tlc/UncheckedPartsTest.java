package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a model is refused if TLC would ignore a part of it, and that similar sound models are not. */
class UncheckedPartsTest {
  private static final String SPEC = "SPECIFICATION Spec\n";
  private static final String LOW = "Low == x < 1";
  private static final String QUANTIFIED = "\\A n \\in {2} : [](x # n)";

  @TempDir
  private Path temp;

  /** The definitions begin in line 7. */
  private TlcRun model(String definitions, String config) throws IOException {
    Files.writeString(temp.resolve("Other.tla"), GeneratedModule.text("Other", "Naturals",
        "VARIABLE y\nSmall == y < 1\nStays == [](y < 1)\nAny == y \\in Nat"));
    Path module = Files.writeString(temp.resolve("M.tla"), GeneratedModule.text("M", "Naturals", """
        VARIABLE x
        Next == x' = (x + 1) % 3
        Spec == x = 0 /\\ [][Next]_x
        I == INSTANCE Other WITH y <- x
        """ + definitions));
    return TlcRun.of(module, Files.writeString(temp.resolve("M.cfg"), config));
  }

  private TlcRun withConjunct(String conjunct) throws IOException {
    return model("Always(F) == []F\nStep(n) == [][x' # n]_x\nRECURSIVE All(_)\n"
        + "All(n) == IF n = 0 THEN TRUE ELSE [](x # n) /\\ All(n - 1)\nWhole == Spec /\\ " + conjunct,
        "SPECIFICATION Whole");
  }

  private static void assertRefused(TlcRun run, String file, int line, String... words) {
    SpecError error = Specs.error(Tlc.check(run));
    assertThat(error.message()).contains(words);
    assertThat(error.file()).contains(file);
    assertThat(error.line()).isEqualTo(line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x < 1", "Low", "I!Small", "LET L(n) == x < n IN \\A n \\in {1} : L(n)", "ENABLED Next"})
  void a_state_predicate_under_property_is_refused(String formula) throws IOException {
    assertRefused(model(LOW + "\nP == " + formula, SPEC + "PROPERTY P"), "M.cfg", 2, "P is a state predicate",
        "under INVARIANT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bounded", "Indirect"})
  void a_property_that_an_override_makes_a_state_predicate_is_refused(String name) throws IOException {
    TlcRun run = model(LOW + "\nBounded == [](x < 3)\nIndirect == x = 0 /\\ Bounded",
        SPEC + "PROPERTY " + name + "\nCONSTANT Bounded <- Low");
    assertRefused(run, "M.cfg", 2, name + " is a state predicate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Spec", "Low /\\ [][TRUE]_x", "Low /\\ [](x < 3)", "Low => <>Low", "1 < 2"})
  void a_temporal_or_constant_property_is_accepted(String formula) throws IOException {
    assertThat(Tlc.check(model(LOW + "\nP == " + formula, SPEC + "PROPERTY P")).outcome())
        .isEqualTo(new Outcome.Passed());
  }

  @Test
  void a_property_that_is_also_an_invariant_is_checked_in_every_state() throws IOException {
    assertThat(Specs.violated(Tlc.check(model(LOW, SPEC + "PROPERTY Low INVARIANT Low"))).property()).isEqualTo("Low");
  }

  @Test
  void only_the_runs_that_check_properties_refuse_a_state_predicate() throws IOException {
    TlcRun run = model(LOW, SPEC + "PROPERTY Low");
    assertThatThrownBy(() -> Tlc.read(run)).isInstanceOf(SpecErrorException.class).hasMessageContaining("INVARIANT");
    assertThat(Tlc.walk(run, new WalkOptions(1, 1, 1)).outcome()).isInstanceOf(SpecError.class);
    assertThat(Tlc.check(run.withoutProperties()).passed()).isTrue();
    int initialStates = Tlc.evaluate(run, spec -> spec.initialStates().size());
    assertThat(initialStates).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[](x < 2)", QUANTIFIED, "\\A n \\in {2} : Step(n)", "Step(2)",
      "(x = 0 => [](x < 2))", "(x = 0 => [][x' # 2]_x)", "Always(x < 2)", "I!Stays", "LET S == [](x < 2) IN S",
      "\\A n \\in {2} : WF_x(Next) /\\ [](x # n)", "IF x = 0 THEN [](x < 2) ELSE TRUE", "(x # 0 \\/ [](x < 2))",
      "CASE x = 1 -> TRUE [] OTHER -> [](x < 2)", "~<>(x = 2)", "[](x = 1 => [](x = 1))", "[](x < 2 /\\ <>(x = 0))",
      "All(2)", "~(<>(x = 1) /\\ <>(x = 2))", "(<>(x = 2) => x = 1)"})
  void a_further_safety_conjunct_of_the_specification_is_refused(String conjunct) throws IOException {
    // TLC 1.8.0 refuses some of these itself.
    assertThat(Specs.error(Tlc.check(withConjunct(conjunct))).message())
        .containsAnyOf("would ignore the conjunct", "cannot handle the temporal formula", "more than one conjunct");
  }

  @Test
  void the_refusal_of_a_conjunct_names_it_and_also_stops_a_run_without_properties() throws IOException {
    TlcRun run = withConjunct(QUANTIFIED);
    assertRefused(run, "M.tla", 11, "[](x # n) of the SPECIFICATION Whole", "Remove it");
    assertThatThrownBy(() -> Tlc.evaluate(run, Evaluator::spec)).isInstanceOf(SpecErrorException.class);
  }

  @Test
  void a_second_next_state_relation_is_refused() throws IOException {
    assertThat(Specs.error(Tlc.check(withConjunct("[][x' # 2]_x"))).message()).contains("more than one conjunct");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x < 2 /\\ WF_x(Next) /\\ SF_x(Next)", "[]<>(x = 1) /\\ <>[](x < 3) /\\ (x = 1 ~> x = 2)",
      "[]<><<Next>>_x /\\ <>[][Next]_x", "\\A n \\in {1} : x < n /\\ (n = 1 => WF_x(Next))",
      "\\A n \\in {1} : Always(<>(x = n))",
      "[](x = 1 => <>(x = 2)) /\\ []WF_x(Next)", "([](x < 2) => <>(x = 1))", "([](x < 2) \\/ []<>(x = 1))",
      "[](\\E n \\in {1, 2} : n > 1 /\\ <>(x = n))"})
  void initial_predicates_and_liveness_conditions_are_accepted(String conjunct) throws IOException {
    assertThat(Tlc.check(withConjunct(conjunct)).outcome()).isEqualTo(new Outcome.Passed());
  }

  @Test
  void a_checked_name_with_two_definitions_is_refused() throws IOException {
    assertRefused(model("Small == x < 3\nINSTANCE Other WITH y <- x", SPEC + "INVARIANT Small"), "Other.tla", 4,
        "definition of Small", "M.tla, line 7", "Rename");
  }

  @Test
  void a_checked_name_that_two_extended_modules_define_is_refused() throws IOException {
    TlcRun run = model(LOW.replace("Low", "Safe"), SPEC + "INVARIANT Safe").withRootModule("Both");
    Files.writeString(temp.resolve("Lax.tla"), GeneratedModule.text("Lax", "Naturals", "Safe == 1 < 2"));
    Files.writeString(temp.resolve("Both.tla"), GeneratedModule.text("Both", "Lax, M", ""));
    assertRefused(run, "M.tla", 7, "definition of Safe", "Lax.tla, line 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Any == y \\in Nat\nINSTANCE Other", "Small == x < 3\nINSTANCE Other"})
  void a_repeated_definition_is_accepted_if_it_is_equal_or_not_checked(String definitions) throws IOException {
    CheckResult result = Tlc.check(model("y == x\n" + definitions, SPEC + "INVARIANT Any"));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.warnings()).singleElement().asString().contains("Multiple declarations");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TYPE", "TYPE_CONSTRAINT"})
  void a_section_that_tlc_ignores_is_refused(String keyword) throws IOException {
    // Release 1.8.0 has neither keyword, and reports a syntax error in the same line.
    assertThat(Specs.error(Tlc.check(model(LOW, SPEC + keyword + " Low"))).line()).isEqualTo(2);
    assertThat(Tlc.check(model("CONSTANT K", SPEC + "CONSTANT K = {" + keyword + "}")).passed()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "<<x>>", "some"})
  void a_subscript_that_lacks_a_variable_is_refused_with_a_property(String subscript) throws IOException {
    assertRefused(withSubscript(subscript, "PROPERTY Moves"), "M.cfg", 1, "in Both, the subscript",
        "includes the variable z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<<x, z>>", "<<some, z>>"})
  void a_subscript_with_all_variables_is_accepted(String subscript) throws IOException {
    assertThat(Tlc.check(withSubscript(subscript, "PROPERTY Moves")).outcome()).isEqualTo(new Outcome.Passed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "[a |-> x, b |-> z]", "(LET all == <<x, z>> IN all)"})
  void invariants_are_checked_whatever_the_subscript_is(String subscript) throws IOException {
    assertThat(Specs.violated(Tlc.check(withSubscript(subscript, "INVARIANT Low"))).property()).isEqualTo("Low");
  }

  private TlcRun withSubscript(String subscript, String checked) throws IOException {
    return model("VARIABLE z\nsome == <<x>>\nLow == z < 2\nMoves == [][x' # x]_x\n"
        + "Both == x = 0 /\\ z = 0 /\\ [][Next /\\ z' = x]_" + subscript, "SPECIFICATION Both\n" + checked);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Mxa = 1", "Mxa = {a, b}", "Mxa(1) = 2", "Mxa = [M] 1", "Mxa = [Other] 1"})
  void a_value_for_an_undeclared_constant_is_refused(String assignment) throws IOException {
    assertRefused(model("Max == 2", SPEC + "CONSTANT " + assignment), "M.cfg", 2, "would ignore the value of Mxa");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Max = 1", "spare = spare", "Small = [Other] TRUE"})
  void a_value_for_a_definition_and_an_unused_model_value_are_accepted(String assignment) throws IOException {
    assertThat(Tlc.check(model("Max == 2", SPEC + "CONSTANT " + assignment)).outcome()).isEqualTo(new Outcome.Passed());
  }

  @Tag("slow")
  @Test
  void a_distributed_run_refuses_the_same_models_and_a_postcondition() throws IOException {
    assertThat(Specs.error(TlcCluster.check(model(LOW, SPEC + "PROPERTY Low"))).message()).contains("INVARIANT");
    assertThat(Specs.error(TlcCluster.check(withConjunct(QUANTIFIED))).message()).contains("the conjunct");
    assertThat(Specs.error(TlcCluster.check(model("Never == 2 < 1", SPEC + "POSTCONDITION Never"))).message())
        .containsIgnoringCase("postcondition");
  }
}
