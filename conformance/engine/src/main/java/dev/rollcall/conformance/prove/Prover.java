package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Encoding.Question;
import dev.rollcall.conformance.prove.Moment.NoValueYet;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Steps.Assertion;
import dev.rollcall.conformance.prove.Steps.Step;
import dev.rollcall.conformance.prove.Untranslatable.SortsMeet;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Expression.Instance;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proves by induction that a spec keeps its invariants: they hold initially, and each step from any state in which all of them
 * hold leads to such a state. From them follow the action properties, step by step. The constants may have any values that the
 * modules ASSUME, so this holds for any number of processes.
 */
public final class Prover {
  /** Keywords of a configuration that are translated. */
  private static final Set<String> TRANSLATED = Set.of("CONSTANT", "CONSTANTS", "SPECIFICATION", "INIT", "NEXT");
  /** Keywords that only shrink TLC's search or change its output: what is proved without them holds with them. */
  private static final Set<String> IGNORED = Set.of(
      "CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS", "SYMMETRY", "VIEW", "ALIAS");
  /** Keywords that ask for a check which only TLC does. */
  private static final Set<String> LEFT_TO_TLC =
      Set.of("CHECK_DEADLOCK", "POSTCONDITION", "POSTCONDITIONS", "_POSSIBLE");

  private final Spec spec;
  private final int workers;
  private final BiConsumer<Integer, Integer> progress;
  /** Constant sets that turned out to have elements in common, each with one that stands for all of them. */
  private final Map<String, String> sorts = new HashMap<>();
  /** Goals that are left to TLC, so that nothing may rest on them. */
  private final Set<Goal> unproved = new HashSet<>();
  /** Why they are left, by property. */
  private final Map<String, String> reasons = new HashMap<>();
  private volatile Hypotheses hypotheses = new Hypotheses();

  private Prover(Spec spec, int workers, BiConsumer<Integer, Integer> progress) {
    this.spec = spec;
    this.workers = workers;
    this.progress = progress;
  }

