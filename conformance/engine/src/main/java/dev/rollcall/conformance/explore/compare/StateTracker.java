package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.compare.PossibleStates.Move;
import dev.rollcall.conformance.explore.compare.PossibleStates.Possible;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.replay.ReplayResult.Details;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.StepResult.Returned;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnaskedStepException;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Updates the {@link PossibleStates} of an implementation after each step. If the step was performed, keeps the
 * successors that match the observed variables and the return value. If it was refused, keeps the states that disable
 * it. If no state remains, the implementation diverges from the spec. Not thread-safe.
 */
public final class StateTracker {
  private final TraceHeader header;
  private final ExplorableSystem.Factory factory;
  private final Collection<StateHandle> initials;
  private final boolean triesRefusals;
  private final Set<String> unobserved;
  private final Optional<GuardCoverage> guards;
  private final Map<Map<String, Value>, Map<ActionInstance, List<Transition>>> allowed = new HashMap<>();
  private final Map<Map<String, Value>, Map<String, Value>> observed = new HashMap<>();

  public StateTracker(TraceHeader header, ExplorableSystem.Factory factory, Collection<StateHandle> initials,
      ExploreOptions options, Optional<GuardCoverage> guards) {
    this.guards = guards;
    this.header = header;
    this.factory = factory;
    this.initials = initials;
    this.triesRefusals = options.has(Check.REFUSAL);
    this.unobserved = new TreeSet<>(factory.unobserved());
  }

  /**
   * The result of checking one step against the implementation's possible spec states.
   *
   * @param next the possible states after the step; unchanged after a divergence, or after a refusal that rules out no
   *     state
   * @param refusal the refusal reason; empty if the step was performed
   */
  public record Observation(PossibleStates next, Optional<String> refusal, Optional<Divergence> divergence) {}

  public Collection<StateHandle> initials() {
    return initials;
  }

  public ExplorableSystem start(StateHandle wanted) {
    return factory.start(header, new TraceState(0, TraceState.INIT, Map.of(), wanted.values()));
  }

  /** Compares a newly started system with the spec's initial states. */
  public Observation begin(SystemUnderTest system, StateHandle wanted) {
    List<Possible> all = initials.stream().map(Possible::new).toList();
    StepCheck check = new StepCheck(system);
    Possible at = new Possible(wanted);
    Optional<Mismatch> mismatch = check.compare(observed(at));
    if (isElsewhere(mismatch)) {
      at = nearest(all, system.project());
      mismatch = check.compare(observed(at));
    }
    return mismatch.isPresent()
        ? diverged(PossibleStates.initial(List.of(at)), Check.TRANSITION, at, null, mismatch.get())
        : new Observation(PossibleStates.initial(alike(all, at)), Optional.empty(), Optional.empty());
  }

