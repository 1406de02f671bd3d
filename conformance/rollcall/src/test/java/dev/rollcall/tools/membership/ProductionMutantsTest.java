package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the checked-in traces kill all membership mutants, except those that replay cannot detect. */
class ProductionMutantsTest {
  private static ReplaySuite.Summary replay(SystemUnderTest.Factory factory, boolean stopAtFirstFailure)
      throws IOException, InterruptedException {
    return new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, stopAtFirstFailure))
        .run(CommittedTraces.sourcesOf("membership"), (traces, steps, failures) -> {});
  }

  static Stream<Named<SystemUnderTest.Factory>> mutants() {
    return ProductionMutants.all().stream().filter(Implementation.Mutant::replayable)
        .map(mutant -> Named.of(mutant.name(), mutant.variant().factory()));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Tag("slow")
  void the_committed_traces_detect_the_removal_of_each_membership_guard(SystemUnderTest.Factory mutant)
      throws Exception {
    assertThat(replay(mutant, true).failures()).as("traces that diverge").isNotEmpty();
  }

  @Test
  void all_membership_traces_replay_on_the_unmutated_implementation() throws Exception {
    ReplaySuite.Summary summary = replay(new MembershipFactory(), false);
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.traces()).isEqualTo(CommittedTraces.of("membership").size());
    assertThat(summary.steps()).isGreaterThan(summary.traces());
    assertThat(summary.refusals()).isPositive();
    assertThat(summary.coverage().missing(
        Protocol.standard().actions().stream().map(ProtocolAction::name).toList())).isEmpty();
  }
}
