package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.prove.TranslatedSteps.Result;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the prover's Z3 encoding of a spec allows the same steps as TLC. */
@Tag("slow")
class TranslatedStepsTest {
  private static final Path SPECS = Path.of("src/test/resources");
  private static final long SEED = Long.getLong("seed", 1);

  @TempDir
  Path directory;

  /** @param types a TLA+ type invariant to add, because the module does not define one */
  private Result compare(String folder, String module, String types, String constants) throws IOException {
    Path root = directory.resolve("Typed.tla");
    Files.writeString(root, "---- MODULE Typed ----\nEXTENDS " + module + "\nTypes ==\n" + types + "====\n");
    Path config = directory.resolve("Typed.cfg");
    Files.writeString(config, "SPECIFICATION Spec\nINVARIANT Types\nCONSTANTS\n" + constants);
    return TranslatedSteps.compare(TlcRun.of(root, config).withLibrary(SPECS.resolve(folder)), Map.of(), SEED, 60);
  }

  @Test
  void translated_function_updates_allow_the_same_steps_as_tlc() throws IOException {
    Result result = compare("adopting", "FencedLock", """
          /\\ holder \\in Clients \\cup {None}
          /\\ token \\in Nat
          /\\ held \\in [Clients -> Nat]
          /\\ written \\in Nat
        """, "Clients = {c1, c2} None = None MaxToken = 3");

    assertThat(result.actions()).containsExactlyInAnyOrder("Acquire", "Release", "Expire", "Write");
    assertExact(result);
  }

  @Test
  void translated_actions_with_sets_and_parameters_allow_the_same_steps_as_tlc() throws IOException {
    Result result = compare("door", "Door", """
          /\\ holder \\subseteq Clients
          /\\ uses \\in [Clients -> Nat]
        """, "Clients = {c1, c2, c3} MaxUses = 2");

    assertThat(result.actions()).containsExactlyInAnyOrder("Acquire", "Release");
    assertExact(result);
  }

  @Test
  void a_translated_spec_with_sequences_of_records_allows_the_same_steps_as_tlc() throws IOException {
    Result result = compare("tlc", "Counter", """
          /\\ n \\in Nat
          /\\ log \\in Seq([at: Nat, even: BOOLEAN])
        """, "Max = 3");

    assertThat(result.actions()).containsExactlyInAnyOrder("Increment", "Reset", "Idle");
    assertExact(result);
  }

  @Test
  void a_translated_pluscal_spec_allows_the_same_steps_as_tlc() throws IOException {
    Result result = compare("adopting", "TicketQueue", """
          /\\ items \\in Seq(Nat)
          /\\ drawn \\in Nat
          /\\ ticket \\in [Producers -> Nat]
          /\\ got \\in [Consumers -> Nat]
          /\\ pc \\in [Producers \\cup Consumers -> {"Draw", "Put", "Take"}]
        """, "Producers = {p1, p2} Consumers = {c1} Size = 2 Last = 4");

    assertThat(result.actions()).containsExactlyInAnyOrder("Draw", "Put", "Take");
    assertExact(result);
  }

  @Test
  void a_translated_cardinality_guard_allows_the_same_steps_as_tlc() throws IOException {
    Result result = compare("adopting", "EvictingCache", """
          /\\ entries \\in [Keys -> Values \\cup {None}]
        """, "Keys = {k1, k2, k3} Values = {v1, v2} Size = 2 None = None");

    assertThat(result.actions()).containsExactlyInAnyOrder("Put", "Shrink");
    assertExact(result);
  }

  @Test
  void a_translated_spec_with_inferred_types_allows_the_same_steps_as_tlc() throws IOException {
    Result result = compare("prove", "Untyped", "  TRUE\n", "Nodes = {n1, n2, n3} None = None");

    assertThat(result.actions()).containsExactlyInAnyOrder("Tick", "Insert", "Form", "Fill", "Pop", "Point");
    assertExact(result);
  }

  @Test
  void only_the_action_with_a_recursive_guard_is_over_approximated() throws IOException {
    Result result = compare("prove", "Recursive", "  x \\in Nat\n", "");

    assertThat(result.lacking()).isEmpty();
    assertThat(result.additional()).isEmpty();
    assertThat(result.open()).containsExactly("Raise");
  }

  private static void assertExact(Result result) {
    assertThat(result.lacking()).as("with -Dseed=" + SEED).isEmpty();
    assertThat(result.additional()).as("with -Dseed=" + SEED).isEmpty();
    assertThat(result.open()).isEmpty();
    assertThat(result.untaken()).isEmpty();
  }
}
