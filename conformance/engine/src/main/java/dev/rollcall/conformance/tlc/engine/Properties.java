package dev.rollcall.conformance.tlc.engine;

import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.WorkerException;

/**
 * The properties of a spec, evaluated when TLC's checker in one process would. TLC's own distributed worker
 * does not: it leaves out the steps that lead to states it knows, and so most of what an action property is
 * about. Thread-safe.
 */
public record Properties(ITool tool) {
  /** Those of a step, new target or not, also of one that a CONSTRAINT excludes. */
  public void checkStep(TLCState from, TLCState to) throws RunFinding {
    Action[] formulas = tool.getImpliedActions();
    for (int i = 0; i < formulas.length; i++) {
      if (!tool.isValid(formulas[i], from, to)) {
        throw new RunFinding(EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR, tool.getImpliedActNames()[i], from, to);
      }
    }
  }

  /** Those of a state that was not known before. */
  public void checkState(TLCState from, TLCState to) throws RunFinding {
    int violated = violatedInvariant(to);
    if (violated >= 0) {
      throw new RunFinding(EC.TLC_INVARIANT_VIOLATED_BEHAVIOR, tool.getInvNames()[violated], from, to);
    }
  }

  /** Those of an initial state. */
  public void checkInitial(TLCState state) throws RunFinding {
    int violated = violatedInvariant(state);
    if (violated >= 0) {
      throw new RunFinding(EC.TLC_INVARIANT_VIOLATED_INITIAL, tool.getInvNames()[violated], state, null);
    }
    Action[] formulas = tool.getImpliedInits();
    for (int i = 0; i < formulas.length; i++) {
      if (!tool.isValid(formulas[i], state)) {
        throw new RunFinding(EC.TLC_PROPERTY_VIOLATED_INITIAL, tool.getImpliedInitNames()[i], state, null);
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

  /** What ends a distributed run: a violated property, or a state that cannot be evaluated. Travels to the server. */
  public static final class RunFinding extends WorkerException {
    /** TLC's code for it, as in {@code EC}. The message is the name of the property, or TLC's text of the error. */
    public final int code;

    public RunFinding(int code, String text, TLCState from, TLCState to) {
      super(text, from, to, false);
      this.code = code;
    }
  }
}
