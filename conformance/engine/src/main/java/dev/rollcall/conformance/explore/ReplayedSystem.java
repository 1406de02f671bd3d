package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepRequest;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Makes a system explorable even though it cannot be copied. A snapshot is the list of steps that led to a state.
 * Restoring is lazy: the next step closes the old system and replays the list on a new one. Every replayed step must
 * produce the same result and variables as the first time.
 *
 * <p>Only the spec variables are visible, so a refused step may have an unseen side effect. If the caller uses
 * snapshots, the system is therefore discarded after each refusal. Otherwise, as in trace replay, one system takes all
 * steps. Not thread-safe.
 */
public final class ReplayedSystem implements ExplorableSystem {
  private static final int EARLY_STEPS = 64;
  private static final int REPEATS = 8;

  private final SystemUnderTest.Factory factory;
  /** The earliest steps of the exploration. They are rerun at its end to detect state that leaks between instances. */
  private final List<History> early = new ArrayList<>();
  private final Set<String> actionsWithoutStore = new HashSet<>();
  /** The latest step that was tried, whether it was performed, was refused or threw. */
  private History latest;
  /** The logical current state. The running system catches up with it lazily, by replay. */
  private History at;
  /** The running system, or null if none is open. */
  private SystemUnderTest live;
  /** The current state of {@link #live}, or null if that instance must be discarded. */
  private History liveAt;
  private boolean hasRefused;
  private boolean usesSnapshots;

  private ReplayedSystem(SystemUnderTest.Factory factory, TraceHeader header, TraceState first) {
    this.factory = factory;
    this.live = factory.start(header, first);
    try {
      at = new History(null, header, first, null, observe(system -> null));
    } catch (RuntimeException | Error e) {
      closeAfter(e);
      throw e;
    }
    liveAt = at;
    latest = at;
  }

  /**
   * Returns a factory of explorable systems.
   *
   * @param factory starts systems that are deterministic, and share no mutable state. If they are {@link
   *     ExplorableSystem}s, store failures are injected too, but their own snapshots are not used
   */
  public static ExplorableSystem.Factory factory(SystemUnderTest.Factory factory) {
    return new Replaying(factory);
  }

  private record Replaying(SystemUnderTest.Factory plain) implements ExplorableSystem.Factory {
    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      return new ReplayedSystem(plain, header, first);
    }

    @Override
    public Set<String> variables() {
      return plain.variables();
    }

    @Override
    public Set<String> unobserved() {
      return plain.unobserved();
    }

    @Override
    public String adviceOnVariables() {
      return plain.adviceOnVariables();
    }

    @Override
    public Optional<String> javaClassOf(String action) {
      return plain.javaClassOf(action);
    }

    @Override
    public Set<String> sets() {
      return plain instanceof ExplorableSystem.Factory full ? full.sets() : Set.of();
    }

    @Override
    public Map<String, Set<String>> refusalReasons() {
      return plain instanceof ExplorableSystem.Factory full ? full.refusalReasons() : Map.of();
    }

    @Override
    public Set<String> protocolActions() {
      return plain instanceof ExplorableSystem.Factory full ? full.protocolActions() : Set.of();
    }

    @Override
    public Set<String> actWithoutStore() {
      return plain instanceof ExplorableSystem.Factory full ? full.actWithoutStore() : Set.of();
    }

    @Override
    public List<String> notChecked() {
      return plain instanceof ExplorableSystem.Factory full ? full.notChecked() : List.of();
    }

