package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Soundness tests: the prover must not prove a false property, however the violation is disguised. */
@Tag("slow")
class FalseInvariantsTest {
  @TempDir
  Path directory;

  private Proof prove(String module, String properties) throws IOException {
    Path file = directory.resolve("Spec.tla");
    Files.writeString(file, "---- MODULE Spec ----\nEXTENDS Integers, FiniteSets\n" + module + "====\n");
    Path config = directory.resolve("Spec.cfg");
    Files.writeString(config, "SPECIFICATION Spec\n" + properties + "\n");
    return Prover.prove(TlcRun.of(file, config), 1, (done, all) -> {});
  }

  /** Returns each counterexample to induction as its action and property. */
  private Set<String> gaps(String module, String properties) throws IOException {
    return prove(module, properties).gaps().stream()
        .map(gap -> gap.action().replaceFirst("\\(.*", "") + " " + gap.property()).collect(Collectors.toSet());
  }

  @Test
  void an_inductive_invariant_is_proved() throws IOException {
    assertThat(gaps("""
        VARIABLE x
        Type == x \\in Nat
        Step == x' = x + 2
        Even == x % 2 = 0
        Spec == x = 0 /\\ [][Step]_x
        """, "INVARIANTS Type Even")).isEmpty();
  }

  @Test
  void an_invariant_that_fails_only_for_three_processes_is_not_proved() throws IOException {
    assertThat(gaps("""
        CONSTANT Processes
        VARIABLE holders
        Type == holders \\subseteq Processes
        Take(p) == holders' = holders \\cup {p}
        Next == \\E p \\in Processes : Take(p)
        TwoAtMost == \\A p, q, r \\in holders : p = q \\/ q = r \\/ p = r
        Spec == holders = {} /\\ [][Next]_holders
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Type TwoAtMost")).containsExactly("Take TwoAtMost");
  }

  @Test
  void a_counterexample_shows_the_value_of_a_variable_that_holds_a_set_of_sets() throws IOException {
    Proof.Gap gap = prove("""
        CONSTANT Processes
        VARIABLES holders, groups
        Type == holders \\subseteq Processes /\\ groups \\subseteq SUBSET Processes
        Take(p) == holders' = holders \\cup {p} /\\ UNCHANGED groups
        Next == \\E p \\in Processes : Take(p)
        OneAtMost == \\A p, q \\in holders : p = q
        Spec == holders = {} /\\ groups = {} /\\ [][Next]_<<holders, groups>>
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Type OneAtMost").gaps().get(0);
    assertThat(gap.property()).isEqualTo("OneAtMost");
    assertThat(gap.counterexample().get(0).vars()).hasEntrySatisfying("groups",
        groups -> assertThat(groups).isInstanceOf(Value.Set.class));
  }

  @Test
  void an_invariant_about_constants_is_not_assumed_in_its_own_proof() throws IOException {
    assertThat(gaps("""
        CONSTANTS Processes, Limit
        VARIABLE x
        Type == x \\in Processes
        Few == \\A p, q, r \\in Processes : p = q \\/ q = r \\/ p = r
        Low == Limit < 10
        Step == x' \\in Processes
        Spec == x \\in Processes /\\ [][Step]_x
        """, "CONSTANTS Processes = {p1, p2} Limit = 3\nINVARIANTS Type Few Low"))
        .containsExactlyInAnyOrder("Init Few", "Init Low");
  }

  @Test
  void an_invariant_that_fails_only_after_the_second_step_is_not_proved() throws IOException {
    assertThat(gaps("""
        VARIABLES x, y
        vars == <<x, y>>
        Type == x \\in Int /\\ y \\in Int
        Step == x' = 1 /\\ y' = x
        Zero == y = 0
        Spec == x = 0 /\\ y = 0 /\\ [][Step]_vars
        """, "INVARIANTS Type Zero")).containsExactly("Step Zero");
  }

  @Test
  void every_value_of_a_nondeterministic_assignment_is_checked() throws IOException {
    assertThat(gaps("""
        VARIABLES x, y
        vars == <<x, y>>
        Type == x \\in Int /\\ y \\in SUBSET Int
        Choose == x' \\in 0 .. 3 /\\ UNCHANGED y
        ChooseMany == y' \\in SUBSET (0 .. 3) /\\ UNCHANGED x
        Low == x < 3
        None == 3 \\notin y
        Spec == x = 0 /\\ y = {} /\\ [][Choose \\/ ChooseMany]_vars
        """, "INVARIANTS Type Low None")).containsExactlyInAnyOrder("Choose Low", "ChooseMany None");
  }

  @Test
  void a_spec_whose_stuttering_subscript_omits_a_variable_is_rejected() {
    assertThatThrownBy(() -> prove("""
        VARIABLES x, y
        Type == x \\in Int /\\ y \\in Int
        Step == x' = x + 1 /\\ UNCHANGED y
        Zero == y = 0
        Spec == x = 0 /\\ y = 0 /\\ [][Step]_x
        """, "INVARIANTS Type Zero")).isInstanceOf(UnprovableException.class)
        .hasMessageContaining("lets y change at any time");
  }

  @Test
  void the_prover_checks_a_step_that_is_enabled_only_if_a_constant_set_exceeds_its_configured_size()
      throws IOException {
    assertThat(gaps("""
        CONSTANT Processes
        VARIABLE x
        Type == x \\in 0 .. 1
        Step == Cardinality(Processes) > 2 /\\ x' = 1
        Zero == x = 0
        Spec == x = 0 /\\ [][Step]_x
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Type Zero")).containsExactly("Step Zero");
  }

  @Test
  void contradictory_invariants_fail_in_the_initial_state() throws IOException {
    assertThat(gaps("""
        VARIABLE x
        Type == x \\in Int
        Zero == x = 0
        One == x = 1
        Step == x' = 7
        Spec == x = 0 /\\ [][Step]_x
        """, "INVARIANTS Type Zero One")).containsExactly("Init One");
  }

  @Test
  void a_spec_with_unsatisfiable_assumptions_is_rejected() {
    assertThatThrownBy(() -> prove("""
        CONSTANT Limit
        ASSUME Limit > 5 /\\ Limit < 3
        VARIABLE x
        Type == x \\in Int
        Zero == x = 0
        Spec == x = 0 /\\ [][x' = 1]_x
        """, "CONSTANT Limit = 4\nINVARIANTS Type Zero")).isInstanceOf(UnprovableException.class)
        .hasMessageContaining("ASSUME");
  }

  @Test
  void a_spec_without_an_initial_state_is_rejected() {
    assertThatThrownBy(() -> prove("""
        VARIABLE x
        Type == x \\in Int
        Zero == x = 0
        Spec == x = 0 /\\ x = 1 /\\ [][x' = 1]_x
        """, "INVARIANTS Type Zero")).isInstanceOf(UnprovableException.class).hasMessageContaining("initial");
  }

  @Test
  void the_prover_does_not_assume_an_invariant_that_it_leaves_for_tlc_to_check() throws IOException {
    assertThat(gaps("""
        CONSTANT Processes
        VARIABLES holders, bad
        vars == <<holders, bad>>
        Type == holders \\subseteq Processes /\\ bad \\in BOOLEAN
        RECURSIVE Sum(_)
        Sum(i) == IF i = 0 THEN 0 ELSE i + Sum(i - 1)
        Empty == holders = {} \\/ Sum(1) = 0
        Take == holders' = Processes /\\ bad' = (holders # {})
        Good == ~bad
        Spec == holders = {} /\\ bad = FALSE /\\ [][Take]_vars
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Type Empty Good")).containsExactly("Take Good");
  }

  @Test
  void an_invariant_that_depends_on_a_false_cardinality_invariant_is_not_proved() throws IOException {
    assertThat(prove("""
        CONSTANT Processes
        VARIABLES holders, bad
        Empty == Cardinality(holders) = 0
        Take == holders' = Processes /\\ bad' = (holders # {})
        Good == ~bad
        Spec == holders = {} /\\ bad = FALSE /\\ [][Take]_<<holders, bad>>
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Empty Good").properties()).extracting(Proof.Property::status)
        .hasSize(2).doesNotContain(Proof.Status.PROVED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Cardinality(Processes)", "Sum(2)"})
  void a_type_invariant_that_uses_cardinality_or_recursion_must_be_proved_and_is_not_just_assumed(String max)
      throws IOException {
    assertThat(gaps("""
        CONSTANT Processes
        VARIABLES f, bad
        vars == <<f, bad>>
        RECURSIVE Sum(_)
        Sum(i) == IF i = 0 THEN 0 ELSE i + Sum(i - 1)
        Type == f \\in [{1} -> {i \\in Nat : i = 0 \\/ i <= %s}] /\\ bad \\in BOOLEAN
        Grow == f' = [i \\in {1, 2} |-> 0] /\\ bad' = (DOMAIN f # {1})
        Good == ~bad
        Spec == f = [i \\in {1} |-> 0] /\\ bad = FALSE /\\ [][Grow]_vars
        """.formatted(max), "CONSTANT Processes = {p1, p2}\nINVARIANTS Type Good")).containsExactly("Grow Type");
  }

  @Test
  void assigning_a_value_of_another_type_fails_the_type_invariant() throws IOException {
    assertThat(gaps("""
        CONSTANT Processes
        VARIABLES b, n, p, s, f, r
        vars == <<b, n, p, s, f, r>>
        Type == b \\in BOOLEAN /\\ n \\in Int /\\ p \\in Processes
        MoreTypes == s \\subseteq Processes /\\ f \\in [Processes -> BOOLEAN] /\\ r \\in [at: Int]
        ToNumber == b' = 1 /\\ UNCHANGED <<n, p, s, f, r>>
        ToWord == n' = "one" /\\ UNCHANGED <<b, p, s, f, r>>
        ToOther == p' = "other" /\\ UNCHANGED <<b, n, s, f, r>>
        ToOthers == s' = {"other"} /\\ UNCHANGED <<b, n, p, f, r>>
        ToLess == f' = [q \\in {} |-> TRUE] /\\ UNCHANGED <<b, n, p, s, r>>
        ToMore == r' = [at |-> 1, by |-> 2] /\\ UNCHANGED <<b, n, p, s, f>>
        ToTuple == f' = <<TRUE>> /\\ UNCHANGED <<b, n, p, s, r>>
        Start == b = TRUE /\\ n = 0 /\\ p \\in Processes /\\ s = {} /\\ f = [q \\in Processes |-> b] /\\ r = [at |-> 1]
        Next == ToNumber \\/ ToWord \\/ ToOther \\/ ToOthers \\/ ToLess \\/ ToMore \\/ ToTuple
        Spec == Start /\\ [][Next]_vars
        """, "CONSTANT Processes = {p1, p2}\nINVARIANTS Type MoreTypes")).containsExactlyInAnyOrder("ToNumber Type",
        "ToWord Type", "ToOther Type", "ToOthers MoreTypes", "ToLess MoreTypes", "ToMore MoreTypes",
        "ToTuple MoreTypes");
  }

  @Test
  void an_action_property_that_one_step_violates_is_not_proved() throws IOException {
    assertThat(gaps("""
        VARIABLES x, y
        vars == <<x, y>>
        Type == x \\in Int /\\ y \\in Int
        Raise == x' = x + 1 /\\ UNCHANGED y
        Reset == x' = y /\\ UNCHANGED y
        Rises == [][x' > x]_x
        StartsAtOne == x = 1 /\\ [][TRUE]_x
        Spec == x = 0 /\\ y = 0 /\\ [][Raise \\/ Reset]_vars
        """, "INVARIANT Type\nPROPERTIES Rises StartsAtOne")).containsExactlyInAnyOrder("Reset Rises",
        "Init StartsAtOne");
  }

  @Test
  void a_step_that_the_abstract_spec_does_not_allow_fails_the_refinement() throws IOException {
    Files.writeString(directory.resolve("Clock.tla"), """
        ---- MODULE Clock ----
        EXTENDS Integers
        VARIABLE time
        Spec == time = 0 /\\ [][time' = time + 1]_time
        ====
        """);

    assertThat(gaps("""
        VARIABLE x
        Type == x \\in Int
        One == x' = x + 2
        Two == x' = x + 3
        Clock == INSTANCE Clock WITH time <- x \\div 2
        Refines == Clock!Spec
        Spec == x = 0 /\\ [][One \\/ Two]_x
        """, "INVARIANT Type\nPROPERTY Refines")).containsExactly("Two Refines");
  }

  @Test
  void a_bound_name_in_another_module_does_not_capture_a_variable() throws IOException {
    Files.writeString(directory.resolve("Base.tla"), """
        ---- MODULE Base ----
        EXTENDS Integers
        Raised(S, v) == \\E x \\in S : v < x
        Any(S, v) == \\E x \\in S : v = x
        ====
        """);

    assertThat(gaps("""
        VARIABLES x, y
        vars == <<x, y>>
        Base == INSTANCE Base
        Type == x \\in 0 .. 1 /\\ y \\in 0 .. 1
        Step == Base!Any({0, 1}, y') /\\ y' \\in 0 .. 1 /\\ UNCHANGED x
        Same == x = y
        Spec == x = 0 /\\ y = 0 /\\ [][Step]_vars
        """, "INVARIANTS Type Same")).containsExactly("Step Same");
  }

  @Test
  void a_property_with_a_liveness_conjunct_is_left_to_tlc() throws IOException {
    assertThat(prove("""
        VARIABLE x
        Type == x \\in Int
        Step == x' = x + 1
        Rises == [][x' > x]_x /\\ <>(x = 5)
        Spec == x = 0 /\\ [][Step]_x
        """, "INVARIANT Type\nPROPERTY Rises").properties()).extracting(Proof.Property::status)
        .containsExactly(Proof.Status.PROVED, Proof.Status.LEFT);
  }

  @Test
  void an_invariant_that_holds_only_for_the_configured_constants_is_not_proved() throws IOException {
    assertThat(gaps("""
        CONSTANTS Mode, Nodes, Quorums
        VARIABLE x
        Type == x \\in Int
        IsFast == Mode = "fast"
        HasQuorum == Quorums # {}
        Spec == x = 0 /\\ [][x' = 1]_x
        """, "CONSTANTS Mode = \"fast\" Nodes = {n1, n2} Quorums = {{n1}, {n2}}\nINVARIANTS Type IsFast HasQuorum"))
        .contains("Init IsFast", "Init HasQuorum");
  }

  @Test
  void a_string_differs_from_a_model_value_of_the_same_name() throws IOException {
    assertThat(gaps("""
        CONSTANT None
        VARIABLE x
        Type == x \\in {None, "None"}
        IsNone == x = None
        Spec == x = None /\\ [][x' = "None"]_x
        """, "CONSTANT None = None\nINVARIANTS Type IsNone")).singleElement().asString().endsWith(" IsNone");
  }

  @Test
  void the_prover_allows_two_sets_of_records_to_be_equal_even_if_their_types_differ_in_an_optional_field()
      throws IOException {
    assertThat(gaps("""
        VARIABLES few, many, bad
        vars == <<few, many, bad>>
        Type == few \\subseteq [a: Int] /\\ many \\subseteq ([a: Int] \\cup [a: Int, b: Int]) /\\ bad \\in BOOLEAN
        Compare == many = few /\\ many = {[a |-> 1]} /\\ bad' = TRUE /\\ UNCHANGED <<few, many>>
        Good == ~bad
        Spec == few = {[a |-> 1]} /\\ many = few /\\ bad = FALSE /\\ [][Compare]_vars
        """, "INVARIANTS Type Good")).containsExactly("Compare Good");
  }

  @Test
  void the_prover_finds_a_violation_when_nested_functions_have_different_domains() throws IOException {
    assertThat(gaps("""
        VARIABLE bad
        Type == bad \\in BOOLEAN
        Choose(f) == bad' = (2 \\in DOMAIN f[2])
        Next == \\E f \\in {[i \\in {1, 2} |-> [j \\in 1 .. i |-> 0]]} : Choose(f)
        Good == ~bad
        Spec == bad = FALSE /\\ [][Next]_bad
        """, "INVARIANTS Type Good")).containsExactly("Choose Good");
  }

  @Test
  void a_type_invariant_that_depends_on_another_variable_is_checked_for_each_step() throws IOException {
    assertThat(gaps("""
        VARIABLES x, y
        Type == x \\in Nat /\\ y \\in 0 .. x
        Follow == x' = x + 1 /\\ y' = x
        Overtake == x' = x /\\ y' = y + 1
        Spec == x = 0 /\\ y = 0 /\\ [][Follow \\/ Overtake]_<<x, y>>
        """, "INVARIANT Type")).containsExactly("Overtake Type");
  }

  @Test
  void the_prover_keeps_all_elements_of_a_union_after_a_filter_removes_model_values_from_its_operand()
      throws IOException {
    assertThat(gaps("""
        CONSTANT None
        VARIABLE x
        Step == TRUE /\\ \\E i \\in UNION {S \\in {None, {1}} : S # None} : x' = i
        Zero == x = 0
        Spec == x = 0 /\\ [][Step]_x
        """, "CONSTANT None = None\nINVARIANT Zero")).containsExactly("Step Zero");
  }

  @Test
  void a_set_that_contains_only_the_empty_set_contains_no_other_set() throws IOException {
    assertThat(gaps("""
        VARIABLES x, sets
        Step == {1} \\notin sets /\\ x' = 1 /\\ UNCHANGED sets
        Zero == x = 0 /\\ {} \\in sets
        Spec == x = 0 /\\ sets = {{}} /\\ [][Step]_<<x, sets>>
        """, "INVARIANT Zero")).containsExactly("Step Zero");
  }

  @Test
  void the_prover_cannot_prove_that_a_variable_is_positive_if_it_can_become_a_model_value() throws IOException {
    assertThat(gaps("""
        CONSTANTS Nodes, None
        VARIABLES x, f
        Positive == x > 0 /\\ \\A n \\in Nodes : f[n] > 0
        Clear == x' = None /\\ UNCHANGED f
        ClearOne(n) == f' = [f EXCEPT ![n] = None] /\\ UNCHANGED x
        Spec == x = 1 /\\ f = [n \\in Nodes |-> 1] /\\ [][Clear \\/ \\E n \\in Nodes : ClearOne(n)]_<<x, f>>
        """, "CONSTANTS Nodes = {n1} None = None\nINVARIANT Positive"))
        .containsExactlyInAnyOrder("Clear Positive", "ClearOne Positive");
  }
}
