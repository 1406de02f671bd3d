package dev.rollcall.conformance.verify;

import static dev.rollcall.conformance.verify.jobs.Problem.Kind.DIVERGED;

import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.StoreFault.Kind;
import dev.rollcall.conformance.explore.SymmetricExplorer;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.model.ModelExploration.KnownSpec;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import dev.rollcall.conformance.verify.plan.Port;
import dev.rollcall.conformance.verify.plan.SetPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the exploration jobs of a {@link Verification}. Each job checks the implementation against every transition of
 * one model. Thread-safe.
 */
final class Explorations {
  private final VerifyOptions options;
  private final Systems systems;
  private final ResultCache cache;
  private final String exploreCommand;
  private final SetPolicy policy;
  private final AtomicBoolean hasDiverged = new AtomicBoolean();
  private final Set<String> reused = ConcurrentHashMap.newKeySet();

  Explorations(Plan plan) {
    this.options = plan.options();
    this.systems = plan.systems();
    this.cache = plan.cache();
    this.exploreCommand = plan.command("explore");
    this.policy = plan.policy();
  }

  /** Explores the implementation and its mutants in a model; {@code digest} identifies the spec's state graph. */
  JobFindings.Explored explore(
      Manifest.Model model, Optional<GraphDigest> digest, ExploreOptions checks, boolean withMutants,
      ProgressListener progress) throws IOException {
    ExplorableSystem.Factory factory = systems.of(model).factory();
    Optional<ClosedModel> read = digest.isEmpty() ? Optional.empty() : read(model, factory.sets());
    // Only a full run uses several threads. With more than one, timing decides which of several symmetric states is
    // explored, and so which states are sampled.
    int threads = policy.isExhaustive() ? Math.min(model.workers(), options.threads()) : 1;
    List<Variant> mutants = withMutants ? systems.of(model).variants() : List.of();
    Optional<String> key = read.map(closed -> graphKey(model, digest.orElseThrow(), closed, checks, mutants));
    Optional<JobFindings.Explored> cached = key.flatMap(hash -> cache.find(hash, JobFindings.Explored.class));
    if (cached.isPresent()) {
      reused.add(model.name());
      return cached.get();
    }
    ModelExploration explored = ModelExploration.run(options.specDir(), model,
        read.map(closed -> new KnownSpec(digest.orElseThrow(), closed)), threads, factory, checks, mutants, progress);
    JobFindings.Explored found = findingOf(model, digest, explored.exploration(), explored.contradiction());
    // Only an exploration without TLC has a digest.
    if (key.isPresent() && found.problems().isEmpty() && explored.exploration().digest().equals(digest)) {
      cache.put(key.get(), found);
    }
    return found;
  }

  /**
   * Returns the cache key of an exploration without TLC. That sees only the digest and the closed model, so its result
   * outlasts an edit of the spec that changes neither.
   */
  private String graphKey(
      Manifest.Model model, GraphDigest digest, ClosedModel closed, ExploreOptions checks, List<Variant> mutants) {
    return new CacheKeys(options.specDir()).withCodeAnd("exploration", model.unpinned(), digest, textOf(closed),
        checks.checks(), checks.skipsEqualWork(), checks.samples(), policy.isExhaustive(),
        mutants.stream().map(Variant::name).toList());
  }

  /** Returns whether a model's result came from the cache, although the text of its spec has changed. */
  boolean wasReused(Manifest.Configured model) {
    return reused.contains(model.name());
  }

  /** Explores a port in lockstep with TLC. The model's own job checks the properties. */
  JobFindings.Explored exploreInLockstep(Manifest.Model model, Port port, ProgressListener progress)
      throws IOException {
    TlcRun run = ModelCheck.runForProgram(options.specDir(), model, progress).withoutProperties();
    ExploreOptions checks = policy.checksOf(model);
    Exploration found = port.keepsSymmetry() ? SymmetricExplorer.run(run, model.name(), port, checks, List.of())
        : Explorer.run(run, model.name(), port, checks, List.of());
    return findingOf(model, Optional.empty(), found, "");
  }

