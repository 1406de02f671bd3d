package dev.rollcall.conformance.tlc.engine;

import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.WorkerException;

/**
 * Checks safety properties at the same points as TLC's single-process checker. Replaces the checks of TLC's distributed
 * worker, which ignores steps into known states and so can miss action property violations. Thread-safe.
 */
public record PropertyChecker(ITool tool) {
  /** Checks the action properties. Call it for every step, even if the target is known or outside a CONSTRAINT. */
  public void checkStep(TLCState from, TLCState to) throws CheckFailure {
    Action[] formulas = tool.getImpliedActions();
    for (int i = 0; i < formulas.length; i++) {
      if (!tool.isValid(formulas[i], from, to)) {
        throw new CheckFailure(EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR, tool.getImpliedActNames()[i], from, to);
      }
    }
  }

  /** Checks the invariants in a newly discovered state. */
  public void checkState(TLCState from, TLCState to) throws CheckFailure {
    int violated = violatedInvariant(to);
    if (violated >= 0) {
      throw new CheckFailure(EC.TLC_INVARIANT_VIOLATED_BEHAVIOR, tool.getInvNames()[violated], from, to);
    }
  }

  /** Checks the invariants and the initial conditions of properties in an initial state. */
  public void checkInitial(TLCState state) throws CheckFailure {
    int violated = violatedInvariant(state);
    if (violated >= 0) {
      throw new CheckFailure(EC.TLC_INVARIANT_VIOLATED_INITIAL, tool.getInvNames()[violated], state, null);
    }
    Action[] formulas = tool.getImpliedInits();
    for (int i = 0; i < formulas.length; i++) {
      if (!tool.isValid(formulas[i], state)) {
        throw new CheckFailure(EC.TLC_PROPERTY_VIOLATED_INITIAL, tool.getImpliedInitNames()[i], state, null);
      }
    }
  }

  private int violatedInvariant(TLCState state) {
    Action[] invariants = tool.getInvariants();
    for (int i = 0; i < invariants.length; i++) {
      if (!tool.isValid(invariants[i], state)) {
        return i;
      }
    }
    return -1;
  }

  /** A property violation or evaluation error that ends a run. Distributed workers send it to the server. */
  public static final class CheckFailure extends WorkerException {
    /** TLC's error code, from {@code EC}. The exception's message is the property name or TLC's error text. */
    public final int code;

    public CheckFailure(int code, String text, TLCState from, TLCState to) {
      super(text, from, to, false);
      this.code = code;
    }
  }
}
