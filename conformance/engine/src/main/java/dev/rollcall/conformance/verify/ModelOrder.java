package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Orders models so that the likeliest failure is found first: new models, the one that failed last, and then the others
 * by their pinned size. It never decides whether a model is checked. Immutable.
 */
final class ModelOrder {
  private static final String FAILED_LAST = "failed-last.txt";

  private final String failedLast;

  /** A fresh run ignores earlier failures, so that its order is always the same. */
  ModelOrder(VerifyOptions options) throws IOException {
    Path file = options.workDir().resolve(FAILED_LAST);
    failedLast = !options.fresh() && Files.exists(file) ? Files.readString(file) : "";
  }

  /** Records the model of the likeliest cause for later runs, if any model has failed. */
  static void recordFailure(Plan plan, List<Problem> problems) throws IOException {
    Optional<Manifest.Model> failed = problems.stream().filter(problem -> problem.kind() != Problem.Kind.OUTDATED)
        .flatMap(problem -> plan.scope().selected().model(problem.subject()).stream()).findFirst();
    if (failed.isPresent()) {
      Files.writeString(Files.createDirectories(plan.options().workDir()).resolve(FAILED_LAST), failed.get().name());
    }
  }

  boolean hasFailedLast(Manifest.Model model) {
    return model.name().equals(failedLast);
  }

  boolean precedesProof(Manifest.Model model) {
    return !model.isPinned() || hasFailedLast(model) || model.distinct() <= VerificationJobs.SMALL_MODEL;
  }

  Comparator<Manifest.Model> forModelCheck() {
    return suspectsFirst().thenComparingLong(Manifest.Model::transitions);
  }

  /** The models beyond the quick set follow in descending size, so that all threads finish at about the same time. */
  Comparator<Manifest.Model> forExploration() {
    return suspectsFirst().thenComparingLong(
        model -> model.set() == ModelSet.QUICK ? model.transitions() : Long.MAX_VALUE - model.transitions());
  }

  private Comparator<Manifest.Model> suspectsFirst() {
    return Comparator.comparing(Manifest.Model::isPinned).thenComparing(model -> !hasFailedLast(model));
  }
}
