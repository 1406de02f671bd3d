package dev.rollcall.tools.simulate.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Regression tests of whole applications: each {@link UserProgram} and the {@link SimulatedPrograms}. */
@Tag("slow")
class UserProgramsTest {
  private record Case(Class<? extends UserProgram> program, String result) {}

  private static final List<Case> CASES = List.of(
      new Case(UserProgram.SlowOpen.class, "starts: 2"),
      new Case(UserProgram.SlowService.class, "starts: 2"),
      new Case(UserProgram.SlowRestore.class, "starts: 1"),
      new Case(UserProgram.QueuedRestores.class, "restored: 40"),
      new Case(UserProgram.SlowLockHolders.class, "starts: 3"),
      new Case(UserProgram.FailedPlacements.class, "looked up: 10"),
      new Case(UserProgram.OptionalLookup.class, "timed out while the store hung"),
      new Case(UserProgram.LeaveWithoutScheduler.class, "host after the leave: n1"),
      new Case(UserProgram.ResigningJob.class, "starts: 2"));

  private interface Simulated {
    String run(SimulatedPrograms programs) throws Exception;
  }

  private record Regression(String name, Simulated program, String result) {}

  private static final List<Regression> REGRESSIONS = List.of(
      new Regression("coldBurst", SimulatedPrograms::coldBurst, "answered within 800 ms: 60"),
      new Regression("scaleFromZero", SimulatedPrograms::scaleFromZero, "running: 8"),
      new Regression("busyStore", SimulatedPrograms::busyStore, "succeeded within 5 s: 4"),
      new Regression("closeWithLookups", SimulatedPrograms::closeWithLookups, "cancelled: 1000, searches: 0"),
      new Regression("packing", SimulatedPrograms::packing, "at rest"),
      new Regression("rateLimitedStrategy", SimulatedPrograms::rateLimitedStrategy, "running: 100"),
      new Regression("quickHandlers", SimulatedPrograms::quickHandlers, "in order"),
      new Regression("orderedBacklog", SimulatedPrograms::orderedBacklog, "in order"),
      new Regression("queuedStartsAfterOom", SimulatedPrograms::queuedStartsAfterOom, "no restart"),
      new Regression("queuedCallbacksAfterOom", SimulatedPrograms::queuedCallbacksAfterOom, "no restart"),
      new Regression("busyPoolAfterOom", SimulatedPrograms::busyPoolAfterOom, "no restart"),
      new Regression("busyPoolLongAfterOom", SimulatedPrograms::busyPoolLongAfterOom, "no restart"),
      new Regression("heldLockAfterOom", SimulatedPrograms::heldLockAfterOom, "no restart"),
      new Regression("slowStrategyAfterOom", SimulatedPrograms::slowStrategyAfterOom, "no restart"),
      new Regression("keptOutDuringMaintenance", SimulatedPrograms::keptOutDuringMaintenance, "members: [n1, n2, n3]"),
      new Regression("healedJoinerAlone", SimulatedPrograms::healedJoinerAlone, "members: [n2]"),
      new Regression("wrongSecret", SimulatedPrograms::wrongSecret, "stays"),
      new Regression("wrongSecretRestarts", SimulatedPrograms::wrongSecretRestarts, "stays"),
      new Regression("wrongSecretRenamed", SimulatedPrograms::wrongSecretRenamed, "stays"),
      new Regression("stuckBesideTraffic", SimulatedPrograms::stuckBesideTraffic, "needs a restart"),
      new Regression("blockedCountOfElection", SimulatedPrograms::blockedCountOfElection,
          "[primaryElected, leaseLost]"),
      new Regression("placementsUnreadable", FailoverPrograms::placementsUnreadable, "a new primary"),
      new Regression("probesStartedTwice", FailoverPrograms::probesStartedTwice, "a new primary"),
      new Regression("arrivalsUnreadable", FailoverPrograms::arrivalsUnreadable, "backs off"));

  @TestFactory
  List<DynamicTest> each_simulated_program_gives_its_result() {
    return REGRESSIONS.stream().map(each -> dynamicTest(each.name,
        () -> assertThat(simulate(each)).isEqualTo(each.result))).toList();
  }

  private static String simulate(Regression regression) throws Exception {
    try (SimulatedPrograms programs = new SimulatedPrograms()) {
      return regression.program.run(programs);
    }
  }

  /** These programs mostly wait, so all run at once. */
  @TestFactory
  List<DynamicTest> each_program_gives_its_result() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    for (Case each : CASES) {
      tests.add(start(each));
    }
    return tests;
  }

  private static DynamicTest start(Case expected) throws ReflectiveOperationException {
    String name = expected.program.getSimpleName();
    FutureTask<?> result = new FutureTask<>(expected.program.getConstructor().newInstance());
    new Thread(result, name).start();
    return dynamicTest(name, () -> assertThat(result.get()).as(name).isEqualTo(expected.result));
  }
}
