package dev.rollcall.conformance.prove.search;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.BoolSort;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.Model;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import com.microsoft.z3.enumerations.Z3_decl_kind;
import dev.rollcall.conformance.prove.smt.Connectives;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.Encoding.Obligation;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.GivenStep;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Searches for a step that violates a property. Uses small constant sets to keep the counterexample readable. */
public final class BoundedSearch {
  public static final int MAX_SIZE = 3;
  /** Counterexamples with integers up to this value are preferred. */
  private static final int MAX_SMALL_INT = 4;
  /** Z3's resource limit (rlimit) for one check: a few CPU seconds, independent of machine load. */
  private static final int MAX_WORK = 20_000_000;

  private final Spec spec;
  private final Map<String, String> sorts;
  private final Map<String, List<String>> literals;

  /** @param literals the literal strings and model values of each sort */
  public BoundedSearch(Spec spec, Map<String, String> sorts, Map<String, List<String>> literals) {
    this.spec = spec;
    this.sorts = sorts;
    this.literals = literals;
  }

  /**
   * Returns the elements of each sort for a bounded search: the strings and model values that the spec mentions, plus
   * {@code size} elements named in the style of the configuration, such as n1 and n2.
   */
  public Map<String, List<String>> universe(int size) {
    Map<String, List<String>> universe = new LinkedHashMap<>();
    literals.forEach((sort, all) -> universe.put(sort, new ArrayList<>(all)));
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
    // Always add the sort of strings, because an empty map would be interpreted as "all sorts are unbounded".
    universe.putIfAbsent(sorts.getOrDefault(Logic.STRINGS, Logic.STRINGS), List.of("a"));
    return universe;
  }

  /** Returns a concrete step that violates the obligation. The encoding must have a finite {@link #universe}. */
  public Optional<GivenStep> find(Encoding encoding, Step step, Obligation obligation) {
    List<BoolExpr> formulas = new ArrayList<>(encoding.premises(step));
    formulas.add(encoding.logic.not(obligation.formula()));
    return model(encoding, formulas).map(model -> read(encoding, step, new ModelReader(encoding.translator, model)));
  }

  /**
   * Finds a Z3 model of the formulas. Z3 tends to pick infinite sets, so the search prefers models with only small
   * integers. As a second choice, it also allows integers close to the formulas' literals.
   */
  private static Optional<Model> model(Encoding encoding, List<BoolExpr> formulas) {
    Solver any = solver(encoding, formulas);
    Status status = any.check();
    Optional<Model> first = takeModel(any, status);
    if (status == Status.UNSATISFIABLE) {
      return Optional.empty();
    }
    Set<BigInteger> near = ModelReader.nearNumerals(formulas);
    List<FuncDecl<?>> symbols =
        Connectives.applications(formulas).stream().<FuncDecl<?>>map(Expr::getFuncDecl).distinct()
            .filter(symbol -> symbol.getDeclKind() == Z3_decl_kind.Z3_OP_UNINTERPRETED).toList();
    for (Stream<BoolExpr> bounds : List.of(symbols.stream().map(symbol -> isSmall(encoding.logic, symbol, Set.of())),
        symbols.stream().map(symbol -> isSmall(encoding.logic, symbol, near)),
        symbols.stream().filter(symbol -> symbol.getRange() instanceof BoolSort)
            .map(symbol -> isSmall(encoding.logic, symbol, near)))) {
      Solver small = solver(encoding, Stream.concat(formulas.stream(), bounds).toList());
      Optional<Model> model = takeModel(small, small.check());
      if (model.isPresent()) {
        return model;
      }
    }
    return first;
  }

  private static Optional<Model> takeModel(Solver solver, Status status) {
    Optional<Model> model = status == Status.SATISFIABLE ? Optional.of(solver.getModel()) : Optional.empty();
    solver.reset();
    return model;
  }

  private static Solver solver(Encoding encoding, List<BoolExpr> formulas) {
    Solver solver = Solvers.general(encoding.z3, MAX_WORK);
    solver.add(formulas.toArray(BoolExpr[]::new));
    return solver;
  }

  /** Returns a constraint that limits a function's results or a set's elements to small integers and the given ones. */
  private static BoolExpr isSmall(Logic logic, FuncDecl<?> symbol, Set<BigInteger> others) {
    Context z3 = logic.z3;
    Expr<?>[] args =
        Stream.of(symbol.getDomain()).map(sort -> logic.symbols.fresh("arg", sort)).toArray(Expr[]::new);
    Expr<?> value = symbol.apply(args);
    BoolExpr areSmall = logic.and((value.isBool() ? Stream.of(args) : Stream.<Expr<?>>of(value)).filter(Expr::isInt)
        .map(Logic::number).map(number -> logic.or(
            logic.and(z3.mkGe(number, z3.mkInt(-1)), z3.mkLe(number, z3.mkInt(MAX_SMALL_INT))),
            logic.or(others.stream().map(other -> z3.mkEq(number, z3.mkInt(other.toString())))))));
    BoolExpr formula = value.isBool() ? logic.implies((BoolExpr) value, areSmall) : areSmall;
    return args.length == 0 || formula.equals(logic.yes) ? formula
        : z3.mkForall(args, formula, 1, null, null, null, null);
  }

  private GivenStep read(Encoding encoding, Step step, ModelReader values) {
    // Unused constants are read too, because an assumption may refer to them.
    Map<Symbol, Value> constants = new LinkedHashMap<>();
    spec.constants().keySet().stream().filter(constant -> encoding.translator.constant(constant) != null)
        .forEach(constant -> constants.put(constant,
            values.ofConstant(encoding.translator.constant(constant), !constant.params().isEmpty())));
    Map<String, Value> shown = new LinkedHashMap<>();
    spec.constantsInUse().stream().filter(constants::containsKey)
        .forEach(constant -> shown.put(constant.name(), constants.get(constant)));
    // Omits uninformative entries such as None = None.
    shown.entrySet().removeIf(constant -> constant.getValue().equals(Value.of(constant.getKey())));
    if (step.isInitial()) {
      return new GivenStep(constants, modelValues(),
          List.of(new TraceState(0, TraceState.INIT, shown, values.of(step.values()))));
    }
    Map<String, Value> args = new LinkedHashMap<>();
    for (int i = 0; i < step.args().size(); i++) {
      args.put(step.action().params().get(i).name(), values.of(step.args().get(i)));
    }
    return new GivenStep(constants, modelValues(),
        List.of(new TraceState(0, TraceState.INIT, shown, values.of(encoding.before)),
            new TraceState(1, encoding.actionName(step), args, values.of(step.values()))));
  }

  /** Returns the configured model values, and the elements that {@link #universe} adds to sets of model values. */
  private Set<String> modelValues() {
    Set<String> names = new TreeSet<>();
    Map<String, List<String>> universe = universe(MAX_SIZE);
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set set
          && set.elements().stream().anyMatch(element -> spec.modelValues().contains(element.toString()))) {
        names.addAll(universe.getOrDefault(sorts.getOrDefault(constant.name(), constant.name()), List.of()));
      }
    });
    literals.values().forEach(strings -> strings.forEach(names::remove));
    names.addAll(spec.modelValues());
    return names;
  }
}
