package dev.rollcall.conformance.model;

import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.SymmetricExplorer;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of exploring an implementation within the bounds of a model.
 *
 * @param verdict the result for the model itself. It is inconclusive after a divergence, and lists no properties if TLC
 *     did not run
 * @param contradiction a message if the spec and the implementation have different state graphs although no step
 *     diverges; otherwise empty
 */
public record ModelExploration(ModelCheck.Result verdict, Exploration exploration, String contradiction) {
  private static final String OTHER_GRAPH = "explored without TLC, the implementation has a different state graph "
      + "than the spec, but no step diverges in lockstep with TLC. Either it is nondeterministic, or the environment "
      + "steps or bounds of its ClosedSystem differ from the spec's, or the pinned digest is wrong, which the check "
      + "command would report";

  /** The data needed to explore without TLC: the digest of the spec's state graph, and the loaded model. */
  public record KnownSpec(GraphDigest digest, ClosedModel model) {

    /**
     * Loads the model for exploration without TLC. Returns empty if no state graph digest is recorded for the current
     * spec, or if the model can be explored only with TLC.
     */
    public static Optional<KnownSpec> pinned(Path specDir, Manifest.Model model, ExplorableSystem.Factory factory) {
      return model.digestOf(specDir).flatMap(
          digest -> read(specDir, model, factory.sets()).map(closed -> new KnownSpec(digest, closed)));
    }
  }

  /** Loads a model with TLC; see {@link ClosedModel#read}. */
  public static Optional<ClosedModel> read(Path specDir, Manifest.Model model, Set<String> sets) {
    return ClosedModel.read(ModelCheck.runOf(specDir, model, shown -> {}), model.name(), sets);
  }

  /**
   * Explores the implementation's states. If possible, it runs without TLC and compares the digest of the resulting
   * state graph with the spec's digest. This requires a known spec digest, and a system under test that models its own
   * environment. Otherwise, or if the digests differ, it runs in lockstep with TLC to find the first divergence.
   *
   * @param threads the number of threads that run the implementation
   * @param variants the mutants to try during exploration
   */
  public static ModelExploration run(
      Path specDir, Manifest.Model model, Optional<KnownSpec> spec, int threads, ExplorableSystem.Factory factory,
      ExploreOptions options, List<Variant> variants, ProgressListener progress) {
    Optional<GraphDigest> ofSpec = spec.map(KnownSpec::digest);
    long maxStates =
        model.digestOf(specDir).equals(ofSpec) ? model.distinct() : ModelCheck.maxStates(model);
    Optional<Exploration> alone = spec.map(KnownSpec::model).filter(closed -> closed.fits(factory))
        .map(closed -> Explorer.run(closed, factory, options, variants,
            ClosedExplorer.Options.DEFAULT.withThreads(threads).withProgress(progress).withStates(maxStates)));
    if (alone.filter(found -> found.passed() && found.digest().equals(ofSpec)).isPresent()) {
      Exploration found = alone.get();
      return new ModelExploration(
          new ModelCheck.Result(model, List.of(), found.tlc(), model.pin(), List.of()), found, "");
    }
    ModelExploration beside = inLockstep(specDir, model, model.workers(), factory, options, variants, progress);
    if (alone.isEmpty() || beside.exploration.divergence().isPresent()) {
      return beside;
    } else if (alone.get().divergence().isPresent()) {
      // Report the divergence that was found without TLC, even if the exploration with TLC did not reproduce it.
      return new ModelExploration(cutShort(beside.verdict), alone.get(), "");
    }
    // The exploration without TLC is conclusive only if it finished or exceeded the state limit.
    boolean hasOtherGraph = alone.get().passed() || alone.get().tlc().stats().distinct() > maxStates;
    return hasOtherGraph && options.checks().containsAll(ClosedExplorer.STEPS) && beside.passed()
        && beside.exploration.choices().isComplete()
            ? new ModelExploration(beside.verdict, beside.exploration, OTHER_GRAPH) : beside;
  }

  /**
   * Explores the implementation and compares each step with TLC's, even if a recorded digest of the state graph would
   * make TLC unnecessary.
   *
   * @param workers the number of TLC workers; with 1, the trace to the first divergence is shortest and deterministic
   */
  public static ModelExploration inLockstep(
      Path specDir, Manifest.Model model, int workers, ExplorableSystem.Factory factory, ExploreOptions options,
      List<Variant> variants, ProgressListener progress) {
    TlcRun run = ModelCheck.runOf(specDir, model, progress).withWorkers(workers);
    Exploration exploration = SymmetricExplorer.run(run, model.name(), factory, options, variants);
    ModelCheck.Result verdict = ModelCheck.compare(specDir, model, exploration.tlc());
    return new ModelExploration(exploration.divergence().isEmpty() ? verdict : cutShort(verdict), exploration, "");
  }

  /** Marks the model's result as cancelled, because a divergence of the implementation ended the run. */
  private static ModelCheck.Result cutShort(ModelCheck.Result verdict) {
    return new ModelCheck.Result(verdict.model(), verdict.properties(),
        verdict.result().withOutcome(new Outcome.Cancelled()), verdict.pin(),
        List.of("not fully explored, because the implementation diverges"));
  }

  /** Returns whether the model produced its expected results and the implementation conforms to the model. */
  public boolean passed() {
    return exploration.divergence().isEmpty() && verdict.passed() && contradiction.isEmpty();
  }
}
