package dev.rollcall.conformance.verify;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextLayout.sum;

import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A verification stage that has passed, reported while the run continues.
 *
 * @param stage the stage's display name
 * @param evidence a summary of the checks, with counts
 * @param properties the spec properties that the stage has shown to hold
 */
public record StageResult(String stage, String evidence, Set<String> properties) {
  /** The name of the stage that takes one model from TLC to the implementation, before all others. */
  public static final String FIRST_MODEL = "first model";

  public StageResult {
    properties = Set.copyOf(properties);
  }

  static StageResult of(JobStage stage, JobFindings found) {
    List<JobFindings.Explored> explored = found.explorations();
    return switch (stage) {
      case CHECK_EDITS, FIND_BROKEN, FIND_EDIT, FOLLOW_TRACES, FIRST_MODEL ->
          throw new IllegalArgumentException("these jobs are not reported as a stage");
      case PROVE -> {
        List<JobFindings.Proof> run = found.proofs().stream().filter(proof -> proof.notRun().isEmpty()).toList();
        yield new StageResult("proofs", count(run.size(), "specification") + ", by induction",
            names(run, proof -> proof.row().proved()));
      }
      case EXPLORE -> new StageResult("conformance", "the implementation took all "
          + count(sum(explored, each -> each.row().performed()), "transition") + " of "
          + count(explored.size(), "model")
          + ", and refused " + count(sum(explored, each -> each.row().refused()), "other step"), Set.of());
      case MODEL_CHECK -> new StageResult("model check",
          count(sum(found.models(), model -> model.row().distinct()), "state") + " of "
              + count(found.models().size(), "model"),
          names(found.models(), model -> model.row().properties()));
      case COMPARE_TLC -> new StageResult("comparison with unpatched TLC",
          "tlc2.TLC has the same verdicts and counts in " + count(found.compared(), "quick model"), Set.of());
      case EXPORT_AND_MUTATE -> new StageResult("witnesses and mutants",
          count(found.witnesses().size(), "witness") + ", " + count(found.mutants().size(), "mutant")
              + " of the spec and " + count(sum(found.walks(), walk -> walk.row().traces()), "random walk"),
          Set.of());
    };
  }

  static StageResult ofFirstModel(Verdict.ModelRow model, List<Verdict.SuiteRow> suites) {
    long traces = sum(suites, Verdict.SuiteRow::traces);
    String replayed = traces == 0 ? "" : ", and the code replayed " + count(traces, "JSON trace");
    return new StageResult(FIRST_MODEL, "TLC checked " + model.name() + replayed, Set.copyOf(model.properties()));
  }

  /** Returns empty if the run has injected no store failure. */
  static Optional<StageResult> ofStoreFailures(JobFindings found) {
    long run = sum(found.explorations(), each -> each.row().unknown() + each.row().torn());
    long covered = sum(found.explorations(), each -> each.row().covered());
    String evidence = "the implementation handled " + count(run, "injected failure")
        + (covered > run ? ", which cover " + count(covered, "failure") : "");
    return covered == 0 ? Optional.empty() : Optional.of(new StageResult("store failures", evidence, Set.of()));
  }

  private static <T> Set<String> names(List<T> rows, Function<T, Collection<String>> names) {
    return rows.stream().map(names).flatMap(Collection::stream).collect(Collectors.toSet());
  }
}
