package dev.rollcall.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.tools.CommittedTraces;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the checked-in traces kill all membership mutants, except those that replay cannot detect. */
class ProductionMutantsTest {
  static Stream<Named<SystemUnderTest.Factory>> mutants() {
    return ProductionMutants.all().stream().filter(Implementation.Mutant::replayable)
        .map(mutant -> Named.of(mutant.name(), mutant.variant().factory()));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Tag("slow")
  void the_committed_traces_detect_the_removal_of_each_membership_guard(SystemUnderTest.Factory mutant)
      throws Exception {
    ReplaySuite.Summary summary = new ReplaySuite(new Replayer(mutant), new ReplaySuite.Options(1, true))
        .run(CommittedTraces.sourcesOf("membership"), (traces, steps, failures) -> {});
    assertThat(summary.failures()).as("traces that diverge").isNotEmpty();
  }
}
