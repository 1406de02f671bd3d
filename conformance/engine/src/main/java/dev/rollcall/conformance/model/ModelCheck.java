package dev.rollcall.conformance.model;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.compare.SpecDigest;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Distributed;
import dev.rollcall.conformance.tlc.Distributed.ClusterException;
import dev.rollcall.conformance.tlc.Distributed.DistributedRun;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks models with TLC and compares the results with the recorded expected results (pins). Stateless. */
public final class ModelCheck {
  /** A generous state limit for TLC's searches for witness traces and for counterexamples to mutants. */
  private static final long MAX_QUERY_STATES = 200_000;

  /** State limit for a model whose state count has not been recorded yet, and which may therefore be infinite. */
  private static final long MAX_UNPINNED_STATES = 2_000_000;

  private ModelCheck() {}

  /**
   * The result of checking a model.
   *
   * @param properties the checked properties
   * @param pin the counts and digest that TLC found
   * @param failures all problems except differences from the expected results
   */
  public record Result(Manifest.Model model, List<String> properties, CheckResult result, Pin pin,
      List<String> failures) {
    /** Returns all failures. If TLC finished without error, also returns any differences from the expected results. */
    public List<String> problems() {
      return Stream.concat(result.passed() ? pin.differences(model).stream() : Stream.empty(), failures.stream())
          .toList();
    }

    public boolean passed() {
      return problems().isEmpty();
    }

    /** Returns whether the check fails only because the model's pin is missing or differs. */
    public boolean failsOnlyByPin() {
      return failures.isEmpty() && !passed();
    }

    /**
     * Returns TLC's messages, and a warning if the model's pin is stale and no longer holds.
     *
     * @param pinCommand the command line that renews the pin
     */
    public List<TlcMessage> messages(String pinCommand) {
      List<TlcMessage> all = new ArrayList<>(result.messages());
      if (result.passed() && model.specHash().equals(Pins.STALE) && !pin.confirms(model)) {
        all.add(TlcMessage.warning(String.format(Locale.ROOT, "the stale pin no longer holds (%,d -> %,d states). "
            + "If the change is intended, renew it with %s", model.distinct(), pin.distinct(), pinCommand)));
      }
      return all;
    }

    /** Returns the digest of the spec's state graph, if it was computed. */
    public Optional<GraphDigest> digest() {
      return pin.digest().isEmpty() ? Optional.empty() : Optional.of(GraphDigest.parse(pin.digest()));
    }

    /** Returns whether TLC could not parse or evaluate the spec. */
    public boolean isSpecError() {
      return result.outcome() instanceof Outcome.SpecError;
    }
  }

  public static TlcRun runOf(Path specDir, Manifest.Model model, ProgressListener progress) {
    return runOf(specDir, model, progress, maxStates(model));
  }

  /** Like {@link #runOf}, for a check that may ignore the SYMMETRY, and so find far more states than are pinned. */
  public static TlcRun runForProgram(Path specDir, Manifest.Model model, ProgressListener progress) {
    boolean hasSymmetry = model.config(specDir).keywords().contains("SYMMETRY");
    return runOf(specDir, model, progress, Math.max(maxStates(model), hasSymmetry ? MAX_UNPINNED_STATES : 0));
  }

  private static TlcRun runOf(Path specDir, Manifest.Model model, ProgressListener progress, long maxStates) {
    return upTo(maxStates,
        model.runIn(specDir).withDeadlockCheck(true).withWorkers(model.workers()).withProgress(progress));
  }

  /** Has TLC explore a model, and computes the digest of its state graph. */
  public static Result run(Path specDir, Manifest.Model model, ProgressListener progress) {
    return run(model, model.specHash(specDir), runOf(specDir, model, progress));
  }

  /** Checks a model, skipping the properties in {@code known}. Writes the reduced configuration to {@code workDir}. */
  public static Result run(
      Path specDir, Manifest.Model model, ProgressListener progress, Set<String> known, Path workDir)
      throws IOException {
    Path config = Files.createDirectories(workDir).resolve(model.name() + ".cfg");
    Files.writeString(config, model.config(specDir).without(known));
    return run(model, model.specHash(specDir), runOf(specDir, model, progress).withConfigFile(config));
  }

  /** Checks a model with custom TLC settings, and computes the digest of its state graph. */
  public static Result run(Manifest.Model model, String specHash, TlcRun run) {
    SpecDigest graph = new SpecDigest();
    CheckResult result = Tlc.check(run.withTransitions(graph), ended -> ended);
    return result(run.specDir(), model, result, model.workers() == 1, result.passed() ? graph.digest().toString() : "",
        specHash, graph.duplicates());
  }

  /**
   * Prepares a single-worker TLC run of an entry with a variant of its configuration. An error in that text is reported
   * at the place that the user wrote.
   *
   * @param overlay adds or replaces modules, and receives the configuration
   */
  public static TlcRun variant(Path specDir, Manifest.Configured entry, Path overlay, String config)
      throws IOException {
    Path file = Files.writeString(overlay.resolve("Question.cfg"), config);
    return ConfigOrigins.run(specDir, entry, file).withOverlay(overlay);
  }

