package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every assumption of a proof is stated in the module or in the proof's result. The proofs are not
 * cross-checked with TLC here. A property named Bad… is false for some constants, or TLC cannot evaluate it.
 */
class UnstatedHypothesesTest {
  @TempDir
  private Path directory;

  private Proof prove(String text, String config) throws IOException {
    return Prover.prove(TlcRun.of(
        Files.writeString(directory.resolve("Root.tla"),
            "---- MODULE Root ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n" + text + "====\n"),
        Files.writeString(directory.resolve("Root.cfg"), "SPECIFICATION Spec\n" + config + "\n")), 1,
        (done, all) -> {});
  }

  private List<String> proved(String text, String config) throws IOException {
    return prove(text, config).properties().stream().filter(property -> property.status() == Status.PROVED)
        .map(Property::name).toList();
  }

  /** Returns the state predicates that are proved for the initial states. No proof can assume another predicate. */
  private List<String> provedInitially(String text, String constants, String... predicates) throws IOException {
    StringBuilder module = new StringBuilder(text);
    StringBuilder config = new StringBuilder(constants);
    for (String name : predicates) {
      module.append("Initially" + name + " == " + name + " /\\ [][TRUE]_x\n");
      config.append(" PROPERTY Initially" + name);
    }
    return proved(module.toString(), config.toString()).stream().map(name -> name.replace("Initially", "")).toList();
  }

  @Test
  @Tag("slow")
  void an_optional_field_may_hold_a_number_as_well_as_none() throws IOException {
    assertThat(proved("""
        CONSTANT None
        VARIABLE m
        Spec == m = [a |-> 0] /\\ [][m' = [a |-> 0, b |-> None] \\/ m' = [a |-> 0, b |-> 1]]_m
        Bad == []["b" \\in DOMAIN m => m.b # 1]_m
        Good == [][m'.a = 0]_m
        """, "CONSTANT None = None PROPERTIES Bad Good")).containsExactly("Good");
  }

  @Test
  @Tag("slow")
  void the_prover_does_not_limit_the_domain_of_a_function_constant_to_its_configured_elements() throws IOException {
    assertThat(provedInitially("""
        CONSTANTS Nodes, Ids, Zone, Rank
        ASSUME DOMAIN Zone = Nodes /\\ DOMAIN Rank = Ids
        Zones == [n \\in Nodes |-> 1]
        Ranks == [i \\in Ids |-> 1]
        VARIABLE x
        Spec == x = 0 /\\ [][x' = x]_x
        BadNodes == x = 0 => \\A a, b \\in Nodes : a = b
        BadIds == x = 0 => 2 \\notin Ids
        Good == x = 0 => \\A n \\in Nodes : n \\in DOMAIN Zone
        """, "CONSTANTS Nodes = {\"a\"} Ids = {1} Zone <- Zones Rank <- Ranks", "BadNodes", "BadIds", "Good"))
        .containsExactly("Good");
  }

  @Test
  @Tag("slow")
  void a_property_that_uses_a_model_value_as_another_type_is_not_proved() throws IOException {
    assertThat(provedInitially("""
        CONSTANTS Nodes, None, Lost
        VARIABLES x, numbers
        Or(v) == IF Lost THEN None ELSE v
        Spec == x = 0 /\\ numbers = (IF Lost THEN {None} ELSE {1}) /\\ [][UNCHANGED <<x, numbers>>]_<<x, numbers>>
        BadSet == Or(Nodes) \\subseteq Nodes /\\ x = 0
        BadType == Or({x}) \\subseteq Int
        BadEmpty == x \\notin Or({})
        BadFinite == IsFiniteSet(Or({x}))
        BadRecord == Or([a |-> x]).a = 0
        BadFunction == \\A n \\in Nodes : Or([m \\in Nodes |-> x])[n] = 0
        BadDomain == DOMAIN Or([m \\in Nodes |-> x]) = Nodes
        BadSequence == Len(Or(<<x>>)) = 1
        BadTuple == Or(<<x, 1>>)[2] = 1
        BadNumber == \\A n \\in numbers : n >= 0
        BadBoolean == Or(x = 0)
        Good == ~Lost => Or({x}) \\subseteq {0} /\\ Or([a |-> x]).a = 0 /\\ Len(Or(<<x>>)) = 1 /\\ Or(x = 0)
        """, "CONSTANTS Nodes = {n1} None = None Lost = FALSE", "BadSet", "BadType", "BadEmpty", "BadFinite",
        "BadRecord", "BadFunction", "BadDomain", "BadSequence", "BadTuple", "BadNumber", "BadBoolean", "Good"))
        .containsExactly("Good");
  }