    @Override
    public Map<Check, String> impossibleChecks() {
      return Map.of(Check.HIDDEN_STATE, "states are replayed, not copied, so only variables are compared, also after"
          + " a refusal");
    }
  }

  private record Step(String action, Map<String, Value> params, Function<SystemUnderTest, Object> call) {
    @Override
    public String toString() {
      return new ActionInstance(action, params).step();
    }
  }

  /**
   * The observed outcome of a step.
   *
   * @param result the step's result; null for the initial state and after an exception
   * @param variables the values of the spec's variables after the step; null after an exception
   * @param crash the exception from running the step or reading the variables, or null
   */
  private record Outcome(Object result, Map<String, Value> variables, Throwable crash) {
    private Object answer() {
      Object answer = result instanceof Optional<?> faulted
          ? faulted.map(step -> ((FaultedStep) step).result()).orElse(null) : result;
      // When comparing two runs of a step, ignore the refusal reason: it may contain a timestamp or identity hash.
      return answer instanceof StepResult.Refused ? StepResult.Refused.class : answer;
    }

    boolean isRefusal() {
      return StepResult.Refused.class.equals(answer());
    }

    boolean repeats(Outcome first) {
      return Objects.equals(answer(), first.answer()) && Objects.equals(variables, first.variables);
    }

    void throwIfCrashed() {
      if (crash instanceof Error error) {
        throw error;
      } else if (crash instanceof RuntimeException exception) {
        throw exception;
      }
    }

    @Override
    public String toString() {
      return crash != null ? "threw " + crash : (result == null ? "" : result + ", ") + new TreeMap<>(variables);
    }
  }

  /** An initial state and the steps taken from it, as a persistent linked list. Immutable; compared by identity. */
  private static final class History {
    /** The history before the latest step. This field and {@link #step} are null for an initial state. */
    final History before;
    final TraceHeader header;
    final TraceState first;
    final Step step;
    final Outcome outcome;

    History(History before, TraceHeader header, TraceState first, Step step, Outcome outcome) {
      this.before = before;
      this.header = header;
      this.first = first;
      this.step = step;
      this.outcome = outcome;
    }

    @Override
    public String toString() {
      Deque<String> steps = new ArrayDeque<>();
      for (History each = this; each.before != null; each = each.before) {
        steps.push(each.step.toString());
      }
      return steps.isEmpty() ? "at the start" : "after " + String.join(", ", steps);
    }
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params) {
    return (StepResult) take(new Step(action, params, system -> system.perform(action, params)));
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
    return (StepResult) take(new Step(action, params, system -> system.perform(action, params, wanted)));
  }

  @Override
  public StepResult perform(StepRequest step) {
    return (StepResult) take(new Step(step.action(), step.paramsAndChoices(), system -> system.perform(step)));
  }

  @Override
  public Optional<FaultedStep> performUnder(StoreFault fault, String action, Map<String, Value> params) {
    return performUnder(fault, action, params, Map.of());
  }

  @Override
  public Optional<FaultedStep> performUnder(
      StoreFault fault, String action, Map<String, Value> params, Map<String, Value> wanted) {
    if (actionsWithoutStore.contains(action) || !(anySystem() instanceof ExplorableSystem)) {
      return Optional.empty();
    }
    Optional<?> taken = (Optional<?>) take(
        new Step(action, params, system -> ((ExplorableSystem) system).performUnder(fault, action, params, wanted)));
    if (taken.isEmpty()) {
      actionsWithoutStore.add(action);
    }
    return taken.map(FaultedStep.class::cast);
  }

  private Object take(Step step) {
    if (hasRefused && usesSnapshots) {
      liveAt = null;
    }
    catchUp();
    liveAt = null;
    Outcome outcome = observe(step.call());
    if (Optional.empty().equals(outcome.result())) {
      liveAt = at; // The action uses no store, so it was not taken.
      return outcome.result();
    }
    latest = new History(at, at.header, at.first, step, outcome);
    if (early.size() < EARLY_STEPS) {
      early.add(latest);
    }
    if (outcome.isRefusal() && Objects.equals(outcome.variables(), at.outcome.variables())) {
      hasRefused = true;
    } else {
      at = latest;
    }
    liveAt = at;
    outcome.throwIfCrashed();
    return outcome.result();
  }

  /**
   * Runs a step, then reads the variables. Reading may have side effects, so it happens exactly once per step, even in
   * a replay.
   */
  private Outcome observe(Function<SystemUnderTest, Object> call) {
    try {
      return new Outcome(call.apply(live), live.project(), null);
    } catch (UnreplayableTraceException | OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      return new Outcome(null, null, e);
    }
  }

  /** Replays as few steps as possible to bring the running instance into the state that the caller expects. */
  private void catchUp() {
    History from = liveAt;
    Deque<History> missing = new ArrayDeque<>();
    for (History each = at; each != null && each != from; each = each.before) {
      missing.push(each);
    }
    for (History next : missing) {
      if (next.before == null) {
        close();
      }
      liveAt = null;
      Outcome again = next.before == null ? restart(next) : observe(next.step.call());
      if (!again.repeats(next.outcome)) {
        throw new NotDeterministicException(next, again);
      }
      liveAt = next;
    }
  }

  private Outcome restart(History start) {
    hasRefused = false;
    try {
      live = factory.start(start.header, start.first);
    } catch (UnreplayableTraceException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new NotDeterministicException(start, new Outcome(null, null, e));
    }
    return observe(system -> null);
  }

  /** Returns a running system in any state, for queries that do not depend on the state. */
  private SystemUnderTest anySystem() {
    if (live == null) {
      catchUp();
    }
    return live;
  }

  @Override
  public void checkRepeatable() {
    History current = at;
    List<History> repeated = new ArrayList<>(early);
    for (int i = 0; i < REPEATS; i++) {
      repeated.add(latest);
    }
    try {
      for (History history : repeated) {
        closeQuietly();
        at = history;
        catchUp();
      }
    } finally {
      at = current;
      closeQuietly();
    }
  }

  /**
   * Closes the system. Exceptions are ignored, because an earlier run has already either tested close() in this state
   * or found a divergence here.
   */
  private void closeQuietly() {
    closeAfter(new IllegalStateException());
  }

  private void closeAfter(Throwable failure) {
    try {
      close();
    } catch (RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  @Override
  public Map<String, Value> project() {
    at.outcome.throwIfCrashed();
    return at.outcome.variables();
  }

  @Override
  public List<InvariantViolation> violatedInvariants() {
    catchUp();
    return live.violatedInvariants();
  }

  @Override
  public Set<String> chosenParameters(String action) {
    return anySystem().chosenParameters(action);
  }

  @Override
  public List<ActionInstance> instances() {
    return anySystem().instances();
  }

  @Override
  public List<String> extraSteps() {
    return live == null ? List.of() : live.extraSteps();
  }

  @Override
  public Object snapshot() {
    usesSnapshots = true;
    return at;
  }

  @Override
  public void restore(Object snapshot) {
    usesSnapshots = true;
    at = (History) snapshot;
    if (hasRefused) {
      liveAt = null;
    }
  }

  @Override
  public Object fingerprint() {
    return at;
  }

  @Override
  public boolean showsHiddenState() {
    return false;
  }

  @Override
  public List<String> changesSince(Object fingerprint) {
    return List.of();
  }

  @Override
  public Object hiddenState() {
    return "not visible";
  }

  @Override
  public void close() {
    SystemUnderTest done = live;
    live = null;
    liveAt = null;
    if (done != null) {
      done.close();
    }
  }

  /** Thrown if the same steps give a different outcome on a new instance. Conformance then cannot be checked. */
  public static final class NotDeterministicException extends UnreplayableTraceException {
    private static final long serialVersionUID = 1L;

    private NotDeterministicException(History history, Outcome again) {
      super("the implementation is not deterministic, so its states cannot be reached by replay."
          + " A new instance differs " + history
          + ":\n  the first time: " + history.outcome + "\n  this time:      " + again
          + "\nLook for the system clock, random numbers without a seed, threads, and state that outlives an"
          + " instance, such as static fields and files. Or let the engine copy the state, "
          + Remedy.of("with the requests \"snapshot\" and \"restore\"", "in an annotated adapter with @SpecState"));
      if (again.crash() != null) {
        addSuppressed(again.crash());
      }
    }
  }
}
