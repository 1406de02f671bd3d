package dev.rollcall.conformance.model;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.SpecDigest;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Distributed;
import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explores models and compares what was found with what the manifest pinned. Stateless. */
public final class ModelCheck {
  /** More states than any witness or mutant needs. */
  private static final long MOST_OF_QUESTIONS = 200_000;

  /** Where the first run of a model stops, since it may be infinite. */
  private static final long MOST_OF_UNPINNED = 2_000_000;

  private ModelCheck() {}

  /**
   * What a model showed.
   *
   * @param properties those it checked
   * @param digest of the spec's state graph, if it was computed
   * @param problems how it differs from the manifest; empty if it does not
   */
  public record Result(
      Manifest.Model model, List<String> properties, CheckResult result, Optional<GraphDigest> digest,
      List<String> problems) {
    public boolean passed() {
      return problems.isEmpty();
    }

    /** Transitions by action; none of a model of liveness, which cannot tell their names. */
    public SortedMap<String, Long> taken() {
      return ModelCheck.taken(model, result);
    }

    /** Returns whether the problem is the spec's text rather than what it says. */
    public boolean isSpecError() {
      return result.outcome() instanceof Outcome.SpecError;
    }
  }

  public static TlcRun runOf(Path specDir, Manifest.Model model, ProgressListener progress) {
    TlcRun run = model.runIn(specDir)
        .withWorkers(model.workers())
        .withProgress(progress);
    return upTo(mostStates(model), run);
  }

  /** Has TLC explore a model, and computes the digest of its state graph unless the model is one of liveness. */
  public static Result run(Path specDir, Manifest.Model model, ProgressListener progress) {
    return run(model, runOf(specDir, model, progress));
  }

  /**
   * Does the same without checking some properties.
   *
   * @param known those that hold anyway
   * @param workDir for the configuration
   */
  public static Result run(
      Path specDir, Manifest.Model model, ProgressListener progress, Set<String> known, Path workDir)
      throws IOException {
    Path config = Files.createDirectories(workDir).resolve(model.name() + ".cfg");
    Files.writeString(config, model.config(specDir).without(known));
    return run(model, runOf(specDir, model, progress).withConfigFile(config));
  }

  private static Result run(Manifest.Model model, TlcRun run) {
    if (model.liveness()) {
      return compare(model, Tlc.check(run));
    }
    SpecDigest digest = new SpecDigest();
    CheckResult result = Tlc.check(run.withTransitions(digest), ended -> ended);
    return compare(model, result, model.workers() == 1,
        result.passed() ? Optional.of(digest.digest()) : Optional.empty());
  }

  /**
   * Has TLC answer one question about a spec.
   *
   * @param overlay modules that are changed or added
   * @param config asks the question
   */
  public static CheckResult ask(Path specDir, String module, Path overlay, String config) throws IOException {
    return Tlc.check(question(specDir, module, overlay, config));
  }

  /** Returns the run with which {@link #ask} asks. */
  public static TlcRun question(Path specDir, String module, Path overlay, String config) throws IOException {
    Path file = Files.writeString(overlay.resolve("Question.cfg"), config);
    return upTo(MOST_OF_QUESTIONS, TlcRun.of(specDir, module, file).withOverlay(overlay).withWorkers(1));
  }

  /**
   * Explores a model with workers in other processes.
   *
   * @param how from a run of the model to one that says where the workers are
   * @throws ClusterException if they do not come together
   */
  public static Result distributed(
      Path specDir, Manifest.Model model, ProgressListener progress, Function<TlcRun, DistributedRun> how) {
    return compare(model, Distributed.check(how.apply(runOf(specDir, model, progress))), false, Optional.empty());
  }

  /** Holds a result against the manifest. */
  public static Result compare(Manifest.Model model, CheckResult result) {
    return compare(model, result, model.workers() == 1, Optional.empty());
  }

