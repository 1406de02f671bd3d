package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.Logic.Variable;
import dev.rollcall.conformance.prove.SetSort.Laws;
import dev.rollcall.conformance.prove.Symbols.Name;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Extent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finite sets as values of Z3, for counting them, for quantifying over them, and as elements of other sets. Not
 * thread-safe.
 *
 * <p>In general a set is a term of a sort that stands for all finite sets of its element type, and {@link #facts} say
 * which elements it has. Where the type has few values, a set is one truth value for each, and no facts are needed.
 */
final class Subsets {
  /** Of more values there are too many subsets to list. */
  private static final int MOST_LISTED = 8;
  /** Bound variables, and what {@link Logic#any} returns. */
  private static final Pattern ARBITRARY = Pattern.compile("#\\d");

  private final Logic logic;
  private final Map<Type, SetSort> sorts = new LinkedHashMap<>();
  private final Map<Shape, Definition> definitions = new LinkedHashMap<>();
  /** A majority of {@code 1 .. N} is compared with N, so the size of such a set matters even if nothing counts it. */
  private final Map<Extent, Container> intervals = new LinkedHashMap<>();
  private final Map<BoolExpr, Set<FuncDecl<?>>> symbolsIn = new HashMap<>();
  private int symbols;
  private int uses;
  /** How many sets are being defined. A size within the condition of a set is not compared with others. */
  private int defining;

  /** The condition for the elements of a set, with placeholders for the element and for all that is arbitrary. */
  private record Shape(SetSort sort, Expr<?> condition) {}

  private record Definition(FuncDecl<?> symbol, BoolExpr fact) {}

  Subsets(Logic logic) {
    this.logic = logic;
  }

  /** Returns a number that grows whenever a set is counted or used as a value. */
  int uses() {
    return uses;
  }

  private SetSort sort(Type element) {
    // A word has the type of the sort in which it ends up.
    return sorts.computeIfAbsent(logic.typeOf(logic.sample(element)).general(),
        type -> new SetSort(logic, type, "set" + sorts.size()));
  }

  private Optional<List<Term>> few(Type element) {
    uses++;
    return logic.elements(element).filter(all -> all.size() <= MOST_LISTED);
  }

  /** Returns the set for which the variable of a quantifier stands. */
  Container variable(Name name, Type element) {
    return few(element).map(all -> logic.sets.among(element, all, IntStream.range(0, all.size())
        .mapToObj(i -> (BoolExpr) logic.symbol(name.part(i), logic.z3.mkBoolSort(), List.of())).toList()))
        .orElseGet(() -> {
          SetSort sort = logic.outsideQuantifier(() -> sort(element));
          Expr<?> set = logic.symbol(name, sort.sort, List.of());
          return logic.set(element, true, value -> sort.contains(set, value));
        });
  }

  /** Returns what stands for a set among the arguments of a function. */
  List<Expr<?>> arguments(Container set, Type element) {
    return few(element).map(all -> all.stream().<Expr<?>>map(set.contains()).toList())
        .orElseGet(() -> List.of(sort(element).asArgument(term(set, sort(element), "set"))));
  }

  void remember(Container interval) {
    if (logic.depth() == 0 && interval.extent() instanceof Extent.Interval ends
        && arbitrary(List.of(ends.first(), ends.last())).isEmpty()) {
      intervals.putIfAbsent(interval.extent(), interval);
    }
  }

  /** @param name for a symbol, unless the size is known exactly */
  Expr<IntSort> size(Container set, String name) {
    uses++;
    if (set.extent() instanceof Extent.Interval interval) {
      return logic.atLeastZero(logic.z3.mkAdd(logic.z3.mkSub(interval.last(), interval.first()), logic.z3.mkInt(1)));
    }
    return listed(set).map(candidates -> logic.count(candidates, set.contains())).orElseGet(() -> {
      SetSort sort = sort(set.element());
      return SmallCount.of(logic, set, () -> sort.size(term(set, sort, name), defining == 0));
    });
  }

  /** Returns values among which all elements are, if the set goes through them without a quantifier. */
  private Optional<List<Term>> listed(Container set) {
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

  static void requireFinite(Container set) {
    if (!set.isFinite()) {
      throw new Untranslatable(mayBeInfinite(set));
    }
  }

  static String mayBeInfinite(Container set) {
    return "needs a finite set, but a subset of " + set.element() + " may be infinite";
  }

  /** Sets that differ only in arbitrary values share a function symbol, so Z3 sees when they are equal. */
  private Expr<?> term(Container set, SetSort sort, String name) {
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
          logic.all(element, logic.same(sort.contains(set, element.value()), condition))));
    }).symbol.apply(params);
  }

  /** Does work whose terms are dropped afterwards, and forgets the sets that it defines. */
  <T> T trial(Supplier<T> work) {
    Set<Shape> defined = Set.copyOf(definitions.keySet());
    Set<Extent> remembered = Set.copyOf(intervals.keySet());
    T result = work.get();
    definitions.keySet().retainAll(defined);
    intervals.keySet().retainAll(remembered);
    return result;
  }

  /** Returns the laws that are worth trying, in order. */
  List<Laws> usefulLaws() {
    return sorts.values().stream().anyMatch(SetSort::isCounted) ? List.of(Laws.SUMS, Laws.STEPS, Laws.ALL)
        : sorts.isEmpty() ? List.of() : List.of(Laws.SUMS);
  }

  /** Returns which elements the sets in the formulas have, and these laws of finite sets. */
  List<BoolExpr> facts(List<BoolExpr> formulas, Laws laws) {
    return facts(formulas, sort -> sort.laws(laws));
  }

  /** The same if all sets together have at most so many elements. A counterexample with these has true sizes. */
  List<BoolExpr> fewElements(List<BoolExpr> formulas, int most) {
    return facts(formulas, sort -> List.of(sort.fewElements(most), sort.extensionality()));
  }

  private List<BoolExpr> facts(List<BoolExpr> formulas, Function<SetSort, List<BoolExpr>> ofSort) {
    List<BoolExpr> facts = new ArrayList<>();
    SetSort numbers = sorts.get(Type.Basic.INTEGER);
    if (numbers != null && numbers.isCounted()) {
      List.copyOf(intervals.values())
          .forEach(interval -> facts
              .add(logic.equal(numbers.size(term(interval, numbers, "set"), true), size(interval, ""))));
    }
    // The laws of sets of sets bring up further sorts and sets.
    for (int i = 0; i < sorts.size(); i++) {
      facts.addAll(ofSort.apply(List.copyOf(sorts.values()).get(i)));
    }
    Set<FuncDecl<?>> used = new HashSet<>();
    Stream.concat(formulas.stream(), facts.stream()).forEach(formula -> used.addAll(symbolsIn(formula)));
    // A set is defined after those that occur in its condition.
    List<Definition> all = new ArrayList<>(definitions.values());
    Collections.reverse(all);
    for (Definition definition : all) {
      if (used.contains(definition.symbol)) {
        facts.add(definition.fact);
        used.addAll(symbolsIn(definition.fact));
      }
    }
    return facts;
  }

  private Set<FuncDecl<?>> symbolsIn(BoolExpr formula) {
    return symbolsIn.computeIfAbsent(formula,
        any -> Connectives.applications(List.of(formula)).stream().map(Expr::getFuncDecl).collect(Collectors.toSet()));
  }
}
