package dev.rollcall.conformance.prove.infer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.prove.Inference;
import dev.rollcall.conformance.prove.Inference.Result;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The search for lemmas, on small modules. */
@Tag("slow")
class InferenceTest {
  private static final Duration AMPLE = Duration.ofHours(1);
  /** A token-passing spec: the token (a baton) is at a central desk, in transit to a runner, or held by a runner. */
  private static final String BATON = """
      CONSTANT Runners
      VARIABLES atDesk, sent, holds
      Init == atDesk = TRUE /\\ sent = {} /\\ holds = [r \\in Runners |-> FALSE]
      Send(r) == atDesk /\\ atDesk' = FALSE /\\ sent' = sent \\union {r} /\\ UNCHANGED holds
      Take(r) == r \\in sent /\\ sent' = sent \\ {r} /\\ holds' = [holds EXCEPT ![r] = TRUE] /\\ UNCHANGED atDesk
      Return(r) == holds[r] /\\ holds' = [holds EXCEPT ![r] = FALSE] /\\ atDesk' = TRUE /\\ UNCHANGED sent
      Next == \\E r \\in Runners : Send(r) \\/ Take(r) \\/ Return(r)
      TypeOK == atDesk \\in BOOLEAN /\\ sent \\subseteq Runners /\\ holds \\in [Runners -> BOOLEAN]
      Safe == \\A r, s \\in Runners : holds[r] /\\ holds[s] => r = s
      """;
  private static final String RUNNERS = "CONSTANT Runners = {r1, r2}";

  @TempDir
  private Path temp;

  private Path write(String module, String body) throws IOException {
    return Files.writeString(temp.resolve(module + ".tla"),
        "---- MODULE " + module + " ----\nEXTENDS Naturals\n" + body + "\n====\n");
  }

  private TlcRun model(String body, String entries) throws IOException {
    return TlcRun.of(write("Root", body),
        Files.writeString(temp.resolve("Root.cfg"), "INIT Init NEXT Next INVARIANTS TypeOK Safe\n" + entries));
  }

  private Inference infer(String body, String entries) throws IOException {
    return Proofs.infer(model(body, entries), 1, AMPLE, activity -> {});
  }

  /** Infers lemmas, and checks that the proof holds once they are pasted into the module. */
  private List<String> verifiedLemmas(String body, String entries) throws IOException {
    Inference inference = infer(body, entries);
    assertThat(inference.result()).as(inference.text()).isEqualTo(Result.FOUND);
    TlcRun edited = model(body + String.join("\n", inference.definitions()), entries + "\n" + inference.entry());
    assertThat(Proofs.prove(edited, 1, (done, all) -> {}).holds()).isTrue();
    return inference.definitions();
  }

  @Test
  void inference_finds_the_simplest_mutually_inductive_lemmas_regardless_of_the_configured_constants()
      throws IOException {
    List<String> lemmas = verifiedLemmas(BATON, RUNNERS);
    assertThat(lemmas).containsExactly(
        "Lemma1 == atDesk => sent = {}",
        "Lemma2 == \\A r \\in Runners : atDesk => ~holds[r]",
        "Lemma3 == \\A r \\in Runners : holds[r] => sent = {}",
        "Lemma4 == \\A r, s \\in Runners : r \\in sent /\\ s \\in sent => r = s");
    // With one runner, far more candidate lemmas are invariants, but inference must still return the same lemmas.
    assertThat(infer(BATON, "CONSTANT Runners = {r1}").definitions()).isEqualTo(lemmas);
  }

  @Test
  void inferred_lemmas_avoid_names_that_the_module_already_uses() throws IOException {
    assertThat(verifiedLemmas(BATON + "r == 1\nLOCAL s == 2\nLemma1 == 3\n", RUNNERS))
        .contains("Lemma5 == \\A r1, r2 \\in Runners : r1 \\in sent /\\ r2 \\in sent => r1 = r2");
  }

  @Test
  void an_inferred_lemma_can_call_an_operator_of_the_spec_that_contains_an_existential_quantifier() throws IOException {
    assertThat(verifiedLemmas(
        """
            CONSTANTS Users, Signers
            VARIABLES signed, queued, served
            IsApproved(u) == \\E s \\in Signers : <<s, u>> \\in signed
            Init == signed = {} /\\ queued = {} /\\ served = {}
            Next == \\E u \\in Users :
              \\/ \\E s \\in Signers : signed' = signed \\cup {<<s, u>>} /\\ queued' = queued \\cup {u} /\\ UNCHANGED served
              \\/ u \\in queued /\\ served' = served \\union {u} /\\ UNCHANGED <<signed, queued>>
            TypeOK == signed \\subseteq Signers \\X Users /\\ queued \\subseteq Users /\\ served \\subseteq Users
            Safe == \\A u \\in served : IsApproved(u)
            """,
        "CONSTANTS Users = {u1, u2} Signers = {s1, s2}"))
        .containsExactly("Lemma1 == \\A u \\in Users : u \\in queued => IsApproved(u)");
  }