  /** Returns the requests to try: one for each next state of an enabled step, and one for each disabled step. */
  public List<Move> moves(SystemUnderTest system, PossibleStates from) {
    Set<ActionInstance> steps = new LinkedHashSet<>();
    from.states().values().forEach(each -> steps.addAll(allowed(system, each).keySet()));
    Set<ActionInstance> offered = new LinkedHashSet<>();
    Map<StateHandle, Map<ActionInstance, List<ActionLabel>>> labels = new LinkedHashMap<>();
    from.states().values().forEach(each -> labels.put(each.state, offered(system, each)));
    labels.values().forEach(each -> offered.addAll(each.keySet()));
    guards.ifPresent(coverage -> steps.forEach(step -> coverage.branched(step.action(), labels.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().getOrDefault(step, List.of()))))));
    if (triesRefusals) {
      steps.addAll(system.instances());
      steps.addAll(factory.takesChoices() ? List.of() : ActionInstance.unlisted(system, offered));
    }
    List<Move> moves = new ArrayList<>();
    for (ActionInstance step : steps) {
      List<Move> wanted = moves(system, from.states().values(), step);
      moves.addAll(wanted.isEmpty() ? List.of(new Move(step, step, Map.of())) : wanted);
    }
    if (triesRefusals && factory.takesChoices()) {
      from.states().values().stream().flatMap(each -> Successors.offers(system, each.state))
          .filter(offer -> moves.stream().noneMatch(move -> move.request().equals(offer.request())))
          .forEachOrdered(moves::add);
    }
    return moves;
  }

  private Map<ActionInstance, List<ActionLabel>> offered(SystemUnderTest system, Possible in) {
    return guards.map(coverage -> coverage.offered(system, in.state)).orElse(Map.of());
  }

  /** Records guard coverage for a refused step. The step must be disabled in every possible current state. */
  public void recordRefusal(SystemUnderTest system, PossibleStates in, ActionInstance step) {
    guards.ifPresent(coverage -> coverage.refused(step.action(), in.states().values().stream()
        .collect(Collectors.toMap(each -> each.state, each -> offered(system, each).getOrDefault(step, List.of())))));
  }

  /** Finds the step's successors from the given states, and returns a request that steers the system to each. */
  public List<Move> moves(SystemUnderTest system, Collection<Possible> from, ActionInstance step) {
    return from.stream().flatMap(each -> allowed(system, each).getOrDefault(step, List.of()).stream()
        .flatMap(to -> Successors.requests(factory, step, each.state, to).stream()
            .map(request -> new Move(step, request, to.to().values()))))
        .distinct().toList();
  }

  /** Returns whether a step can be tested. If the step might be disabled, the system must be allowed to refuse it. */
  public boolean canTake(SystemUnderTest system, PossibleStates from, ActionInstance step) {
    return disabling(system, from, step).isEmpty()
        || (triesRefusals && system.instances().stream().anyMatch(other -> other.action().equals(step.action())));
  }

  /**
   * Asks the system to take a step, and keeps only the spec states that are consistent with the result.
   * {@link #canTake} must hold for the step.
   */
  public Observation take(SystemUnderTest system, PossibleStates from, Move move) {
    ActionInstance step = move.request();
    List<Possible> successors = new ArrayList<>();
    from.states().values().forEach(each -> allowed(system, each).getOrDefault(move.step(), List.of())
        .forEach(to -> successors.add(new Possible(each, to, step))));
    List<Possible> disabling = step.equals(move.step()) ? disabling(system, from, step)
        : from.states().values().stream().filter(each -> moves(system, List.of(each), move.step()).stream()
            .noneMatch(other -> other.request().params().entrySet().containsAll(step.params().entrySet()))).toList();
    StepCheck check = new StepCheck(system);
    Object before;
    StepResult result;
    boolean hasChanged;
    try {
      before = disabling.isEmpty() ? null : system.fingerprint();
      result = move.wanted().isEmpty() ? check.attempt(step)
          : system.perform(step.action(), step.params(), move.wanted());
      hasChanged = result instanceof StepResult.Refused && before != null
          && check.hasChanged(before, observed(disabling.get(0)));
    } catch (RuntimeException | Error e) {
      Mismatch crash = StepCheck.crashed(e).orElseThrow();
      return successors.isEmpty() ? diverged(from, Check.REFUSAL, disabling.get(0), step, crash)
          : diverged(from, Check.TRANSITION, successors.get(0), null, check.withContext(crash));
    }
    if (!(result instanceof StepResult.Refused refused)) {
      return successors.isEmpty()
          ? diverged(from, Check.REFUSAL, disabling.get(0), step,
              new Mismatch(Kind.PERFORMED_THOUGH_DISABLED, check.changed(before, observed(disabling.get(0)), "")))
          : performed(system, from, successors, result);
    } else if (disabling.isEmpty()) {
      return diverged(from, Check.TRANSITION, successors.get(0), null, check.withContext(
          new Mismatch(Kind.REFUSED, new Details(refused.reason(), List.of(), List.of(), Optional.empty()))));
    } else if (hasChanged) {
      return diverged(from, Check.REFUSAL, disabling.get(0), step, new Mismatch(Kind.CHANGED_THOUGH_REFUSED,
          check.changed(before, observed(disabling.get(0)), refused.reason())));
    }
    return new Observation(disabling.size() == from.states().size() ? from : from.refused(step, disabling),
        Optional.of(refused.reason()), Optional.empty());
  }

  private Observation performed(
      SystemUnderTest system, PossibleStates from, List<Possible> successors, StepResult result) {
    StepCheck check = new StepCheck(system);
    Possible at = successors.get(0);
    Optional<Mismatch> mismatch = check.compare(observed(at));
    if (isElsewhere(mismatch)) {
      at = nearest(successors, system.project());
      mismatch = check.compare(observed(at));
    }
    if (mismatch.isPresent()) {
      return diverged(from, Check.TRANSITION, at, null, mismatch.get());
    }
    List<Possible> left = alike(successors, at);
    if (result instanceof StepResult.Performed performed && performed.returned().isPresent()) {
      Returned returned = performed.returned().get();
      Function<Possible, Value> expected = to -> returned.expected(to.label().params(), to.state.values());
      mismatch = StepCheck.compare(returned, left.stream().map(expected).toList());
      if (mismatch.isPresent()) {
        return diverged(from, Check.TRANSITION, at, null, mismatch.get());
      }
      left = left.stream().filter(to -> expected.apply(to).equals(returned.value())).toList();
    }
    return new Observation(from.performed(left), Optional.empty(), Optional.empty());
  }

  /**
   * Returns a divergence at the end of a trace. The failing step is {@code tried}, attempted in the trace's last state.
   * If that argument is null, the trace's own last step failed.
   */
  private Observation diverged(PossibleStates from, Check check, Possible end, ActionInstance tried,
      Mismatch mismatch) {
    List<TraceState> states = end.behaviour();
    TraceState last = states.getLast();
    Mismatch noted = unobserved.isEmpty() ? mismatch
        : mismatch.withNote(states.size() == 1 && tried == null ? "Not observed: " + String.join(", ", unobserved) + "."
            : from.text(unobserved));
    Divergence divergence = new Divergence(check, Divergences.trace(header, states),
        tried == null ? Diverged.at(last, noted) : Diverged.trying(tried, last, noted));
    return new Observation(from, Optional.empty(), Optional.of(divergence));
  }

  private static boolean isElsewhere(Optional<Mismatch> mismatch) {
    return mismatch.isPresent() && mismatch.get().kind() == Kind.STATE_DIFFERS;
  }

  private Possible nearest(List<Possible> states, Map<String, Value> actual) {
    return states.stream().filter(each -> observed(each).equals(actual)).findFirst()
        .orElseGet(() -> Collections.min(states, Comparator.comparingInt(each -> Difference
            .betweenStates(observed(each), actual).stream().mapToInt(variable -> variable.parts().size()).sum())));
  }

  private List<Possible> alike(List<Possible> states, Possible like) {
    Map<String, Value> shown = observed(like);
    return states.stream().filter(each -> observed(each).equals(shown)).toList();
  }

  private Map<String, Value> observed(Possible possible) {
    return observed.computeIfAbsent(possible.state.values(), all -> {
      Map<String, Value> shown = new LinkedHashMap<>(all);
      shown.keySet().removeAll(unobserved);
      return shown;
    });
  }

  private List<Possible> disabling(SystemUnderTest system, PossibleStates from, ActionInstance step) {
    return from.states().values().stream().filter(each -> !allowed(system, each).containsKey(step)).toList();
  }

  private Map<ActionInstance, List<Transition>> allowed(SystemUnderTest system, Possible from) {
    return allowed.computeIfAbsent(from.state.values(), values -> {
      Map<ActionInstance, List<Transition>> steps = new LinkedHashMap<>();
      List<ActionInstance> instances = system.instances();
      for (Transition to : from.state.steps()) {
        ActionInstance step = ActionInstance.asked(system, to.label().action(), to.label().params());
        boolean isListed = instances.contains(step);
        if (!isListed && instances.stream().anyMatch(other -> other.action().equals(step.action()))) {
          throw new UnaskedStepException(step);
        }
        boolean isStuttering =
            (to.label().anonymous() || factory.skips(step.action())) && to.to().values().equals(values);
        if (isListed || !isStuttering) {
          steps.computeIfAbsent(step, key -> new ArrayList<>()).add(to);
        }
      }
      return steps;
    });
  }
}