  @Test
  void the_prover_checks_action_properties_for_a_step_that_resets_the_variables_to_their_initial_values()
      throws IOException {
    assertThat(proved("""
        VARIABLE x
        Spec == x = 0 /\\ [][x' = 0 \\/ x' = x + 1]_x
        Bad == [][x' > x]_x
        """, "PROPERTY Bad")).isEmpty();
  }

  @Test
  void the_prover_rejects_an_action_with_a_case_expression_that_may_have_no_matching_arm() throws IOException {
    String module = """
        CONSTANT Max
        VARIABLE x
        Spec == x = 0 /\\ [][x <= %s /\\ CASE x < 3 -> x' = x + 1 [] x = 3 -> x' = 4]_x
        Small == x <= 4
        """;
    String config = "CONSTANT Max = 3 INVARIANT Small";

    assertThatThrownBy(() -> prove(module.formatted("Max"), config)).isInstanceOf(UnprovableException.class)
        .hasMessageContainingAll("has a CASE of which no arm may be true", "or ASSUME", "(Root.tla, line 5)");
    assertThat(proved(module.formatted("3"), config)).containsExactly("Small");
  }

  @Test
  @Tag("slow")
  void an_assume_statement_takes_precedence_over_the_configured_value_in_determining_a_constant_type()
      throws IOException {
    assertThat(provedInitially("""
        CONSTANTS Drift, Limit, Unset, None
        ASSUME Drift \\in Int /\\ Limit \\in Nat \\cup {None} /\\ Unset \\in Nat \\cup {None}
        VARIABLE x
        Spec == x = 0 /\\ [][x' = x]_x
        BadDrift == Drift >= x
        BadLimit == x = 0 => Limit # None
        BadUnset == x = 0 => Unset = None
        Good == Limit # None => Limit >= x
        """, "CONSTANTS Drift = 1 Limit = 1 Unset = None None = None", "BadDrift", "BadLimit", "BadUnset", "Good"))
        .containsExactly("Good");
  }

  @Test
  void the_proof_summary_lists_the_assumed_constant_types_and_disjointness_and_the_configured_overrides()
      throws IOException {
    assertThat(prove("""
        CONSTANTS Nodes, Standby, None, Nil, Max, Floor, Drift, Unused
        ASSUME Drift \\in Int /\\ Drift >= Floor
        Few == 0 .. 3
        Step == 1
        VARIABLE x
        Spec == x = 0 /\\ [][\\E n \\in Nat : {Standby, None, Nil} \\cap Nodes = {} /\\ x' = n + Max + Drift + Step]_x
        Positive == x >= 0
        """, """
        CONSTANTS Nodes = {n1} Standby = n2 None = None Nil = None Max = 1 Floor = 0 Drift = 1 Unused = 1
          Nat <- Few Step = 2
        INVARIANT Positive""").text()).startsWith("1 of 1 property proved for any Drift, Max, Nodes, where "
        + "Floor and Max are in Nat, Nil and Standby are distinct model values outside Nodes, "
        + "Nodes is a finite set of model values, None equals Nil, Nat <- Few, Step = 2, ASSUME ");
  }

  @Test
  void the_proof_summary_states_that_the_configuration_replaced_nat_with_a_finite_range() throws IOException {
    assertThat(prove("""
        Few == 0 .. 3
        VARIABLE x
        Spec == x = 0 /\\ [][x' \\in Nat]_x
        Small == x <= 3
        """, "CONSTANT Nat <- Few INVARIANT Small").text()).startsWith("1 of 1 property proved where Nat <- Few; ");
  }
}
