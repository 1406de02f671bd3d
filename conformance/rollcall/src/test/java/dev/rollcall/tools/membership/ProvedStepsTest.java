package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.prove.TranslatedSteps;
import dev.rollcall.conformance.prove.TranslatedSteps.Result;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the prover's translation allows the same steps as TLC in a model with two nodes. */
@Tag("slow")
class ProvedStepsTest {
  private static final Path SPECS = Path.of("../../tla");
  private static final long SEED = Long.getLong("seed", 1);

  private static Result compare(String module, String config) {
    return TranslatedSteps.compare(TlcRun.of(SPECS, module, SPECS.resolve(config)),
        Map.of("NodeOf", "[p \\in Processes |-> NodeOf(p)]"), SEED, 8);
  }

  @Test
  void the_prover_allows_the_same_membership_steps_as_tlc() {
    Result result = compare("MCClusterMembership", "Quick.cfg");

    assertThat(result.actions()).contains("NodeJoin", "NodeLeave", "SendHeartbeat", "MarkNodeFailed", "ElectPrimary");
    assertSame(result);
  }

  @Test
  void the_prover_allows_the_same_actor_steps_as_tlc() {
    Result result = compare("MCActorMigration", "ActorsQuick.cfg");

    assertThat(result.actions()).contains("ActivateActor", "DeactivateActor", "MigrateActors", "NodeRecover");
    assertSame(result);
  }

  private static void assertSame(Result result) {
    assertThat(result.lacking()).as("with -Dseed=" + SEED).isEmpty();
    assertThat(result.additional()).as("with -Dseed=" + SEED).isEmpty();
    assertThat(result.open()).isEmpty();
  }
}
