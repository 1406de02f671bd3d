package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.smt.Logic.Variable;
import dev.rollcall.conformance.prove.smt.SetSort.Laws;
import dev.rollcall.conformance.prove.smt.Symbols.Name;
import dev.rollcall.conformance.prove.smt.Term.Extent;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Represents finite sets as Z3 values, so that they can be counted, quantified over and nested. Not thread-safe.
 *
 * <p>A set is normally a term of a {@link SetSort}, and the axioms from {@link #facts} define its elements. If the
 * element type has few values, the set is encoded as one Boolean per value and needs no axioms.
 */
public final class Subsets {
  /** The subsets of an element type are enumerated only if the type has at most this many values. */
  private static final int MAX_LISTED = 8;
  /** Matches the names of bound variables and of the terms that {@link Logic#any} creates. */
  private static final Pattern ARBITRARY = Pattern.compile("#\\d");

  private final Logic logic;
  private final Map<Type, SetSort> sorts = new LinkedHashMap<>();
  private final SequencedMap<Shape, Definition> definitions = new LinkedHashMap<>();
  /**
   * The integer intervals with constant bounds. Z3 always gets their sizes, even if the spec never applies Cardinality
   * to them: a spec tests for a majority of {@code 1 .. N} by comparing with N directly.
   */
  private final Map<Extent, SetTerm> intervals = new LinkedHashMap<>();
  private final Map<BoolExpr, Set<FuncDecl<?>>> symbolsIn = new HashMap<>();
  private int symbols;
  private int uses;
  /**
   * The current nesting depth of set definitions. Inside a definition, Cardinality does not use the axioms that compare
   * set sizes.
   */
  private int defining;

  /** A set's membership condition, with placeholders for the element and for all free variables. */
  private record Shape(SetSort sort, Expr<?> condition) {}

  private record Definition(FuncDecl<?> symbol, BoolExpr fact) {}

  Subsets(Logic logic) {
    this.logic = logic;
  }

  /**
   * Returns a counter that increases whenever the translation takes a set's cardinality or uses a set as a Z3 value.
   */
  public int uses() {
    return uses;
  }

  private SetSort sort(Type element) {
    // Normalize the element type by creating a dummy term. This gives literals the type of their Z3 sort.
    return sorts.computeIfAbsent(logic.typeOf(logic.sample(element)).general(),
        type -> new SetSort(logic, type, "set" + sorts.size()));
  }

  private Optional<List<Term>> enumerated(Type element) {
    uses++;
    return logic.elements(element).filter(all -> all.size() <= MAX_LISTED);
  }

  /** Returns a set-valued quantified variable. */
  SetTerm variable(Name name, Type element) {
    return enumerated(element).map(all -> logic.sets.among(element, all, IntStream.range(0, all.size())
        .mapToObj(i -> (BoolExpr) logic.symbol(name.part(i), logic.z3.mkBoolSort(), List.of())).toList()))
        .orElseGet(() -> {
          SetSort sort = logic.outsideQuantifier(() -> sort(element));
          Expr<?> set = logic.symbol(name, sort.sort, List.of());
          return logic.set(element, true, value -> sort.contains(set, value));
        });
  }

  /** Returns the Z3 expressions that represent a set as a function argument. */
  List<Expr<?>> arguments(SetTerm set, Type element) {
    return enumerated(element).map(all -> all.stream().<Expr<?>>map(set.contains()).toList())
        .orElseGet(() -> List.of(sort(element).asArgument(term(set, sort(element), "set"))));
  }

  public void remember(SetTerm interval) {
    if (logic.depth() == 0 && interval.extent() instanceof Extent.Interval ends
        && arbitrary(List.of(ends.first(), ends.last())).isEmpty()) {
      intervals.putIfAbsent(interval.extent(), interval);
    }
  }

  /** Returns the cardinality of a set. The name is used for a new symbol if the exact size is unknown. */
  public Expr<IntSort> size(SetTerm set, String name) {
    uses++;
    if (set.extent() instanceof Extent.Interval interval) {
      return logic.atLeastZero(logic.z3.mkAdd(logic.z3.mkSub(interval.last(), interval.first()), logic.z3.mkInt(1)));
    }
    return listed(set).map(candidates -> logic.count(candidates, set.contains())).orElseGet(() -> {
      SetSort sort = sort(set.element());
      return SmallCount.of(logic, set, () -> sort.size(term(set, sort, name), defining == 0));
    });
  }

  /** Returns a superset of the set's elements as a list of terms; empty if the elements cannot be listed. */
  private Optional<List<Term>> listed(SetTerm set) {
    int outside = logic.depth();
    List<Term> candidates = new ArrayList<>();
    BoolExpr areAll = set.each().apply(element -> {
      if (logic.depth() > outside) {
        return logic.no;
      }
      candidates.add(element);
      return logic.yes;
    });
    return areAll.equals(logic.yes) ? Optional.of(candidates) : Optional.empty();
  }

  public static void requireFinite(SetTerm set) {
    if (!set.isFinite()) {
      throw new Untranslatable(mayBeInfinite(set));
    }
  }

  public static String mayBeInfinite(SetTerm set) {
    return "needs a finite set, but a subset of " + set.element() + " may be infinite";
  }

  /**
   * Returns a set as a Z3 value. Set expressions share one Z3 function if they differ only in their free variables. Z3
   * can then deduce that equal variables give equal sets.
   */
  private Expr<?> term(SetTerm set, SetSort sort, String name) {
    requireFinite(set);
    return logic.binding(sort.element, element -> {
      defining++;
      try {
        BoolExpr condition = set.contains().apply(element.value());
        return sort.setIn(condition, element.value()).orElseGet(() -> define(sort, element, condition, name));
      } finally {
        defining--;
      }
    });
  }

  private static List<Expr<?>> arbitrary(List<Expr<?>> terms) {
    return Connectives.applications(terms).stream()
        .filter(part -> part.isConst() && ARBITRARY.matcher(part.getFuncDecl().getName().toString()).find()).toList();
  }

  private Expr<?> define(SetSort sort, Variable element, BoolExpr condition, String name) {
    Set<Expr<?>> arbitrary = new LinkedHashSet<>(element.parts());
    arbitrary.addAll(arbitrary(List.of(condition)));
    Expr<?>[] all = arbitrary.toArray(Expr[]::new);
    Expr<?>[] placeholders = IntStream.range(0, all.length)
        .mapToObj(i -> logic.symbols.constant(Name.of("%" + i), all[i].getSort())).toArray(Expr[]::new);
    Expr<?>[] params = Stream.of(all).skip(element.parts().size()).toArray(Expr[]::new);
    return definitions.computeIfAbsent(new Shape(sort, condition.substitute(all, placeholders)), shape -> {
      FuncDecl<?> symbol = logic.symbols.function(Name.of(name + "!" + ++symbols), List.of(params), sort.sort);
      Expr<?> set = symbol.apply(params);
      return new Definition(symbol, logic.forAll(List.of(params), List.of(set), 1,
          logic.all(element, logic.iff(sort.contains(set, element.value()), condition))));
    }).symbol.apply(params);
  }

  /** Runs a computation whose Z3 terms are temporary, and then discards the set definitions that it added. */
  <T> T scoped(Supplier<T> work) {
    Set<Shape> defined = Set.copyOf(definitions.keySet());
    Set<Extent> remembered = Set.copyOf(intervals.keySet());
    T result = work.get();
    definitions.keySet().retainAll(defined);
    intervals.keySet().retainAll(remembered);
    return result;
  }

  /** Returns the groups of finite-set axioms, in the order in which the solver tries them. */
  public List<Laws> usefulLaws() {
    return sorts.values().stream().anyMatch(SetSort::isCounted) ? List.of(Laws.SUMS, Laws.STEPS, Laws.ALL)
        : sorts.isEmpty() ? List.of() : List.of(Laws.SUMS);
  }

  /** Returns the axioms that define the sets used in the formulas, plus the given group of finite-set axioms. */
  public List<BoolExpr> facts(List<BoolExpr> formulas, Laws laws) {
    return facts(formulas, sort -> sort.laws(laws));
  }

  /**
   * Returns the axioms that define the sets in the formulas, plus a constraint that limits the total number of
   * elements. That constraint makes cardinalities exact.
   */
  public List<BoolExpr> boundedFacts(List<BoolExpr> formulas, int max) {
    return facts(formulas, sort -> List.of(sort.boundedTo(max), sort.extensionality()));
  }

  private List<BoolExpr> facts(List<BoolExpr> formulas, Function<SetSort, List<BoolExpr>> ofSort) {
    List<BoolExpr> facts = new ArrayList<>();
    SetSort numbers = sorts.get(Type.Basic.INTEGER);
    if (numbers != null && numbers.isCounted()) {
      List.copyOf(intervals.values())
          .forEach(interval -> facts
              .add(logic.equal(numbers.size(term(interval, numbers, "set"), true), size(interval, ""))));
    }
    // Iterate by index, because creating the axioms for sets of sets adds further sorts during the loop.
    for (int i = 0; i < sorts.size(); i++) {
      facts.addAll(ofSort.apply(List.copyOf(sorts.values()).get(i)));
    }
    Set<FuncDecl<?>> used = new HashSet<>();
    Stream.concat(formulas.stream(), facts.stream()).forEach(formula -> used.addAll(symbolsIn(formula)));
    // A set's definition refers only to sets defined earlier, so one backward pass finds all needed definitions.
    for (Definition definition : definitions.sequencedValues().reversed()) {
      if (used.contains(definition.symbol)) {
        facts.add(definition.fact);
        used.addAll(symbolsIn(definition.fact));
      }
    }
    return facts;
  }

  private Set<FuncDecl<?>> symbolsIn(BoolExpr formula) {
    return symbolsIn.computeIfAbsent(formula,
        _ -> Connectives.applications(List.of(formula)).stream().map(Expr::getFuncDecl).collect(Collectors.toSet()));
  }
}
