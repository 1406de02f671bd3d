package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Lemma.Shape;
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
 * The lemmas that hold in a growing set of states. They are too many to list, so one is looked for when it is needed: a
 * clause holds in the states if it has a literal in each of their rows, which is a hitting set. Not thread-safe.
 */
final class Candidates {
  private final List<Shape> shapes;
  private final List<Sample> states;
  private final Budget budget;
  private final Map<Prefix, Table> tables = new HashMap<>();

  Candidates(List<Shape> shapes, List<Sample> states, Budget budget) {
    this.shapes = shapes;
    this.states = new ArrayList<>(states);
    this.budget = budget;
  }

  /** Discards the candidates that are false in a state. */
  void requireTrueIn(Sample state) {
    states.add(state);
    tables.values().forEach(table -> table.add(state));
  }

  /** Returns the simplest candidate that is false in a state. */
  Optional<Lemma> excluding(Sample state) {
    return shapes.stream().map(shape -> tables.computeIfAbsent(shape.prefix(), Table::new).excluding(state, shape))
        .flatMap(Optional::stream).findFirst();
  }

  /** The distinct rows of all the states, for one prefix. */
  private final class Table {
    private final Prefix prefix;
    private final List<BitSet> rows = new ArrayList<>();
    private final Set<BitSet> known = new HashSet<>();
    /** For each literal, the indices of the rows in which it is not true. */
    private final List<BitSet> misses;

    Table(Prefix prefix) {
      this.prefix = prefix;
      this.misses = Stream.generate(BitSet::new).limit(2L * prefix.applications.size()).toList();
      states.forEach(this::add);
    }

    void add(Sample state) {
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

    Optional<Lemma> excluding(Sample state, Shape shape) {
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

    /** Finds the ways to add at most so many of the choices to a clause, so that it is true in the open rows too. */
    private void complete(BitSet clause, int most, BitSet choices, BitSet open, Consumer<BitSet> found) {
      budget.check();
      BitSet next = (BitSet) choices.clone();
      next.and(rows.get(open.nextSetBit(0)));
      BitSet others = (BitSet) choices.clone();
      for (int literal = next.nextSetBit(0); literal >= 0; literal = next.nextSetBit(literal + 1)) {
        clause.set(literal);
        others.clear(literal);
        if (!open.intersects(misses.get(literal))) {
          found.accept(clause);
        } else if (most > 1) {
          BitSet stillOpen = (BitSet) open.clone();
          stillOpen.and(misses.get(literal));
          complete(clause, most - 1, others, stillOpen, found);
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
