package dev.rollcall.tools;

import static dev.rollcall.tools.SurefireNames.named;

import dev.rollcall.TestOutput;
import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.tools.membership.MembershipFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays traces of ClusterMembership.tla on the production classes. After each step, their state must equal the
 * specification's, and satisfy NoSplitBrain and MembershipConsistency. They must refuse every disabled step.
 *
 * <p>A failure saves its trace for {@code scripts/rollcall replay}. To run one test:
 *
 * <pre>
 * mvn test -Dtest=ClusterMembershipConformanceTest#actions -Drollcall.action=ElectPrimary
 * mvn test -Dtest=ClusterMembershipConformanceTest#witnesses -Drollcall.trace=ZombieReturns
 * </pre>
 */
class ClusterMembershipConformanceTest {
  private static final Path TLA = Path.of("../../tla");
  private static final Path SPEC = TLA.resolve("MCClusterMembership.tla");
  private static final Path QUICK = TLA.resolve("Quick.cfg");
  private static final List<Path> WITNESSES = CommittedTraces.of("membership");
  private static final ReplaySummary SUMMARY = new ReplaySummary();

  /**
   * One test per action. TLC checks the model Quick, and traces that cover every transition pass through JSON to the
   * replayer. The witnesses add what Quick lacks, such as store outages and resignations.
   */
  @TestFactory
  Stream<DynamicTest> actions() {
    Conformance conformance = Conformance.of(SPEC, QUICK, new MembershipFactory());
    return named(SPEC, ConformanceTests.replayPerAction(conformance, WITNESSES).map(SUMMARY::observe));
  }

  /** One test per witness: a trace that TLC found for a named scenario, such as MinorityPrimaryStepsDown. */
  @TestFactory
  Stream<DynamicTest> witnesses() {
    return named(SPEC, ConformanceTests.perTrace(WITNESSES, new MembershipFactory(), TLA));
  }

  @AfterAll
  static void showSummary() {
    SUMMARY.line().ifPresent(counts -> TestOutput.show("ClusterMembership.tla, model " + counts
        + "; the implementation satisfies NoSplitBrain and MembershipConsistency in every state"));
  }
}
