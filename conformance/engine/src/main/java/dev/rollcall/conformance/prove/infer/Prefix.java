package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.infer.LemmaVocabulary.Atom;
import dev.rollcall.conformance.prove.search.Cartesian;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The quantifiers of a lemma, such as {@code \A p, q \in Processes, n \in Nodes}, and the literals over their
 * variables. A <i>row</i> is the set of literals that are true for one assignment to the variables. Not thread-safe.
 */
final class Prefix {
  /** For each quantified variable, the index of the set that it ranges over. */
  final List<Integer> ranges;
  /**
   * The atomic formulas over the quantified variables. Formula i has the literal index {@code 2 * i}, and its negation
   * has {@code 2 * i + 1}.
   */
  final List<Application> applications = new ArrayList<>();
  private final IdentityHashMap<StateSample, List<BitSet>> rows = new IdentityHashMap<>();
  private final Map<BitSet, BitSet> interned = new HashMap<>();

  /**
   * An atomic formula with some of the lemma's quantified variables as its arguments.
   *
   * @param index the formula's index in the list of all atomic formulas
   * @param isPartial whether TLC fails to evaluate the formula in some reachable state
   */
  record Application(Atom atom, int index, List<Integer> variables, boolean isPartial) {
    /** Looks up this atom in a state's truth tables, for an assignment to the quantified variables. */
    <T> T in(List<List<T>> tables, List<Integer> sizes, List<Integer> assignment) {
      return tables.get(index).get(position(atom.ranges(), sizes, i -> assignment.get(variables.get(i))));
    }
  }

  Prefix(List<Integer> ranges, List<Atom> atoms, IntPredicate isPartial) {
    this.ranges = ranges;
    for (int i = 0; i < atoms.size(); i++) {
      for (List<Integer> variables : Cartesian
          .product(atoms.get(i).ranges().stream().map(set -> LemmaVocabulary.indices(ranges, set::equals)).toList())) {
        applications.add(new Application(atoms.get(i), i, variables, isPartial.test(i)));
      }
    }
  }

  static boolean isPositive(int literal) {
    return literal % 2 == 0;
  }

  Application application(int literal) {
    return applications.get(literal / 2);
  }

  /** Returns all ways to choose one element from each of some ranges, in lexicographic order. */
  static List<List<Integer>> assignments(List<Integer> ranges, List<Integer> sizes) {
    return Cartesian.product(ranges.stream().map(set -> IntStream.range(0, sizes.get(set)).boxed().toList()).toList());
  }

  /** Returns the index of an assignment in {@link #assignments}. */
  static int position(List<Integer> ranges, List<Integer> sizes, IntUnaryOperator assignment) {
    int position = 0;
    for (int i = 0; i < ranges.size(); i++) {
      position = position * sizes.get(ranges.get(i)) + assignment.applyAsInt(i);
    }
    return position;
  }

  /** Returns the distinct sets of literals that are true in a state, over all assignments to the variables. */
  List<BitSet> rows(StateSample state) {
    return rows.computeIfAbsent(state, key -> assignments(ranges, state.sizes()).stream().map(assignment -> {
      BitSet row = new BitSet();
      for (int i = 0; i < applications.size(); i++) {
        Optional<Boolean> truth = applications.get(i).in(state.tables(), state.sizes(), assignment);
        row.set(2 * i + (truth.orElse(false) ? 0 : 1), truth.isPresent());
      }
      return interned.computeIfAbsent(row, first -> first);
    }).distinct().toList());
  }
}
