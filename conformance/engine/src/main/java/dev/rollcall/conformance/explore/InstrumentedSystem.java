package dev.rollcall.conformance.explore;

import java.util.Set;

/**
 * A system that gives exploration access to the internals of its steps: their store writes, the data that they access,
 * and their alternative code paths. The returned objects act on this system, and must be used on its thread.
 */
public interface InstrumentedSystem extends ExplorableSystem {
  /** Marks a factory of instrumented systems, so that a run knows its coverage before it starts any system. */
  interface Factory extends ExplorableSystem.Factory {
    /**
     * Returns the protocol actions of the layer that this system is built on, if there is one. The environment's
     * actions then belong to that layer too.
     */
    default Set<String> lowerLayerActions() {
      return Set.of();
    }
  }

  StoreEffects effects();

  Footprints footprints();

  OtherPaths otherPaths();

  /** Lets the system run its own costly checks of a step in only a sample of the states. */
  void sampleOwnChecks();

  /** Returns the system, after asking it to {@linkplain #sampleOwnChecks sample} if the options say so. */
  static <S extends ExplorableSystem> S configured(S system, ExploreOptions options) {
    if (options.samples() && system instanceof InstrumentedSystem instrumented) {
      instrumented.sampleOwnChecks();
    }
    return system;
  }
}
