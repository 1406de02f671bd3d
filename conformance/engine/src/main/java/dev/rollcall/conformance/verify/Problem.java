package dev.rollcall.conformance.verify;

import java.util.Collection;
import java.util.List;

/**
 * Something that keeps a run from passing. Immutable.
 *
 * @param subject the name of the model, proof, mutant or other entry in which it was found; empty if there is none
 * @param text the first line says what is wrong, the others show it
 * @param trace the file of its counterexample; empty if there is none
 */
record Problem(Kind kind, String subject, String text, String trace) {
  /** In the order of causes: a problem of one kind often explains those of the later kinds. */
  enum Kind {
    /** Files were edited during the run, so the other problems may be about no version at all. */
    INCONSISTENT,
    /** TLC finds a violation or an error. */
    VIOLATED,
    UNPROVED,
    DIVERGED,
    /** A mutant of the spec survives, a witness is unreachable, or an action never fires. */
    WEAK_SPEC,
    /** A mutant of the implementation survives, or some of its code is never exercised. */
    UNTESTED,
    /** A generated file differs from what the run has found. */
    OUTDATED;

    Problem of(String subject, String text) {
      return new Problem(this, subject, text, "");
    }

    List<Problem> of(String subject, Collection<String> texts) {
      return texts.stream().map(text -> of(subject, text)).toList();
    }
  }

  Problem withTrace(Object file) {
    return new Problem(kind, subject, text, file.toString());
  }

  @Override
  public String toString() {
    return text;
  }
}
