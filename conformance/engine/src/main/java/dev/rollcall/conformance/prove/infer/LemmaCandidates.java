package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.infer.Lemma.Shape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The candidate lemmas that hold in all states seen so far. There are too many to list, so they are computed on demand
 * as hitting sets: a clause holds if every truth-table row contains one of its literals (see {@link Prefix}). Not
 * thread-safe.
 */
final class LemmaCandidates {
  private final List<Shape> shapes;
  private final List<StateSample> states;
  private final SearchBudget budget;
  private final Map<Prefix, RowIndex> tables = new HashMap<>();

  LemmaCandidates(List<Shape> shapes, List<StateSample> states, SearchBudget budget) {
    this.shapes = shapes;
    this.states = new ArrayList<>(states);
    this.budget = budget;
  }

  /** Discards the candidate lemmas that are false in the given state. */
  void requireTrueIn(StateSample state) {
    states.add(state);
    tables.values().forEach(table -> table.add(state));
  }

  /** Returns the simplest candidate lemma that is false in the given state. */
  Optional<Lemma> excluding(StateSample state) {
    return shapes.stream().map(shape -> tables.computeIfAbsent(shape.prefix(), RowIndex::new).excluding(state, shape))
        .flatMap(Optional::stream).findFirst();
  }

  /**
   * The truth table for one quantifier prefix. Each combination of a state and values of the quantified variables
   * yields a row: the set of true literals. Duplicate rows are omitted.
   */
  private final class RowIndex {
    private final Prefix prefix;
    private final List<BitSet> rows = new ArrayList<>();
    private final Set<BitSet> known = new HashSet<>();
    /** For each literal, the indices of the truth-table rows in which the literal is not true. */
    private final List<BitSet> misses;

    RowIndex(Prefix prefix) {
      this.prefix = prefix;
      this.misses = Stream.generate(BitSet::new).limit(2L * prefix.applications.size()).toList();
      states.forEach(this::add);
    }

    void add(StateSample state) {
      budget.check();
      for (BitSet row : prefix.rows(state)) {
        if (known.add(row)) {
          for (int literal = row.nextClearBit(0); literal < misses.size(); literal = row.nextClearBit(literal + 1)) {
            misses.get(literal).set(rows.size());
          }
          rows.add(row);
        }
      }
    }

    Optional<Lemma> excluding(StateSample state, Shape shape) {
      List<Lemma> found = new ArrayList<>();
      for (BitSet row : prefix.rows(state)) {
        if (!known.contains(row)) {
          BitSet choices = upTo(misses.size());
          choices.andNot(row);
          complete(new BitSet(), shape.literals(), choices, upTo(rows.size()),
              literals -> found.add(new Lemma(shape, (BitSet) literals.clone())));
        }
      }
      return found.stream().filter(Lemma::isEvaluable).min(Comparator.naturalOrder());
    }

    /** Finds every way to make a clause true in all truth-table rows by adding at most {@code max} literals. */
    private void complete(BitSet clause, int max, BitSet choices, BitSet open, Consumer<BitSet> found) {
      budget.check();
      BitSet next = (BitSet) choices.clone();
      next.and(rows.get(open.nextSetBit(0)));
      BitSet others = (BitSet) choices.clone();
      for (int literal = next.nextSetBit(0); literal >= 0; literal = next.nextSetBit(literal + 1)) {
        clause.set(literal);
        others.clear(literal);
        if (!open.intersects(misses.get(literal))) {
          found.accept(clause);
        } else if (max > 1) {
          BitSet stillOpen = (BitSet) open.clone();
          stillOpen.and(misses.get(literal));
          complete(clause, max - 1, others, stillOpen, found);
        }
        clause.clear(literal);
      }
    }
  }

  private static BitSet upTo(int size) {
    BitSet all = new BitSet();
    all.set(0, size);
    return all;
  }
}
