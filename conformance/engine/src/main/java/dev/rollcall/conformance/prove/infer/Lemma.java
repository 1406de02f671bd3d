package dev.rollcall.conformance.prove.infer;

import dev.rollcall.conformance.prove.search.Cartesian;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A candidate invariant: a universally quantified clause. Lemmas are totally ordered, the simplest first.
 *
 * @param literals the indices of the clause's literals in its {@link Prefix}; never modified
 */
record Lemma(Shape shape, BitSet literals) implements Comparable<Lemma> {
  private static final int MAX_LITERALS = 5;
  private static final int MAX_VARIABLES = 5;
  private static final int MAX_ASSIGNMENTS = 300;
  private static final int MAX_LINE_LENGTH = 100;
  private static final Comparator<Lemma> ORDER = Comparator.comparing(Lemma::shape, Shape.ORDER)
      .thenComparingInt(Lemma::weight).thenComparing(lemma -> lemma.literals.stream().toArray(), Arrays::compare);

  /** A template for candidate lemmas: a quantifier prefix, and the maximum number of literals in the clause. */
  record Shape(int literals, Prefix prefix) {
    static final Comparator<Shape> ORDER = Comparator.comparingInt(Shape::size).thenComparingInt(Shape::literals)
        .thenComparing(shape -> shape.prefix.ranges.stream().mapToInt(set -> set).toArray(), Arrays::compare);

    /**
     * Returns all lemma templates (quantifier prefix and clause length) within the search limits, the simplest first.
     */
    static List<Shape> all(LemmaVocabulary vocabulary, List<StateSample> reachable) {
      List<Integer> sets = LemmaVocabulary.indices(vocabulary.ranges, range -> true);
      List<Boolean> isPartial = IntStream.range(0, vocabulary.atoms.size())
          .mapToObj(atom -> !reachable.stream().allMatch(state -> state.defines(atom))).toList();
      return IntStream.rangeClosed(0, MAX_VARIABLES).boxed()
          .flatMap(variables -> Cartesian.product(Collections.nCopies(variables, sets)).stream())
          .filter(ranges -> ranges.equals(ranges.stream().sorted().toList()) && ranges.stream()
              .mapToInt(set -> vocabulary.ranges.get(set).size()).reduce(1, (a, b) -> a * b) <= MAX_ASSIGNMENTS)
          .map(ranges -> new Prefix(ranges, vocabulary.atoms, isPartial::get))
          .flatMap(prefix -> IntStream.rangeClosed(Math.max(1, prefix.ranges.size() - 2), MAX_LITERALS)
              .mapToObj(literals -> new Shape(literals, prefix)))
          .sorted(ORDER).toList();
    }

    /**
     * Returns the complexity of this lemma template. Literals weigh twice as much as quantified variables, because an
     * extra literal yields more candidate lemmas.
     */
    int size() {
      return 2 * literals + prefix.ranges.size();
    }
  }

  boolean holdsIn(StateSample state) {
    return shape.prefix.rows(state).stream().allMatch(literals::intersects);
  }

  /**
   * Returns whether TLC can evaluate the lemma. At most one literal may be undefined in some states. That literal is
   * placed last, so that the others guard it.
   */
  boolean isEvaluable() {
    return literals.stream().filter(this::isPartial).count() <= 1;
  }

  private boolean isPartial(int literal) {
    return shape.prefix.application(literal).isPartial();
  }

  private int weight() {
    return literals.stream().map(literal -> shape.prefix.application(literal).atom().weight()).sum();
  }

  @Override
  public int compareTo(Lemma other) {
    return ORDER.compare(this, other);
  }

  /** Returns the lemma's definition in TLA+. Negative literals become the premises of an implication. */
  String definition(String name, LemmaVocabulary vocabulary) {
    List<Integer> ranges = shape.prefix.ranges;
    List<String> variables = vocabulary.variables(ranges);
    String bounds = ranges.stream().distinct().map(set -> LemmaVocabulary.indices(ranges, set::equals).stream()
        .map(variables::get).collect(Collectors.joining(", ")) + " \\in " + vocabulary.ranges.get(set).text())
        .collect(Collectors.joining(", "));
    List<Integer> ordered =
        literals.stream().boxed().sorted(Comparator.comparing(this::isPartial).thenComparing(Prefix::isPositive))
            .toList();
    List<String> premises = new ArrayList<>();
    List<String> conclusions = new ArrayList<>();
    for (int literal : ordered) {
      Prefix.Application application = shape.prefix.application(literal);
      boolean isPremise = !Prefix.isPositive(literal) && literal != ordered.getLast();
      (isPremise ? premises : conclusions).add(application.atom().text(isPremise || Prefix.isPositive(literal),
          application.variables().stream().map(variables::get).toList()));
    }
    String head = name + " ==" + (bounds.isEmpty() ? "" : " \\A " + bounds + " :");
    String clause =
        (premises.isEmpty() ? "" : String.join(" /\\ ", premises) + " => ") + String.join(" \\/ ", conclusions);
    return head + (head.length() + clause.length() < MAX_LINE_LENGTH ? " " : "\n  ") + clause;
  }
}