  private static Result compare(
      Manifest.Model model, CheckResult result, boolean exactDepth, Optional<GraphDigest> digest) {
    List<String> problems = new ArrayList<>();
    var stats = result.stats();
    if (result.outcome() instanceof Outcome.Cancelled) {
      problems
          .add(describe(result.outcome()) + ": found " + stats.distinct() + " distinct states by then, "
              + (model.isPinned() ? "the manifest says " + model.distinct()
                  : "and it is not pinned. Lower its bounds, or write an estimate as \"distinct\" in " + Pins.FILE));
    } else if (!result.passed()) {
      problems.add(describe(result.outcome()));
    } else if (!model.isPinned()) {
      problems.add("it is not pinned, so its counts cannot be compared; record them with check --pin " + model.name());
    } else {
      pinned(problems, "distinct states", stats.distinct(), model.distinct());
      pinned(problems, "transitions", stats.transitions(), model.transitions());
      if (exactDepth) {
        pinned(problems, "depth", stats.depth(), model.depth());
      }
      if (!model.actions().isEmpty() && !result.hasAnonymousAction()) {
        actions(taken(model, result), model.actions()).ifPresent(problems::add);
      }
      if (problems.isEmpty() && digest.isPresent() && !model.digest().isEmpty()) {
        pinned(problems, "digest of the state graph", digest.get(), GraphDigest.parse(model.digest()));
      }
    }
    if (result.hasAnonymousAction()) {
      problems.add("a step of Next has no name of its own; make Next a disjunction of quantified named actions");
    }
    return new Result(model, result.spec().properties(), result, digest, List.copyOf(problems));
  }

  /** Which actions have other counts than the pinned ones. */
  private static Optional<String> actions(Map<String, Long> found, Map<String, Long> expected) {
    String different = Stream.of(found, expected).flatMap(counts -> counts.keySet().stream()).distinct().sorted()
        .filter(action -> !found.getOrDefault(action, 0L).equals(expected.getOrDefault(action, 0L)))
        .map(action -> String.format(Locale.ROOT, "%s %,d, not %,d",
            action, found.getOrDefault(action, 0L), expected.getOrDefault(action, 0L)))
        .collect(Collectors.joining("; "));
    return different.isEmpty() ? Optional.empty() : Optional.of("transitions by action: " + different);
  }

  private static SortedMap<String, Long> taken(Manifest.Model model, CheckResult result) {
    SortedMap<String, Long> taken = new TreeMap<>();
    if (!model.liveness()) {
      result.coverage().forEach(row -> taken.merge(row.action(), row.taken(), Long::sum));
    }
    return taken;
  }

  /** An outcome other than a pass, in a sentence. */
  public static String describe(Outcome outcome) {
    if (outcome instanceof Outcome.Violated violated && violated.kind() == Outcome.Kind.ASSUMPTION) {
      return "the assumption (" + violated.property() + ") is false for the constants of the configuration";
    } else if (outcome instanceof Outcome.Violated violated) {
      String finding =
          violated.kind() == Outcome.Kind.DEADLOCK ? "no step is possible" : violated.property() + " is violated";
      return finding + " after " + (violated.counterexample().steps().size() - 1) + " steps";
    } else if (outcome instanceof Outcome.SpecError error) {
      String line = error.line() > 0 ? ", line " + error.line() : "";
      String place = error.file().map(file -> file + line + ": ").orElse("");
      // A syntax error names its place itself.
      boolean isPlaced = error.file().filter(file -> error.message().startsWith(file + ", line ")).isPresent();
      return isPlaced ? error.message() : place + error.message();
    }
    return outcome instanceof Outcome.TimedOut ? "the time limit was reached"
        : "stopped, because it found far more states than it should have; it may be infinite";
  }

  private static void pinned(List<String> problems, String what, Object found, Object expected) {
    if (!found.equals(expected)) {
      problems.add(what + ": found " + found + ", the manifest says " + expected
          + ". If the spec was meant to change, see what the command diff says, then pin what was found");
    }
  }

  /** Returns how many distinct states a run of the model may find. More than that may be infinitely many. */
  public static long mostStates(Manifest.Model model) {
    return model.isPinned() || model.set() == ModelSet.DEEP ? 10 * model.distinct() + 50_000 : MOST_OF_UNPINNED;
  }

  /** Cancels a run about a second after it has found more distinct states than these. */
  public static TlcRun upTo(long most, TlcRun run) {
    AtomicBoolean beyond = new AtomicBoolean();
    ProgressListener shown = run.progress();
    return run
        .withProgress(progress -> {
          beyond.compareAndSet(false, progress.distinct() > most);
          shown.onProgress(progress);
        })
        .withCancellation(() -> beyond.get() || run.cancelled().getAsBoolean());
  }
}
