package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Map;

/** Completes the replay of a lasso, which is a trace that ends by looping back to one of its states. */
final class Lasso {
  private Lasso() {}

  /**
   * Takes the step from the last state back to the first state of the loop, unless those states are equal.
   *
   * @param observed the variables of {@code loop} that can be compared
   */
  static void close(TraceState last, TraceState loop, Map<String, Value> observed, StepCheck check) {
    boolean isNamed = loop.index() > 0 && loop.hasAction();
    StepRequest back = new StepRequest(loop.action(), loop.params(), loop.arePicks(), Map.of(), loop.vars());
    if (!loop.vars().equals(last.vars()) && !(isNamed && check.take(back, observed).isEmpty())) {
      throw new UnreplayableTraceException(
          "the trace loops back to state " + loop.index() + ", but does not name the action that leads there from here"
              + (isNamed ? ", and " + loop.step() + " does not lead there" : "")
              + ". Write that state once more at the end, with its action, or remove \"loop\"");
    }
  }
}
