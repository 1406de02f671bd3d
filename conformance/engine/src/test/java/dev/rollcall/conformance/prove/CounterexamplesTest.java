package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.prove.report.GapReport;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLC evaluates each counterexample to induction. The text of each module begins at line 3. */
class CounterexamplesTest {
  private static final String DOUBLE = """
      RECURSIVE Double(_)
      Double(n) == IF n <= 0 THEN 0 ELSE 2 + Double(n - 1)
      """;

  @TempDir
  private Path directory;

  private List<Gap> gaps(String module, String config) throws IOException {
    Path file = Files.writeString(directory.resolve("M.tla"),
        "---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\n" + module + "====\n");
    Path cfg = Files.writeString(directory.resolve("M.cfg"), "SPECIFICATION Spec\n" + config + "\n");
    Proof proof = Prover.prove(TlcRun.of(file, cfg), 1, (done, all) -> {});
    assertThat(proof.properties()).anyMatch(property -> property.status() != Proof.Status.PROVED);
    return proof.allGaps();
  }

  private Gap gap(Verdict verdict, String module, String config) throws IOException {
    List<Gap> gaps = gaps(module, config);
    assertThat(gaps).hasSize(1);
    Gap gap = gaps.get(0);
    assertThat(gap.verdict()).as(text(gap)).isEqualTo(verdict);
    assertThat(gap.isSpurious()).isEqualTo(verdict == Verdict.SPURIOUS);
    if (verdict != Verdict.CONFIRMED) {
      assertThat(text(gap)).doesNotContain("all invariants hold", "add an invariant");
    }
    return gap;
  }

  private static String text(Gap gap) {
    return GapReport.text(new Manifest.Proof("M", "M", "M.cfg", ModelSet.QUICK), gap);
  }

  @Test
  void tlc_confirms_a_counterexample_with_larger_sets_than_configured() throws IOException {
    Gap gap = gap(Verdict.CONFIRMED, """
        CONSTANTS Nodes, Modes, None
        VARIABLES holders, last
        Type == holders \\subseteq Nodes /\\ last \\in [by: Nodes \\cup {None}, mode: Modes, note: {"None"}]
        Take(n, m) == holders' = holders \\cup {n} /\\ last' = [last EXCEPT !.by = n, !.mode = m]
        Init == holders = {} /\\ last \\in [by: {None}, mode: Modes, note: {"None"}]
        Spec == Init /\\ [][\\E n \\in Nodes, m \\in Modes : Take(n, m)]_<<holders, last>>
        Few == \\A p, q, r \\in holders : p = q \\/ q = r \\/ p = r
        Symmetry == Permutations(Nodes)
        """, "CONSTANTS Nodes = {n1} Modes = {\"fast\"} None = None\nSYMMETRY Symmetry\nINVARIANTS Type Few");
    assertThat(text(gap)).contains("a state in which all invariants hold:", "Nodes = {n1, n2, n3}",
        "TLC confirms this counterexample.", "add an invariant");
  }

  @Test
  @Tag("slow")
  void tlc_checks_a_counterexample_using_the_z3_values_of_operator_constants_and_overridden_constants()
      throws IOException {
    gap(Verdict.CONFIRMED, """
        CONSTANTS Nodes, NodeOf(_), Cost(_, _), Step
        ASSUME \\A n \\in Nodes : NodeOf(n) \\in Nodes
        ASSUME \\A n, m \\in Nodes : Cost(n, m) \\in Int
        VARIABLE x
        Nobody == CHOOSE n : n \\notin Nodes
        Limit == 100
        Self(n) == n
        Free(n, m) == 0
        Zero == 0
        Type == x \\in Int
        Pay(n) == n # Nobody /\\ NodeOf(n) # n /\\ Step > 0 /\\ x' = Cost(n, NodeOf(n))
        Spec == x = 0 /\\ [][\\E n \\in Nodes : Pay(n)]_x
        Above == x + Limit >= 0
        """, "CONSTANTS Nodes = {n1} NodeOf <- Self Cost <- Free Step <- Zero Nobody = Nobody Limit = 7\n"
        + "INVARIANTS Type Above");
  }

  @Test
  void tlc_confirms_an_initial_state_that_violates_an_invariant_about_constants() throws IOException {
    assertThat(text(gap(Verdict.CONFIRMED, """
        CONSTANT Limit
        VARIABLE x
        Type == x \\in Int
        Low == Limit < 10
        Spec == x = Limit /\\ [][x' = 1]_x
        """, "CONSTANT Limit = 3\nINVARIANTS Type Low"))).contains("an initial state:", "with an ASSUME")
        .doesNotContain("add an invariant");
  }

