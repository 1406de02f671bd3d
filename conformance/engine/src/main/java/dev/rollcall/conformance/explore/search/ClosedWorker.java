package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.explore.compare.CanonicalHash;
import dev.rollcall.conformance.explore.compare.HiddenStateCheck;
import dev.rollcall.conformance.explore.search.Frontier.PathReplayer;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * One thread of an exploration without TLC: tries every step in each state, and adds the hash of each transition to the
 * digest of the state graph. Not thread-safe.
 */
public final class ClosedWorker {
  private final SpecInfo spec;
  private final ClosedSystem system;
  private final Frontier frontier;
  private final Optional<HiddenStateCheck> audit;
  private final Set<String> properties;
  private final Optional<TransitionListener> listener;
  private final CanonicalHash hash;
  private final PathReplayer pathReplayer;
  private final StepCheck check;
  private final List<Step> steps = new ArrayList<>();
  private final List<Long> found = new ArrayList<>();
  private final StepCounts counts = new StepCounts();
  private Source source;
  private GraphDigest digest = GraphDigest.EMPTY;

  private static final class Step {
    final ActionInstance instance;
    final ActionLabel label;
    final long[] hash;
    final boolean isOfEnvironment;
    long performed;
    long excluded;
    long newStates;

    Step(ActionInstance instance, int id, long[] hash, boolean isOfEnvironment) {
      this.instance = instance;
      this.label = new ActionLabel(id, instance.action(), instance.params(), false);
      this.hash = hash;
      this.isOfEnvironment = isOfEnvironment;
    }
  }

  public ClosedWorker(SpecInfo spec, ClosedSystem system, Frontier frontier, Optional<HiddenStateCheck> audit,
      Set<String> properties, Optional<TransitionListener> listener) {
    this.spec = spec;
    this.system = system;
    this.frontier = frontier;
    this.audit = audit;
    this.properties = properties;
    this.listener = listener;
    this.hash = new CanonicalHash(spec.symmetry());
    this.check = new StepCheck(system);
    add(system.instances(), false);
    add(system.environment(), true);
    this.pathReplayer = new PathReplayer(frontier, system, label -> steps.get(label).instance);
  }

  private void add(List<ActionInstance> instances, boolean areOfEnvironment) {
    instances.forEach(instance -> steps.add(new Step(
        instance, steps.size(), hash.step(instance.action(), instance.params()), areOfEnvironment)));
  }

  /** Puts the initial state into the frontier, and returns it. */
  public StateHandle begin() {
    VariableMap state = system.project();
    hash.state(state);
    Reached initial = new Reached(hash.high(), state, system.snapshot());
    frontier.addInitial(initial.fingerprint, initial.snapshot);
    audit.ifPresent(hidden -> hidden.check(hash.plain(), system.hiddenState()));
    listener.ifPresent(each -> {
      each.onLoaded(spec);
      each.onInitial(initial);
    });
    return initial;
  }

  /** Tries every step in a state, and returns the first failed check. */
  public Optional<StepFinding> expand(long state) {
    Object kept = frontier.take(state);
    Object snapshot = kept == null ? pathReplayer.reach(state) : kept;
    system.restore(snapshot);
    source = new Source(new Reached(state, system.project(), snapshot));
    if (listener.isPresent()) {
      source.state.refusals = new String[steps.size()];
    }
    for (Step step : steps) {
      Optional<StepFinding> finding = take(step);
      if (finding.isPresent()) {
        return finding;
      }
    }
    listener.ifPresent(each -> each.onExpanded(source.state, List.copyOf(source.transitions)));
    return Optional.empty();
  }

  private final class Source {
    final Reached state;
    final long low;
    final int permutation;
    final List<Transition> transitions = new ArrayList<>();

    Source(Reached state) {
      this.state = state;
      hash.state(state.values);
      this.low = hash.low();
      this.permutation = hash.permutation();
    }
  }

  private Optional<StepFinding> take(Step step) {
    if (step.isOfEnvironment && !system.isPossible(step.instance)) {
      return Optional.empty();
    }
    try {
      StepResult result = system.perform(step.instance.action(), step.instance.params());
      return result instanceof StepResult.Refused refused ? refused(step, refused.reason()) : performed(step);
    } catch (RuntimeException | Error e) {
      return StepCheck.crashed(e).map(crash -> finding(Check.TRANSITION, step, Optional.empty(), crash));
    }
  }

  private StepFinding finding(Check by, Step step, Optional<StateHandle> to, Mismatch mismatch) {
    return new StepFinding(by, source.state, Optional.of(step.instance), to, mismatch);
  }

  private Optional<StepFinding> refused(Step step, String reason) {
    if (!source.state.snapshot.equals(system.fingerprint())) {
      return Optional.of(finding(Check.REFUSAL, step, Optional.empty(),
          new Mismatch(Kind.CHANGED_THOUGH_REFUSED,
              check.changed(source.state.snapshot, source.state.values, reason))));
    }
    if (listener.isPresent()) {
      source.state.refusals[step.label.id()] = reason;
    } else {
      counts.coverage.refusals().count(step.instance.action(), reason);
    }
    return Optional.empty();
  }

