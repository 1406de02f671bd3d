package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Quantifier;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.enumerations.Z3_decl_kind;
import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Looks for a step that breaks a property, where constant sets have few elements: a counterexample that can be read. */
final class SmallCase {
  static final int MOST = 3;
  /** Numbers up to here are tried first. */
  private static final int GREATEST = 4;
  private static final int TIMEOUT_MILLIS = 10_000;

  private final Spec spec;
  private final Map<String, String> sorts;
  private final Map<String, List<String>> words;

  /** @param words strings and model values by sort, as {@link Logic#words()} has them */
  SmallCase(Spec spec, Map<String, String> sorts, Map<String, List<String>> words) {
    this.spec = spec;
    this.sorts = sorts;
    this.words = words;
  }

  /** Returns the states around a step that breaks the goal, of as few elements as possible; empty if there is none. */
  List<TraceState> find(String action, Goal goal) {
    for (int size = 1; size <= MOST; size++) {
      try (Encoding encoding = new Encoding(spec, sorts, universe(size))) {
        for (Step step : (action.equals(TraceState.INIT) ? encoding.initial : encoding.steps)) {
          if (!action.equals(TraceState.INIT) && !action.equals(step.name())) {
            continue;
          }
          for (Question question : encoding.questions(step)) {
            if (question.goal().property().equals(goal.property())
                && question.goal().formula().at().equals(goal.formula().at())) {
              List<TraceState> found = find(encoding, step, question);
              if (!found.isEmpty()) {
                return found;
              }
            }
          }
        }
      }
    }
    return List.of();
  }

  /** The words of each sort, and so many elements, named like those of the configuration. */
  Map<String, List<String>> universe(int size) {
    Map<String, List<String>> universe = new LinkedHashMap<>();
    words.forEach((sort, all) -> universe.put(sort, new ArrayList<>(all)));
    spec.constants().forEach((constant, value) -> {
      String sort = sorts.getOrDefault(constant.name(), constant.name());
      List<String> all = universe.get(sort);
      if (all != null && value instanceof Value.Set set && !set.elements().isEmpty()) {
        boolean isFamily = set.elements().get(0) instanceof Value.Set;
        String first = isFamily ? constant.name() : set.elements().get(0).toString();
        for (int i = 1; i <= size; i++) {
          String name = i <= set.elements().size() && !isFamily ? set.elements().get(i - 1).toString()
              : first.replaceFirst("[0-9]*$", "") + i;
          if (!all.contains(name)) {
            all.add(name);
          }
        }
      }
    });
    universe.values().removeIf(List::isEmpty);
    // An empty universe would stand for one of any size.
    universe.putIfAbsent(sorts.getOrDefault(Logic.STRINGS, Logic.STRINGS), List.of("a"));
    return universe;
  }

  private List<TraceState> find(Encoding encoding, Step step, Question question) {
    Solver solver = encoding.solver("timeout", TIMEOUT_MILLIS);
    List<BoolExpr> formulas = new ArrayList<>(encoding.known(step));
    formulas.add(encoding.logic.not(question.formula()));
    solver.add(formulas.toArray(BoolExpr[]::new));
    // Small numbers are easier to read, if there are any.
    if (solver.check(smallNumbers(encoding, formulas)) != Status.SATISFIABLE && solver.check() != Status.SATISFIABLE) {
      return List.of();
    }
    ModelValues values = new ModelValues(encoding.translator, solver.getModel());
    Map<String, Value> constants = new LinkedHashMap<>();
    spec.constantsInUse().stream().filter(constant -> encoding.translator.constant(constant) != null)
        .forEach(constant -> constants.put(constant.name(), values.ofConstant(
            encoding.translator.constant(constant), spec.constants().get(constant) == null)));
    // What only names itself says nothing.
    constants.entrySet().removeIf(constant -> constant.getValue().equals(Value.of(constant.getKey())));
    if (encoding.isInitial(step)) {
      return List.of(new TraceState(0, TraceState.INIT, constants, values.of(step.values())));
    }
    Map<String, Value> args = new LinkedHashMap<>();
    for (int i = 0; i < step.args().size(); i++) {
      args.put(step.action().params().get(i).name(), values.of(step.args().get(i)));
    }
    return List.of(new TraceState(0, TraceState.INIT, constants, values.of(encoding.before)),
        new TraceState(1, step.name(), args, values.of(step.values())));
  }

  private static BoolExpr[] smallNumbers(Encoding encoding, List<BoolExpr> formulas) {
    Set<Expr<?>> seen = new LinkedHashSet<>();
    formulas.forEach(formula -> addParts(formula, seen));
    return seen.stream().filter(part -> part.isInt() && !part.isNumeral()
        && part.getFuncDecl().getDeclKind() == Z3_decl_kind.Z3_OP_UNINTERPRETED
        && Stream.of(part.getArgs()).allMatch(arg -> arg.isApp() && arg.getNumArgs() == 0)).map(Logic::number)
        .map(number -> encoding.logic.and(encoding.z3.mkGe(number, encoding.z3.mkInt(-1)),
            encoding.z3.mkLe(number, encoding.z3.mkInt(GREATEST))))
        .toArray(BoolExpr[]::new);
  }

  private static void addParts(Expr<?> expression, Set<Expr<?>> seen) {
    if (expression instanceof Quantifier quantifier) {
      addParts(quantifier.getBody(), seen);
    } else if (expression.isApp() && seen.add(expression)) {
      Stream.of(expression.getArgs()).forEach(part -> addParts(part, seen));
    }
  }
}