  @Test
  void a_lemma_about_an_instantiated_module_uses_the_names_of_the_root_module() throws IOException {
    write("Job", """
        CONSTANT Ids
        VARIABLES job, result
        IsIn(i, wanted) == job[i].phase = wanted
        Init == job = [i \\in Ids |-> [phase |-> "new", tries |-> 0]] /\\ result = [i \\in Ids |-> 1]
        Next == \\E i \\in Ids :
          \\/ job' = [job EXCEPT ![i].phase = "run", ![i].tries = @ + 1] /\\ UNCHANGED result
          \\/ IsIn(i, "run") /\\ result' = [result EXCEPT ![i] = job[i].tries] /\\ UNCHANGED job
        """);
    assertThat(verifiedLemmas("""
        CONSTANT N
        VARIABLES task, out
        J == INSTANCE Job WITH Ids <- 1..N, job <- task, result <- out
        IsIn(a, b) == FALSE
        Init == J!Init
        Next == J!Next
        TypeOK == task \\in [1..N -> [phase : {"new", "run"}, tries : Nat]] /\\ out \\in [1..N -> Nat]
        Safe == \\A i \\in 1..N : out[i] > 0
        Bound == \\A i \\in 1..N : task[i].tries < 3
        """, "CONSTANT N = 2 CONSTRAINT Bound"))
        .containsExactly("Lemma1 == \\A i \\in 1..N : task[i].phase = \"run\" => task[i].tries > 0");
  }

  @Test
  void a_lemma_places_a_possibly_undefined_expression_after_its_guard() throws IOException {
    assertThat(verifiedLemmas("""
        CONSTANTS Nodes, None
        ASSUME None \\notin Nodes
        VARIABLES level, leader, used
        Init == level = [n \\in Nodes |-> 0] /\\ leader = None /\\ used = 1
        Next ==
          \\/ \\E n \\in Nodes : level' = [level EXCEPT ![n] = 1] /\\ leader' = n /\\ UNCHANGED used
          \\/ leader # None /\\ used' = (CASE level[leader] = 1 -> 1 [] OTHER -> 0) /\\ UNCHANGED <<level, leader>>
        TypeOK == level \\in [Nodes -> Nat] /\\ leader \\in Nodes \\union {None} /\\ used \\in Nat
        Safe == used = 1
        """, "CONSTANTS Nodes = {n1, n2} None = None"))
        .containsExactly("Lemma1 == leader = None \\/ level[leader] = 1");
  }

  @Test
  void lemmas_do_not_quantify_over_functions() throws IOException {
    assertThat(verifiedLemmas(BATON.replace("Init ==", "Init == \\E any \\in [Runners -> BOOLEAN] :"),
        RUNNERS)).hasSize(4);
  }

  @Test
  void no_lemmas_are_inferred_for_a_proof_that_already_holds() throws IOException {
    Inference inference = infer(BATON.replace("=> r = s", "=> holds[s]"), RUNNERS);
    assertThat(inference.result()).isEqualTo(Result.NOT_NEEDED);
    assertThat(inference.holds()).isTrue();
    assertThat(inference.text()).startsWith("the proof holds as it is");
  }

  @Test
  void inference_shows_the_trace_if_a_reachable_state_violates_an_invariant() throws IOException {
    TlcRun run = model(BATON.replace("Send(r) == atDesk /\\", "Send(r) =="), RUNNERS);
    assertThatThrownBy(() -> Proofs.infer(temp.resolve("Root.tla"), run.configFile()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("Root: the specification has a bug", "Safe is violated", "Take(r = r2)");
  }

  @Test
  void inference_finds_no_lemmas_if_the_property_holds_only_for_the_configured_constants() throws IOException {
    Inference inference = infer(BATON.replace("Send(r) == atDesk /\\", "Send(r) =="), "CONSTANT Runners = {r1}");
    assertThat(inference.result()).isEqualTo(Result.NOT_FOUND);
    assertThat(inference.holds()).isFalse();
    assertThat(inference.definitions()).isEmpty();
    assertThat(inference.text()).startsWith("no lemmas found: no set of candidates")
        .contains("Safe may not hold", "quantified over Runners", "check a larger model");
  }

  @Test
  void lemmas_that_hold_only_for_small_sets_are_not_reported() throws IOException {
    Inference inference = infer("""
        CONSTANT S
        VARIABLES armed, fired
        IsLarge == \\E a, b, c, d \\in S : a \\notin {b, c, d} /\\ b \\notin {c, d} /\\ c # d
        Init == armed = FALSE /\\ fired = FALSE
        Next == armed' = (\\E a \\in S : IsLarge) /\\ fired' = armed
        TypeOK == armed \\in BOOLEAN /\\ fired \\in BOOLEAN
        Safe == ~fired
        """, "CONSTANT S = {s1, s2}");
    assertThat(inference.result()).as(inference.text()).isEqualTo(Result.NOT_FOUND);
  }

  @Test
  void inference_is_skipped_if_the_proof_fails_in_an_initial_state() throws IOException {
    Inference inference = infer(BATON.replace("|-> FALSE", "|-> TRUE"), "CONSTANT Runners = {r1}");
    assertThat(inference.text()).startsWith("no lemma can complete the proof, because it fails in an initial state");
  }

  @Test
  void inference_reports_that_it_reached_its_time_limit() throws IOException {
    Inference inference = Proofs.infer(model(BATON, RUNNERS), 1, Duration.ZERO, activity -> {});
    assertThat(inference.result()).isEqualTo(Result.NOT_FOUND);
    assertThat(inference.text()).startsWith("no lemmas found: the time limit was reached while collecting atoms");
  }

  @Test
  void an_interrupt_cancels_the_search_for_lemmas() throws IOException {
    TlcRun run = model(BATON, RUNNERS);
    assertThatThrownBy(() -> Proofs.infer(run, 1, AMPLE, activity -> {
      if (activity.startsWith("trying lemmas")) {
        Thread.currentThread().interrupt();
      }
    })).isInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
