package dev.rollcall.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.tools.mutants.ProductionMutants;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the test of a witness says if ElectPrimary lacks its quorum guard. */
class ConformanceFailureTest {
  private static String failure(Path specDir) {
    var unguarded = ProductionMutants.all().stream().filter(mutant -> mutant.name().equals("ElectPrimary.quorum"))
        .findFirst().orElseThrow().variant().factory();
    List<Path> witness = List.of(Path.of("../traces/HalfElectsNobody.itf.json"));
    DynamicTest test = ConformanceTests.perTrace(witness, unguarded, specDir).toList().get(0);
    return catchThrowable(test.getExecutable()::execute).getMessage();
  }

  @Test
  void a_failure_names_the_broken_guard_and_fits_a_screen() {
    assertThat(failure(Path.of("../../tla")).lines()).hasSizeLessThan(45)
        .contains("Java class: dev.rollcall.protocol.ElectPrimary")
        .anyMatch(line -> line.startsWith("Broken guard: HasQuorum(p) (ClusterMembership.tla, line "));
  }

  @Test
  void a_missing_manifest_does_not_hide_the_failure(@TempDir Path empty) {
    assertThat(failure(empty)).contains("trying ElectPrimary").doesNotContain("Broken guard");
  }
}
