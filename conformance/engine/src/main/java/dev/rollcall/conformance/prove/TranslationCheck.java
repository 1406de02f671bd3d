package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.CrossCheck.Translation;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.replay.Difference;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the Z3 encoding allows the states and steps that TLC found with the configured constants. An encoding
 * that excludes a behavior is unsound, even if TLC finds no violation in this model. Not thread-safe.
 *
 * <p>Samples that Z3 cannot decide do not count. Operator constants and the laws of finite sets are not checked.
 */
final class TranslationCheck {
  /** Z3's resource limit (rlimit) for one check: about one CPU second, independent of machine load. */
  private static final int MAX_WORK = 3_000_000;
  /** The maximum size of a compared value, because the formula for a set grows quadratically. */
  private static final int MAX_PARTS = 300;

  final Encoding encoding;
  final ValueEncoder encoder;
  /** A solver preloaded with the spec's assumptions and the configured constant values. */
  final Solver solver;
  private final Spec spec;
  /** The strings and model values in the constants, the initial predicate and the next-state relation. */
  private final Set<String> names;
  private final Map<List<Object>, BoolExpr> formulas = new HashMap<>();

  private TranslationCheck(Spec spec, Encoding encoding) {
    this.spec = spec;
    this.encoding = encoding;
    this.names = names(Stream.concat(spec.constants().values().stream().filter(Objects::nonNull), literals(spec)));
    this.encoder = new ValueEncoder(encoding.logic, spec.constants());
    this.solver = Solvers.general(encoding.z3, MAX_WORK);
    solver.add(encoding.premises(true, List.of()).toArray(BoolExpr[]::new));
    spec.constants().forEach((constant, value) -> {
      // A constant without a finite value, such as an operator, is constrained only by the proof's assumptions.
      if (value != null && encoding.translator.constant(constant) != null && isComparable(value)) {
        Solvers.add(solver, encoder.hasValue(encoding.translator.constant(constant), value));
      }
    });
  }

  /** Checks each sample, which is either an initial state or the states before and after a step. */
  static Translation of(Spec spec, List<List<TraceState>> samples) {
    try {
      return using(spec, samples.stream().flatMap(List::stream).map(TraceState::vars).toList(),
          check -> check.all(samples));
    } catch (Prover.UnprovableException | NoSuchElementException e) {
      return new Translation(0, samples.size(), "");
    }
  }

  /**
   * Creates a translation check and passes it to the function. The check's finite Z3 sorts include all strings and
   * model values in the given states.
   */
  static <T> T using(Spec spec, List<Map<String, Value>> states, Function<TranslationCheck, T> work) {
    Set<String> names = names(Stream.of(spec.constants().values().stream().filter(Objects::nonNull), literals(spec),
        states.stream().flatMap(state -> state.values().stream())).flatMap(values -> values));
    Map<String, String> sorts = new HashMap<>();
    return Prover.mergingSorts(sorts, () -> {
      Map<String, Set<String>> universe = universe(spec, sorts, names);
      try {
        return using(spec, sorts, universe, work);
      } catch (NoSuchElementException e) {
        // A string or model value is missing from a finite sort, because no formula compares it with the sort's
        // elements. Retry with all values in every sort, which is slower.
        Set<String> all = universe.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        universe.values().forEach(sort -> sort.addAll(all));
        return using(spec, sorts, universe, work);
      }
    });
  }

  private static <T> T using(
      Spec spec, Map<String, String> sorts, Map<String, Set<String>> universe, Function<TranslationCheck, T> work) {
    Map<String, List<String>> lists = new TreeMap<>();
    // A sort must not be empty.
    universe.forEach((sort, names) -> lists.put(sort, names.isEmpty() ? List.of("a") : List.copyOf(names)));
    try (Encoding encoding = new Encoding(spec, sorts, lists)) {
      return work.apply(new TranslationCheck(spec, encoding));
    }
  }