  /**
   * Compares only the steps and refusals with TLC's, which is much faster than the model's own job. Returns the first
   * divergence if the implementation does what the spec forbids there. Any other result is left to that job.
   */
  Optional<JobFindings.Explored> findForbiddenStep(Manifest.Model model, ProgressListener progress) throws IOException {
    TlcRun run = ModelCheck.runOf(options.specDir(), model, progress).withoutProperties().withWorkers(1);
    ExploreOptions steps = ExploreOptions.ALL.withChecks(ClosedExplorer.STEPS);
    try {
      Exploration found = SymmetricExplorer.run(run, model.name(), systems.of(model).factory(), steps, List.of());
      return found.divergence().filter(first -> first.diverged().kind() == ReplayResult.Kind.PERFORMED_THOUGH_DISABLED)
          .isPresent() ? Optional.of(findingOf(model, Optional.empty(), found, "")) : Optional.empty();
    } catch (UnreplayableTraceException e) {
      return Optional.empty();
    }
  }

  private JobFindings.Explored findingOf(
      Manifest.Model model, Optional<GraphDigest> digest, Exploration found, String contradiction) throws IOException {
    String again = "\nto see it again: " + exploreCommand + " " + model.name();
    List<Problem> problems = new ArrayList<>();
    if (found.divergence().isPresent()) {
      problems.add(DIVERGED.of(model.name(), described(found.divergence().get()))
          .withTrace(found.divergence().get().file(options.failuresDir())));
    } else if (!contradiction.isEmpty()) {
      // Suggest recording the state graph's digest first. Without a recorded digest, the explore command compares
      // individual steps with TLC, and does not reproduce this mismatch.
      String pin = model.digestOf(options.specDir()).isPresent() ? ""
          : "\nonce the spec is as it should be: " + options.command() + " check --pin " + model.name();
      problems.add(DIVERGED.ofModel(model.name(), contradiction + pin + again));
    } else if (!found.passed() && !(found.tlc().outcome() instanceof Outcome.Violated)) {
      problems.add(DIVERGED.of(model.name(), "the exploration of model " + model.name() + " on the implementation did "
          + "not finish: " + ModelCheck.describe(found.tlc().outcome()) + again));
    }
    return new JobFindings.Explored(model.system(),
        new Verdict.ExplorationRow(model.name(), problems.isEmpty(), found.performed(),
            found.excluded(), found.coverage().refusals().total(),
            found.faults().total(Kind.UNKNOWN_COMMITTED, Kind.UNKNOWN_NOT_COMMITTED),
            found.faults().total(Kind.UNAVAILABLE, Kind.CONFLICT), found.audited(), found.hiddenStates(),
            found.reachedAgain(), found.faults().covered()),
        digest.map(GraphDigest::toString).orElse(""), found.coverage().counts(), found.coverage().refusals().counts(),
        found.noticed(), found.effects(), List.copyOf(found.faults().counts().keySet()), problems);
  }

  /** Describes a divergence. Only the first gets a full report, because later ones usually have the same cause. */
  private String described(Divergence divergence) throws IOException {
    String model = divergence.trace().header().model();
    String command = exploreCommand + " " + model;
    String report = divergence.write(options.failuresDir(), command);
    return "the implementation diverges from model " + model
        + (hasDiverged.getAndSet(true) ? " as well; to see it: " + command : ":\n\n" + report);
  }

  /**
   * Returns the model data needed for exploration, including the values of the given set expressions. Returns empty if
   * the model can be explored only in lockstep with a running TLC. The data is cached until the spec changes, because
   * loading a small model is slower than exploring it.
   */
  Optional<ClosedModel> read(Manifest.Model model, Set<String> sets) throws IOException {
    String key = new CacheKeys(options.specDir()).of(model, "as it is read", new TreeSet<>(sets));
    Optional<String> cached = cache.find(key, String.class);
    if (cached.isPresent()) {
      try (ItfReader trace = ItfReader.of(model.name(), cached.get())) {
        return Optional.of(ClosedModel.of(Trace.read(trace, 0)));
      }
    }
    Optional<ClosedModel> read = ModelExploration.read(options.specDir(), model, sets);
    if (read.isPresent()) {
      cache.put(key, textOf(read.get()));
    }
    return read;
  }

  private static String textOf(ClosedModel model) {
    return ItfWriter.toString(model.toTrace(), ItfWriter.Layout.COMPACT);
  }
}
