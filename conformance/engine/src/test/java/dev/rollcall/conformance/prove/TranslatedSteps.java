package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.prove.Untranslatable.SortsMeet;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the steps that TLC takes in some states with those of the prover's encoding, where the constants have the
 * values of the configuration.
 */
public final class TranslatedSteps {
  private static final int WALKS = 20;
  private static final int LENGTH = 30;
  private static final int SAMPLES = 5;
  private static final int STATES = 3;

  private final Spec spec;
  private final Map<String, Value> operators;
  private final Random random;
  private final int samples;
  private final List<State> states;
  private final List<String> actions = new ArrayList<>();
  private final Result result =
      new Result(new TreeSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new TreeSet<>(),
          new TreeSet<>(), new TreeSet<>());

  /**
   * What was found.
   *
   * @param actions all that TLC took
   * @param lacking steps of TLC that the encoding does not allow
   * @param additional actions with steps that only the encoding allows
   * @param open actions with such steps, as they depend on a part that is left open
   * @param untaken actions of the encoding with a branch that TLC took in none of the states
   * @param ignored variables whose values cannot be said to Z3
   */
  public record Result(Set<String> actions, Set<String> lacking, Set<String> additional, Set<String> open,
      Set<String> untaken, Set<String> ignored) {}

  private record State(Map<String, Value> values, List<Next> steps) {}

  private record Next(String action, Map<String, Value> values) {}

  private record Sample(State from, Next to) {}

  private TranslatedSteps(TlcRun run, Map<String, String> operators, long seed, int samples) {
    this.samples = samples;
    this.random = new Random(seed);
    this.spec = Tlc.read(run);
    this.operators = new HashMap<>();
    this.states = Tlc.evaluate(run.withSets(operators.values()), tlc -> {
      operators.forEach((name, function) -> this.operators.put(name, tlc.spec().constants().get(function)));
      tlc.spec().actions().forEach(action -> actions.add(action.name()));
      return walk(tlc);
    });
  }

  /**
   * @param operators constants with parameters, each with an expression of the function that it stands for
   * @param samples how many steps of an action are looked at, unless fewer take all of its branches
   */
  public static Result compare(TlcRun run, Map<String, String> operators, long seed, int samples) {
    TranslatedSteps steps = new TranslatedSteps(run, operators, seed, samples);
    Map<String, String> sorts = new HashMap<>();
    while (true) {
      try {
        steps.compare(sorts);
        return steps.result;
      } catch (SortsMeet e) {
        sorts.replaceAll((set, sort) -> sort.equals(e.first) ? e.second : sort);
        sorts.put(e.first, e.second);
      }
    }
  }

  /** Returns the states of random walks that prefer actions which were rarely taken. */
  private List<State> walk(Evaluator tlc) {
    Map<String, Integer> taken = new HashMap<>();
    Map<Long, State> seen = new LinkedHashMap<>();
    List<StateHandle> initial = tlc.initialStates();
    for (int walk = 0; walk < WALKS; walk++) {
      StateHandle state = initial.get(random.nextInt(initial.size()));
      for (int i = 0; i < LENGTH; i++) {
        List<Transition> steps = new ArrayList<>(state.steps());
        seen.put(state.fingerprint(), new State(state.values(),
            steps.stream().map(step -> new Next(step.label().action(), step.to().values())).toList()));
        if (steps.isEmpty()) {
          break;
        }
        Collections.shuffle(steps, random);
        Transition next = random.nextBoolean() ? steps.get(0) : steps.stream()
            .min(Comparator.comparingInt(step -> taken.getOrDefault(step.label().action(), 0))).get();
        taken.merge(next.label().action(), 1, Integer::sum);
        state = next.to();
      }
    }
    List<State> all = new ArrayList<>(seen.values());
    Collections.shuffle(all, random);
    return all;
  }

  private void compare(Map<String, String> sorts) {
    try (Encoding encoding = new Encoding(spec, sorts, universe(sorts))) {
      Comparison comparison = new Comparison(encoding.logic, spec.constants());
      Solver solver = encoding.z3.mkSolver();
      spec.constants().forEach((constant, value) -> {
        Value known = value == null ? operators.get(constant.name()) : value;
        if (known != null) {
          Comparison.add(solver, comparison.is(encoding.translator.constant(constant), known));
        }
      });
      Step any = encoding.steps.get(0);
      encoding.known(any).stream().filter(formula -> !any.conditions().contains(formula))
          .forEach(formula -> Comparison.add(solver, formula));
      Map<String, List<Sample>> taken = new TreeMap<>();
      states.forEach(state -> state.steps.forEach(
          next -> taken.computeIfAbsent(next.action, action -> new ArrayList<>()).add(new Sample(state, next))));
      result.actions.addAll(taken.keySet());
      taken.forEach((action, all) -> findEach(encoding, comparison, solver, action, all));
      states.stream().limit(STATES).forEach(state -> findOthers(encoding, comparison, solver, state));
    }
  }

