package dev.rollcall.conformance.explore;

/**
 * A system that gives exploration access to the internals of its steps: their store writes, the data that they access,
 * and their alternative code paths. The returned objects act on this system, and must be used on its thread.
 */
public interface InstrumentedSystem extends ExplorableSystem {
  /** Marks a factory of instrumented systems, so that a run knows its coverage before it starts any system. */
  interface Factory extends ExplorableSystem.Factory {}

  StoreEffects effects();

  Footprints footprints();

  OtherPaths otherPaths();
}