  @Test
  void a_confirmed_counterexample_is_named_after_the_next_state_relation_if_its_action_has_no_name()
      throws IOException {
    assertThat(gap(Verdict.CONFIRMED, """
        VARIABLE x
        Type == x \\in Int
        Raise == x' = x + 1
        Next == Raise \\/ x' = x - 1 \\/ x' = x - 2
        Spec == x = 0 /\\ [][Next]_x
        Rises == [][x' > x]_x
        """, "INVARIANT Type\nPROPERTY Rises").action()).isEqualTo("Next");
  }

  @Test
  @Tag("slow")
  void a_counterexample_is_spurious_if_it_violates_an_invariant_that_only_tlc_checks() throws IOException {
    assertThat(gap(Verdict.SPURIOUS, DOUBLE + """
        VARIABLES x, y
        Type == x \\in Nat /\\ y \\in Nat
        Small == Double(x) <= 2
        Safe == y <= 1
        Copy == y' = x /\\ x' = 1
        Spec == x = 0 /\\ y = 0 /\\ [][Copy]_<<x, y>>
        """, "INVARIANTS Type Small Safe").explanation()).contains("spurious: the first state violates Small.",
        "left to TLC because it uses RECURSIVE Double (M.tla, line 7)");
  }

  @Test
  void a_counterexample_is_spurious_if_tlc_evaluates_an_untranslatable_guard_to_false() throws IOException {
    assertThat(gap(Verdict.SPURIOUS, """
        VARIABLE x
        Type == x \\in Int
        Room == x < 3 /\\ x' = x
        Raise == ENABLED Room /\\ x' = x + 1
        Spec == x = 0 /\\ [][Raise]_x
        Safe == x <= 3
        """, "INVARIANTS Type Safe").explanation()).contains("the specification does not allow this step",
        "uses ENABLED (M.tla, line 6)");
  }

  @Test
  @Tag("slow")
  void a_counterexample_that_violates_an_untranslatable_initial_predicate_is_spurious() throws IOException {
    assertThat(gap(Verdict.SPURIOUS, DOUBLE + """
        VARIABLE x
        Type == x \\in Int
        Spec == x \\in 0 .. 3 /\\ Double(x) < 4 /\\ [][x' = 0]_x
        Safe == x < 2
        """, "INVARIANTS Type Safe").explanation()).contains("not an initial state",
        "uses RECURSIVE Double (M.tla, line 7)");
  }

  @Test
  @Tag("slow")
  void a_counterexample_is_spurious_if_it_gives_two_different_values_to_the_same_choose_expression()
      throws IOException {
    assertThat(gap(Verdict.SPURIOUS, """
        CONSTANT Nodes
        VARIABLE x
        First == CHOOSE n \\in Nodes : TRUE
        Type == x \\in Int
        Spec == x = 0 /\\ [][x' = x + 1]_x
        Stable == [][\\A n \\in Nodes : n = First => n = First]_x
        """, "CONSTANT Nodes = {n1}\nINVARIANT Type\nPROPERTY Stable").explanation())
        .contains("it does not violate Stable", "uses CHOOSE (M.tla, line 5)", "Make the choice unique");
  }

  @Test
  void a_counterexample_is_spurious_if_z3_and_tlc_pick_different_values_for_a_choose_expression() throws IOException {
    assertThat(gap(Verdict.SPURIOUS, """
        VARIABLES x, y
        Type == x \\in Int /\\ y \\in Int
        Some == CHOOSE n \\in {1, 2} : TRUE
        Pick == x' = Some /\\ y' = 1 /\\ \\E n \\in {2} : x' = n
        Spec == x = 0 /\\ y = 0 /\\ [][Pick]_<<x, y>>
        Safe == y = 0
        """, "INVARIANTS Type Safe").explanation()).contains("does not allow this step", "uses CHOOSE (M.tla, line 5)");
  }

  @Test
  void a_counterexample_that_violates_an_untranslatable_assumption_is_spurious() throws IOException {
    assertThat(gap(Verdict.SPURIOUS, DOUBLE + """
        CONSTANT Limit
        ASSUME Double(Limit) < 4
        VARIABLE x
        Type == x \\in 0 .. 1
        Spec == x = 0 /\\ [][x' = Limit]_x
        """, "CONSTANT Limit = 1\nINVARIANT Type").explanation()).contains("violate an ASSUME (M.tla, line 6)");
  }

