package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.prove.Proof.Status;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of cross-checking a proof with a bounded TLC run. The run detects bugs in the Z3 translation, and checks
 * the properties that the prover leaves to TLC. The translation must allow a sample of TLC's steps. Further runs try
 * other constant values. Immutable.
 *
 * <p>TLC searches breadth-first with one worker, up to a transition limit, so the result does not depend on machine
 * speed. A time limit also applies, in case single steps are slow.
 *
 * @param states the number of distinct states checked against the invariants
 * @param transitions the number of steps checked against the action properties, including steps that violate a
 *     CONSTRAINT
 * @param spec the specification that TLC loaded
 * @param outcome TLC's outcome; {@link Outcome.Cancelled} if TLC did not run or reached the transition limit. If a run
 *     with other constant values finds a violation, the outcome and {@code spec} come from that run
 * @param instances the runs with other constant values, including skipped ones
 */
public record CrossCheck(Result result, long states, long transitions, double seconds, SpecInfo spec, Outcome outcome,
    Translation translation, List<Instance> instances) {
  /** The default bound, in transitions. */
  public static final long BOUND = 50_000;
  /** The transition limit for a TLC cross-check that should take about a second. */
  public static final long QUICK_BOUND = 1_000;
  static final CrossCheck NOT_RUN = new CrossCheck(Result.NOT_RUN, 0, 0, 0, SpecInfo.NONE, new Outcome.Cancelled());

  private static final String UNCHECKED = "; further states and temporal properties are not checked";

  public CrossCheck {
    instances = List.copyOf(instances);
  }

  /** Creates the result of a single TLC run, without a translation check or runs with other constant values. */
  public CrossCheck(Result result, long states, long transitions, double seconds, SpecInfo spec, Outcome outcome) {
    this(result, states, transitions, seconds, spec, outcome, new Translation(0, 0, ""), List.of());
  }

  /**
   * The limits of a cross-check. They count work instead of time, so that they do not depend on machine load.
   *
   * @param bound TLC's transition limit; each initial state counts as one transition
   * @param samples the number of initial states, and of steps per action, to check against the Z3 translation
   * @param varied the total transition limit of the runs with other constant values; 0 disables those runs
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
  public record Instance(String constants, String result, String detail) {}

  /** How the run ended. */
  public enum Result {
    /** All states of the configuration were explored without a violation. */
    COMPLETE,
    /** TLC found no violation before it reached the transition limit. */
    BOUNDED,
    /** TLC found no violation before it reached the time limit. Another run may explore more states. */
    TIMED_OUT,
    /**
     * TLC found a violation or an error, or checked no state. Also used if the Z3 translation excludes one of TLC's
     * initial states or steps.
     */
    FAILED,
    NOT_RUN
  }

  /** Cross-checks the proof for at most {@code bound} transitions, with the configured constants only. */
  public static Proof of(Proof proof, TlcRun run, long bound) {
    return of(proof, run, new Effort(bound, 1, 0));
  }

  /** Returns the proof with its cross-check. If that fails, no property counts as proved. */
  public static Proof of(Proof proof, TlcRun run, Effort effort) {
    // Also cross-check a failed proof for which Z3 found no counterexample, because TLC may find one.
    boolean isUseful = proof.holds() || proof.gaps().stream().anyMatch(gap -> gap.counterexample().isEmpty())
        || proof.properties().stream().anyMatch(property -> property.status() == Status.PROVED);
    return isUseful ? CrossChecker.check(proof, run, effort) : proof;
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
    return "TLC cross-check: " + CrossChecker.progress(this, result)
        + (result == Result.BOUNDED || result == Result.TIMED_OUT ? UNCHECKED : "");
  }

  /** Returns a line about the check of the Z3 translation, if it ran, and one for each variation of the constants. */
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
      return start + (instances.isEmpty() ? "" : "with " + instances.getLast().constants() + ", ")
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
}
