package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.rollcall.conformance.Proofs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The specification of the lock holds for any number of clients. */
class FencedLockProofTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FencedLock.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FencedLock.cfg");

  @TempDir
  private Path temp;

  @Test
  void tokens_are_unique_for_any_number_of_clients() {
    Proofs.prove(SPEC, CFG);
  }

  @Test
  void the_guide_quotes_the_proof_failure_for_a_missing_invariant() throws IOException {
    Path cfg = Files.writeString(temp.resolve("FencedLock.cfg"),
        Files.readString(CFG).replace("  TokensWereGiven\n", ""));
    String page = Files.readString(Path.of("../../docs/own-system.md"));
    String gap = assertThrows(AssertionError.class, () -> Proofs.prove(SPEC, cfg)).getMessage();
    assertThat(inAnyState(page)).as(gap).containsOnlyOnce(inAnyState(gap.lines().findFirst().orElseThrow()));
  }

  @Test
  @Tag("slow")
  void the_guide_quotes_the_inferred_invariant() throws IOException {
    Path cfg = Files.writeString(temp.resolve("FencedLock.cfg"),
        Files.readString(CFG).replace("  TokensWereGiven\n", ""));
    String page = Files.readString(Path.of("../../docs/own-system.md"));
    String lemma = "\nLemma1 == \\A c \\in Clients : held[c] <= token\n";
    assertThat(Proofs.infer(SPEC, cfg).text()).contains("the proof holds with 1 lemma", lemma, "INVARIANTS Lemma1");
    assertThat(page).contains(lemma);
  }

  /** Masks clients and numbers, because the solver may return any of several counterexamples. */
  private static String inAnyState(String text) {
    return text.replaceAll("\\b([ab]|[0-9]+)\\b", "_");
  }
}
