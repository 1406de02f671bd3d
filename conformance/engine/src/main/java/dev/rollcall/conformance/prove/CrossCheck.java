package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.prove.Proof.Property;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A bounded run of TLC on the module and configuration of a proof. It guards against faults in the translation for Z3,
 * and checks the properties that the prover leaves to TLC. Immutable.
 *
 * <p>The search is breadth-first with one worker and is bounded by a number of transitions, so its result does not
 * depend on the speed of the machine. The time limit is for specifications in which a single step is slow.
 *
 * @param states distinct states in which the invariants were checked
 * @param transitions steps on which the action properties were checked, including those that leave a CONSTRAINT
 * @param spec what TLC has loaded
 * @param outcome as TLC reports it; {@link Outcome.Cancelled} if it was not run, or stopped at the bound
 */
public record CrossCheck(Result result, long states, long transitions, double seconds, SpecInfo spec, Outcome outcome) {
  /** The default bound, in transitions. */
  public static final long BOUND = 50_000;
  /** The bound where a check has to take about a second. */
  public static final long QUICK_BOUND = 1_000;
  static final CrossCheck NOT_RUN = new CrossCheck(Result.NOT_RUN, 0, 0, 0, SpecInfo.NONE, new Outcome.Cancelled());

  private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
  private static final String UNCHECKED = "; further states and temporal properties are not checked";

  /** How the run ended. */
  public enum Result {
    /** All states of the configuration were explored without a violation. */
    COMPLETE,
    /** No violation within the bound. */
    BOUNDED,
    /** No violation until the time limit; another run may get further. */
    TIMED_OUT,
    /** TLC found a violation or an error, or could not check a single state. */
    FAILED,
    NOT_RUN
  }

  /**
   * Returns the proof with its cross-check. If that fails, no property counts as proved.
   *
   * @param bound the number of transitions after which TLC stops; each initial state counts as one
   */
  public static Proof of(Proof proof, TlcRun run, long bound) {
    // Where Z3 has no counterexample, TLC may have one.
    boolean isUseful = proof.holds() || proof.gaps().stream().anyMatch(gap -> gap.counterexample().isEmpty())
        || proof.properties().stream().anyMatch(property -> property.status() == Status.PROVED);
    return isUseful ? always(proof, run, bound) : proof;
  }

  /** Does the same even if nothing is proved. */
  static Proof always(Proof proof, TlcRun run, long bound) {
    CrossCheck check = run(run, bound);
    List<Property> properties = check.failed() ? proof.properties().stream().map(check::withdrawn).toList()
        : proof.properties();
    return new Proof(proof.constants(), properties, proof.gaps(), proof.obligations(), proof.seconds(), check,
        proof.optional(), proof.leftGaps(), proof.hypotheses());
  }

  static CrossCheck run(TlcRun run, long bound) {
    Budget budget = new Budget(bound);
    CheckResult found = Tlc.check(run.withWorkers(1).withTransitions(budget)
        .withTimeLimit(run.timeLimit().orElse(TIME_LIMIT)), ended -> ended);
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

  /** Returns how far TLC got, in one line. */
  public String text() {
    String counts = String.format(Locale.ROOT, "%,d states and %,d transitions", states, transitions);
    return "TLC cross-check: " + switch (result) {
      case COMPLETE -> "no violation in all " + counts;
      case BOUNDED -> "no violation in the first " + counts + UNCHECKED;
      case TIMED_OUT -> "no violation in " + counts + " before the time limit" + UNCHECKED;
      case FAILED -> "failed after " + counts;
      case NOT_RUN -> "not run";
    };
  }

  /** Returns why the cross-check failed, with the steps that lead there; empty if it did not. */
  public Optional<String> problem(Manifest.Configured proof) {
    List<TraceState> steps = outcome instanceof Outcome.Violated violated ? violated.counterexample().steps()
        : outcome instanceof Outcome.SpecError error ? error.trace() : List.of();
    return !failed() ? Optional.empty() : Optional.of(headline(proof)
        + (steps.isEmpty() ? "" : "\n" + Counterexamples.text(new Trace(proof.header(spec), steps))));
  }

  /** The same, and writes the counterexample of a violation as a trace into the directory. */
  public Optional<String> write(Manifest.Proof proof, Path directory) throws IOException {
    return Counterexamples.write(proof, spec, outcome, directory, "").map(steps -> headline(proof) + "\n" + steps)
        .or(() -> problem(proof));
  }

  private String headline(Manifest.Configured proof) {
    String start = proof.name() + " is not proved: ";
    if (outcome instanceof Outcome.Violated) {
      return start + "TLC finds that " + ModelCheck.describe(outcome);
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

  /** Counts what TLC has checked, and stops it at the bound. */
  private static final class Budget implements TransitionListener {
    private final long bound;
    private final AtomicLong initial = new AtomicLong();
    private final AtomicLong states = new AtomicLong();
    private final AtomicLong transitions = new AtomicLong();
    private volatile boolean isSpent;

    Budget(long bound) {
      this.bound = bound;
    }

    @Override
    public void onInitial(StateHandle state) {
      stopIfSpent();
      initial.incrementAndGet();
      states.incrementAndGet();
    }

    /** TLC has checked these steps and their targets before this call. */
    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      states.addAndGet(steps.stream().filter(Transition::isNew).count());
      transitions.addAndGet(steps.size());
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
