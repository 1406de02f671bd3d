package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the prover either interprets a spec as TLC does, or rejects it. These tests skip the TLC cross-check.
 * Actions named Bad… are enabled and violate the invariant. Actions named Good… preserve it.
 */
class FalseProofsTest {
  /** Definitions shared by the test modules: the spec formula, and the invariant that the variable x stays 0. */
  private static final String ZERO = """
      TypeOK == x \\in Int
      Safe == x = 0
      Spec == x = 0 /\\ [][Next]_x
      """;

  @TempDir
  Path directory;

  private Path module(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + text + "====\n");
  }

  private TlcRun run(String text, String config) throws IOException {
    return TlcRun.of(module("Root", text), Files.writeString(directory.resolve("Root.cfg"),
        "SPECIFICATION Spec\nINVARIANTS TypeOK Safe\n" + config + "\n"));
  }

  private Proof prove(String text, String config) throws IOException {
    return Prover.prove(run(text, config), 1, (done, all) -> {});
  }

  /**
   * Asserts that the prover treats each guard as true, as TLC does. The guard must enable a step, and its negation must
   * not.
   */
  private void assertTrue(String definitions, String config, String... guards) throws IOException {
    StringBuilder text = new StringBuilder(definitions);
    StringBuilder next = new StringBuilder("Next == FALSE");
    for (int i = 0; i < guards.length; i++) {
      text.append("Bad" + i + " == (" + guards[i] + ") /\\ x' = 1\nGood" + i + " == ~(" + guards[i] + ") /\\ x' = 1\n");
      next.append(" \\/ Bad" + i + " \\/ Good" + i);
    }
    List<String> broken = actions(prove(text + next.toString() + "\n" + ZERO, config));
    for (int i = 0; i < guards.length; i++) {
      assertThat(broken).as(guards[i]).contains("Bad" + i).doesNotContain("Good" + i);
    }
  }

  private static List<String> actions(Proof proof) {
    return proof.gaps().stream().map(gap -> gap.action().replaceFirst("\\(.*", "")).distinct().toList();
  }

  private AbstractThrowableAssert<?, ?> assertRejected(String text, String config) {
    return assertThatThrownBy(() -> prove(text, config)).isInstanceOf(UnprovableException.class);
  }

  @Test
  @Tag("slow")
  void a_standard_operator_keeps_its_meaning_when_passed_as_an_argument() throws IOException {
    module("Order", "CONSTANT Less(_, _)\nOrdered(a, b) == Less(a, b)\n");

    assertTrue("""
        EXTENDS Integers, Sequences
        CONSTANT Size(_)
        VARIABLE x
        Holds(R(_, _), a, b) == R(a, b)
        Of(F(_), a) == F(a)
        Up == INSTANCE Order WITH Less <- <
        N == INSTANCE Naturals
        Count(s) == 0
        """, "CONSTANTS Count <- Len Size <- Len", "Holds(<, x, 3)", "Holds(+, x, 3) = 3", "Holds(\\in, x, {0})",
        "Of(Len, <<7>>) = 1", "Up!Ordered(x, 3)", "Holds(N!>, 3, x)", "Count(<<7>>) = 1");
  }

  @Test
  @Tag("slow")
  void nested_bound_variables_and_name_clashes_do_not_make_the_prover_lose_set_elements() throws IOException {
    assertThat(actions(prove("""
        EXTENDS Integers
        CONSTANTS Nodes, sample
        VARIABLE x
        Others(p, q) == IF p = q THEN {} ELSE {q}
        BadUnion == TRUE /\\ \\E n \\in UNION {UNION {Others(p, q) : q \\in Nodes} : p \\in Nodes} : x' = 1
        Tables == {[q \\in Nodes |-> Others(p, q)] : p \\in Nodes}
        BadFunction == TRUE /\\ \\E n \\in UNION {UNION {t[q] : q \\in Nodes} : t \\in Tables} : x' = 1
        BadName == TRUE /\\ \\E n \\in UNION {Others(sample, q) : q \\in Nodes} : x' = 1
        Good == TRUE /\\ \\E n \\in UNION {Others(q, q) : q \\in Nodes} : x' = 1
        GoodSame == TRUE /\\ \\E n \\in UNION {UNION {Others(p, q) : q \\in {p : r \\in Nodes}} : p \\in Nodes} : x' = 1
        Next == BadUnion \\/ BadFunction \\/ BadName \\/ Good \\/ GoodSame
        """ + ZERO, "CONSTANTS Nodes = {n1, n2} sample = n1")))
        .containsExactlyInAnyOrder("BadUnion", "BadFunction", "BadName");
  }

  @Test
  @Tag("slow")
  void an_override_does_not_affect_definitions_of_the_same_name_in_other_modules() throws IOException {
    module("Lib", "CONSTANT C\nKept(i) == i\nNone == 1\nOp(i) == 0\nTop == 0\nUses == <<Kept(1), None, Op(1), Top>>\n");

    assertTrue("""
        EXTENDS Integers
        CONSTANT Now(_)
        ASSUME \\A i \\in {0} : Now(i) \\in Int
        VARIABLE x
        I == INSTANCE Lib WITH C <- 1
        Kept(i) == i
        Plus(i) == i + 5
        Clock(i) == x + i
        None == CHOOSE v : v \\notin Int
        Limit == 1
        Low == 1
        High == 9
        Few == 0 .. 3
        Flag == FALSE
        Numbers == {}
        Word == "a"
        """, """
        CONSTANTS Kept <- Plus  None = None  Limit = 2  Low <- High  Flag = TRUE  Numbers = {1, 2}  Word = "b"
          Op <- [Lib] Plus  Top = [Lib] 4  Nat <- Few  Now <- Clock""",
        "Kept(1) = 6", "Limit = 2", "Low = 9", "Flag", "Numbers = {1, 2}", "Word = \"b\"", "I!Uses = <<1, 1, 6, 4>>",
        "I!Op(1) = 6", "I!Top = 4", "4 \\notin Nat", "Now(0) = 0", "LET Local == 1 IN Local = 1");
  }

  @Test
  void the_prover_checks_an_action_that_overrides_a_constant_definition_in_the_configuration() throws IOException {
    assertThat(prove("""
        EXTENDS Integers
        VARIABLE x
        Fault == FALSE
        Crash == x' = 1
        Next == x' = 0 \\/ Fault
        """ + ZERO, "CONSTANT Fault <- Crash").gaps()).extracting(Proof.Gap::property).containsExactly("Safe");
  }

  @Test
  @Tag("slow")
  void configured_model_values_belong_to_their_sets_and_differ_from_strings() throws IOException {
    assertThat(actions(prove("""
        EXTENDS Integers
        CONSTANTS Nodes, A, Mode, Modes
        VARIABLE x
        First == CHOOSE n \\in Nodes : TRUE
        Some == {}
        Nobody == CHOOSE n : n \\notin Nodes
        BadFirst == First \\in Nodes /\\ x' = 1
        BadSome == Some \\cap Nodes # {} /\\ x' = 1
        BadString == Mode = "a" /\\ Mode # A /\\ x' = 1
        BadStrings == "b" \\in Modes /\\ x' = 1
        GoodFirst == First \\notin Nodes /\\ x' = 1
        GoodNobody == Nobody \\in Nodes /\\ x' = 1
        Next == BadFirst \\/ BadSome \\/ BadString \\/ BadStrings \\/ GoodFirst \\/ GoodNobody
        """ + ZERO,
        "CONSTANTS Nodes = {n1, b} First = n1 Some = {n1} Nobody = Nobody A = a Mode = \"a\" Modes = {\"b\"}")))
        .containsExactlyInAnyOrder("BadFirst", "BadSome", "BadString", "BadStrings");
  }

  @Test
  void the_substitutions_of_an_instantiated_specification_are_applied() throws IOException {
    module("Counter", """
        EXTENDS Integers
        CONSTANT Limit
        VARIABLE x
        Step == x < Limit /\\ x' = x + 1
        Counting == x = Limit /\\ [][Step]_x
        """);

    assertThat(actions(prove("""
        EXTENDS Counter
        Wider == INSTANCE Counter WITH Limit <- Limit + 1
        Spec == Wider!Counting
        TypeOK == x \\in Nat
        Safe == x <= Limit
        """, "CONSTANT Limit = 2"))).containsExactlyInAnyOrder("Init", "Step");
  }

  @Test
  void a_nested_except_expression_does_not_change_an_old_value_saved_in_a_let_definition() throws IOException {
    assertTrue("""
        EXTENDS Integers
        ASSUME Positive == 1 > 0
        VARIABLE x
        F(v) == [i \\in {1} |-> v]
        """, "", "[F(5) EXCEPT ![1] = LET old == @ IN [F(0) EXCEPT ![1] = old + @][1]][1] = 5",
        "[F(1) EXCEPT ![1] = [F(7) EXCEPT ![@] = @ + 1][1]][1] = 8", "Positive");
  }

  @Test
  void a_spec_with_an_assert_that_may_fail_is_rejected() throws IOException {
    String module = "EXTENDS Integers, TLC\nVARIABLE x\nNext == %s\nTypeOK == x \\in Nat\nSafe == x <= 3\n"
        + "Spec == x = 0 /\\ [][Next]_x\n";

    assertRejected(module.formatted("x < 3 /\\ Assert(x < 2, \"too high\") /\\ x' = x + 1"), "")
        .hasMessageContainingAll("has an Assert that does not follow from the invariants", "(Root.tla, line 4)");
    assertRejected(module.formatted("x' = x /\\ ~Assert(x < 0, \"too high\")"), "")
        .hasMessageContainingAll("uses Assert within an expression", "(Root.tla, line 4)");
    assertThat(prove(module.formatted("x < 3 /\\ Assert(x < 3, \"too high\") /\\ x' = x + 1"), "").properties())
        .extracting(Property::status).containsExactly(Status.PROVED, Status.PROVED);
  }

  @Test
  @Tag("slow")
  void a_spec_whose_proof_would_be_vacuous_is_rejected() {
    String module =
        "EXTENDS Integers\nCONSTANTS Values, A, B, C\n%s\nVARIABLE x\nNext == \\E v \\in Values : x' = 1\n" + ZERO;
    String constants = "CONSTANTS Values = {v1, v2} A = 1 B = 1 C = 1";

    assertRejected(module.formatted("ASSUME Values \\subseteq Nat"), constants)
        .hasMessageContaining("forces Values to be empty");
    assertRejected(module.formatted("ASSUME A > 0 /\\ B > 0 /\\ A * A * A + B * B * B = C * C * C"), constants)
        .hasMessageContaining("cannot decide");
    assertThatThrownBy(() -> prove(module.formatted("AXIOM Values = {} \\/ A > 1"), constants))
        .isInstanceOf(SpecErrorException.class).hasMessageContaining("an AXIOM is false");
  }

  @Test
  void unsupported_configuration_entries_are_reported_by_name() throws IOException {
    String module = "EXTENDS Integers\nVARIABLE x\nOp(i) == 0\nNext == x' = Op(1)\n" + ZERO;

    assertRejected(module, "CONSTANT Op(1) = 2").hasMessageContaining("uses the override Op(...) = ...");
    assertThatThrownBy(() -> prove(module, "TYPE TypeOK")).hasMessageContaining("would ignore the section TYPE");
    assertThat(prove(module, "CHECK_DEADLOCK TRUE").properties()).extracting(Property::name, Property::status)
        .containsExactly(tuple("TypeOK", Status.PROVED), tuple("Safe", Status.PROVED),
            tuple("CHECK_DEADLOCK", Status.LEFT));
  }

  @Test
  @Tag("slow")
  void the_prover_rejects_a_spec_that_uses_an_operator_with_a_java_module_override() throws IOException {
    Path library = Files.createDirectory(directory.resolve("library"));
    Files.writeString(library.resolve("Native.tla"), "---- MODULE Native ----\nOne(i) == 0\n====\n");
    Path source = Files.writeString(library.resolve("Native.java"), """
        import tlc2.value.impl.*;
        public class Native {
          public static Value One(Value i) { return IntValue.gen(1); }
        }
        """);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString())).isZero();
    TlcRun run = run("EXTENDS Integers, Native\nVARIABLE x\nNext == x' = One(x)\n" + ZERO, "").withLibrary(library);

    assertThatThrownBy(() -> Prover.prove(run, 1, (done, all) -> {})).isInstanceOf(UnprovableException.class)
        .hasMessageContaining("uses One, which a Java class overrides");
  }

  @Test
  void the_proof_result_states_its_assumption_that_one_constant_is_an_element_of_another() throws IOException {
    Proof proof = prove("""
        EXTENDS Integers
        CONSTANTS Users, Admin, Src, Dst, Label
        VARIABLE x
        Next == (Admin \\notin Users \\/ Src = Dst) /\\ Label = "go" /\\ x' = 1
        """ + ZERO, "CONSTANTS Users = {\"ann\", \"bob\"} Admin = \"ann\" Src = a Dst = b Label = \"go\"");
    assertThat(proof.gaps()).isEmpty();
    assertThat(proof.constants()).containsExactly("Admin \\in Users", "Label", "Users");
  }

  @Test
  void a_counterexample_with_an_integer_beyond_64_bits_still_fails_the_proof() throws IOException {
    assertThat(prove("""
        EXTENDS Integers
        CONSTANT N
        VARIABLE x
        Next == x < N /\\ x' = x + 1
        TypeOK == x \\in Nat
        Safe == x <= 18446744 * 1000000 * 1000000
        Spec == x = 0 /\\ [][Next]_x
        """, "CONSTANT N = 0").gaps()).isNotEmpty();
  }
}
