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
    assertThat(inAnyState(page)).as(gap).containsOnlyOnce(inAnyState("\n" + gap + "\n"));
  }

  @Test
  @Tag("slow")
  void the_guide_quotes_the_output_of_invariant_inference() throws IOException {
    Path cfg = Files.writeString(temp.resolve("FencedLock.cfg"),
        Files.readString(CFG).replace("  TokensWereGiven\n", ""));
    String page = Files.readString(Path.of("../../docs/own-system.md"));
    String output = "FencedLock: " + Proofs.infer(SPEC, cfg).text();
    assertThat(page).contains(output.replaceFirst("[0-9.]+ s\n", "0.1 s\n"));
  }

  /** Masks clients and numbers, because the solver may return any of several counterexamples. */
  private static String inAnyState(String text) {
    return text.replaceAll("\\b([ab]|[0-9]+)\\b", "_");
  }
}