  private Optional<StepFinding> performed(Step step) {
    VariableMap after = system.project();
    hash.state(after);
    digest = digest.plus(hash.transition(
        source.state.fingerprint, source.low, step.hash, source.permutation, hash.high(), hash.low()));
    boolean isInBounds = isInBounds();
    boolean isNew = arrive(step, isInBounds);
    Optional<Mismatch> violation = StepCheck.violation(violated(isNew));
    if (violation.isPresent()) {
      return Optional.of(finding(Check.TRANSITION, step, Optional.of(reached(after)), violation.get()));
    }
    if (audit.isPresent()) {
      Optional<Mismatch> other = audit.get().check(hash.plain(), system.hiddenState());
      if (other.isPresent()) {
        return other.map(mismatch -> finding(Check.HIDDEN_STATE, step, Optional.of(reached(after)), mismatch));
      }
    }
    if (listener.isPresent()) {
      source.transitions.add(new Transition(reached(after), step.label, isNew, !isInBounds));
    }
    system.restore(source.state.snapshot);
    return Optional.empty();
  }

  /**
   * Records a step. The caller must have just hashed its target state. Returns whether that state is new and satisfies
   * the CONSTRAINTs.
   */
  private boolean arrive(Step step, boolean isInBounds) {
    step.performed++;
    if (!isInBounds) {
      step.excluded++;
      return false;
    }
    if (!frontier.discover(hash.high(), source.state.fingerprint, step.label.id())) {
      return false;
    }
    step.newStates++;
    frontier.keep(hash.high(), system.snapshot());
    found.add(hash.high());
    return true;
  }

  private List<InvariantViolation> violated(boolean isNew) {
    List<InvariantViolation> ofState = isNew ? system.violatedInvariants() : system.violatedInFlight();
    return !ofState.isEmpty() || properties.isEmpty() ? ofState : system.violatedByStep(source.state.values).stream()
        .filter(violation -> properties.contains(violation.name())).toList();
  }

  private boolean isInBounds() {
    for (String constraint : spec.constraints()) {
      if (!system.satisfies(constraint)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a handle for the system's current state. The caller must have just hashed that state. */
  private Reached reached(VariableMap values) {
    return new Reached(hash.high(), values, system.snapshot());
  }

  /** A state of the implementation, presented through the same interface as a TLC state. */
  private final class Reached implements TransitionWorker.Expanded {
    private final long fingerprint;
    private final VariableMap values;
    private final Object snapshot;
    private String[] refusals;

    Reached(long fingerprint, VariableMap values, Object snapshot) {
      this.fingerprint = fingerprint;
      this.values = values;
      this.snapshot = snapshot;
    }

    @Override
    public long fingerprint() {
      return fingerprint;
    }

    @Override
    public String refusal(int instance) {
      return refusals[instance];
    }

    @Override
    public Object snapshot() {
      return snapshot;
    }

    @Override
    public VariableMap values() {
      return values;
    }

    /** Recomputes this state's transitions. Called only after the search, to build a counterexample. */
    @Override
    public List<Transition> steps() {
      List<Transition> allowed = new ArrayList<>();
      for (Step step : steps) {
        system.restore(snapshot);
        if (isPerformed(step)) {
          VariableMap after = system.project();
          hash.state(after);
          allowed.add(new Transition(reached(after), step.label, false, !isInBounds()));
        }
      }
      return allowed;
    }
  }

  /** Tries a step and returns whether it was performed. A step that throws counts as disabled. */
  private boolean isPerformed(Step step) {
    if (step.isOfEnvironment && !system.isPossible(step.instance)) {
      return false;
    }
    try {
      return system.perform(step.instance.action(), step.instance.params()) instanceof StepResult.Performed;
    } catch (RuntimeException | Error e) {
      return StepCheck.crashed(e).isEmpty();
    }
  }

  public ActionLabel label(int id) {
    return steps.get(id).label;
  }

  /** Returns the hashes of the states discovered since the previous call. */
  public LongStream takeFound() {
    long[] taken = found.stream().mapToLong(Long::longValue).toArray();
    found.clear();
    return LongStream.of(taken);
  }

  public GraphDigest digest() {
    return digest;
  }

  /** Returns the number of steps performed, including those that leave the model's bounds. */
  public long performed() {
    return steps.stream().mapToLong(step -> step.performed).sum();
  }

  /** Counts an action's steps that stayed within the CONSTRAINTs, and how many of them reached a new state. */
  public ActionCount count(String action) {
    List<Step> named = steps.stream().filter(step -> step.instance.action().equals(action)).toList();
    return new ActionCount(action, named.stream().mapToLong(step -> step.performed - step.excluded).sum(),
        named.stream().mapToLong(step -> step.newStates).sum(), false);
  }

  /** Returns this worker's counts. Must be called only once, after the search has ended. */
  public StepCounts counts() {
    for (Step step : steps) {
      if (step.performed > 0) {
        counts.coverage.count(step.instance.action(), step.performed);
      }
      counts.excluded += step.excluded;
    }
    counts.reachedAgain = pathReplayer.reached();
    return counts;
  }

  public void close() {
    system.close();
  }
}
