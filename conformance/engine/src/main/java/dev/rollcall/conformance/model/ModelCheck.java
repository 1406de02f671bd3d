package dev.rollcall.conformance.model;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.compare.SpecDigest;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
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
   * @param pin what would be pinned
   * @param failures what is wrong, whatever the pins say
   */
  public record Result(Manifest.Model model, List<String> properties, CheckResult result, Pin pin,
      List<String> failures) {
    /** Returns the failures, and how a complete run differs from the pins. */
    public List<String> problems() {
      return Stream.concat(result.passed() ? pin.differences(model).stream() : Stream.empty(), failures.stream())
          .toList();
    }

    public boolean passed() {
      return problems().isEmpty();
    }

    /** The digest of the spec's state graph, if it was computed. */
    public Optional<GraphDigest> digest() {
      return pin.digest().isEmpty() ? Optional.empty() : Optional.of(GraphDigest.parse(pin.digest()));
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

  /** Has TLC explore a model, and computes the digest of its state graph. */
  public static Result run(Path specDir, Manifest.Model model, ProgressListener progress) {
    return run(model, model.specHash(specDir), runOf(specDir, model, progress));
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
    return run(model, model.specHash(specDir), runOf(specDir, model, progress).withConfigFile(config));
  }

  /** Does the same with any run of the model. */
  public static Result run(Manifest.Model model, String specHash, TlcRun run) {
    SpecDigest graph = new SpecDigest();
    CheckResult result = Tlc.check(run.withTransitions(graph), ended -> ended);
    return result(model, result, model.workers() == 1, result.passed() ? graph.digest().toString() : "", specHash,
        graph.duplicates());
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
    return result(model, Distributed.check(how.apply(runOf(specDir, model, progress))), false, "", "", new TreeMap<>());
  }

  /** Holds a result against the manifest. */
  public static Result compare(Manifest.Model model, CheckResult result) {
    return result(model, result, model.workers() == 1, "", "", new TreeMap<>());
  }

  private static Result result(Manifest.Model model, CheckResult result, boolean exactDepth, String digest,
      String specHash, SortedMap<String, Long> duplicates) {
    List<String> problems = new ArrayList<>();
    var stats = result.stats();
    if (result.outcome() instanceof Outcome.Cancelled) {
      problems
          .add(describe(result.outcome()) + ": found " + stats.distinct() + " distinct states by then, "
              + (model.isPinned() ? "the manifest says " + model.distinct()
                  : "and it is not pinned. Lower its bounds, or write an estimate as \"distinct\" in " + Pins.FILE));
    } else if (!result.passed()) {
      problems.add(describe(result.outcome()));
    }
    if (result.hasAnonymousAction()) {
      problems.add("a step of Next has no name of its own; make Next a disjunction of quantified named actions");
    }
    Pin pin = new Pin(stats.distinct(), stats.transitions(), exactDepth ? stats.depth() : 0, digest, specHash,
        result.hasAnonymousAction() ? new TreeMap<>() : taken(model, result), duplicates);
    return new Result(model, result.spec().properties(), result, pin, List.copyOf(problems));
  }

  /** Transitions by action; none of a model of liveness, which cannot tell their names. */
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
