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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests common specification idioms. For each, a true property is proved and a similar false one is not. */
class SpecFormsTest {
  @TempDir
  Path directory;

  private Path module(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name + ".tla"),
        "---- MODULE " + name + " ----\nEXTENDS Integers, FiniteSets, Sequences, TLC\n" + text + "====\n");
  }

  private Proof prove(String text, String config) throws IOException {
    return Prover.prove(TlcRun.of(module("Root", "CONSTANTS Nodes, None\n" + text), Files.writeString(
        directory.resolve("Root.cfg"), "SPECIFICATION Spec\nCONSTANTS Nodes = {n1, n2} None = None\n" + config + "\n")),
        1, (done, all) -> {});
  }

  private List<String> proved(String text, String config) throws IOException {
    return prove(text, config).properties().stream().filter(property -> property.status() == Status.PROVED)
        .map(Property::name).toList();
  }

  @Test
  @Tag("slow")
  void leader_uniqueness_is_proved_only_with_a_strict_majority() throws IOException {
    String election = """
        ASSUME IsFiniteSet(Nodes)
        VARIABLES ballots, elected
        Wins(n) == 2 * Cardinality({v \\in Nodes : <<v, n>> \\in ballots}) %s Cardinality(Nodes)
        Cast(v, n) == (\\A m \\in Nodes : <<v, m>> \\notin ballots) /\\ ballots' = ballots \\cup {<<v, n>>}
        Next == \\E v, n \\in Nodes : \\/ Cast(v, n) /\\ UNCHANGED elected
                                    \\/ Wins(n) /\\ elected' = elected \\cup {n} /\\ UNCHANGED ballots
        Spec == ballots = {} /\\ elected = {} /\\ [][Next]_<<ballots, elected>>
        Types == ballots \\subseteq Nodes \\X Nodes /\\ elected \\subseteq Nodes
        Once == \\A a, b \\in ballots : a[1] = b[1] => a = b
        Won == \\A n \\in elected : Wins(n)
        Single == \\A m, n \\in elected : m = n
        """;
    String config = "INVARIANTS Types Once Won Single";

    assertThat(proved(election.formatted(">"), config)).containsExactly("Types", "Once", "Won", "Single");
    assertThat(proved(election.formatted(">="), config)).doesNotContain("Single");
  }

  @Test
  @Tag("slow")
  void temporal_properties_with_quantifiers_or_arguments_are_checked_for_each_step() throws IOException {
    assertThat(proved("""
        VARIABLE clock
        Spec == clock = [n \\in Nodes |-> 0] /\\ [][\\E n \\in Nodes : clock' = [clock EXCEPT ![n] = @ + 1]]_clock
        Rises(v) == [][v' > v]_v
        Each == \\A n \\in Nodes : [][clock'[n] >= clock[n]]_clock
        EachAlways == \\A n \\in Nodes : [][clock'[n] > clock[n]]_clock
        Passed == \\A n \\in Nodes : Rises(clock[n])
        PassedNegated == \\A n \\in Nodes : Rises(-clock[n])
        Both == [][DOMAIN clock' = Nodes /\\ clock' # clock]_clock
        OnlyFirst == [][DOMAIN clock' = Nodes /\\ clock' = clock]_clock
        OfState == \\A n \\in {m \\in Nodes : clock[m] = 0} : [][clock[n] = 0 => clock'[n] <= 1]_clock
        Some == \\E n \\in Nodes : [][clock'[n] > clock[n]]_clock
        Finally == \\A n \\in Nodes : Rises(clock[n]) /\\ <>(clock[n] < 0)
        """, "PROPERTIES Each EachAlways Passed PassedNegated Both OnlyFirst OfState Some Finally"))
        .containsExactly("Each", "Passed", "Both");
  }

  @Test
  void the_prover_accepts_a_witness_for_an_existential_property_only_if_it_is_in_the_quantified_set()
      throws IOException {
    assertThat(proved("""
        VARIABLE x
        Spec == x = 0 /\\ [][\\E i \\in 1 .. 3 : x' = x + i]_x
        Chosen == [][\\E j \\in 1 .. 3 : x' = x + j]_x
        Other == [][\\E j \\in 2 .. 4 : x' = x + j - 1]_x
        Narrow == [][\\E j \\in 1 .. 2 : x' = x + j]_x
        Negated == [][~\\E j \\in 2 .. 4 : x' = x + j - 1]_x
        Premise == [][(\\E j \\in 4 .. 6 : x' = x + j - 3) => FALSE]_x
        """, "PROPERTIES Chosen Other Narrow Negated Premise")).containsExactly("Chosen", "Other");
  }

  @Test
  void an_assumption_can_refer_to_another_named_assumption() throws IOException {
    assertThat(proved("""
        CONSTANT Start
        ASSUME Low == Start > 2
        ASSUME Range == Low /\\ Start < 7
        VARIABLE x
        Spec == x = Start /\\ [][x' = x + 1]_x
        Within == x \\in 3 .. 6 /\\ [][TRUE]_x
        Higher == x > 3 /\\ [][TRUE]_x
        """, "CONSTANT Start = 4\nPROPERTIES Within Higher")).containsExactly("Within");
  }

  /**
   * Each row has a true and a false invariant. The false one holds initially, so a prover that inferred the variable's
   * type from its initial value alone could wrongly prove it.
   */
  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`',
      textBlock = """
          None ; x' = 1                                  ; x \\in Nat \\cup {None} /\\ x # 0        ; x = None
          None ; x' = IF x = None THEN 1 ELSE x + 1      ; x = None \\/ x > 0                      ; x \\notin Nat
          <<>> ; \\E n \\in Nodes : x' = (n :> 1) @@ x   ; \\A n \\in DOMAIN x : x[n] = 1          ; DOMAIN x = {}
          <<1>> ; x' = Append(x, 2)                      ; Len(x) > 0 /\\ x[1] = 1                 ; Len(x) = 1
          {}   ; \\E n \\in Nodes : x' = x \\cup {{n}}   ; \\A S \\in x : S # {}                   ; x = {}
          {0}  ; x' = Nat                                ; 0 \\in x                                ; IsFiniteSet(x)
          {0}  ; x' = x \\cup {1}                        ; IsFiniteSet(x)                          ; x \\subseteq {0}
          [a |-> 0] ; x' = [a |-> 0, b |-> 1]            ; x.a = 0                                 ; DOMAIN x = {"a"}
          [n \\in Nodes |-> 0] ; \\E n \\in Nodes : x' = (n :> 1) @@ x ; x \\in [Nodes -> Nat] ; x \\in [Nodes -> {0}]
          [n \\in Nodes |-> 0] ; x' = [n \\in {} |-> 0]  ; DOMAIN x \\subseteq Nodes               ; DOMAIN x = Nodes
          [i \\in 1 .. 2 |-> 0] ; x' = Tail(x \\o x \\o <<0>>) ; Len(x) > 1                        ; DOMAIN x = 1 .. 2
          """)
  @Tag("slow")
  void type_inference_includes_the_values_that_steps_assign(
      String initial, String next, String holds, String fails) throws IOException {
    String module = "VARIABLE x\nSpec == x = " + initial + " /\\ [][" + next + "]_x\nHolds == " + holds
        + "\nFails == " + fails + "\n";

    assertThat(proved(module, "INVARIANT Holds")).containsExactly("Holds");
    assertThat(proved(module, "INVARIANT Fails")).isEmpty();
  }

  @Test
  @Tag("slow")
  void inferred_types_propagate_through_a_chain_of_variables() throws IOException {
    assertThat(proved("""
        VARIABLES x, y, z
        Spec == x = {} /\\ y = {} /\\ z = {} /\\ [][x' = Nat /\\ y' = x /\\ z' = y]_<<x, y, z>>
        Types == z \\subseteq Int
        Empty == [][z = {}]_<<x, y, z>>
        Finite == [][IsFiniteSet(z)]_<<x, y, z>>
        """, "INVARIANT Types\nPROPERTIES Empty Finite")).containsExactly("Types");
  }

  @Test
  void type_inference_handles_an_instantiated_module_in_which_one_variable_bounds_another() throws IOException {
    module("Cursor", """
        VARIABLES items, at
        Set(target, value) == target = value
        Init == items = <<0>> /\\ Set(at, 1)
        Next == items' = Append(items, at) /\\ Set(at', at + 1)
        Types == items \\in Seq(Nat) /\\ at \\in 1 .. Len(items)
        """);

    assertThat(proved("""
        VARIABLES log, i
        C == INSTANCE Cursor WITH items <- log, at <- i
        Spec == C!Init /\\ [][C!Next]_<<log, i>>
        Types == C!Types
        First == [][i = 1]_i
        """, "INVARIANT Types\nPROPERTY First")).containsExactly("Types");
  }

  @Test
  void the_proof_result_lists_a_constant_type_that_was_inferred_from_the_configured_value() throws IOException {
    Proof proof = prove("""
        CONSTANT Range
        VARIABLE x
        Configured == <<1, 5>>
        Spec == x = Range[1] /\\ [][x' = Range[2]]_x
        Either == x \\in {Range[1], Range[2]}
        One == x = 1 /\\ [][TRUE]_x
        """, "CONSTANT Range <- Configured\nINVARIANT Either\nPROPERTY One");

    assertThat(proof.properties()).extracting(Property::status).containsExactly(Status.PROVED, Status.OPEN);
    assertThat(proof.constants()).contains("Range \\in (Int \\X Int)");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      <<0>>     ; x' = <<x>>                       ; cannot infer the type of x
      {}        ; x' = {x}                         ; nests the value of x more deeply with each step
      [a |-> 0] ; x' = {1}                         ; mixes values of [a : Int] and of SUBSET Int
      0         ; \\E n \\in Nodes : x' = [a |-> n] + 1 ; uses a value of [a : Nodes] as a number (Root.tla, line 5)
      0         ; x' = [a |-> <<1, TRUE>>].b       ; uses the field b of a record in [a : (Int \\X BOOLEAN)]
      0         ; x' = IF x = 0 THEN 1 ELSE <<1, 2>> ; mixes values of Int and of (Int \\X Int) (Root.tla, line 5)
      0         ; x' = Len([n \\in Nodes |-> {None, 1}]) ; [Nodes -> SUBSET (Int \\cup STRING)] as a sequence
      """)
  void type_errors_are_reported_in_tla_notation(String initial, String next, String reason) {
    assertThatThrownBy(() -> prove("VARIABLE x\nSpec == x = " + initial + " /\\ [][" + next + "]_x\n", ""))
        .isInstanceOf(UnprovableException.class).hasMessageContaining(reason).message()
        .doesNotContainPattern("[A-Z]\\w+\\[\\w+=|Lambda|INTEGER|LITERAL|ANY");
  }
}
