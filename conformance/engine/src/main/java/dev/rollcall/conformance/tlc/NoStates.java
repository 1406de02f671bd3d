package dev.rollcall.conformance.tlc;

import java.util.List;
import java.util.Optional;

/** Internal: refuses a run that found no state. TLC reports such a run as a success, although it checked nothing. */
public final class NoStates {
  private static final String MESSAGE = "no initial state, so nothing is checked.";

  private NoStates() {}

  /**
   * Returns the outcome of a search that ended without a state. Only a module that exists for its assumptions passes.
   *
   * @param translation the advice on untranslated PlusCal; empty if there is none
   */
  public static Outcome outcome(TlcRun run, SpecInfo spec, boolean hasAssumptions, String translation) {
    return spec.variables().isEmpty() && hasAssumptions && translation.isEmpty() ? new Outcome.Passed()
        : error(run, spec, translation);
  }

  /** Like {@link #outcome}, for a run that needs states in any case. */
  public static Outcome.SpecError error(TlcRun run, SpecInfo spec, String translation) {
    String remedy = spec.variables().isEmpty() ? " Add variables and a SPECIFICATION, or an ASSUME to check"
        : " Correct the initial predicate or the constants"
            + (spec.constraints().isEmpty() ? "" : ", or the CONSTRAINT " + String.join(", ", spec.constraints()));
    // The configuration of a run with an overlay is generated, so its name would mean nothing to the user.
    Optional<String> file = Optional.of(run.configFile().toFile().getName()).filter(_ -> run.overlayDir().isEmpty());
    return run.atOrigin(
        new Outcome.SpecError(MESSAGE + (translation.isEmpty() ? remedy : translation), file, 0, 0, List.of()));
  }

  public static boolean isCauseOf(Outcome outcome) {
    return outcome instanceof Outcome.SpecError error && error.message().startsWith(MESSAGE);
  }
}
