package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.IValue;

/** Wraps a TLC state and converts its values lazily. */
final class TlcStateHandle implements StateHandle {
  private final TLCState state;
  private final ITool tool;
  private final ActionTable actions;
  private TlcStateHandle source;
  private VariableMap values;
  private OfferedSteps.InState offered;
  /** Null outside {@link #sharingChoices}. */
  private volatile ChoiceSearch shared;
  private long fingerprint;
  private boolean hasFingerprint;

  /** @param source the predecessor state, or null; unchanged variables reuse its already converted values */
  TlcStateHandle(TLCState state, TlcStateHandle source, ITool tool, ActionTable actions) {
    this.state = state;
    this.source = source;
    this.tool = tool;
    this.actions = actions;
  }

  TLCState state() {
    return state;
  }

  TlcStateHandle successor(TLCState to) {
    return new TlcStateHandle(to, this, tool, actions);
  }

  /** Caches a known fingerprint. Recomputing it under symmetry would try all permutations. */
  synchronized TlcStateHandle withFingerprint(long computed) {
    fingerprint = computed;
    hasFingerprint = true;
    return this;
  }

  @Override
  public synchronized long fingerprint() {
    return hasFingerprint ? fingerprint : withFingerprint(state.fingerPrint()).fingerprint;
  }

  @Override
  public synchronized VariableMap values() {
    if (values == null) {
      values = source == null ? ValueConverter.state(state, actions) : changed(source.values());
      // Drop the reference to the predecessor, or a retained state would keep all its predecessors in memory.
      source = null;
    }
    return values;
  }

  /** Converts only the variables that a step changed. TLC shares unchanged values, so identity detects them. */
  private VariableMap changed(VariableMap before) {
    Value[] converted = new Value[before.size()];
    for (int i = 0; i < converted.length; i++) {
      IValue value = state.lookup(actions.variable(i));
      converted[i] = value == source.state.lookup(actions.variable(i))
          ? before.value(i)
          : actions.intern(value);
    }
    return new VariableMap(before.names(), converted);
  }

  @Override
  public List<Transition> steps() {
    return actions.successors(state).stream().map(next -> new Transition(successor(next.state()), next.action().label(),
        false, !tool.isInModel(next.state()) || !tool.isInActions(state, next.state()))).toList();
  }

  @Override
  public List<ActionLabel> offered() {
    return offers().labels();
  }

  @Override
  public Map<String, Boolean> guards(ActionLabel step, Predicate<String> isWanted) {
    return actions.offered().guards(offers().offers().getOrDefault(step, List.of()), state, isWanted);
  }

  @Override
  public Map<String, Boolean> branchConditions(List<ActionLabel> steps) {
    return actions.offered().branchConditions(
        steps.stream().flatMap(step -> offers().offers().getOrDefault(step, List.of()).stream()).toList(), state);
  }

  @Override
  public List<Map<String, Value>> choices(ActionLabel step, Optional<StateHandle> to) {
    TLCState next = to.map(handle -> ((TlcStateHandle) handle).state).orElse(TLCState.Empty);
    Predicate<ActionLabel> isStep = each -> each.action().equals(step.action()) && each.params().equals(step.params());
    ChoiceSearch search = Objects.requireNonNullElseGet(shared, () -> actions.choicesFrom(state));
    // Next may use an action several times. A use whose guard is false is offered, but explains no transition.
    Stream<Action> uses = to.isPresent() && !step.anonymous()
        ? search.uses(step).stream()
        : offers().offers().entrySet().stream().filter(each -> isStep.test(each.getKey()))
            .flatMap(each -> each.getValue().stream()).map(ActionSplitter.Offer::action);
    List<Map<String, Value>> found = search.find(uses.toList(), step.params(), next);
    return found.isEmpty() ? List.of(step.params()) : found;
  }

  /** Runs a task whose calls of {@link #choices} share one search. A state that is retained does not keep it. */
  void sharingChoices(Runnable task) {
    shared = actions.choicesFrom(state);
    try {
      task.run();
    } finally {
      shared = null;
    }
  }

  private synchronized OfferedSteps.InState offers() {
    if (offered == null) {
      offered = actions.offered().in(state);
    }
    return offered;
  }
}