  @Test
  void a_real_counterexample_is_preferred_to_a_smaller_spurious_one() throws IOException {
    Gap gap = gap(Verdict.CONFIRMED, DOUBLE + """
        CONSTANT Nodes
        VARIABLE x
        Type == x \\in 0 .. 1
        Jump == (Double(1) = 0 /\\ x' = 2) \\/ ((\\E n, m \\in Nodes : n # m) /\\ x' = 3)
        Spec == x = 0 /\\ [][Jump]_x
        """, "CONSTANT Nodes = {n1}\nINVARIANT Type");
    assertThat(gap.counterexample().get(1).vars()).containsEntry("x", Value.of(3));
  }

  @Test
  void a_counterexample_that_applies_a_function_outside_its_domain_is_not_evaluated() throws IOException {
    assertThat(gap(Verdict.NOT_EVALUATED, """
        VARIABLES queue, x
        Type == queue \\in Seq({0}) /\\ x \\in {0}
        Peek == x' = queue[1] /\\ UNCHANGED queue
        Spec == queue = <<0>> /\\ x = 0 /\\ [][Peek]_<<queue, x>>
        """, "INVARIANT Type").explanation()).startsWith("TLC cannot evaluate this counterexample")
        .contains("in Peek: ", "out of domain").doesNotContain("\n");
  }

  @Test
  void an_infinite_set_in_a_counterexample_is_reported_as_unreadable() throws IOException {
    assertThat(gap(Verdict.NOT_EVALUATED, """
        VARIABLE s
        Type == s \\subseteq Nat
        Fill == s' = {n \\in Nat : n > 20}
        Spec == s = {} /\\ [][Fill]_s
        Safe == 30 \\notin s
        """, "INVARIANTS Type Safe").explanation()).contains("the value of s could not be read from Z3");
  }

  @Test
  @Tag("slow")
  void a_counterexample_read_from_z3_includes_the_large_integers_in_its_sets_and_functions() throws IOException {
    Gap gap = gap(Verdict.CONFIRMED, """
        CONSTANT N
        ASSUME N = 12
        VARIABLES s, f
        Type == s \\subseteq Int /\\ f \\in [1 .. N -> 0 .. 1]
        Shift == -40 \\in s /\\ s' = {n + 1 : n \\in s} \\cup 2000 .. 2005 /\\ f' = [i \\in 1 .. N |-> 1]
        Spec == s = {} /\\ f = [i \\in 1 .. N |-> 0] /\\ [][Shift]_<<s, f>>
        Safe == 500 \\notin s
        """, "CONSTANT N = 12\nINVARIANTS Type Safe");
    assertThat(gap.counterexample().get(0).vars().get("s").parts()).contains(Value.of(-40), Value.of(499));
    assertThat(gap.counterexample().get(1).vars().get("f")).hasToString("<<1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1>>");
  }

  @Test
  @Tag("slow")
  void tlc_confirms_a_counterexample_with_mixed_types_and_nested_sets_and_a_variable_of_undeclared_type()
      throws IOException {
    gap(Verdict.CONFIRMED, """
        CONSTANTS Nodes, Quorums, None
        ASSUME Quorums \\subseteq SUBSET Nodes
        VARIABLES used, term, log
        Type == used \\subseteq Quorums /\\ term \\in Nat \\cup {None}
        Use(q) == term = None /\\ used' = used \\cup {q} /\\ term' = 7 /\\ log' = log \\cup {"used"}
        Spec == used = {} /\\ term = None /\\ log = {} /\\ [][\\E q \\in Quorums : Use(q)]_<<used, term, log>>
        One == \\A p, q \\in used : p = q
        """, "CONSTANTS Nodes = {n1, n2} Quorums = {{n1}, {n1, n2}} None = None\nINVARIANTS Type One");
  }

  @Test
  void a_failed_proof_without_a_small_counterexample_is_reported_as_undecided() throws IOException {
    assertThat(gap(Verdict.NOT_EVALUATED, """
        CONSTANT Nodes
        VARIABLE x
        Type == x \\in {0}
        Many == \\E a, b, c, d \\in Nodes : a \\notin {b, c, d} /\\ b \\notin {c, d} /\\ c # d
        Spec == x = 0 /\\ [][Many /\\ x' = 1]_x
        """, "CONSTANT Nodes = {n1}\nINVARIANT Type").explanation()).contains("neither a proof nor a counterexample");
  }
}
