package dev.rollcall.conformance.model;

import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A model of the manifest, taken through an implementation.
 *
 * @param verdict what the model itself showed; not conclusive if exploration found a divergence. Without TLC it checked no
 *     property
 * @param contradiction what is wrong although no step diverges; empty if nothing is
 */
public record ModelExploration(ModelCheck.Result verdict, Exploration exploration, String contradiction) {
  private static final String OTHER_GRAPH = "explored alone, production has another state graph than the spec, yet no "
      + "step diverges beside TLC. Either it does not do the same each time, or its ClosedSystem has other steps of the "
      + "environment or other bounds than the spec, or the pinned digest is not the spec's, as the "
      + "command check would tell";

  private ModelExploration(ModelCheck.Result verdict, Exploration exploration) {
    this(verdict, exploration, "");
  }

  /**
   * What is known of the spec before a model is explored.
   *
   * @param digest of the spec's state graph
   */
  public record KnownSpec(GraphDigest digest, ClosedModel model) {

    /** Has TLC read the model; empty if no digest is pinned for the present spec, or if it takes TLC to explore the model. */
    public static Optional<KnownSpec> pinned(Path specDir, Manifest.Model model, ExplorableSystem.Factory factory) {
      return model.digestOf(specDir).flatMap(
          digest -> read(specDir, model, factory.sets()).map(closed -> new KnownSpec(digest, closed)));
    }
  }

  /** Has TLC read a model for a closed system, see {@link ClosedModel#read}. */
  public static Optional<ClosedModel> read(Path specDir, Manifest.Model model, Set<String> sets) {
    return ClosedModel.read(ModelCheck.runOf(specDir, model, shown -> {}), model.name(), sets);
  }

  /**
   * Explores a model. That takes no TLC if the spec is known, the system is closed, and its state graph has the spec's
   * digest: otherwise TLC explores beside the system, and finds the first difference.
   *
   * @param threads how many take the system's steps
   * @param variants tried on the way
   */
  public static ModelExploration run(
      Path specDir, Manifest.Model model, Optional<KnownSpec> spec, int threads, ExplorableSystem.Factory factory,
      ExploreOptions options, List<Variant> variants, ProgressListener progress) {
    Optional<GraphDigest> ofSpec = spec.map(KnownSpec::digest);
    long most =
        model.digestOf(specDir).equals(ofSpec) ? model.distinct() : ModelCheck.mostStates(model);
    // This finds stale copies of action properties. With a pinned digest, the run without variants has done that.
    boolean compares = model.set() == ModelSet.QUICK && (variants.isEmpty() || model.digestOf(specDir).isEmpty());
    ConfigFile config = model.config(specDir);
    Set<String> copies = config.properties().stream().filter(name -> compares && !config.isInvariant(name))
        .collect(Collectors.toSet());
    Optional<Exploration> alone = spec.map(KnownSpec::model).filter(closed -> closed.fits(factory))
        .map(closed -> Explorer.run(closed, factory, options, variants,
            ClosedExplorer.Options.DEFAULT.withThreads(threads).withProgress(progress).withStates(most)
                .withProperties(copies)));
    if (alone.filter(found -> found.passed() && found.digest().equals(ofSpec)).isPresent()) {
      Exploration found = alone.get();
      return new ModelExploration(
          new ModelCheck.Result(model, List.of(), found.tlc(), model.pin(), List.of()), found);
    }
    ModelExploration beside = besideTlc(specDir, model, model.workers(), factory, options, variants, progress);
    if (alone.isEmpty() || beside.exploration.divergence().isPresent()) {
      return beside;
    } else if (alone.get().divergence().isPresent()) {
      // What went wrong once is a finding, though it may not happen again.
      return new ModelExploration(cutShort(beside.verdict), alone.get());
    }
    // One that ended early for any other reason than too many states has no graph to compare.
    boolean hasOtherGraph = alone.get().passed() || alone.get().tlc().stats().distinct() > most;
    return hasOtherGraph && options.checks().containsAll(ClosedExplorer.STEPS) && beside.passed()
        && beside.exploration.choices().isComplete()
            ? new ModelExploration(beside.verdict, beside.exploration, OTHER_GRAPH) : beside;
  }

  /**
   * The same with TLC in any case.
   *
   * @param workers of TLC; with 1 the way to the first difference is a shortest one, and the same each time
   */
  public static ModelExploration besideTlc(
      Path specDir, Manifest.Model model, int workers, ExplorableSystem.Factory factory, ExploreOptions options,
      List<Variant> variants, ProgressListener progress) {
    TlcRun run = ModelCheck.runOf(specDir, model, progress).withWorkers(workers);
    Exploration exploration = Explorer.run(run, model.name(), factory, options, variants);
    ModelCheck.Result verdict = ModelCheck.compare(model, exploration.tlc());
    return new ModelExploration(exploration.divergence().isEmpty() ? verdict : cutShort(verdict), exploration);
  }

  /** What ended the run is no fault of the model. */
  private static ModelCheck.Result cutShort(ModelCheck.Result verdict) {
    return new ModelCheck.Result(verdict.model(), verdict.properties(),
        verdict.result().withOutcome(new Outcome.Cancelled()), verdict.pin(),
        List.of("not explored to its end, because production diverges"));
  }

  /** Returns whether the model is as pinned and the implementation conforms to it. */
  public boolean passed() {
    return exploration.divergence().isEmpty() && verdict.passed() && contradiction.isEmpty();
  }
}
