package dev.rollcall.tools;

import static dev.rollcall.tools.SurefireNames.named;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.tools.verify.Production;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** One test per witness of the systems that build on membership. See {@link ClusterMembershipConformanceTest}. */
class OtherSystemsConformanceTest {
  private static final Path TLA = Path.of("../../tla");

  @TestFactory
  Stream<DynamicTest> elections() {
    return witnessesOf("elections");
  }

  @TestFactory
  Stream<DynamicTest> migration() {
    return witnessesOf("migration");
  }

  @TestFactory
  Stream<DynamicTest> ownership() {
    return witnessesOf("ownership");
  }

  @Test
  void no_further_system_has_witnesses() {
    assertThat(Manifest.read(TLA).witnesses()).extracting(Manifest.OfSystem::system)
        .as("each system with witnesses needs a test factory")
        .containsOnly("membership", "elections", "migration", "ownership");
  }

  private static Stream<DynamicTest> witnessesOf(String system) {
    return named(TLA,
        ConformanceTests.perTrace(CommittedTraces.of(system), Production.systems().of(system).factory(), TLA));
  }
}
