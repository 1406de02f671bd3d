package dev.rollcall.conformance.verify.jobs;

import java.util.Collection;
import java.util.List;

/**
 * A reason why a verification fails. Immutable.
 *
 * @param subject the name of the affected model, proof, mutant or other entry; may be empty
 * @param heading a prefix that names the subject when problems are listed; empty if the description already names it
 * @param description a one-line summary, followed by details or the remedy
 * @param trace the path of the counterexample; may be empty
 */
public record Problem(Kind kind, String subject, String heading, String description, String trace) {
  /** Problem kinds in root-cause order: a problem of one kind often explains those of later kinds. */
  public enum Kind {
    /** Files were edited during the run, so the other results may mix two versions. */
    INCONSISTENT,
    /** TLC finds a violation or an error. */
    VIOLATED,
    UNPROVED,
    /** The prover cannot handle a property, and the manifest does not leave it to TLC. */
    UNPROVABLE,
    DIVERGED,
    /** A check cannot be applied: the manifest lacks its entries, or it does not fit the spec. */
    MISCONFIGURED,
    /** A spec mutant survives, a required scenario is unreachable, or an action never fires. */
    WEAK_SPEC,
    /** A mutant of the implementation survives, or some of its code is never exercised. */
    UNTESTED,
    /** A generated file does not match this run's results. */
    OUTDATED;

    /** Returns whether nothing was found to be wrong, but too little was checked. */
    public boolean isMissingEvidence() {
      return this == WEAK_SPEC || this == UNTESTED;
    }

    public Problem of(String subject, String text) {
      return new Problem(this, subject, "", text, "");
    }

    public Problem ofModel(String model, String description) {
      return new Problem(this, model, "model " + model + ": ", description, "");
    }

    public List<Problem> of(String subject, Collection<String> texts) {
      return texts.stream().map(text -> of(subject, text)).toList();
    }
  }

  public Problem withTrace(Object file) {
    return new Problem(kind, subject, heading, description, file.toString());
  }

  public String text() {
    return heading + description;
  }

  @Override
  public String toString() {
    return text();
  }
}
