package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.search.VacuityCheck;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.smt.Untranslatable.NameClash;
import dev.rollcall.conformance.prove.smt.Untranslatable.SortsOverlap;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.Encoding.Obligation;
import dev.rollcall.conformance.prove.translate.Hypotheses;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.prove.translate.StepSolver;
import dev.rollcall.conformance.prove.translate.StepTranslator.Assertion;
import dev.rollcall.conformance.prove.translate.StepTranslator.Step;
import dev.rollcall.conformance.prove.translate.Valuation.Unassigned;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator;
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
 * Proves by induction that the invariants of a specification hold initially and are preserved by every step, and that
 * they imply the action properties. The constants may have any values that satisfy the ASSUME statements, so the proof
 * holds for any number of processes.
 */
public final class Prover {
  /** Configuration keywords that the prover translates. */
  private static final Set<String> TRANSLATED = Set.of("CONSTANT", "CONSTANTS", "SPECIFICATION", "INIT", "NEXT");
  /** Configuration keywords that only shrink TLC's search or change its output, so a proof can ignore them. */
  private static final Set<String> IGNORED = Set.of(
      "CONSTRAINT", "CONSTRAINTS", "ACTION_CONSTRAINT", "ACTION_CONSTRAINTS", "SYMMETRY", "VIEW", "ALIAS");
  /** Keywords that request a check that only TLC performs. */
  private static final Set<String> LEFT_TO_TLC =
      Set.of("CHECK_DEADLOCK", "POSTCONDITION", "POSTCONDITIONS", "_POSSIBLE");

  private final Spec spec;
  private final int workers;
  private final BiConsumer<Integer, Integer> progress;
  /** Maps each constant set that was found to overlap another to the Z3 sort that they share. */
  private final Map<String, String> sorts = new HashMap<>();
  /** Unproved goals that are left for TLC to check. The proofs of other goals must not assume them. */
  private final Set<ProofGoal> unproved = new HashSet<>();
  /** The reason why each property is left to TLC, by property name. */
  private final Map<String, String> reasons = new HashMap<>();
  private volatile Hypotheses hypotheses = new Hypotheses();

  private Prover(Spec spec, int workers, BiConsumer<Integer, Integer> progress) {
    this.spec = spec;
    this.workers = workers;
    this.progress = progress;
  }

