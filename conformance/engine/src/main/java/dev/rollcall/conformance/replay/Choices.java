package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.StatePaths;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Handles the nondeterminism of a trace's steps: which choices a system is sent, and whether a choice of its own
 * explains a mismatch.
 */
public final class Choices {
  private final SystemUnderTest.Factory factory;
  private final SystemUnderTest system;
  private final TraceHeader header;

  public Choices(SystemUnderTest.Factory factory, SystemUnderTest system, TraceHeader header) {
    this.factory = factory;
    this.system = system;
    this.header = header;
  }

  /** Returns the request for a step. It omits the parameters that the system chooses itself, as exploration does. */
  public StepRequest request(TraceState step) {
    Map<String, Value> asked = step.arePicks() || system.chosenParameters(step.action()).isEmpty() ? step.params()
        : ActionInstance.asked(system, step.action(), step.params()).params();
    return new StepRequest(step.action(), asked, step.arePicks(), sent(step), step.vars());
  }

  private Map<String, Value> sent(TraceState step) {
    return factory.takesChoices() ? step.nondeterminism().choices() : Map.of();
  }

  private String stepWithChoices(TraceState step) {
    Map<String, Value> all = new LinkedHashMap<>(step.params());
    all.putAll(sent(step));
    return TraceState.step(step.action(), all);
  }

  /**
   * Performs a step. If the system refuses its choices, it may still reach the trace's state without them, as it would
   * in a trace that records none.
   */
  Optional<Mismatch> perform(TraceState step, StepCheck check) {
    Optional<Mismatch> found = check.perform(request(step));
    boolean refusesChoices = found.isPresent() && found.get().kind() == Kind.REFUSED && !sent(step).isEmpty();
    return refusesChoices && succeedsWithoutChoices(step, check) ? Optional.empty() : found;
  }

  private boolean succeedsWithoutChoices(TraceState step, StepCheck check) {
    Map<String, Value> observed = UnobservedVariables.omittedFrom(step, factory);
    return check.take(request(step).withoutChoices(), observed).isEmpty() && check.compareReturned(step).isEmpty();
  }

  /**
   * Returns the mismatch, with a note on the choices that were sent.
   *
   * @param previous empty in the first state
   * @throws OtherResultException if a choice that the spec leaves to the system may explain the mismatch
   */
  Mismatch explain(Mismatch mismatch, Optional<TraceState> previous, TraceState step) {
    if ((mismatch.kind() == Kind.STATE_DIFFERS || mismatch.kind() == Kind.RETURN_DIFFERS)
        && mismatch.details().violations().isEmpty()) {
      Optional<Map<String, Value>> alternative = alternativeTaken(mismatch, step);
      if (alternative.isPresent() && alternative.get().values().stream().noneMatch(Choices::isUnlisted)) {
        throw OtherResultException.of(step, mismatch, "The spec allows both");
      } else if (previous.isPresent() && mayChooseParameter(previous.get(), step)) {
        throw OtherResultException.of(step, mismatch, "The implementation chooses "
            + String.join(", ", new TreeSet<>(system.chosenParameters(step.action())))
            + " itself, and the trace does not tell where other values lead");
      } else if (alternative.isPresent()) {
        throw OtherResultException.of(step, mismatch,
            "The spec allows too many results here for the trace to list them, so this one may be right or wrong");
      }
    }
    return previous.isEmpty() || sent(step).isEmpty() ? mismatch
        : mismatch.withNote("With its choices, the step is " + stepWithChoices(step) + ".");
  }

  /** Returns the step's alternative that matches the system's variables. An unlisted value matches any value. */
  private Optional<Map<String, Value>> alternativeTaken(Mismatch mismatch, TraceState step) {
    if (mismatch.kind() != Kind.STATE_DIFFERS) {
      return Optional.empty();
    }
    Map<String, Value> observed = UnobservedVariables.omittedFrom(step, factory);
    Map<String, Value> actual = new HashMap<>(observed);
    mismatch.details().differences().forEach(each -> actual.put(each.variable(), each.actual()));
    for (Map<String, Value> alternative : step.nondeterminism().alternatives()) {
      Map<String, Value> allowed = new HashMap<>(observed);
      StatePaths.without(alternative, StatePaths.ignoredIn(header))
          .forEach((name, value) -> allowed.replace(name, isUnlisted(value) ? actual.get(name) : value));
      if (allowed.equals(actual)) {
        return Optional.of(alternative);
      }
    }
    return Optional.empty();
  }

  private static boolean isUnlisted(Value value) {
    return value instanceof Value.Unserializable;
  }

  /** Returns whether the spec may allow the system to choose other parameters than the step has. */
  private boolean mayChooseParameter(TraceState from, TraceState step) {
    ActionInstance asked = ActionInstance.asked(system, step.action(), step.params());
    return Nondeterminism.isCovering(header) && !asked.params().equals(step.params())
        && from.enabled().map(steps -> steps.stream().filter(other -> !other.equals(step.step()))
            .map(ListedStep::parse).anyMatch(ListedStep.parse(asked.step())::isPartOf)).orElse(true);
  }
}
