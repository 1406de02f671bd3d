package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionProperties;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import tlc2.tool.Action;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.value.IValue;
import util.UniqueString;

/**
 * Evaluates action properties with TLC. That takes several times as long as a step of the implementation, but a
 * property reads few variables, whose values recur in many steps. So it is skipped if it has held for the same values.
 *
 * <p>TLC gets only the variables that a property has needed so far, and fails if it reads another one. A cached result
 * therefore cannot depend on anything outside its key. Not thread-safe.
 */
final class ActionPropertyEvaluator implements ActionProperties {
  private static final int CACHE_BITS = 15;

  private final ITool tool;
  private final List<String> variables;
  private final List<UniqueString> symbols;
  private final List<Property> properties = new ArrayList<>();
  private final Map<Value, Input> converted = new HashMap<>();
  /** The current step: each variable, and then each primed variable. */
  private final Input[] step;

  /** A value, numbered in order of appearance. */
  private record Input(int number, IValue ofTlc) {}

  ActionPropertyEvaluator(LoadedSpec loaded, List<String> variables) {
    this.tool = loaded.tool();
    this.variables = variables;
    this.symbols = variables.stream().map(UniqueString::uniqueStringOf).toList();
    this.step = new Input[2 * variables.size()];
    // TLC's own list does not tell which property a formula belongs to, because it names some after a conjunct.
    for (String name : loaded.properties()) {
      for (Action formula : new QuantifiedSteps(loaded.tool()).stepsOf(name)) {
        properties.add(new Property(name, formula));
      }
    }
  }

  @Override
  public List<String> names() {
    return properties.stream().map(property -> property.name).distinct().toList();
  }

  @Override
  public List<String> violatedBy(Map<String, Value> before, Map<String, Value> after) {
    int count = variables.size();
    boolean stutters = true;
    for (int i = 0; i < count; i++) {
      Value old = before.get(variables.get(i));
      Value next = after.get(variables.get(i));
      step[i] = input(old);
      step[count + i] = next.equals(old) ? step[i] : input(next);
      stutters &= step[i].number == step[count + i].number;
    }
    return stutters ? List.of() : properties.stream().filter(property -> !property.holds())
        .map(property -> property.name).distinct().toList();
  }

  private Input input(Value value) {
    return converted.computeIfAbsent(value, _ -> new Input(converted.size(), ValueConverter.build(value)));
  }

  private final class Property {
    private final String name;
    private final Action formula;
    /** The numbers of inputs for which the property has held. A new entry replaces the one with the same hash. */
    private final int[][] held = new int[1 << CACHE_BITS][];
    /** The positions in the step that the property has needed. It only grows, so no earlier entry matches again. */
    private int[] needed = {};

    Property(String name, Action formula) {
      this.name = name;
      this.formula = formula;
    }

    boolean holds() {
      int[] key = new int[needed.length];
      long hash = 0;
      for (int i = 0; i < key.length; i++) {
        key[i] = step[needed[i]].number;
        hash = (hash + key[i]) * 0x9E3779B97F4A7C15L;
      }
      int slot = (int) (hash >>> (Long.SIZE - CACHE_BITS));
      if (Arrays.equals(held[slot], key)) {
        return true;
      }
      Optional<Boolean> result = tryOn(needed);
      if (result.orElse(false)) {
        held[slot] = key;
      }
      return result.orElseGet(this::holdsOnWholeStep);
    }

    /** Evaluates the property on all variables, and adds those without which TLC fails to the needed ones. */
    private boolean holdsOnWholeStep() {
      int[] all = IntStream.range(0, step.length).toArray();
      boolean holds;
      try {
        holds = evaluateOn(all);
      } catch (RuntimeException e) {
        String message = "cannot evaluate " + name + ": " + SpecErrors.message(e);
        throw new SpecErrorException(SpecErrors.whileEvaluating(message, message, List.of()));
      }
      IntStream read = IntStream.of(all)
          .filter(omitted -> tryOn(IntStream.of(all).filter(position -> position != omitted).toArray()).isEmpty());
      needed = IntStream.concat(IntStream.of(needed), read).distinct().toArray();
      return holds;
    }

    private Optional<Boolean> tryOn(int[] positions) {
      try {
        return Optional.of(evaluateOn(positions));
      } catch (RuntimeException e) {
        return Optional.empty();
      }
    }

    private boolean evaluateOn(int[] positions) {
      TLCState[] states = {TLCState.Empty.createEmpty(), TLCState.Empty.createEmpty()};
      for (int position : positions) {
        states[position / symbols.size()].bind(symbols.get(position % symbols.size()), step[position].ofTlc);
      }
      return tool.isValid(formula, states[0], states[1]);
    }
  }
}
