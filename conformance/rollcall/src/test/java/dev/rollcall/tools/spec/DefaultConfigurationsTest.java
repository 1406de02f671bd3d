package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the default configurations follow an edit of the specification without a second edit. */
class DefaultConfigurationsTest {
  private static final Path SPEC = Path.of("../../tla");

  @TempDir
  private Path overlay;

  private void edit(String module, String pattern, String replacement) throws IOException {
    String text = Files.readString(SPEC.resolve(module + ".tla"));
    assertThat(text).containsPattern(pattern);
    Files.writeString(overlay.resolve(module + ".tla"), text.replaceFirst(pattern, replacement));
  }

  private TlcRun run(String module) {
    return TlcRun.of(SPEC, module, SPEC.resolve(module + ".cfg")).withOverlay(overlay);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"MembershipProperties, MCClusterMembership", "ActorProperties, MCActorMigration",
      "Elections, MCElections"})
  void stock_tlc_checks_and_names_an_invariant_that_was_added_to_the_theorem(String edited, String model)
      throws IOException, InterruptedException {
    for (Path module : ModuleFiles.of(SPEC, model)) {
      Files.copy(module, overlay.resolve(module.getFileName()));
    }
    Files.copy(SPEC.resolve(model + ".cfg"), overlay.resolve(model + ".cfg"));
    edit(edited, "THEOREM \\w+ == \\w+ =>", "NoTerm == term = 0\n$0\n  /\\\\ []NoTerm");
    Path output = overlay.resolve("output.txt");

    TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + overlay, "-cp", Tlc.jar().toAbsolutePath().toString(), "tlc2.TLC", model)
        .directory(overlay.toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();

    assertThat(output).content().contains("Invariant NoTerm is violated");
  }

  @Test
  void the_prover_does_not_take_the_conclusion_of_a_theorem_for_a_liveness_property() {
    assertThat(ProofGoal.of(Tlc.read(run("MCClusterMembership"))))
        .filteredOn(goal -> goal.property().equals("MembershipPropertiesConclusion")).extracting(ProofGoal::kind)
        .containsOnly(ProofGoal.Kind.INVARIANT, ProofGoal.Kind.STEP);
  }

  @Test
  @Tag("slow")
  void actors_still_migrate_if_an_election_needs_the_current_view() throws IOException {
    edit("ClusterMembership", "\nElectPrimary\\(p\\) ==", "$0\n  /\\\\ viewNum[p] = viewNumber");

    assertThat(Tlc.check(run("MCActorLiveness")).outcome()).isEqualTo(new Outcome.Passed());
  }
}
