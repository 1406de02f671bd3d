package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.rollcall.conformance.Proofs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The specification of the lock holds for any number of clients. */
class FencedLockProofTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/FencedLock.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/FencedLock.cfg");

  @TempDir
  private Path temp;

  @Test
  void when_there_are_many_clients_then_no_two_have_the_same_token() {
    Proofs.prove(SPEC, CFG);
  }

  @Test
  void when_an_invariant_is_missing_then_the_page_shows_what_the_proof_says() throws IOException {
    Path cfg = Files.writeString(temp.resolve("FencedLock.cfg"),
        Files.readString(CFG).replace("  TokensWereGiven\n", ""));
    String page = Files.readString(Path.of("../../docs/guides/own-proofs.md"));
    String gap = assertThrows(AssertionError.class, () -> Proofs.prove(SPEC, cfg)).getMessage();
    assertThat(inAnyState(page)).as(gap).containsOnlyOnce(inAnyState("\n" + gap + "\n"));
  }

  @Test
  void when_the_missing_invariant_is_inferred_then_the_page_shows_the_output() throws IOException {
    Path cfg = Files.writeString(temp.resolve("FencedLock.cfg"),
        Files.readString(CFG).replace("  TokensWereGiven\n", ""));
    String page = Files.readString(Path.of("../../docs/guides/own-proofs.md"));
    String output = "FencedLock: " + Proofs.infer(SPEC, cfg).text();
    assertThat(page).contains(output.replaceFirst("[0-9.]+ s\n", "0.1 s\n"));
  }

  /** Without clients and numbers, of which there are several that show the gap. */
  private static String inAnyState(String text) {
    return text.replaceAll("\\b([ab]|[0-9]+)\\b", "_");
  }
}
