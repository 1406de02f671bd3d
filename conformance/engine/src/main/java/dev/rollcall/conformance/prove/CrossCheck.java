package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a bounded TLC run on the module and configuration of a proof. It guards against faults in the
 * translation for Z3, and checks the properties that the prover leaves to TLC. Samples of TLC's steps must satisfy the
 * translation, and further runs try other constants. Immutable.
 *
 * <p>The search is breadth-first with one worker and is bounded by a number of transitions, so its result does not
 * depend on the speed of the machine. The time limit is for specifications in which a single step is slow.
 *
 * @param states distinct states in which the invariants were checked
 * @param transitions steps on which the action properties were checked, including those that leave a CONSTRAINT
 * @param spec the specification that TLC loaded
 * @param outcome TLC's outcome; {@link Outcome.Cancelled} if TLC was not run, or stopped at the bound. If one of the
 *     instances has a violation, the outcome and {@code spec} belong to that instance
 * @param instances the runs with other constants, including skipped ones
 */
public record CrossCheck(Result result, long states, long transitions, double seconds, SpecInfo spec, Outcome outcome,
    Translation translation, List<Instance> instances) {
  /** The default bound, in transitions. */
  public static final long BOUND = 50_000;
  /** The bound, in transitions, for a check that should take about a second. */
  public static final long QUICK_BOUND = 1_000;
  static final CrossCheck NOT_RUN = new CrossCheck(Result.NOT_RUN, 0, 0, 0, SpecInfo.NONE, new Outcome.Cancelled());

  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
  private static final String UNCHECKED = "; further states and temporal properties are not checked";

  public CrossCheck {
    instances = List.copyOf(instances);
  }

  /** Creates the result of a single TLC run, without a translation check or other constants. */
  public CrossCheck(Result result, long states, long transitions, double seconds, SpecInfo spec, Outcome outcome) {
    this(result, states, transitions, seconds, spec, outcome, new Translation(0, 0, ""), List.of());
  }

  /**
   * The limits of a cross-check.
   *
   * @param bound the number of transitions after which TLC stops; each initial state counts as one
   * @param samples how many initial states, and how many steps of each action, must satisfy the translation
   * @param varied the total number of transitions for the runs with other constants; 0 disables those runs
   */
  public record Effort(long bound, int samples, long varied) {
    public static final Effort QUICK = new Effort(QUICK_BOUND, 1, 0);
    public static final Effort STANDARD = new Effort(QUICK_BOUND, 3, BOUND / 2);
    public static final Effort FULL = new Effort(BOUND, 10, 2 * BOUND);
  }

  /**
   * Whether the translation for Z3 allows the initial states and steps sampled from TLC.
   *
   * @param checked the number of samples that the translation allows
   * @param undecided the number of samples that Z3 could not decide
   * @param dropped a description of the first sample that the translation excludes; empty if there is none
   */
  public record Translation(int checked, int undecided, String dropped) {}

  /**
   * A TLC run with other constant values than the configured ones.
   *
   * @param constants the changed constants, with their values
   * @param result the {@link Result} in lower case, or {@code skipped}
   * @param detail how far TLC got, or why the instance was skipped
   */
  public record Instance(String constants, String result, String detail) {
    static Instance skipped(String constants, String reason) {
      return new Instance(constants, "skipped", "skipped, because " + reason);
    }

    static Instance of(String constants, CrossCheck run) {
      Result result = run.outcome instanceof Outcome.TimedOut ? Result.TIMED_OUT : run.result;
      return new Instance(constants, result.name().toLowerCase(Locale.ROOT), run.progress(result));
    }
  }

  /** How the run ended. */
  public enum Result {
    /** All states of the configuration were explored without a violation. */
    COMPLETE,
    /** No violation within the bound. */
    BOUNDED,
    /** No violation until the time limit; another run may get further. */
    TIMED_OUT,
    /** TLC found a violation or an error, or could not check a single state; or the translation drops a sample. */
    FAILED,
    NOT_RUN
  }

  /** Cross-checks the proof for at most {@code bound} transitions, with the configured constants only. */
  public static Proof of(Proof proof, TlcRun run, long bound) {
    return of(proof, run, new Effort(bound, 1, 0));
  }

  /** Returns the proof with its cross-check. If that fails, no property counts as proved. */
  public static Proof of(Proof proof, TlcRun run, Effort effort) {
    // Where Z3 has no counterexample, TLC may have one.
    boolean isUseful = proof.holds() || proof.gaps().stream().anyMatch(gap -> gap.counterexample().isEmpty())
        || proof.properties().stream().anyMatch(property -> property.status() == Status.PROVED);
    return isUseful ? always(proof, run, effort) : proof;
  }

  /** Cross-checks the proof, even if it has proved no property. */
  static Proof always(Proof proof, TlcRun run, Effort effort) {
    return always(proof, run, () -> Tlc.read(run), effort);
  }

  /** @param translated supplies the specification whose translation is checked; tests supply a wrong one */
  static Proof always(Proof proof, TlcRun run, Supplier<Spec> translated, Effort effort) {
    CrossCheck check = run(proof, run, translated, effort);
    List<Property> properties = check.failed() ? proof.properties().stream().map(check::withdrawn).toList()
        : proof.properties();
    return new Proof(proof.constants(), properties, proof.gaps(), proof.obligations(), proof.seconds(), check,
        proof.optional(), proof.leftGaps(), proof.hypotheses());
  }

  private static CrossCheck run(Proof proof, TlcRun run, Supplier<Spec> translated, Effort effort) {
    long start = System.nanoTime();
    Set<String> proved = proof.properties().stream().filter(property -> property.status() == Status.PROVED)
        .map(Property::name).collect(Collectors.toSet());
    BoundedSampler budget = new BoundedSampler(effort.bound(), effort.samples());
    CrossCheck configured = run(run, budget);
    if (configured.failed() || proved.isEmpty()) {
      return configured;
    }
    Spec spec = translated.get();
    Translation translation = TranslationCheck.of(spec, budget.samples);
    List<Instance> instances = new ArrayList<>();
    Optional<CrossCheck> violated = effort.varied() == 0 || !proof.holds() || !translation.dropped().isEmpty()
        ? Optional.empty()
        : new Variations(run, spec, proved, instances).check(effort.varied(), run.timeLimit().orElse(TIME_LIMIT));
    CrossCheck shown = violated.orElse(configured);
    // Hides the helper constants that a varied run declares for its model values.
    Map<String, Value> constants = new TreeMap<>(shown.spec.constants());
    constants.keySet().retainAll(configured.spec.constants().keySet());
    SpecInfo loaded = new SpecInfo(constants, shown.spec.variables(), shown.spec.actions(), shown.spec.properties(),
        shown.spec.constraints(), shown.spec.symmetry(), shown.spec.lacksStates());
    return new CrossCheck(translation.dropped().isEmpty() ? shown.result : Result.FAILED, configured.states,
        configured.transitions, (System.nanoTime() - start) / 1e9, loaded, shown.outcome, translation,
        instances);
  }

  static CrossCheck run(TlcRun run, long bound) {
    return run(run, new BoundedSampler(bound, 0));
  }

  private static CrossCheck run(TlcRun run, BoundedSampler budget) {
    CheckResult found = Tlc.check(run.withWorkers(1).withTransitions(budget)
        .withTimeLimit(run.timeLimit().orElse(TIME_LIMIT)), budget::readSamples);
    // TLC reports the exception that stops it as an error of the specification, and not always with its message.
    boolean isAtBound = found.outcome() instanceof Outcome.SpecError && budget.isSpent;
    if (found.outcome() instanceof Outcome.Cancelled) {
      throw new CancellationException(run.model());
    }
    long states = budget.states.get();
    Result result = states == 0 ? Result.FAILED
        : isAtBound ? Result.BOUNDED
            : found.passed() ? Result.COMPLETE
                : found.outcome() instanceof Outcome.TimedOut ? Result.TIMED_OUT : Result.FAILED;
    return new CrossCheck(result, states, budget.transitions.get(), found.stats().seconds(), found.spec(),
        isAtBound ? new Outcome.Cancelled() : found.outcome());
  }

  private Property withdrawn(Property property) {
    if (outcome instanceof Outcome.Violated violated && violated.property().equals(property.name())) {
      return new Property(property.name(), Status.OPEN, "");
    }
    return property.status() == Status.PROVED
        ? new Property(property.name(), Status.LEFT, "is part of a proof that fails its cross-check") : property;
  }

  public boolean failed() {
    return result == Result.FAILED;
  }

  /** Returns the {@link #summary} and the {@link #details}. */
  public String text() {
    return Stream.concat(Stream.of(summary()), details().stream()).collect(Collectors.joining("\n"));
  }

  /** Returns how far TLC got with the configured constants, in one line. */
  public String summary() {
    return "TLC cross-check: " + progress(result)
        + (result == Result.BOUNDED || result == Result.TIMED_OUT ? UNCHECKED : "");
  }

  /** Returns a line about the samples, if there are any, and one for each instance. */
  public List<String> details() {
    List<String> lines = new ArrayList<>();
    if (!translation.dropped().isEmpty()) {
      lines.add("translation check: failed");
    } else if (translation.checked() + translation.undecided() > 0) {
      lines.add("translation check: " + translation.checked() + " sampled initial states and steps of TLC satisfy it"
          + (translation.undecided() == 0 ? "" : "; " + translation.undecided() + " more are undecided"));
    }
    instances.forEach(instance -> lines.add("with " + instance.constants() + ": " + instance.detail()));
    return lines;
  }

  private String progress(Result end) {
    String counts = String.format(Locale.ROOT, "%,d states and %,d transitions", states, transitions);
    return switch (end) {
      case COMPLETE -> "no violation in all " + counts;
      case BOUNDED -> "no violation in the first " + counts;
      case TIMED_OUT -> "no violation in " + counts + " before the time limit";
      case FAILED -> "failed after " + counts;
      case NOT_RUN -> "not run";
    };
  }

  /** Returns why the cross-check failed, with TLC's trace; empty if it did not fail. */
  public Optional<String> problem(Manifest.Configured proof) {
    List<TraceState> steps = outcome instanceof Outcome.Violated violated ? violated.counterexample().steps()
        : outcome instanceof Outcome.SpecError error ? error.trace() : List.of();
    return !failed() ? Optional.empty() : Optional.of(headline(proof)
        + (steps.isEmpty() ? "" : "\n" + Counterexamples.text(new Trace(proof.header(spec), steps))));
  }

  /** Like {@link #problem}, but also writes the counterexample of a violation to the directory as a trace. */
  public Optional<String> write(Manifest.Proof proof, Path directory) throws IOException {
    return Counterexamples.write(proof, spec, outcome, directory, "").map(steps -> headline(proof) + "\n" + steps)
        .or(() -> problem(proof));
  }

  private String headline(Manifest.Configured proof) {
    String start = proof.name() + " is not proved: ";
    if (!translation.dropped().isEmpty()) {
      return start + "the translation for Z3 excludes " + translation.dropped()
          + "\nThat is an error in the prover: please report it, and check the model with TLC instead.";
    } else if (outcome instanceof Outcome.Violated) {
      return start + (instances.isEmpty() ? "" : "with " + instances.get(instances.size() - 1).constants() + ", ")
          + "TLC finds that " + ModelCheck.describe(outcome);
    } else if (outcome instanceof Outcome.SpecError) {
      String error = ModelCheck.describe(outcome);
      return start + "TLC reports an error: " + error + "\nTLC must be able to check the configuration of a proof."
          + (!error.contains("enumera") ? "" : " If a set is infinite, make it a CONSTANT with a finite value in "
              + proof.cfg() + "; the proof still holds for any such set.");
    }
    return start + (outcome instanceof Outcome.TimedOut
        ? "TLC found no initial state before the time limit; choose smaller constants in "
        : "TLC finds no initial state, so it has checked nothing; change the constants or the CONSTRAINT in ")
        + proof.cfg();
  }

  /** Counts and samples the states and steps that TLC checks, and stops TLC at the bound. */
  private static final class BoundedSampler implements TransitionListener {
    /** 2^64 divided by the golden ratio. Keeping the smallest multiples samples the search evenly, without a seed. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final long bound;
    private final int perAction;
    private final Map<String, TreeMap<Long, Supplier<List<TraceState>>>> kept = new TreeMap<>();
    private final List<List<TraceState>> samples = new ArrayList<>();
    private long offered;
    private final AtomicLong initial = new AtomicLong();
    private final AtomicLong states = new AtomicLong();
    private final AtomicLong transitions = new AtomicLong();
    private volatile boolean isSpent;

    BoundedSampler(long bound, int perAction) {
      this.bound = bound;
      this.perAction = perAction;
    }

    private synchronized void offer(String action, Supplier<List<TraceState>> sample) {
      TreeMap<Long, Supplier<List<TraceState>>> least = kept.computeIfAbsent(action, key -> new TreeMap<>());
      // The first sample is always kept, because later states may be too large for Z3.
      least.put(least.isEmpty() && perAction > 1 ? Long.MIN_VALUE : ++offered * SPREAD, sample);
      if (least.size() > perAction) {
        least.pollLastEntry();
      }
    }

    /** Reads the sampled states, which is possible only until the run releases its TLC instance. */
    synchronized CheckResult readSamples(CheckResult ended) {
      kept.values().forEach(least -> least.values().forEach(sample -> samples.add(sample.get())));
      return ended;
    }

    private static TraceState first(StateHandle state) {
      return new TraceState(0, TraceState.INIT, Map.of(), state.values());
    }

    @Override
    public void onInitial(StateHandle state) {
      stopIfSpent();
      initial.incrementAndGet();
      states.incrementAndGet();
      offer("", () -> List.of(first(state)));
    }

    /** TLC has checked these steps and their targets before this call. */
    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      states.addAndGet(steps.stream().filter(Transition::isNew).count());
      transitions.addAndGet(steps.size());
      steps.forEach(step -> offer(step.label().action(), () -> List.of(first(state),
          new TraceState(1, step.label().action(), step.label().params(), step.to().values()))));
      stopIfSpent();
    }

    private void stopIfSpent() {
      if (initial.get() + transitions.get() >= bound) {
        isSpent = true;
        throw new IllegalStateException("the bound of the cross-check is reached");
      }
    }
  }
}
