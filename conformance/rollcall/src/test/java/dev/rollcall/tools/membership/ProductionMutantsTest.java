package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.report.Verdict.MutantRow;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.tools.CommittedTraces;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Production passes the committed traces, and each mutant of its guards is killed. */
class ProductionMutantsTest {
  private static ReplaySuite.Summary replay(SystemUnderTest.Factory factory)
      throws IOException, InterruptedException {
    return new ReplaySuite(new Replayer(factory), new ReplaySuite.Options(1, false))
        .run(CommittedTraces.sourcesOf("membership"), (traces, steps, failures) -> {});
  }

  static Stream<Named<Implementation.Mutant>> mutants() {
    return ProductionMutants.all().stream().filter(Implementation.Mutant::replayable)
        .map(mutant -> Named.of(mutant.name(), mutant));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void when_production_lacks_a_guard_then_its_mutant_is_killed(Implementation.Mutant mutant) throws Exception {
    assertThat(CommittedTraces.kill("membership", new MembershipFactory(), mutant)).matches(MutantRow::killed);
  }

  @Test
  void when_production_lacks_nothing_then_all_traces_replay() throws Exception {
    ReplaySuite.Summary summary = replay(new MembershipFactory());
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.traces()).isEqualTo(CommittedTraces.of("membership").size());
    assertThat(summary.steps()).isGreaterThan(summary.traces());
    assertThat(summary.refusals()).isPositive();
    assertThat(summary.coverage().missing(
        Protocol.standard().actions().stream().map(ProtocolAction::name).toList())).isEmpty();
  }
}