  /** The spec is written with what cannot be proved by this prover. */
  public static final class UnprovableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnprovableException(String message) {
      super(message);
    }
  }

  /**
   * Proves what the run's configuration names under INVARIANTS and PROPERTIES. Its CONSTANTS only say what kind of values these
   * are, its overrides of definitions apply, and its constraints are ignored.
   *
   * @param workers how many threads take part
   * @param progress gets the number of steps that are done, and of all
   * @throws UnprovableException if the spec cannot be said to Z3
   * @throws dev.rollcall.conformance.tlc.Evaluator.SpecErrorException if it cannot be loaded
   */
  public static Proof prove(TlcRun run, int workers, BiConsumer<Integer, Integer> progress) {
    return new Prover(Tlc.read(run), workers, progress).prove(run, otherChecks(run));
  }

  /**
   * Returns what the configuration checks besides its properties. Refuses a keyword of which the effect is not known.
   */
  private static List<Property> otherChecks(TlcRun run) {
    List<Property> checks = new ArrayList<>();
    try {
      for (String keyword : ConfigFile.read(run.configFile()).keywords()) {
        if (LEFT_TO_TLC.contains(keyword)) {
          checks.add(new Property(keyword, Proof.Status.LEFT, "is not an invariant or an action property"));
        } else if (!TRANSLATED.contains(keyword) && !IGNORED.contains(keyword)) {
          throw new UnprovableException(
              "uses " + keyword + " (" + run.configFile().getFileName() + "): remove it from the configuration");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + run.configFile(), e);
    }
    return checks;
  }

  private Proof prove(TlcRun run, List<Property> otherChecks) {
    long start = System.nanoTime();
    return translating(sorts, () -> {
      List<Result> first = firstResults();
      Set<Goal> optional = optional(first);
      List<Result> last = withoutOpen(optional, first);
      // If the proof fails even so, the counterexamples of the first round show the cause.
      return proof(last.stream().anyMatch(Result::isOpen) ? first : last, gaps(run, first), optional, otherChecks,
          start);
    });
  }

  /** The goals that TLC may check if they are not proved, and those that it does check. */
  record Fallback(Set<Goal> optional, Set<Goal> left) {}

  static Fallback fallback(Spec spec) {
    Prover prover = new Prover(spec, 1, (done, all) -> {});
    return translating(prover.sorts, () -> {
      List<Result> first = prover.firstResults();
      Set<Goal> optional = optional(first);
      boolean fails = prover.withoutOpen(optional, first).stream().anyMatch(Result::isOpen);
      return new Fallback(optional, fails ? Set.of() : Set.copyOf(prover.unproved));
    });
  }

  private List<Result> firstResults() {
    unproved.clear();
    reasons.clear();
    return settledResults();
  }

  /** An action property, or an invariant of an instance, is optional as a whole if a part is optional or left. */
  private static Set<Goal> optional(List<Result> results) {
    Set<String> partly = results.stream().filter(result -> result.isOptional || result.status == Proof.Status.LEFT)
        .map(result -> result.goal.property()).collect(Collectors.toSet());
    return results.stream().filter(result -> result.isOptional || (partly.contains(result.goal.property())
        && (result.goal.kind() == Goal.Kind.STEP || result.goal.formula() instanceof Instance)))
        .map(Result::goal).collect(Collectors.toSet());
  }

  /** A goal that one step leaves to TLC was assumed before the others, so those are proved again without it. */
  private List<Result> settledResults() {
    List<Result> results = results();
    while (results.stream().noneMatch(Result::isOpenInvariant) && giveUp(
        results.stream().filter(result -> result.status == Proof.Status.LEFT && result.isAssumed), Result::reason)) {
      results = results();
    }
    return results;
  }

  /** Leaves the open goals to TLC and proves the rest again, for as long as all open goals are optional. */
  private List<Result> withoutOpen(Set<Goal> optional, List<Result> first) {
    List<Result> results = first;
    Function<Result, String> reason = Result::whyOpen;
    while (results.stream().filter(Result::isOpen).allMatch(open -> optional.contains(open.goal))
        && giveUp(results.stream().filter(Result::isOpen), reason)) {
      Optional<Result> cause = results.stream().filter(Result::isOpenInvariant).findFirst();
      if (cause.isPresent()) {
        reason = open -> "depends on " + cause.get().goal.property();
      }
      results = settledResults();
    }
    return results;
  }

  /** Returns whether any of these goals was not left to TLC before. */
  private boolean giveUp(Stream<Result> results, Function<Result, String> reason) {
    List<Result> left = results.toList();
    left.forEach(result -> reasons.putIfAbsent(result.goal.property(), reason.apply(result)));
    return unproved.addAll(left.stream().map(Result::goal).toList());
  }

  /**
   * Repeats the work until it is known which constant sets have elements in common.
   *
   * @throws UnprovableException if the spec cannot be said to Z3
   */
  static <T> T translating(Map<String, String> sorts, Supplier<T> work) {
    while (true) {
      try {
        return work.get();
      } catch (SortsMeet e) {
        sorts.replaceAll((set, sort) -> sort.equals(e.first) ? e.second : sort);
        sorts.put(e.first, e.second);
      } catch (Untranslatable | NoValueYet e) {
        throw new UnprovableException(e.getMessage());
      }
    }
  }

  /** The result for a goal after a step. */
  private record Result(int step, String action, Goal goal, boolean counts, boolean isOptional, boolean isAssumed,
      Proof.Status status, String reason) {
    boolean isOpen() {
      return status == Proof.Status.OPEN;
    }

    boolean isOpenInvariant() {
      return isOpen() && goal.kind() == Goal.Kind.INVARIANT;
    }

    String whyOpen() {
      return (counts ? "counts or quantifies over sets, and " : "")
          + (action.equals(TraceState.INIT) ? "does not follow from the initial predicate"
              : "does not follow from the invariants after " + action)
          + " (" + goal.formula().at() + ")";
    }
  }

  private List<Result> results() {
    AtomicInteger done = new AtomicInteger();
    // Other workers may still run when one has found that two sorts meet.
    Map<String, String> known = Map.copyOf(sorts);
    return IntStream.range(0, workers).parallel().boxed().flatMap(worker -> {
      try (Encoding encoding = new Encoding(spec, known, Map.of(), unproved)) {
        if (worker == 0) {
          hypotheses = encoding.theory.hypotheses;
          Vacuity.refuse(spec, known, encoding);
          encoding.assertions.forEach(assertion -> requireProved(encoding, assertion));
        }
        List<Step> steps = encoding.initialAndSteps();
        List<Result> results = new ArrayList<>();
        // Z3's work on a step depends on the earlier ones of its context, so each worker has a fixed share.
        for (int i = worker; i < steps.size(); i += workers) {
          int index = i;
          // What is known of one step must not depend on which others this worker has had.
          results.addAll(encoding.logic.trial(() -> prove(encoding, steps.get(index), index)));
          progress.accept(done.incrementAndGet(), steps.size());
        }
        return results.stream();
      }
    }).sorted(Comparator.comparingInt(Result::step)).toList();
  }

  private static void requireProved(Encoding encoding, Assertion assertion) {
    if (!StepSolver.proves(encoding, assertion)) {
      throw new Untranslatable(assertion.problem()).at(assertion.at());
    }
  }

  private List<Result> prove(Encoding encoding, Step step, int index) {
    String action = Gaps.action(spec, encoding, step);
    List<Question> questions = encoding.questions(step);
    List<Result> results = new ArrayList<>();
    try (StepSolver solver = new StepSolver(encoding, encoding.known(step))) {
      for (Question question : questions) {
        Goal goal = question.goal();
        Proof.Status status = encoding.isPlain(step, question) ? Proof.Status.PROVED
            : !question.unknown().isEmpty() ? Proof.Status.LEFT
                : solver.proves(question) ? Proof.Status.PROVED : Proof.Status.OPEN;
        String reason = status != Proof.Status.LEFT ? ""
            : reasons.getOrDefault(goal.property(), question.unknown().entrySet().stream().findFirst()
                .map(part -> part.getValue() + " (" + part.getKey() + ")").orElseThrow());
        results.add(new Result(index, action, goal, question.counts(), question.isOptional(),
            encoding.isGranted(goal), status, reason));
      }
    }
    return results;
  }

  private Proof proof(
      List<Result> results, List<Gap> gaps, Set<Goal> optional, List<Property> otherChecks, long start) {
    Map<String, Property> properties = new TreeMap<>();
    for (Result result : results) {
      String name = result.goal.property();
      Property known = properties.get(name);
      if (known == null || result.status.compareTo(known.status()) > 0 && known.status() != Proof.Status.OPEN
          || result.status == Proof.Status.OPEN) {
        properties.put(name, new Property(name, result.status, result.reason));
      }
    }
    results.stream().filter(Result::isOpenInvariant).findFirst()
        .ifPresent(open -> leave(properties.keySet(), "depends on " + open.goal.property(), properties));
    leave(spec.properties().stream().filter(Prover::speaksOfTheEnd).map(Symbol::name).toList(),
        "has a liveness part", properties);
    List<Property> inOrder = Stream.concat(spec.invariants().stream(), spec.properties().stream()).map(Symbol::name)
        .map(name -> properties.getOrDefault(name, new Property(name, Proof.Status.PROVED, ""))).toList();
    int proved = (int) results.stream().filter(result -> result.status == Proof.Status.PROVED).count();
    boolean fails = results.stream().anyMatch(Result::isOpen);
    return new Proof(hypotheses.constants(spec), Stream.concat(inOrder.stream(), otherChecks.stream()).toList(),
        fails ? gaps : List.of(), proved, (System.nanoTime() - start) / 1e9, CrossCheck.NOT_RUN,
        optional.stream().map(Goal::property).collect(Collectors.toSet()), fails ? List.of() : gaps,
        hypotheses.clauses(spec));
  }

  private List<Gap> gaps(TlcRun run, List<Result> results) {
    Map<String, String> left = new TreeMap<>();
    results.stream().filter(result -> result.status == Proof.Status.LEFT && result.goal.kind() == Goal.Kind.INVARIANT)
        .forEach(result -> left.putIfAbsent(result.goal.property(), result.reason));
    return new Gaps(run, spec, sorts, left).of(results.stream().filter(Result::isOpen)
        .map(open -> new Gaps.Failure(open.action, open.goal.property(), open.goal.formula().at())).toList());
  }

  /** Returns whether any part of a property is one of liveness: then the proof of the other parts is not enough. */
  private static boolean speaksOfTheEnd(Symbol property) {
    return Goal.ofBehavior(property).stream().anyMatch(goal -> goal.kind() == Goal.Kind.LIVENESS);
  }

  /** Leaves to a model checker those of the named properties that are not open. */
  private static void leave(Collection<String> names, String reason, Map<String, Property> properties) {
    for (String name : List.copyOf(names)) {
      Property known = properties.get(name);
      if (known == null || known.status() == Proof.Status.PROVED) {
        properties.put(name, new Property(name, Proof.Status.LEFT, reason));
      }
    }
  }
}
