package dev.rollcall.store.scripted;

import java.util.List;

/**
 * Chooses the fault for each transaction of a {@link ScriptedStore}. Called once for each transaction, on the thread
 * that begins it. A script that several threads use must be thread-safe.
 */
@FunctionalInterface
public interface FaultScript {

  /**
   * Returns the fault of one transaction.
   *
   * @param transaction the number of transactions begun on the store before this one
   */
  Fault faultOf(long transaction);

  /** Returns a script with the same fault for every transaction. */
  static FaultScript always(Fault fault) {
    return transaction -> fault;
  }

  /** Returns a script that injects these faults into the first transactions, one each, and then no fault. */
  static FaultScript inOrder(Fault... faults) {
    List<Fault> script = List.of(faults);
    return transaction -> transaction < script.size() ? script.get((int) transaction) : Fault.NONE;
  }
}
