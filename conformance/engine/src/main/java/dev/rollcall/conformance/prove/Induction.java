package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.BoolSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Model;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Element;
import dev.rollcall.conformance.prove.Vocabulary.Range;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds counterexamples to the induction of some goals together with lemmas. Constant sets have few elements here, so
 * Z3 answers quickly and its models can be read as samples. Not thread-safe.
 */
final class Induction implements AutoCloseable {
  /** In Z3's own unit. */
  private static final int MOST_WORK = 20_000_000;

  private final Encoding encoding;
  private final Logic logic;
  private final Vocabulary vocabulary;
  /** For each range, the values that may be its elements, each with the condition under which it is. */
  private final List<List<Element>> elements;
  private final List<Integer> sizes;
  private final State before;
  private final List<Check> checks;

  /**
   * A step from a state that satisfies the invariants.
   *
   * @param before empty if the other state is an initial one
   */
  record Counterexample(Optional<Sample> before, Sample after, boolean breaksGoal) {
    boolean refutes(Collection<Lemma> lemmas) {
      return (breaksGoal || !holdIn(after, lemmas)) && before.map(state -> holdIn(state, lemmas)).orElse(true);
    }

    private static boolean holdIn(Sample state, Collection<Lemma> lemmas) {
      return lemmas.stream().allMatch(lemma -> lemma.holdsIn(state));
    }
  }

  /** An initial condition or a step, with what Z3 has proved about it. */
  private record Check(Solver solver, boolean isInitial, State after, BoolExpr goals, List<Implication> proved) {}

  private record Implication(List<BoolExpr> premises, Set<BoolExpr> conclusions) {}

  /**
   * @param encoding is closed with this
   * @param size the most elements of a range that the encoding does not bound, as a set of numbers
   */
  Induction(Encoding encoding, Vocabulary vocabulary, Predicate<Goal> isOpen, int size) {
    this.encoding = encoding;
    this.logic = encoding.logic;
    this.vocabulary = vocabulary;
    List<BoolExpr> bounds = new ArrayList<>();
    this.elements = vocabulary.ranges.stream().map(range -> elements(range, size, bounds)).toList();
    this.sizes = elements.stream().map(List::size).toList();
    this.before = new State(encoding.before);
    this.checks = encoding.initialAndSteps().stream().map(step -> {
      State after = new State(step.values());
      BoolExpr goals = logic.and(encoding.questions(step, isOpen).stream()
          .filter(question -> question.unknown().isEmpty()).map(Question::formula));
      Solver solver = solver();
      solver.add(Stream.concat(encoding.known(step).stream(), bounds.stream()).toArray(BoolExpr[]::new));
      return new Check(solver, encoding.isInitial(step), after, goals, new ArrayList<>());
    }).collect(Collectors.toCollection(ArrayList::new));
  }

  private List<Element> elements(Range range, int size, List<BoolExpr> bounds) {
    Container set = logic.sets.container(encoding.translator.value(range.set(), null, null));
    return logic.elements(set.element())
        .map(all -> all.stream().map(value -> new Element(value, set.contains().apply(value))).toList())
        .orElseGet(() -> {
          // The set may have a fixed size, so the greater bounds leave room for that of the configuration.
          List<Element> few = Stream.generate(() -> set.some().apply("element"))
              .limit(size < LemmaSearch.FIRST_SIZE ? size : Math.max(size, range.size())).toList();
          bounds.add(set.each().apply(value -> logic
              .or(few.stream().map(element -> logic.and(element.condition(), logic.equal(element.value(), value))))));
          return few;
        });
  }

  /** Returns the strings and model values that its formulas mention, which a finite universe must have. */
  Map<String, List<String>> words() {
    return logic.words();
  }

