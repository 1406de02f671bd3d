package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests how a verification reports and caches a stage that simulates. */
class SimulationStageTest extends DoorVerification {
  private static final String FAILURE = "OneHolder is violated by whole members.";

  private int runs;

  /** The tests share cached results, so each names its own stage. */
  private Verdict simulate(String stageName, Optional<String> failure) throws IOException, InterruptedException {
    return simulate(stageName, () -> failure);
  }

  private Verdict simulate(String stageName, Supplier<Optional<String>> simulation)
      throws IOException, InterruptedException {
    SimulationStage stage = new SimulationStage() {
      @Override
      public String name() {
        return stageName;
      }

      @Override
      public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
        runs++;
        Optional<String> failure = simulation.get();
        return new Result(new Verdict.SimulationRow(name(), failure.isEmpty(), 1, 1, 0, "a note"), failure);
      }
    };
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT)), (name, jobs) -> Progress.NONE,
        problem -> {}).simulating(stage).run();
  }

  @Test
  void a_failure_is_in_the_verdict_the_junit_report_and_the_page() throws IOException, InterruptedException {
    Verdict verdict = simulate("members", Optional.of(FAILURE));
    Path out = temp.resolve("out");
    verdict.write(out.resolve("verdict.json"));
    RunPage page = new RunPage(door.directory(), List.of());
    page.addRun(temp.resolve("traces"), out);

    assertOnlyProblem(verdict, FAILURE);
    assertThat(out.resolve("verdict.json")).content().contains(FAILURE);
    assertThat(out.resolve("junit.xml")).content().containsPattern("name=\"members\"[^>]*><failure[^>]*" + FAILURE);
    assertThat(page.write(out.resolve("report.html"))).content().contains(FAILURE);
  }

  @Test
  void a_specification_that_cannot_be_evaluated_on_a_run_is_at_fault() throws IOException, InterruptedException {
    Verdict verdict = simulate("unevaluated", () -> {
      throw new SpecErrorException(
          new Outcome.SpecError("an assumption is false", Optional.of("Door.tla"), 7, 1, List.of()));
    });

    assertOnlyProblem(verdict, "Door.tla, line 7: an assumption is false");
    assertThat(verdict.answer().kind()).isEqualTo("specification");
  }

  @Test
  void only_a_pass_is_cached() throws IOException, InterruptedException {
    simulate("cached", Optional.of(FAILURE));
    simulate("cached", Optional.empty());

    assertThat(simulate("cached", Optional.empty()).verified()).isTrue();
    assertThat(runs).isEqualTo(2);
  }
}
