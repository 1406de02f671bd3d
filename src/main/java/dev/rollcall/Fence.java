package dev.rollcall;

import dev.rollcall.store.ReadView;

/**
 * Ensures that a primary, the leader of an {@link Election} or an actor can write only while its term or epoch is
 * current, regardless of clocks. Immutable.
 *
 * <p>{@link #check} reads the current term or epoch in the transaction that writes. If a successor has already taken
 * over, the check throws. If a successor takes over before the commit, the commit fails with a conflict. See
 * {@code docs/fencing.md}.
 *
 * <p>A fence does not protect against cloned machines or lost commits; see {@code docs/guarantees.md}.
 */
public interface Fence {

  /**
   * Returns the fencing token: the term of a primary or leader, or the epoch of an actor. Every successor has a higher
   * token, so an external system can record the highest token it has seen and reject writes with a lower one.
   */
  long token();

  /**
   * Checks that this term or epoch is current, and makes the transaction's commit conditional on it. Reads one key.
   *
   * <p>This method blocks. Never call it on a thread of the executor that completes the transaction's reads: not in the
   * function of {@code Database.runAsync}, and not in a stage of a FoundationDB future. Once all of those threads wait
   * here, no read completes, not even with a timeout. Use {@link dev.rollcall.store.fdb.FdbStore#checkAsync} there.
   *
   * @param transaction a transaction of the cluster's store, or the store's read view of your own transaction. It must
   *     not be a snapshot view, because snapshot reads do not cause conflicts
   * @throws StaleFenceException if the term or epoch has ended, or a {@linkplain ActorFactory worker} has a successor
   * @throws DamagedValueException if a value in the store cannot be read
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   */
  void check(ReadView transaction);
}