  /** TLC does not split the next-state relation of an instance: there it has one action. */
  private String action(Step step) {
    return actions.size() == 1 ? actions.get(0) : step.name();
  }

  /** Looks for steps of TLC in the encoding, until each branch was taken or there were enough. */
  private void findEach(Encoding encoding, Comparison comparison, Solver solver, String action, List<Sample> all) {
    List<Step> untaken = new ArrayList<>(encoding.steps.stream().filter(step -> action(step).equals(action)).toList());
    List<Step> taken = new ArrayList<>();
    for (int i = 0; i < all.size() && i < (untaken.isEmpty() ? SAMPLES : samples); i++) {
      Sample sample = all.get(i);
      solver.push();
      Comparison.add(solver, are(comparison, encoding.before, sample.from.values));
      Step found = find(comparison, solver, untaken, sample);
      if (found != null) {
        untaken.remove(found);
        taken.add(found);
      } else if (find(comparison, solver, taken, sample) == null) {
        result.lacking.add(action + ": " + sample.from.values + " -> " + sample.to.values);
      }
      solver.pop();
    }
    if (!untaken.isEmpty()) {
      result.untaken.add(action);
    }
  }

  private Step find(Comparison comparison, Solver solver, List<Step> steps, Sample sample) {
    for (Step step : steps) {
      solver.push();
      Comparison.add(solver, are(comparison, step.values(), sample.to.values));
      step.conditions().forEach(formula -> Comparison.add(solver, formula));
      Status status = solver.check();
      solver.pop();
      if (status == Status.SATISFIABLE) {
        return step;
      }
    }
    return null;
  }

  /** Looks for steps of the encoding that TLC does not take in this state. */
  private void findOthers(Encoding encoding, Comparison comparison, Solver solver, State state) {
    solver.push();
    Comparison.add(solver, are(comparison, encoding.before, state.values));
    for (Step step : encoding.steps) {
      solver.push();
      List<BoolExpr> others = state.steps.stream().filter(next -> next.action.equals(action(step)))
          .map(next -> encoding.logic.not(are(comparison, step.values(), next.values))).toList();
      others.forEach(formula -> Comparison.add(solver, formula));
      step.conditions().forEach(formula -> Comparison.add(solver, formula));
      if (solver.check() != Status.UNSATISFIABLE) {
        String formulas = step.conditions().toString() + others;
        (formulas.contains("unknown#") || formulas.contains("size#") ? result.open : result.additional)
            .add(step.name());
      }
      solver.pop();
    }
    solver.pop();
  }

  private BoolExpr are(Comparison comparison, Map<Symbol, Term> state, Map<String, Value> values) {
    return comparison.all(state.entrySet().stream().map(variable -> {
      String name = variable.getKey().name();
      try {
        return comparison.is(variable.getValue(), values.get(name));
      } catch (SortsMeet e) {
        throw e;
      } catch (Untranslatable e) {
        result.ignored.add(name);
        return comparison.all(Stream.of());
      }
    }));
  }

  /** The elements of the constant sets, and the words that are compared with them. */
  private Map<String, List<String>> universe(Map<String, String> sorts) {
    Map<String, Set<String>> universe = new TreeMap<>();
    try (Encoding any = new Encoding(spec, sorts, Map.of())) {
      any.logic.words().forEach((sort, words) -> universe.put(sort, new TreeSet<>(words)));
    }
    Set<String> strings = universe.computeIfAbsent(Logic.STRINGS, sort -> new TreeSet<>());
    states.forEach(state -> state.values.values().forEach(value -> addNames(value, strings)));
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set) {
        addNames(value,
            universe.computeIfAbsent(sorts.getOrDefault(constant.name(), constant.name()), sort -> new TreeSet<>()));
      }
    });
    // A variable may hold such a model value although no formula compares the two.
    List<String> apart = spec.modelValues().stream().filter(name -> spec.constants().values().stream()
        .noneMatch(value -> value instanceof Value.Set set && set.contains(Value.of(name)))).toList();
    universe.values().forEach(names -> names.addAll(apart));
    Map<String, List<String>> lists = new TreeMap<>();
    universe.values().removeIf(Set::isEmpty);
    universe.forEach((sort, names) -> lists.put(sort, List.copyOf(names)));
    return lists;
  }

  private static void addNames(Value value, Set<String> names) {
    if (value instanceof Value.Str word) {
      names.add(word.value());
    } else if (value instanceof Value.Set set) {
      set.elements().forEach(element -> addNames(element, names));
    } else if (value != null) {
      value.asFunction().forEach((arg, result) -> {
        addNames(arg, names);
        addNames(result, names);
      });
    }
  }
}