  /**
   * Returns the elements of each finite Z3 sort. A sort contains the members of its constant sets, plus any string or
   * model value that the spec compares with those members.
   */
  private static Map<String, Set<String>> universe(Spec spec, Map<String, String> sorts, Set<String> names) {
    Map<String, Set<String>> universe = new TreeMap<>();
    Function<String, Set<String>> sortOf =
        set -> universe.computeIfAbsent(sorts.getOrDefault(set, set), sort -> new TreeSet<>());
    try (Encoding general = new Encoding(spec, sorts, Map.of())) {
      general.logic.literals().forEach((sort, literals) -> sortOf.apply(sort).addAll(literals));
    }
    sortOf.apply(Logic.STRINGS).addAll(names);
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set set) {
        Set<String> sort = sortOf.apply(constant.name());
        // For a set of sets, such as quorums, the Z3 sort gets one index for each inner set.
        set.elements().stream().filter(element -> element instanceof Value.Str || element instanceof Value.Set)
            .forEach(element -> sort.add(element instanceof Value.Str name ? name.value() : "#" + sort.size()));
      }
    });
    return universe;
  }

  private static Stream<Value> literals(Spec spec) {
    Set<Symbol> seen = new HashSet<>();
    return Stream.of(spec.behavior(), spec.init(), spec.next()).filter(Objects::nonNull)
        .flatMap(symbol -> literals(symbol.body(), seen));
  }

  private static Stream<Value> literals(Expression formula, Set<Symbol> seen) {
    Stream<Expression> body = formula instanceof Use use && seen.add(use.symbol())
        ? Stream.ofNullable(use.symbol().body()) : Stream.empty();
    return formula instanceof Literal literal ? Stream.of(literal.value())
        : Stream.concat(body, formula.parts()).flatMap(part -> literals(part, seen));
  }

  private static Set<String> names(Stream<Value> values) {
    return values.flatMap(TranslationCheck::parts).filter(Value.Str.class::isInstance).map(Value::toString)
        .collect(Collectors.toSet());
  }

  private static Stream<Value> parts(Value value) {
    return Stream.concat(Stream.of(value), Stream.concat(value.parts().stream(), value.asFunction().keySet().stream())
        .flatMap(TranslationCheck::parts));
  }

  /** Rejects values that are too large, infinite, or ambiguous between a model value and a string of the same name. */
  private boolean isComparable(Value value) {
    return parts(value).skip(MAX_PARTS).findAny().isEmpty()
        && parts(value).noneMatch(part -> part instanceof Value.Unserializable
            || (part instanceof Value.Str name && names.contains('"' + name.value() + '"')));
  }

  private Translation all(List<List<TraceState>> samples) {
    if (solver.check() == Status.UNSATISFIABLE) {
      return new Translation(0, 0, "the constants of the configuration");
    }
    assumeInvariants();
    int checked = 0;
    int undecided = 0;
    for (List<TraceState> sample : samples) {
      Status status = check(sample);
      if (status == Status.UNSATISFIABLE) {
        return new Translation(checked, undecided, describe(sample));
      }
      checked += status == Status.SATISFIABLE ? 1 : 0;
      undecided += status == Status.UNKNOWN ? 1 : 0;
    }
    return new Translation(checked, undecided, "");
  }

  private String describe(List<TraceState> sample) {
    Map<String, Value> from = sample.get(0).vars();
    String state =
        from.entrySet().stream().map(variable -> "\n        " + variable.getKey() + " = " + variable.getValue())
            .collect(Collectors.joining());
    if (check(() -> haveValues(encoding.before, from)) == Status.UNSATISFIABLE) {
      return "a reachable state, by its types or invariants:" + state;
    }
    return sample.size() == 1 ? "an initial state:" + state
        : "a step that TLC takes from this state:" + state + "\n" + sample.get(1).step() + ":"
            + Difference.changes(from, sample.get(1).vars()).stream().map(change -> "\n        " + change)
                .collect(Collectors.joining());
  }

  void assumeInvariants() {
    List<BoolExpr> known = encoding.premises(false, List.of());
    solver.add(known.subList(encoding.premises(true, List.of()).size(), known.size()).toArray(BoolExpr[]::new));
  }

  /**
   * Checks whether any encoded step allows a sample from TLC. Steps with the sample's action name are tried first, and
   * then all others, since TLC may name the action differently.
   */
  private Status check(List<TraceState> sample) {
    TraceState last = sample.getLast();
    Status result = Status.UNSATISFIABLE;
    for (Step step : (sample.size() == 1 ? encoding.initial : encoding.steps).stream()
        .sorted(Comparator.comparing(step -> !step.name().equals(last.action()))).toList()) {
      Status status = allows(step, sample.get(0).vars(), last.vars());
      if (status == Status.SATISFIABLE) {
        return status;
      }
      result = status == Status.UNKNOWN ? status : result;
    }
    return result;
  }

  /**
   * Returns whether the Z3 encoding of a step allows the transition between the two states. To check an initial state,
   * pass it as both states.
   */
  Status allows(Step step, Map<String, Value> from, Map<String, Value> to) {
    // If a variable differs between the two states, a step that leaves it unchanged cannot match. This avoids most Z3
    // calls.
    boolean changesOthers = encoding.before.entrySet().stream()
        .filter(variable -> variable.getValue().equals(step.values().get(variable.getKey())))
        .map(variable -> variable.getKey().name()).anyMatch(name -> !from.get(name).equals(to.get(name)));
    return changesOthers ? Status.UNSATISFIABLE : check(() -> encoding.logic.and(
        Stream.concat(Stream.of(haveValues(encoding.before, from), haveValues(step.values(), to)),
            step.conditions().stream())));
  }

  private Status check(Supplier<BoolExpr> formula) {
    solver.push();
    try {
      Solvers.add(solver, formula.get());
      return solver.check();
    } catch (Untranslatable e) {
      return Status.UNKNOWN;
    } finally {
      solver.pop();
    }
  }

  /** Returns a formula that is true if the variables have the given values. */
  BoolExpr haveValues(Map<Symbol, Term> state, Map<String, Value> values) {
    return encoding.logic.and(spec.variables().stream().map(variable -> {
      Value value = values.get(variable.name());
      if (!isComparable(value)) {
        throw new Untranslatable("cannot compare the value of " + variable);
      }
      return formulas.computeIfAbsent(List.of(state.get(variable), value),
          key -> encoder.hasValue(state.get(variable), value));
    }));
  }
}
