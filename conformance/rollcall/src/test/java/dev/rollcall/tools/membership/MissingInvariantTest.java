package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the proof of a correct protocol fails if an auxiliary invariant is missing. */
@Tag("slow")
class MissingInvariantTest {
  private static final Path SPECS = Path.of("../../tla");

  @Test
  void omitting_an_invariant_yields_counterexamples_to_induction_and_tlc_confirms_them(@TempDir Path temp)
      throws IOException {
    TlcRun run = Manifest.read(SPECS).proofs().stream().filter(proof -> proof.name().equals("ClusterMembership"))
        .findFirst().orElseThrow().runIn(SPECS);
    ConfigFile all = ConfigFile.read(run.configFile());
    // Omit the action properties: they take most of the proof time, and no invariant depends on them.
    Set<String> omitted = all.properties().stream()
        .filter(name -> name.equals("OnlyAliveAreWatched") || !all.isInvariant(name)).collect(Collectors.toSet());
    Path config = Files.writeString(temp.resolve("Weak.cfg"), all.without(omitted));
    Proof proof = Prover.prove(run.withConfigFile(config), 2, (done, total) -> {});
    assertThat(proof.gaps()).allMatch(gap -> gap.verdict() == Proof.Verdict.CONFIRMED)
        .anyMatch(gap -> gap.action().startsWith("NodeJoin(") && gap.property().equals("LiveLeaseNotSuspected"));
  }
}
