package dev.rollcall.store.memory;

import dev.rollcall.runtime.FenceContract;
import dev.rollcall.store.Store;

/** Runs the contract of fences on the embedded store. */
class MemoryFenceContractTest extends FenceContract {
  /** Its clock stands still, so that only a conflict can fail a commit. */
  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);

  @Override
  protected Store store() {
    return store;
  }
}
