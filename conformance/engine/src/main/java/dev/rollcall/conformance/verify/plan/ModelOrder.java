package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Orders models so that the likeliest failure is found first: first new models, then the model that failed most
 * recently, and then the others by their pinned size. It affects only the order, never which models are checked.
 * Immutable.
 */
public final class ModelOrder {
  private static final String FAILED_LAST = "failed-last.txt";

  private final String failedLast;

  /** A fresh run ignores earlier failures, so that its order is always the same. */
  public ModelOrder(RunFiles files, boolean isFresh) throws IOException {
    Path file = files.workDir().resolve(FAILED_LAST);
    failedLast = !isFresh && Files.exists(file) ? Files.readString(file) : "";
  }

  /** Records the model that most likely caused a failure, so that later runs check it first. */
  public static void recordFailure(RunFiles files, Manifest.Model failed) throws IOException {
    Files.writeString(Files.createDirectories(files.workDir()).resolve(FAILED_LAST), failed.name());
  }

  public boolean hasFailedLast(Manifest.Model model) {
    return model.name().equals(failedLast);
  }

  public boolean precedesProof(Manifest.Model model) {
    return !model.isPinned() || hasFailedLast(model) || model.distinct() <= SetPolicy.SMALL_MODEL;
  }

  public Comparator<Manifest.Model> forModelCheck() {
    return suspectsFirst().thenComparingLong(Manifest.Model::transitions);
  }

  /**
   * Orders the quick models by ascending size. The other models follow in descending size, so that all threads finish
   * at about the same time.
   */
  public Comparator<Manifest.Model> forExploration() {
    return suspectsFirst().thenComparingLong(
        model -> model.set() == ModelSet.QUICK ? model.transitions() : Long.MAX_VALUE - model.transitions());
  }

  private Comparator<Manifest.Model> suspectsFirst() {
    return Comparator.comparing(Manifest.Model::isPinned).thenComparing(model -> !hasFailedLast(model));
  }
}
