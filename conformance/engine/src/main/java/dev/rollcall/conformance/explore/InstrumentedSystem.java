package dev.rollcall.conformance.explore;

/**
 * A system that lets exploration look inside its steps. The objects that it hands out act on this system, and belong to
 * its thread.
 */
public interface InstrumentedSystem extends ExplorableSystem {
  /** Marks a factory of such systems, so that a run can say beforehand what it will cover. */
  interface Factory extends ExplorableSystem.Factory {}

  StoreEffects effects();

  Footprints footprints();

  OtherPaths otherPaths();
}
