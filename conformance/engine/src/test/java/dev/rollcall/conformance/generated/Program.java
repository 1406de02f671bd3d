package dev.rollcall.conformance.generated;

import static dev.rollcall.conformance.generated.Grammar.pick;

import dev.rollcall.conformance.generated.Model.Action;
import dev.rollcall.conformance.generated.Model.Guard;
import dev.rollcall.conformance.generated.Model.Place;
import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.generated.Model.Variable;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** An implementation of a model, with at most one fault in one action. Immutable: its state is passed in. */
final class Program {
  private static final int ATTEMPTS = 200;

  enum Fault {
    NONE, DROPPED_GUARD, DROPPED_GUARD_OF_NEXT, WEAKENED_GUARD, EXTRA_GUARD, WRONG_EFFECT, MISSING_EFFECT,
    /** A guard is missing. This affects only arguments that the specification rejects in every state. */
    DROPPED_GUARD_OF_PARAMETERS,
    /** A refused step still applies one of the action's effects. */
    MISSING_ROLLBACK,
    /**
     * Each refusal toggles a hidden flag, which suppresses the effects of later steps. Every state has an even number
     * of such refusals, so they cancel out if all are tried.
     */
    CANCELLING_REFUSALS
  }

  record State(Map<String, Value> variables, boolean toggled) {}

  record Result(boolean performed, State state) {}

  private final Model model;
  private final Fault fault;
  private final long seed;
  // The action, guard and variable that the fault affects.
  private final Action action;
  private final Guard guard;
  private final String variable;
  private final Action faulty;

  /** Creates a program with an injected fault. The fault might be harmless; {@link #withObservable} rules that out. */
  Program(Model model, Fault fault, long seed) {
    this.model = model;
    this.fault = fault;
    this.seed = seed;
    SplittableRandom random = new SplittableRandom(seed);
    action = pick(random, model.actions().stream().filter(each -> !each.guards().isEmpty()).toList());
    guard = pick(random, action.guards());
    variable = pick(random, List.copyOf(action.effects().keySet()));
    Grammar grammar = new Grammar(random, model, action.parameters());
    List<Guard> guards = new ArrayList<>(action.guards());
    Map<String, Expr> effects = new TreeMap<>(action.effects());
    switch (fault) {
      case DROPPED_GUARD, DROPPED_GUARD_OF_NEXT, DROPPED_GUARD_OF_PARAMETERS -> guards.remove(guard);
      case WEAKENED_GUARD ->
          guards.set(guards.indexOf(guard), new Guard(guard.place(), guard.formula().or(grammar.guard(1))));
      case EXTRA_GUARD -> guards.add(new Guard(Place.ACTION, grammar.guard(2)));
      case WRONG_EFFECT -> {
        Variable target = pick(random, model.variables());
        effects.put(target.name(), grammar.guard(1).choose(grammar.update(target).value(),
            effects.getOrDefault(target.name(), Expr.name(target.name()))));
      }
      case MISSING_EFFECT -> effects.remove(variable);
      case NONE, MISSING_ROLLBACK, CANCELLING_REFUSALS -> {
        // These faults do not change the action's guards or effects.
      }
    }
    faulty = new Action(action.name(), action.parameters(), guards, effects);
  }

  /** Searches for a program that has this kind of fault and visibly diverges from the model. */
  static Optional<Program> withObservable(Fault fault, Model model) {
    List<Map<String, Value>> states = model.states();
    List<Step> steps = model.steps(states);
    return IntStream.range(0, ATTEMPTS).mapToObj(i -> new Program(model, fault, model.seed() + i + 1))
        .filter(program -> program.isObservable(states, steps)).findFirst();
  }

  private boolean isObservable(List<Map<String, Value>> states, List<Step> all) {
    List<Step> steps = all.stream().filter(step -> step.action().equals(action.name())).toList();
    List<Step> wrong = steps.stream().filter(step -> states.stream().anyMatch(in -> differs(in, step))).toList();
    return !wrong.isEmpty() && switch (fault) {
      case DROPPED_GUARD_OF_NEXT -> guard.place() == Place.NEXT;
      case DROPPED_GUARD_OF_PARAMETERS -> wrong.stream()
          .allMatch(step -> states.stream().allMatch(in -> model.next(in, step).isEmpty()));
      case CANCELLING_REFUSALS -> states.stream()
          .allMatch(in -> wrong.stream().filter(step -> differs(in, step)).count() % 2 == 0)
          && states.stream().anyMatch(in -> wrong.stream().anyMatch(step -> differs(in, step))
              && all.stream().anyMatch(step -> !model.next(in, step).orElse(in).equals(in)));
      default -> true;
    };
  }

  private boolean differs(Map<String, Value> in, Step step) {
    Optional<Map<String, Value>> next = model.next(in, step);
    return !perform(new State(in, false), step).equals(new Result(next.isPresent(), new State(next.orElse(in), false)));
  }

  State initial() {
    return new State(model.initial(), false);
  }

  Result perform(State state, Step step) {
    Optional<Action> named = step.action().equals(faulty.name()) ? Optional.of(faulty) : model.action(step.action());
    if (named.isEmpty()) {
      return new Result(false, state);
    }
    Map<String, Value> scope = model.scope(state.variables, step.params());
    Optional<Guard> reason = named.get().firstFalseGuard(scope);
    if (reason.isEmpty()) {
      return new Result(true, state.toggled ? state : new State(named.get().apply(state.variables, scope), false));
    }
    boolean isFaulty = step.action().equals(faulty.name()) && reason.get().equals(guard);
    if (isFaulty && fault == Fault.MISSING_ROLLBACK) {
      Value left = action.effects().get(variable).value(scope);
      return new Result(false, new State(Expr.with(state.variables, Map.of(variable, left)), false));
    }
    return new Result(false,
        isFaulty && fault == Fault.CANCELLING_REFUSALS ? new State(state.variables, !state.toggled) : state);
  }

  /** Returns the injected fault and the seed as an id. {@link ChildProgram} recreates this program from the id. */
  String id() {
    return fault + " " + seed;
  }

  @Override
  public String toString() {
    return switch (fault) {
      case NONE -> "no fault";
      case MISSING_ROLLBACK -> fault + " of " + variable + " when " + action.name() + " lacks " + guard.formula();
      case CANCELLING_REFUSALS -> fault + " when " + action.name() + " lacks " + guard.formula();
      default -> fault + ": " + action.name() + " has the guards "
          + faulty.guards().stream().map(Guard::formula).toList() + " and the effects " + faulty.effects();
    };
  }
}