  /** Thrown if the specification uses a construct that the prover does not support. */
  public static final class UnprovableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnprovableException(String message) {
      super(message);
    }
  }

  /**
   * Proves the INVARIANTS and PROPERTIES of the run's configuration. The configured CONSTANTS determine only the types
   * of the constants. Overrides of definitions apply, and constraints are ignored.
   *
   * @param workers the number of threads
   * @param progress receives the number of finished steps and the total
   * @throws UnprovableException if the specification cannot be translated for Z3
   * @throws dev.rollcall.conformance.tlc.Evaluator.SpecErrorException if the specification cannot be loaded
   */
  public static Proof prove(TlcRun run, int workers, BiConsumer<Integer, Integer> progress) {
    return new Prover(Tlc.read(run), workers, progress).prove(run, otherChecks(run));
  }

  /**
   * Runs a translation, and repeats it with merged sorts whenever two constant sets turn out to overlap.
   *
   * @throws UnprovableException if the specification cannot be translated for Z3
   */
  public static <T> T mergingSorts(Map<String, String> sorts, Supplier<T> work) {
    while (true) {
      try {
        return work.get();
      } catch (SortsOverlap e) {
        e.mergeIn(sorts);
      } catch (Untranslatable | Unassigned | NameClash e) {
        throw new UnprovableException(e.getMessage());
      }
    }
  }

  /** Returns the configured checks other than properties, such as CHECK_DEADLOCK. Rejects unknown keywords. */
  private static List<Property> otherChecks(TlcRun run) {
    List<Property> checks = new ArrayList<>();
    try {
      for (String keyword : ConfigFile.read(run.configFile()).keywords()) {
        if (LEFT_TO_TLC.contains(keyword)) {
          checks.add(new Property(keyword, Proof.Status.LEFT, "is not an invariant or an action property"));
        } else if (!TRANSLATED.contains(keyword) && !IGNORED.contains(keyword)) {
          throw new UnprovableException(
              "uses " + keyword + " (" + run.configSource() + "): remove it from the configuration");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + run.configFile(), e);
    }
    return checks;
  }

  private Proof prove(TlcRun run, List<Property> otherChecks) {
    long start = System.nanoTime();
    return mergingSorts(sorts, () -> {
      List<Result> first = firstResults();
      Set<ProofGoal> optional = optional(first);
      List<Result> last = withoutOpen(optional, first);
      // If the proof still fails after goals were left to TLC, report the first attempt, which shows the root cause.
      return proof(run, last.stream().anyMatch(Result::isOpen) ? first : last, gaps(run, first), optional, otherChecks,
          start);
    });
  }

  /** The proof goals that may fall back to TLC if Z3 cannot prove them, and the goals that did fall back. */
  record Fallback(Set<ProofGoal> optional, Set<ProofGoal> left) {}

  static Fallback fallback(Spec spec) {
    Prover prover = new Prover(spec, 1, (done, all) -> {});
    return mergingSorts(prover.sorts, () -> {
      List<Result> first = prover.firstResults();
      Set<ProofGoal> optional = optional(first);
      boolean fails = prover.withoutOpen(optional, first).stream().anyMatch(Result::isOpen);
      return new Fallback(optional, fails ? Set.of() : Set.copyOf(prover.unproved));
    });
  }

  private List<Result> firstResults() {
    unproved.clear();
    reasons.clear();
    return stableResults();
  }

  /**
   * Returns the optional goals, which fall back to TLC if Z3 cannot prove them. Action properties and invariants from
   * an INSTANCE are treated as a whole: if one goal is optional or left to TLC, all goals of that property are
   * optional.
   */
  private static Set<ProofGoal> optional(List<Result> results) {
    Set<String> partly = results.stream().filter(result -> result.isOptional || result.status == Proof.Status.LEFT)
        .map(result -> result.goal.property()).collect(Collectors.toSet());
    return results.stream().filter(result -> result.isOptional || (partly.contains(result.goal.property())
        && (result.goal.kind() == ProofGoal.Kind.STEP || result.goal.formula() instanceof Instance)))
        .map(Result::goal).collect(Collectors.toSet());
  }

  /**
   * Repeats the proof until the induction hypothesis has no unproved goal. If a goal is left to TLC for one step, no
   * step may assume it.
   */
  private List<Result> stableResults() {
    List<Result> results = results();
    while (results.stream().noneMatch(Result::isOpenInvariant) && leaveToTlc(
        results.stream().filter(result -> result.status == Proof.Status.LEFT && result.isAssumed), Result::reason)) {
      results = results();
    }
    return results;
  }

  /** Repeatedly leaves the unproved goals to TLC and proves the rest again. Stops if a required goal is unproved. */
  private List<Result> withoutOpen(Set<ProofGoal> optional, List<Result> first) {
    List<Result> results = first;
    Function<Result, String> reason = Result::whyOpen;
    while (results.stream().filter(Result::isOpen).allMatch(open -> optional.contains(open.goal))
        && leaveToTlc(results.stream().filter(Result::isOpen), reason)) {
      Optional<Result> cause = results.stream().filter(Result::isOpenInvariant).findFirst();
      if (cause.isPresent()) {
        reason = open -> "depends on " + cause.get().goal.property();
      }
      results = stableResults();
    }
    return results;
  }

  /** Marks the goal of each result as left for TLC to check. Returns whether any goal was not marked before. */
  private boolean leaveToTlc(Stream<Result> results, Function<Result, String> reason) {
    List<Result> left = results.toList();
    left.forEach(result -> reasons.putIfAbsent(result.goal.property(), reason.apply(result)));
    return unproved.addAll(left.stream().map(Result::goal).toList());
  }

  /** The result of proving one goal for one step. */
  private record Result(int step, String action, ProofGoal goal, boolean counts, boolean isOptional, boolean isAssumed,
      Proof.Status status, String reason) {
    boolean isOpen() {
      return status == Proof.Status.OPEN;
    }

    boolean isOpenInvariant() {
      return isOpen() && goal.kind() == ProofGoal.Kind.INVARIANT;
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
    // Copy the map, because finding two overlapping constant sets updates it while other workers may still be running.
    Map<String, String> known = Map.copyOf(sorts);
    return IntStream.range(0, workers).parallel().boxed().flatMap(worker -> {
      try (Encoding encoding = new Encoding(spec, known, Map.of(), unproved)) {
        if (worker == 0) {
          hypotheses = encoding.theory.hypotheses;
          VacuityCheck.require(spec, known, encoding);
          encoding.assertions.forEach(assertion -> requireProved(encoding, assertion));
        }
        List<Step> steps = encoding.initialAndSteps();
        List<Result> results = new ArrayList<>();
        // Assign steps to workers statically for reproducibility: Z3's effort depends on what its context proved
        // before.
        for (int i = worker; i < steps.size(); i += workers) {
          int index = i;
          // Use a new scope, so that facts from this worker's earlier steps cannot affect this step.
          results.addAll(encoding.logic.scoped(() -> prove(encoding, steps.get(index), index)));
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
    String action = encoding.actionName(step);
    List<Obligation> obligations = encoding.obligations(step);
    List<Result> results = new ArrayList<>();
    try (StepSolver solver = new StepSolver(encoding, encoding.premises(step))) {
      for (Obligation obligation : obligations) {
        ProofGoal goal = obligation.goal();
        Proof.Status status = encoding.isTrivial(step, obligation) ? Proof.Status.PROVED
            : !obligation.unknown().isEmpty() ? Proof.Status.LEFT
                : solver.proves(obligation) ? Proof.Status.PROVED : Proof.Status.OPEN;
        String reason = status != Proof.Status.LEFT ? ""
            : reasons.getOrDefault(goal.property(), obligation.unknown().entrySet().stream().findFirst()
                .map(part -> part.getValue() + " (" + part.getKey() + ")").orElseThrow());
        results.add(new Result(index, action, goal, obligation.counts(), obligation.isOptional(),
            encoding.isAssumed(goal), status, reason));
      }
    }
    return results;
  }

  private Proof proof(TlcRun run, List<Result> results, List<Gap> gaps, Set<ProofGoal> optional,
      List<Property> otherChecks, long start) {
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
    leave(spec.properties().stream().filter(Prover::hasLivenessPart).map(Symbol::name).toList(),
        "has a liveness part", properties);
    List<Property> inOrder = Stream.concat(spec.invariants().stream(), spec.properties().stream()).map(Symbol::name)
        .map(name -> properties.getOrDefault(name, new Property(name, Proof.Status.PROVED, ""))).toList();
    int proved = (int) results.stream().filter(result -> result.status == Proof.Status.PROVED).count();
    boolean fails = results.stream().anyMatch(Result::isOpen);
    return new Proof(hypotheses.constants(spec), Stream.concat(inOrder.stream(), otherChecks.stream()).toList(),
        fails ? gaps : List.of(), proved, (System.nanoTime() - start) / 1e9, CrossCheck.NOT_RUN,
        optional.stream().map(ProofGoal::property).collect(Collectors.toSet()), fails ? List.of() : gaps,
        Stream.concat(hypotheses.clauses(spec).stream(),
            Tlc.evaluate(run, Evaluator::meaning).assumptions().keySet().stream()).toList());
  }

  private List<Gap> gaps(TlcRun run, List<Result> results) {
    Map<String, String> left = new TreeMap<>();
    results.stream().filter(result -> result.status == Proof.Status.LEFT
        && result.goal.kind() == ProofGoal.Kind.INVARIANT)
        .forEach(result -> left.putIfAbsent(result.goal.property(), result.reason));
    return new CounterexampleSearch(run, spec, sorts, left).of(results.stream().filter(Result::isOpen)
        .map(open -> new CounterexampleSearch.Failure(open.action, open.goal.property(), open.goal.formula().at()))
        .toList());
  }

  /** Returns whether the property has a liveness conjunct. If so, proving its safety conjuncts is not enough. */
  private static boolean hasLivenessPart(Symbol property) {
    return ProofGoal.ofBehavior(property).stream().anyMatch(goal -> goal.kind() == ProofGoal.Kind.LIVENESS);
  }

  /** Marks the named properties as left for TLC to check, except those that have failed or are already marked. */
  private static void leave(Collection<String> names, String reason, Map<String, Property> properties) {
    for (String name : List.copyOf(names)) {
      Property known = properties.get(name);
      if (known == null || known.status() == Proof.Status.PROVED) {
        properties.put(name, new Property(name, Proof.Status.LEFT, reason));
      }
    }
  }
}
