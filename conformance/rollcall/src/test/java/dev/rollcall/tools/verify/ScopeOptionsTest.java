package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the names that {@code verify} takes, on Rollcall's own manifest. */
class ScopeOptionsTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Manifest MANIFEST = Manifest.read(SPEC);

  @TempDir
  Path out;

  private static Manifest selectedBy(String name) {
    return Scope.of(List.of(name), MANIFEST, SPEC).selected();
  }

  private CommandRun verify(String arguments) {
    return CommandRun.of(Stream.concat(Stream.of("verify", "--spec", SPEC.toString(), "--out", out.toString()),
        Stream.of(arguments.split(" "))).toArray(String[]::new));
  }

  @Test
  void each_proof_and_mutant_belongs_to_exactly_one_system() {
    List<Manifest> parts = MANIFEST.systems().stream().map(ScopeOptionsTest::selectedBy).toList();

    assertThat(parts).flatMap(Manifest::proofs).containsExactlyInAnyOrderElementsOf(MANIFEST.proofs());
    assertThat(parts).flatMap(Manifest::mutants).containsExactlyInAnyOrderElementsOf(MANIFEST.mutants());
  }

  @ParameterizedTest
  @CsvSource({"membership, ClusterMembership", "timing, HeartbeatLease", "ownership, Ownership",
      "ThreeNodes, ClusterMembership"})
  void a_name_brings_its_proof(String name, String proof) {
    assertThat(selectedBy(name).proofs()).extracting(Manifest.Proof::name).containsExactly(proof);
  }

  @ParameterizedTest
  @ValueSource(strings = {"membership", "migration", "elections"})
  void a_system_that_rests_on_leases_brings_their_timing(String system) {
    assertThat(Production.systems().of(system).factory().assumptions()).containsOnlyKeys("timing");
    assertThat(Scope.namesIn(MANIFEST, ModelSet.QUICK)).contains("timing");
  }

  @Test
  void an_edit_of_a_lower_layer_concerns_an_upper_one_but_not_the_reverse() {
    assertThat(Scope.of(List.of("elections"), MANIFEST, SPEC).uses(SPEC.resolve("ClusterMembership.tla"), SPEC))
        .isTrue();
    assertThat(Scope.of(List.of("membership"), MANIFEST, SPEC).uses(SPEC.resolve("Elections.tla"), SPEC)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
      "--quick Quick membrship, did you mean membership?",
      "--quick ThreeNodes, ThreeNodes is not in the quick set; leave out --quick",
      "Full, Full is not in the standard set; verify it with --full",
      "--deep locks, leave out --deep"})
  @Tag("slow")
  void a_name_that_selects_nothing_is_refused_and_the_last_verdict_stays(String arguments, String message)
      throws IOException {
    Path verdict = Files.writeString(out.resolve("verdict.json"), "earlier");

    CommandRun run = verify(arguments);

    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).contains(message);
    assertThat(verdict).hasContent("earlier");
  }

  @Test
  void the_list_has_each_system_with_its_models_and_their_sets() {
    assertThat(verify("--list").out()).containsPattern("^membership\\s+Quick +quick ").contains("\nqueue");
  }
}
