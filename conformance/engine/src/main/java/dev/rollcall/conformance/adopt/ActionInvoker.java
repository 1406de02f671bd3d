package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepRequest;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.Value;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Performs steps by invoking the {@link SpecAction} methods of an adapter. Immutable. */
record ActionInvoker(Map<String, SpecMember<SpecAction>> byName) {

  StepResult perform(Object target, StepRequest step) {
    SpecMember<SpecAction> action = byName.get(step.action());
    if (action == null) {
      throw new UnknownActionException(step.action(), byName.keySet());
    }
    Object[] arguments = arguments(action, step);
    Object returned;
    try {
      returned = action.call().on(target, arguments);
    } catch (RuntimeException e) {
      Throwable thrown = e instanceof UndeclaredThrowableException ? e.getCause() : e;
      for (Class<?> refusing : action.annotation().refusedBy()) {
        if (refusing.isInstance(thrown)) {
          String reason = thrown.getMessage();
          return StepResult.refused(reason == null ? thrown.getClass().getSimpleName() : reason);
        }
      }
      throw e;
    }
    return action.annotation().returns().isEmpty() ? result(returned, action.annotation().refusal())
        : StepResult.returned(action.annotation().returns(), value(action, returned));
  }

  private static Value value(SpecMember<SpecAction> action, Object returned) {
    String none = action.annotation().none();
    try {
      return TypeConversion.toValue(action.type(), none.isEmpty() ? null : Value.of(none), null).apply(returned);
    } catch (Unconvertible e) {
      throw new BadAdapterException(action.where() + ", its return value: "
          + e.getMessage().replace("@SpecVariable(none", "@SpecAction(none"));
    }
  }

  private static StepResult result(Object returned, String refusal) {
    if (returned instanceof StepResult result) {
      return result;
    } else if (returned instanceof Optional<?> why) {
      return why.map(reason -> StepResult.refused(reason.toString())).orElse(StepResult.performed());
    } else if (returned instanceof String why && !why.isEmpty()) {
      return StepResult.refused(why);
    } else if (Boolean.FALSE.equals(returned)) {
      return StepResult.refused(refusal.isEmpty() ? "it returned false" : refusal);
    }
    return StepResult.performed();
  }

  private static Object[] arguments(SpecMember<SpecAction> action, StepRequest step) {
    Map<String, Value> params = step.paramsAndChoices();
    Object[] arguments = new Object[action.parameters().size()];
    Iterator<Map.Entry<String, Value>> inOrder = params.entrySet().iterator();
    for (int i = 0; i < arguments.length; i++) {
      AdapterParameter parameter = action.parameters().get(i);
      Value value;
      if (parameter.hint()) {
        value = step.wanted().get(parameter.name());
      } else if (step.arePicks() || !inOrder.hasNext()) {
        value = params.get(parameter.name());
        if (value == null) {
          throw new BadParameterException(action.name(), parameter.name(), "a value for it", "nothing");
        }
      } else {
        Map.Entry<String, Value> param = inOrder.next();
        // Steps are compared as strings, so the method must declare its parameters in the same order as the spec.
        if (!parameter.name().equals(param.getKey())) {
          throw parameterMismatch(action, params);
        }
        value = param.getValue();
      }
      try {
        arguments[i] = parameter.conversion().apply(value);
      } catch (Unconvertible e) {
        throw new BadParameterException(action.name(), parameter.name(), e.getMessage(), value);
      }
    }
    if (inOrder.hasNext() && !step.arePicks()) {
      throw parameterMismatch(action, params);
    }
    return arguments;
  }

  private static BadAdapterException parameterMismatch(SpecMember<SpecAction> action, Map<String, Value> params) {
    List<String> names = new ArrayList<>(params.keySet());
    names.addAll(List.of(action.annotation().chooses()));
    return new BadAdapterException("action " + action.name() + " has the parameters " + names + " in the spec, but "
        + action.parameters().stream().filter(parameter -> !parameter.hint()).map(AdapterParameter::name).toList()
        + " in the adapter; give the method the same names in the same order, with @SpecParam where Java calls them"
        + " something else, and name those that your class chooses itself in @SpecAction(chooses = ...)");
  }

  /** Returns the parameters of an action that the class chooses itself. */
  Set<String> chosen(String name) {
    SpecMember<SpecAction> action = byName.get(name);
    return action == null ? Set.of() : Set.of(action.annotation().chooses());
  }

  /** Returns every non-environment action with every combination of its arguments. */
  List<ActionInstance> instances(Domains domains) {
    List<ActionInstance> instances = new ArrayList<>();
    byName.values().stream().filter(action -> !action.annotation().environment()).forEach(action -> {
      List<AdapterParameter> asked = action.parameters().stream().filter(parameter -> !parameter.hint()).toList();
      for (Domains.Choice choice : domains.choices(asked)) {
        Map<String, Value> params = new LinkedHashMap<>();
        for (int i = 0; i < asked.size(); i++) {
          params.put(asked.get(i).name(), choice.values().get(i));
        }
        instances.add(new ActionInstance(action.name(), params));
      }
    });
    return List.copyOf(instances);
  }
}