  /** Returns a counterexample, if Z3 finds one. */
  Optional<Counterexample> counterexample(Collection<Lemma> lemmas, Budget budget) {
    for (Check check : checks) {
      budget.check();
      Optional<Counterexample> found = counterexample(check, lemmas);
      if (found.isPresent()) {
        // It is likely to have the next one too. Initial states stay first, because they refute lemmas outright.
        Collections.rotate(checks.subList(0, checks.indexOf(check) + 1), 1);
        checks.sort(Comparator.comparing(other -> !other.isInitial));
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Counterexample> counterexample(Check check, Collection<Lemma> lemmas) {
    List<BoolExpr> assumed = check.isInitial ? List.of() : lemmas.stream().map(before::satisfies).toList();
    Set<BoolExpr> known = new HashSet<>(assumed);
    Set<BoolExpr> wanted = new LinkedHashSet<>(List.of(check.goals));
    lemmas.forEach(lemma -> wanted.add(check.after.satisfies(lemma)));
    wanted.removeIf(formula -> formula.equals(logic.yes) || known.contains(formula));
    check.proved.stream().filter(fact -> known.containsAll(fact.premises))
        .forEach(fact -> wanted.removeAll(fact.conclusions));
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    check.solver.push();
    try {
      check.solver.add(new BoolExpr[] {logic.not(logic.and(wanted.stream()))});
      Status status = check.solver.check(assumed.toArray(BoolExpr[]::new));
      if (status != Status.SATISFIABLE) {
        // If Z3 gives up, the final proof decides.
        check.proved
            .add(new Implication(status == Status.UNKNOWN ? assumed : List.of(check.solver.getUnsatCore()), wanted));
        return Optional.empty();
      }
      Model model = check.solver.getModel();
      return Optional.of(new Counterexample(check.isInitial ? Optional.empty() : Optional.of(before.in(model)),
          check.after.in(model), !isTrue(check.goals, model)));
    } finally {
      check.solver.pop();
    }
  }

  private boolean isTrue(BoolExpr formula, Model model) {
    Expr<BoolSort> value = model.eval(formula, true);
    // A model leaves quantifiers over numbers as they are.
    return value.isTrue()
        || (!value.isFalse() && Solvers.checkOnce(solver(), List.of((BoolExpr) value)) == Status.SATISFIABLE);
  }

  private Solver solver() {
    return Solvers.simple(encoding.z3, MOST_WORK, encoding.z3.mkParams());
  }

  @Override
  public void close() {
    encoding.close();
  }

  private List<Element> chosen(List<Integer> ranges, List<Integer> assignment) {
    return IntStream.range(0, ranges.size()).mapToObj(i -> elements.get(ranges.get(i)).get(assignment.get(i))).toList();
  }

  /** The formulas of the atoms in a state, arranged like the tables of a sample. */
  private final class State {
    private final List<List<BoolExpr>> tables;
    private final Map<Lemma, BoolExpr> lemmas = new HashMap<>();

    State(Map<Symbol, Term> values) {
      this.tables =
          vocabulary.atoms.stream().map(atom -> Prefix.assignments(atom.ranges(), sizes).stream().map(args -> {
            Scope scope = null;
            for (int i = 0; i < args.size(); i++) {
              scope = Scope.with(scope, atom.params().get(i), chosen(atom.ranges(), args).get(i).value());
            }
            return encoding.translator.truth(atom.formula(), scope, new Moment(values, null));
          }).toList()).toList();
      encoding.translator.takeUnknown();
    }

    BoolExpr satisfies(Lemma lemma) {
      Prefix prefix = lemma.shape().prefix();
      return lemmas.computeIfAbsent(lemma, key -> logic.and(Prefix.assignments(prefix.ranges, sizes).stream()
          .map(assignment -> logic.or(Stream.concat(
              chosen(prefix.ranges, assignment).stream().map(element -> logic.not(element.condition())),
              lemma.literals().stream().mapToObj(literal -> {
                BoolExpr atom = prefix.application(literal).in(tables, sizes, assignment);
                return Prefix.isPositive(literal) ? atom : logic.not(atom);
              }))))));
    }

    Sample in(Model model) {
      Predicate<BoolExpr> isTrue = formula -> isTrue(formula, model);
      List<List<Integer>> members =
          elements.stream().map(all -> Vocabulary.indices(all, element -> isTrue.test(element.condition()))).toList();
      return new Sample(members.stream().map(List::size).toList(), IntStream.range(0, tables.size()).mapToObj(i -> {
        List<Integer> ranges = vocabulary.atoms.get(i).ranges();
        return Vocabulary.product(ranges.stream().map(members::get).toList()).stream()
            .map(args -> Optional.of(isTrue.test(tables.get(i).get(Prefix.position(ranges, sizes, args::get)))))
            .toList();
      }).toList());
    }
  }
}
