package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Expression.Spec;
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

  /**
   * The differences between TLC's steps and the Z3 encoding.
   *
   * @param actions all actions that TLC took
   * @param lacking the TLC steps that the encoding excludes or Z3 cannot decide
   * @param additional the actions for which the encoding allows more steps than TLC
   * @param open the actions whose extra steps come from an over-approximation
   * @param untaken the actions with a branch that TLC never took
   */
  public record Result(Set<String> actions, Set<String> lacking, Set<String> additional, Set<String> open,
      Set<String> untaken) {}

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
   * @param operators maps each operator constant to an expression for the equivalent function
   * @param samples the maximum number of steps checked per action; fewer are checked once all branches are covered
   */
  public static Result compare(TlcRun run, Map<String, String> operators, long seed, int samples) {
    TranslatedSteps steps = new TranslatedSteps(run, operators, seed, samples);
    return TranslationCheck.using(steps.spec, steps.states.stream().flatMap(
        state -> Stream.concat(Stream.of(state.values), state.steps.stream().map(Next::values))).toList(),
        steps::compare);
  }

  /** Runs random walks and returns the visited states. The walks prefer rarely taken actions. */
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

  private Result compare(TranslationCheck check) {
    Result result = new Result(new TreeSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new TreeSet<>(),
        new TreeSet<>());
    spec.constants().keySet().stream().filter(constant -> operators.get(constant.name()) != null)
        .forEach(constant -> Solvers.add(check.solver,
            check.encoder.hasValue(check.encoding.translator.constant(constant), operators.get(constant.name()))));
    check.assumeInvariants();
    Map<String, List<Sample>> taken = new TreeMap<>();
    states.forEach(state -> state.steps.forEach(
        next -> taken.computeIfAbsent(next.action, action -> new ArrayList<>()).add(new Sample(state, next))));
    result.actions.addAll(taken.keySet());
    taken.forEach((action, all) -> findEach(check, action, all, result));
    states.stream().limit(STATES).forEach(state -> findOthers(check, state, result));
    return result;
  }

  /** Returns TLC's action name for a step. TLC treats a next-state relation from an INSTANCE as a single action. */
  private String action(Step step) {
    return actions.size() == 1 ? actions.get(0) : step.name();
  }

  /**
   * Checks that the Z3 encoding allows the steps that TLC took for an action. Sampling continues until each branch of
   * the action has matched a step, or the sample limit is reached.
   */
  private void findEach(TranslationCheck check, String action, List<Sample> all, Result result) {
    List<Step> untaken =
        new ArrayList<>(check.encoding.steps.stream().filter(step -> action(step).equals(action)).toList());
    List<Step> taken = new ArrayList<>();
    for (int i = 0; i < all.size() && i < (untaken.isEmpty() ? SAMPLES : samples); i++) {
      Sample sample = all.get(i);
      Step found = find(check, untaken, sample);
      if (found != null) {
        untaken.remove(found);
        taken.add(found);
      } else if (find(check, taken, sample) == null) {
        result.lacking.add(action + ": " + sample.from.values + " -> " + sample.to.values);
      }
    }
    if (!untaken.isEmpty()) {
      result.untaken.add(action);
    }
  }

  private static Step find(TranslationCheck check, List<Step> steps, Sample sample) {
    return steps.stream().filter(step -> check.allows(step, sample.from.values, sample.to.values) == Status.SATISFIABLE)
        .findFirst().orElse(null);
  }

  /** Looks for steps of the encoding that TLC does not take in this state. */
  private void findOthers(TranslationCheck check, State state, Result result) {
    Solver solver = check.solver;
    solver.push();
    Solvers.add(solver, check.haveValues(check.encoding.before, state.values));
    for (Step step : check.encoding.steps) {
      solver.push();
      List<BoolExpr> others = state.steps.stream().filter(next -> next.action.equals(action(step)))
          .map(next -> check.encoding.logic.not(check.haveValues(step.values(), next.values))).toList();
      others.forEach(formula -> Solvers.add(solver, formula));
      step.conditions().forEach(formula -> Solvers.add(solver, formula));
      if (solver.check() != Status.UNSATISFIABLE) {
        String formulas = step.conditions().toString() + others;
        (formulas.contains("unknown#") || formulas.contains("size#") ? result.open : result.additional)
            .add(step.name());
      }
      solver.pop();
    }
    solver.pop();
  }
}