  /** Like {@link #variant}, but limits the number of states. */
  public static TlcRun query(Path specDir, Manifest.Configured entry, Path overlay, String config) throws IOException {
    return upTo(MAX_QUERY_STATES, variant(specDir, entry, overlay, config));
  }

  /**
   * Explores a model with workers in other processes.
   *
   * @param how adds the distributed settings to the model's run
   * @throws ClusterException if the cluster of workers cannot be formed
   */
  public static Result distributed(
      Path specDir, Manifest.Model model, ProgressListener progress, Function<TlcRun, DistributedRun> how) {
    CheckResult result = Distributed.check(how.apply(runOf(specDir, model, progress)));
    return result(specDir, model, result, false, "", "", new TreeMap<>());
  }

  /** Wraps an existing TLC result so that it can be compared with the model's expected results. */
  public static Result compare(Path specDir, Manifest.Model model, CheckResult result) {
    return result(specDir, model, result, model.workers() == 1, "", "", new TreeMap<>());
  }

  private static Result result(Path specDir, Manifest.Model model, CheckResult result, boolean exactDepth,
      String digest, String specHash, SortedMap<String, Long> duplicates) {
    List<String> problems = new ArrayList<>();
    var stats = result.stats();
    if (result.outcome() instanceof Outcome.Cancelled) {
      problems
          .add(describe(result.outcome()) + ": found " + count(stats.distinct(), "distinct state") + " by then, "
              + (model.distinct() > 0 ? "the manifest says " + model.distinct()
                  : "and it is not pinned. Lower its bounds, or write an estimate as \"distinct\" in " + Pins.FILE));
    } else if (!result.passed()) {
      problems.add(describe(result.outcome(), Configurations.in(specDir).source(model.cfg())));
    }
    Pin pin = new Pin(stats.distinct(), stats.transitions(), exactDepth ? stats.depth() : 0, digest, specHash,
        taken(model, result), duplicates);
    return new Result(model, result.spec().properties(), result, pin, List.copyOf(problems));
  }

  /** Returns transition counts by action; empty unless the model checks conformance or liveness. */
  private static SortedMap<String, Long> taken(Manifest.Model model, CheckResult result) {
    SortedMap<String, Long> taken = new TreeMap<>();
    if (model.conformance() || model.liveness()) {
      result.coverage().forEach(row -> taken.merge(row.action(), row.taken(), Long::sum));
    }
    return taken;
  }

  /**
   * Like {@link #describe(Outcome)}, but also says how to allow a deadlock.
   *
   * @param configuration where the user edits the model's configuration
   */
  public static String describe(Outcome outcome, String configuration) {
    boolean isDeadlock = outcome instanceof Outcome.Violated violated && violated.kind() == Outcome.Kind.DEADLOCK;
    return describe(outcome)
        + (isDeadlock ? ". If this deadlock is intended, add CHECK_DEADLOCK FALSE to " + configuration : "");
  }

  /** Describes a failed TLC outcome in one sentence. */
  public static String describe(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Violated violated when violated.kind() == Outcome.Kind.ASSUMPTION ->
          "the assumption (" + violated.property() + ") is false for the constants of the configuration";
      case Outcome.Violated violated when violated.kind() == Outcome.Kind.ASSERTION
          && violated.counterexample().steps().isEmpty() ->
          violated.property() + " is violated before an initial state is found";
      case Outcome.Violated violated -> {
        String finding =
            violated.kind() == Outcome.Kind.DEADLOCK ? "no step is possible" : violated.property() + " is violated";
        yield finding + " after " + count(violated.counterexample().steps().size() - 1, "step");
      }
      case Outcome.SpecError error -> {
        String line = error.line() > 0 ? ", line " + error.line() : "";
        String place = error.file().map(file -> file + line + ": ").orElse("");
        // The message of a syntax error already includes its location.
        boolean isPlaced = error.file().filter(file -> error.message().startsWith(file + ", line ")).isPresent();
        yield isPlaced ? error.message() : place + error.message();
      }
      case Outcome.TimedOut _ -> "the time limit was reached";
      default -> "stopped, because it found far more states than it should have; it may be infinite";
    };
  }

  /** Returns the number of distinct states beyond which a run is cancelled, because the model may be infinite. */
  public static long maxStates(Manifest.Model model) {
    return model.distinct() > 0 || model.set() == ModelSet.DEEP ? 10 * model.distinct() + 50_000 : MAX_UNPINNED_STATES;
  }

  /** Returns a run that is cancelled about a second after it exceeds the given number of distinct states. */
  public static TlcRun upTo(long maxStates, TlcRun run) {
    AtomicBoolean beyond = new AtomicBoolean();
    ProgressListener shown = run.progress();
    ProgressListener counting = new ProgressListener() {
      @Override
      public void onProgress(Progress progress) {
        beyond.compareAndSet(false, progress.distinct() > maxStates);
        shown.onProgress(progress);
      }

      @Override
      public void onPhase(String description) {
        shown.onPhase(description);
      }
    };
    return run.withProgress(counting).withCancellation(() -> beyond.get() || run.cancelled().getAsBoolean());
  }
}
