package dev.rollcall.conformance.prove;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A universally quantified clause. Lemmas are totally ordered, the simplest first.
 *
 * @param literals of the prefix of its shape; never changed
 */
record Lemma(Shape shape, BitSet literals) implements Comparable<Lemma> {
  private static final int MOST_LITERALS = 5;
  private static final int MOST_VARIABLES = 5;
  private static final int MOST_ASSIGNMENTS = 300;
  private static final int LONGEST_LINE = 100;
  private static final Comparator<Lemma> ORDER = Comparator.comparing(Lemma::shape, Shape.ORDER)
      .thenComparingInt(Lemma::weight).thenComparing(lemma -> lemma.literals.stream().toArray(), Arrays::compare);

  /** The lemmas with this prefix and at most this many literals. */
  record Shape(int literals, Prefix prefix) {
    static final Comparator<Shape> ORDER = Comparator.comparingInt(Shape::size).thenComparingInt(Shape::literals)
        .thenComparing(shape -> shape.prefix.ranges.stream().mapToInt(set -> set).toArray(), Arrays::compare);

    /** Returns all shapes that are worth trying, in order. */
    static List<Shape> all(Vocabulary vocabulary, List<Sample> reachable) {
      List<Integer> sets = Vocabulary.indices(vocabulary.ranges, range -> true);
      List<Boolean> isPartial = IntStream.range(0, vocabulary.atoms.size())
          .mapToObj(atom -> !reachable.stream().allMatch(state -> state.defines(atom))).toList();
      return IntStream.rangeClosed(0, MOST_VARIABLES).boxed()
          .flatMap(variables -> Vocabulary.product(Collections.nCopies(variables, sets)).stream())
          .filter(ranges -> ranges.equals(ranges.stream().sorted().toList()) && ranges.stream()
              .mapToInt(set -> vocabulary.ranges.get(set).size()).reduce(1, (a, b) -> a * b) <= MOST_ASSIGNMENTS)
          .map(ranges -> new Prefix(ranges, vocabulary.atoms, isPartial::get))
          .flatMap(prefix -> IntStream.rangeClosed(Math.max(1, prefix.ranges.size() - 2), MOST_LITERALS)
              .mapToObj(literals -> new Shape(literals, prefix)))
          .sorted(ORDER).toList();
    }

    /** A literal adds more candidates than a variable does. */
    int size() {
      return 2 * literals + prefix.ranges.size();
    }
  }

  boolean holdsIn(Sample state) {
    return shape.prefix.rows(state).stream().allMatch(literals::intersects);
  }

  /** TLC evaluates from left to right, so the other literals can guard only one that is partial. */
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

  /** Returns its definition in TLA+. Negative literals become the premises of an implication. */
  String definition(String name, Vocabulary vocabulary) {
    List<Integer> ranges = shape.prefix.ranges;
    List<String> variables = vocabulary.variables(ranges);
    String bounds = ranges.stream().distinct().map(set -> Vocabulary.indices(ranges, set::equals).stream()
        .map(variables::get).collect(Collectors.joining(", ")) + " \\in " + vocabulary.ranges.get(set).text())
        .collect(Collectors.joining(", "));
    List<Integer> ordered =
        literals.stream().boxed().sorted(Comparator.comparing(this::isPartial).thenComparing(Prefix::isPositive))
            .toList();
    List<String> premises = new ArrayList<>();
    List<String> conclusions = new ArrayList<>();
    for (int literal : ordered) {
      Prefix.Application application = shape.prefix.application(literal);
      boolean isPremise = !Prefix.isPositive(literal) && literal != ordered.get(ordered.size() - 1);
      (isPremise ? premises : conclusions).add(application.atom().text(isPremise || Prefix.isPositive(literal),
          application.variables().stream().map(variables::get).toList()));
    }
    String head = name + " ==" + (bounds.isEmpty() ? "" : " \\A " + bounds + " :");
    String clause =
        (premises.isEmpty() ? "" : String.join(" /\\ ", premises) + " => ") + String.join(" \\/ ", conclusions);
    return head + (head.length() + clause.length() < LONGEST_LINE ? " " : "\n  ") + clause;
  }
}
