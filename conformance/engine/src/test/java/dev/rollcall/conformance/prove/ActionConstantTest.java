package dev.rollcall.conformance.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests operator constants that the configuration overrides. The overriding definition uses no state variable. */
class ActionConstantTest {
  @TempDir
  private Path temp;

  private Proof prove(String next, String put) throws IOException {
    Path module = Files.writeString(temp.resolve("Wire.tla"), """
        ---- MODULE Wire ----
        EXTENDS Integers
        CONSTANT Put(_, _)
        VARIABLE x
        Init == x = 0
        Next == x < 9 /\\ %s
        Safe == x \\in Nat
        MCPut(old, new) == %s
        ====
        """.formatted(next, put));
    Path config =
        Files.writeString(temp.resolve("Wire.cfg"), "INIT Init NEXT Next CONSTANT Put <- MCPut INVARIANT Safe");
    return Prover.prove(TlcRun.of(module, config), 1, (done, all) -> {});
  }

  @Test
  void the_prover_uses_the_configured_definition_of_an_operator_constant_if_an_argument_is_primed() throws IOException {
    Proof proof = prove("Put(x, x')", "new = old + 1");
    assertThat(proof.holds()).isTrue();
    assertThat(proof.constants()).isEmpty();
    assertThat(prove("Put(x, x')", "new = old - 1").gaps()).singleElement().extracting(Proof.Gap::verdict)
        .isEqualTo(Proof.Verdict.CONFIRMED);
  }

  @Test
  void the_prover_treats_an_operator_constant_as_uninterpreted_if_no_argument_is_primed() throws IOException {
    assertThat(prove("\\E n \\in {x - 1, x + 1} : Put(x, n) /\\ x' = n", "new = old + 1").holds()).isFalse();
  }
}
