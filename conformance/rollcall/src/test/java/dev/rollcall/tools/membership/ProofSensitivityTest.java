package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.mutate.ProofMutants;
import dev.rollcall.conformance.mutate.ProofMutants.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proofs against a sample of the mutants; {@code scripts/rollcall mutants --prove} runs all of them. */
@Tag("slow")
class ProofSensitivityTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Set<String> SOME = Set.of("NodeJoin.settings", "SendHeartbeat.alive", "MarkNodeFailed.votes",
      "ElectPrimary.vacant", "ElectPrimary.quorum", "ActivateActor.placed", "MigrateActors.membership",
      "NodeLeave.stops", "Living.doomed");

  @TempDir
  private Path temp;

  @Test
  void removing_a_guard_from_the_spec_makes_a_proof_fail_unless_the_manifest_exempts_that_mutant() {
    Manifest manifest = Manifest.read(SPEC);
    List<Manifest.Mutant> some = manifest.mutants().stream().filter(mutant -> SOME.contains(mutant.name())).toList();
    List<Result> results =
        new ProofMutants(SPEC, manifest.proofs(), temp).runWithoutBaseline(some, 2, result -> {});
    assertThat(results).hasSize(SOME.size()).allMatch(Result::passed);
  }
}
