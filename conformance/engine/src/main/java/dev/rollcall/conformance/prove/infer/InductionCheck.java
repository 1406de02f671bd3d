package dev.rollcall.conformance.prove.infer;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Model;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.infer.LemmaVocabulary.Range;
import dev.rollcall.conformance.prove.search.Cartesian;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.Element;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.Encoding.Obligation;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.prove.translate.Scope;
import dev.rollcall.conformance.prove.translate.Valuation;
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
 * Checks whether the goals are inductive together with a set of lemmas. The constant sets are bounded, so Z3 answers
 * quickly and its counterexamples can be read as sampled states. Not thread-safe.
 */
final class InductionCheck implements AutoCloseable {
  /** Z3's resource limit (rlimit) for one check. */
  private static final int MAX_WORK = 20_000_000;

  private final Encoding encoding;
  private final Logic logic;
  private final LemmaVocabulary vocabulary;
  /** The possible elements of each quantifier range, each with its membership condition. */
  private final List<List<Element>> elements;
  private final List<Integer> sizes;
  private final State before;
  private final List<Check> checks;

  /** A step from a state that satisfies the invariants. For an initial state, {@code before} is empty. */
  record Counterexample(Optional<StateSample> before, StateSample after, boolean breaksGoal) {
    boolean refutes(Collection<Lemma> lemmas) {
      return (breaksGoal || !holdIn(after, lemmas)) && before.map(state -> holdIn(state, lemmas)).orElse(true);
    }

    private static boolean holdIn(StateSample state, Collection<Lemma> lemmas) {
      return lemmas.stream().allMatch(lemma -> lemma.holdsIn(state));
    }
  }

  /** The solver for one initial predicate or step, and the implications that it has already proved. */
  private record Check(Solver solver, boolean isInitial, State after, BoolExpr goals, List<Implication> proved) {}

  private record Implication(List<BoolExpr> premises, Set<BoolExpr> conclusions) {}

  /**
   * @param encoding the spec's Z3 encoding, which is closed together with this check
   * @param size the maximum size of a quantified set that the encoding does not bound, such as a set of integers
   */
  InductionCheck(Encoding encoding, LemmaVocabulary vocabulary, Predicate<ProofGoal> isOpen, int size) {
    this.encoding = encoding;
    this.logic = encoding.logic;
    this.vocabulary = vocabulary;
    List<BoolExpr> bounds = new ArrayList<>();
    this.elements = vocabulary.ranges.stream().map(range -> elements(range, size, bounds)).toList();
    this.sizes = elements.stream().map(List::size).toList();
    this.before = new State(encoding.before);
    this.checks = encoding.initialAndSteps().stream().map(step -> {
      State after = new State(step.values());
      BoolExpr goals = logic.and(encoding.obligations(step, isOpen).stream()
          .filter(obligation -> obligation.unknown().isEmpty()).map(Obligation::formula));
      Solver solver = solver();
      solver.add(Stream.concat(encoding.premises(step).stream(), bounds.stream()).toArray(BoolExpr[]::new));
      return new Check(solver, step.isInitial(), after, goals, new ArrayList<>());
    }).collect(Collectors.toCollection(ArrayList::new));
  }

  private List<Element> elements(Range range, int size, List<BoolExpr> bounds) {
    SetTerm set = logic.sets.asSet(encoding.translator.value(range.set(), null, null));
    return logic.elements(set.element())
        .map(all -> all.stream().map(value -> new Element(value, set.contains().apply(value))).toList())
        .orElseGet(() -> {
          // Allow at least the configured number of elements, because an ASSUME may require that many. The checks for
          // the smallest set sizes keep their lower limit.
          List<Element> few = Stream.generate(() -> set.some().apply("element"))
              .limit(size < LemmaSearch.FIRST_SIZE ? size : Math.max(size, range.size())).toList();
          bounds.add(set.each().apply(value -> logic
              .or(few.stream().map(element -> logic.and(element.condition(), logic.equal(element.value(), value))))));
          return few;
        });
  }

  /** Returns the strings and model values in the formulas, which a finite universe must include. */
  Map<String, List<String>> literals() {
    return logic.literals();
  }

  Optional<Counterexample> counterexample(Collection<Lemma> lemmas, SearchBudget budget) {
    for (Check check : checks) {
      budget.check();
      Optional<Counterexample> found = counterexample(check, lemmas);
      if (found.isPresent()) {
        // A check that failed is likely to fail again, so it moves to the front. The checks of initial states stay
        // first, because a lemma that is false initially can be discarded at once.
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
      Solvers.add(check.solver, logic.not(logic.and(wanted.stream())));
      Status status = check.solver.check(assumed.toArray(BoolExpr[]::new));
      if (status != Status.SATISFIABLE) {
        // If Z3 returns unknown, treat the induction step as proved. This is safe, as the final proof checks it again.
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
    return Solvers.evaluate(model, formula, this::solver) == Status.SATISFIABLE;
  }

  private Solver solver() {
    return Solvers.simple(encoding.z3, MAX_WORK, encoding.z3.mkParams());
  }

  @Override
  public void close() {
    encoding.close();
  }

  private List<Element> chosen(List<Integer> ranges, List<Integer> assignment) {
    return IntStream.range(0, ranges.size()).mapToObj(i -> elements.get(ranges.get(i)).get(assignment.get(i))).toList();
  }

  /** The symbolic truth tables of one state. Each entry is a Z3 formula, in the same layout as for a sampled state. */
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
            return encoding.translator.bool(atom.formula(), scope, new Valuation(values, null));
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

    StateSample in(Model model) {
      Predicate<BoolExpr> isTrue = formula -> isTrue(formula, model);
      List<List<Integer>> members =
          elements.stream().map(all -> LemmaVocabulary.indices(all, element -> isTrue.test(element.condition())))
              .toList();
      List<Integer> counts = members.stream().map(List::size).toList();
      return new StateSample(counts, IntStream.range(0, tables.size()).mapToObj(i -> {
        List<Integer> ranges = vocabulary.atoms.get(i).ranges();
        return Cartesian.product(ranges.stream().map(members::get).toList()).stream()
            .map(args -> Optional.of(isTrue.test(tables.get(i).get(Prefix.position(ranges, sizes, args::get)))))
            .toList();
      }).toList());
    }
  }
}
