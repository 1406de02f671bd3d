package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.infer.InductionCheck.Counterexample;
import dev.rollcall.conformance.prove.infer.Lemma.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Searches for the simplest lemmas that make an induction succeed. This is a lazy form of Houdini (Flanagan and Leino,
 * 2001): a candidate is passed to Z3 only once it is needed to exclude a counterexample. Not thread-safe.
 *
 * <p>Sets of lemmas are ordered by their most complex lemma, then by the next most complex one, and so on. The result
 * is the first sufficient set in this order. It is therefore minimal, and does not depend on which counterexamples Z3
 * happens to return.
 */
final class LemmaSearch implements AutoCloseable {
  /** The initial size of constant sets. Lemmas that hold for this size usually hold for any size. */
  static final int FIRST_SIZE = 3;

  private final IntFunction<InductionCheck> inductionOfSize;
  private final List<Shape> shapes;
  private final List<StateSample> reachable;
  private final SearchBudget budget;
  /** One induction check per size of the constant sets. Small sizes come first: they yield counterexamples faster. */
  private final List<InductionCheck> inductions = new ArrayList<>();
  /** The counterexamples found so far. Most also refute later attempts, which saves calls to Z3. */
  private final List<Counterexample> counterexamples = new ArrayList<>();

  LemmaSearch(IntFunction<InductionCheck> inductionOfSize, List<Shape> shapes, List<StateSample> reachable,
      SearchBudget budget) {
    this.inductionOfSize = inductionOfSize;
    this.shapes = shapes;
    this.reachable = reachable;
    this.budget = budget;
  }

  /** Returns the simplest lemmas that complete the proof, if any. Considers constant sets up to the given size. */
  Optional<SortedSet<Lemma>> run(int elements) {
    while (inductions.size() < elements) {
      budget.report("translating for sets of size " + (inductions.size() + 1));
      inductions.add(inductionOfSize.apply(inductions.size() + 1));
    }
    int greatest = shapes.getLast().size();
    for (int size : shapes.stream().map(Shape::size).distinct().toList()) {
      budget.report("trying lemmas up to size " + size + " of " + greatest);
      Optional<SortedSet<Lemma>> found =
          sufficient(Set.of(), shapes.stream().filter(shape -> shape.size() <= size).toList(), lemma -> true);
      if (found.isPresent()) {
        return found.map(this::simplest);
      }
    }
    return Optional.empty();
  }

  /**
   * Tries to drop each lemma or replace it with simpler ones, starting with the most complex. Stops when all remaining
   * lemmas are needed or time runs out.
   */
  private SortedSet<Lemma> simplest(SortedSet<Lemma> first) {
    SortedSet<Lemma> lemmas = first;
    SortedSet<Lemma> needed = new TreeSet<>();
    try {
      while (needed.size() < lemmas.size()) {
        budget.report("simplifying the lemmas, now " + lemmas.size());
        Lemma worst = (needed.isEmpty() ? lemmas : lemmas.headSet(needed.first())).last();
        Optional<SortedSet<Lemma>> simpler = sufficient(needed, shapes.subList(0, shapes.indexOf(worst.shape()) + 1),
            lemma -> lemma.compareTo(worst) < 0);
        if (simpler.isPresent()) {
          lemmas = simpler.get();
        } else {
          needed.add(worst);
        }
      }
      return lemmas;
    } catch (SearchBudget.Spent e) {
      return lemmas;
    }
  }

  /** Adds allowed candidates to the given lemmas until the induction succeeds. Returns empty if it never succeeds. */
  private Optional<SortedSet<Lemma>> sufficient(Set<Lemma> given, List<Shape> allowed, Predicate<Lemma> isAllowed) {
    LemmaCandidates candidates = new LemmaCandidates(allowed, reachable, budget);
    SortedSet<Lemma> lemmas = new TreeSet<>(given);
    for (Optional<Counterexample> next = counterexample(lemmas); next.isPresent(); next = counterexample(lemmas)) {
      Counterexample step = next.get();
      Optional<Lemma> excluding = step.before().flatMap(candidates::excluding).filter(isAllowed);
      if (excluding.isPresent()) {
        lemmas.add(excluding.get());
      } else {
        // No candidate lemma excludes the state before this step, so inductive lemmas must also hold after the step.
        // Discard the lemmas that are false there.
        candidates.requireTrueIn(step.after());
        lemmas.removeIf(lemma -> !lemma.holdsIn(step.after()));
        if (step.breaksGoal() || !lemmas.containsAll(given)) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(lemmas);
  }

  private Optional<Counterexample> counterexample(Set<Lemma> lemmas) {
    budget.check();
    return counterexamples.stream().filter(known -> known.refutes(lemmas)).findFirst().or(() -> {
      Optional<Counterexample> found =
          inductions.stream().flatMap(induction -> induction.counterexample(lemmas, budget).stream()).findFirst();
      found.ifPresent(counterexamples::add);
      return found;
    });
  }

  @Override
  public void close() {
    inductions.forEach(InductionCheck::close);
  }
}
