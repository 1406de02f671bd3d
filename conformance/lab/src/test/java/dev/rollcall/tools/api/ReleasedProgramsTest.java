package dev.rollcall.tools.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rollcall.tools.simulate.EarlierBuild;
import dev.rollcall.tools.simulate.Releases;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.opentest4j.TestAbortedException;

/** Runs each {@link UserProgram} on the released jars and on this build. They mostly wait, so all run at once. */
@Tag("slow")
class ReleasedProgramsTest {
  /** @param wrongIn the releases with a fault that this program shows */
  private record Case(Class<? extends UserProgram> program, String since, List<String> wrongIn, String result) {}

  private static final List<Case> CASES = List.of(
      new Case(UserProgram.SlowListener.class, "e7b0a50f", List.of("0df07b70"), "starts: 2"),
      new Case(UserProgram.SlowService.class, "5cb8cbb0", List.of(), "starts: 2"),
      new Case(UserProgram.SlowRestore.class, "9e963e32", List.of("0df07b70"), "starts: 1"),
      new Case(UserProgram.QueuedRestores.class, "9e963e32", List.of(), "restored: 40"),
      new Case(UserProgram.SlowLockHolders.class, "9e963e32", List.of(), "starts: 3"));

  @TestFactory
  List<DynamicTest> a_program_gives_the_same_result_on_each_release_and_on_this_build() throws Exception {
    List<DynamicTest> tests = new ArrayList<>();
    List<Case> available = new ArrayList<>();
    for (String release : Releases.COMMITS) {
      CASES.stream().filter(each -> each.since.equals(release)).forEach(available::add);
      try {
        EarlierBuild build = new EarlierBuild(release);
        for (Case each : available) {
          tests.add(start(each, build.link(each.program), release));
        }
      } catch (TestAbortedException noHistory) {
        tests.add(dynamicTest("programs on " + release, () -> Assumptions.abort(noHistory.getMessage())));
      }
    }
    for (Case each : CASES) {
      tests.add(start(each, each.program, "this build"));
    }
    return tests;
  }

  private static DynamicTest start(Case expected, Class<?> program, String build) throws ReflectiveOperationException {
    String name = program.getSimpleName() + " on " + build;
    FutureTask<?> result = new FutureTask<>((Callable<?>) program.getConstructor().newInstance());
    new Thread(result, name).start();
    return dynamicTest(name, () -> assertThat(result.get()).as(name)
        .isEqualTo(expected.wrongIn.contains(build) ? UserProgram.OVERLAP : expected.result));
  }
}
