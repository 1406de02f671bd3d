package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.tlc.TlcRun;
import java.util.List;

/**
 * Internal: like {@link Explorer}, but keeps the model's SYMMETRY, so the implementation is checked in only one of each
 * set of symmetric states. This is only for Rollcall's own models, whose pins count those sets, and which include
 * models without symmetry. Stateless.
 */
public final class SymmetricExplorer {
  private SymmetricExplorer() {}

  /** See {@link Explorer#run(TlcRun, String, ExplorableSystem.Factory, ExploreOptions)}. */
  public static Exploration run(TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options) {
    return new Explorer(run.rootModule(), model, factory, options, List.of(), true).run(run);
  }

  /** See {@link Explorer#run(TlcRun, String, ExplorableSystem.Factory, ExploreOptions, List)}. */
  public static Exploration run(
      TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options, List<Variant> variants) {
    return new Explorer(run.rootModule(), model, factory, options, variants, false).run(run);
  }
}
