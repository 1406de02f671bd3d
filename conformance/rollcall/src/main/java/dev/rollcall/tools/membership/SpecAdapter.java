package dev.rollcall.tools.membership;

import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Base class that maps a specification's actions to the implementation. A subclass declares each action once, with its
 * parameters and effect; this class enumerates the steps and validates those of a trace. Not thread-safe.
 */
public abstract class SpecAdapter implements ClosedSystem {
  private static final Parameter<Void> NONE =
      new Parameter<>("", "", Collections.singletonMap(Value.of("nothing"), null));

  private final Map<String, DeclaredAction> actions = new HashMap<>();
  private final List<ActionInstance> instances = new ArrayList<>();
  private final List<ActionInstance> environment = new ArrayList<>();
  /**
   * Caches steps by the object identity of their parameter map, because exploration looks up each step millions of
   * times.
   */
  private final IdentityHashMap<Map<String, Value>, BoundStep> known = new IdentityHashMap<>();

  /**
   * A parameter of a specification's actions.
   *
   * @param kind a plural noun for its values, used in error messages
   * @param values maps each TLA+ value to the corresponding object of the implementation
   */
  public record Parameter<T>(String name, String kind, Map<Value, T> values) {
    /** Returns a parameter whose values are strings. */
    public static <T> Parameter<T> of(String name, String kind, Collection<T> objects, Function<T, String> text) {
      Map<Value, T> values = new LinkedHashMap<>();
      objects.forEach(object -> values.put(Value.of(text.apply(object)), object));
      return new Parameter<>(name, kind, values);
    }

    /** Returns the same parameter under another name. */
    public Parameter<T> as(String other) {
      return new Parameter<>(other, kind, values);
    }

    private Value in(String action, Map<String, Value> params) {
      Value value = params.get(name);
      if (value == null || !values.containsKey(value)) {
        throw new BadParameterException(
            action, name, "one of the " + kind + " " + values.keySet(), value == null ? "nothing" : value);
      }
      return value;
    }
  }

  private record DeclaredAction(boolean isOfEnvironment, List<Parameter<?>> parameters,
      Map<List<Value>, BoundStep> steps) {}

  private record BoundStep(String action, BooleanSupplier isPossible, Supplier<StepResult> take) {}

  protected final <T> void action(String name, Parameter<T> parameter, Function<T, StepResult> take) {
    action(name, parameter, NONE, (value, _) -> true, (value, _) -> take.apply(value));
  }

  protected final void action(String name, Supplier<StepResult> take) {
    action(name, NONE, _ -> take.get());
  }

  /**
   * Declares an action that the implementation may refuse.
   *
   * @param isInModel whether the next-state relation includes the action with these arguments
   */
  protected final <T, U> void action(String name, Parameter<T> first, Parameter<U> second, BiPredicate<T, U> isInModel,
      BiFunction<T, U, StepResult> take) {
    declare(name, first, second, NONE, false, isInModel, _ -> take);
  }

  /** Declares an action with three parameters that the implementation may refuse. */
  protected final <T, U, V> void action(String name, Parameter<T> first, Parameter<U> second, Parameter<V> third,
      BiPredicate<T, U> isInModel, Function<V, BiFunction<T, U, StepResult>> take) {
    declare(name, first, second, third, false, isInModel, take);
  }

  protected final void environment(String name, BooleanSupplier isPossible, Supplier<StepResult> take) {
    environment(name, NONE, _ -> isPossible.getAsBoolean(), _ -> take.get());
  }

  protected final <T> void environment(
      String name, Parameter<T> parameter, Predicate<T> isPossible, Function<T, StepResult> take) {
    environment(name, parameter, NONE, (value, _) -> isPossible.test(value), (value, _) -> take.apply(value));
  }

  /** Declares an action of the environment; {@code isPossible} is its guard in the specification. */
  protected final <T, U> void environment(String name, Parameter<T> first, Parameter<U> second,
      BiPredicate<T, U> isPossible, BiFunction<T, U, StepResult> take) {
    declare(name, first, second, NONE, true, isPossible, _ -> take);
  }

  private <T, U, V> void declare(String name, Parameter<T> first, Parameter<U> second, Parameter<V> third,
      boolean isEnvironmentAction, BiPredicate<T, U> condition, Function<V, BiFunction<T, U, StepResult>> take) {
    List<Parameter<?>> parameters =
        Stream.<Parameter<?>>of(first, second, third).filter(parameter -> parameter != NONE).toList();
    Map<List<Value>, BoundStep> steps = new HashMap<>();
    first.values().forEach((firstValue, t) -> second.values().forEach((secondValue, u) -> third.values().forEach((
        thirdValue, v) -> {
      List<Value> values = List.of(firstValue, secondValue, thirdValue).subList(0, parameters.size());
      Map<String, Value> params = new LinkedHashMap<>();
      for (int i = 0; i < values.size(); i++) {
        params.put(parameters.get(i).name(), values.get(i));
      }
      ActionInstance instance = new ActionInstance(name, params);
      BoundStep step = new BoundStep(name, () -> condition.test(t, u), () -> take.apply(v).apply(t, u));
      steps.put(values, step);
      known.put(instance.params(), step);
      if (isEnvironmentAction) {
        environment.add(instance);
      } else if (condition.test(t, u)) {
        instances.add(instance);
      }
    })));
    actions.put(name, new DeclaredAction(isEnvironmentAction, parameters, steps));
  }

  private BoundStep step(String name, Map<String, Value> params) {
    BoundStep step = known.get(params);
    if (step != null && step.action.equals(name)) {
      return step;
    }
    DeclaredAction action = action(name);
    return action.steps.get(action.parameters.stream().map(parameter -> parameter.in(name, params)).toList());
  }

  private DeclaredAction action(String name) {
    DeclaredAction action = actions.get(name);
    if (action == null) {
      throw new UnknownActionException(name, actions.keySet());
    }
    return action;
  }

  protected final boolean isEnvironmentAction(String action) {
    return action(action).isOfEnvironment;
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params) {
    return step(action, params).take.get();
  }

  @Override
  public final boolean isPossible(ActionInstance ofEnvironment) {
    return step(ofEnvironment.action(), ofEnvironment.params()).isPossible.getAsBoolean();
  }

  @Override
  public final List<ActionInstance> instances() {
    return Collections.unmodifiableList(instances);
  }

  @Override
  public final List<ActionInstance> environment() {
    return Collections.unmodifiableList(environment);
  }
}
