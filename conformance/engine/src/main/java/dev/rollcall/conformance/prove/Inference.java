package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.trace.TraceState;
import java.util.List;

/**
 * The result of a search for the invariants that a proof lacks. Immutable.
 *
 * @param definitions the lemmas in TLA+, to be appended to the root module; empty if none were found
 * @param entry the configuration line that adds the lemmas; empty if none were found
 * @param proof the proof with the lemmas if any were found, and otherwise of the unchanged specification
 * @param text the report for the user: the text to paste, or what was tried and what to do next
 */
public record Inference(Result result, List<String> definitions, String entry, Proof proof, String text) {
  /** How long the search may take by default, in minutes. */
  public static final int MINUTES = 5;

  /** How the search ended. */
  public enum Result {
    /** The proof holds without further invariants. */
    NOT_NEEDED,
    /** The proof holds with the lemmas. */
    FOUND,
    /** No set of candidate lemmas completes the proof, or the search reached its time limit. */
    NOT_FOUND,
    /** TLC finds a violation or an error, which no lemma can correct. */
    CROSS_CHECK_FAILED
  }

  public Inference {
    definitions = List.copyOf(definitions);
  }

  /** Returns whether a proof has counterexamples to induction that further invariants might exclude. */
  public static boolean mayHelp(Proof proof) {
    return !proof.allGaps().isEmpty() && !proof.crossCheck().failed()
        && proof.allGaps().stream().noneMatch(gap -> gap.action().equals(TraceState.INIT));
  }

  /** Returns whether the properties are proved, with the lemmas if there are any. */
  public boolean holds() {
    return proof.holds() && proof.leftGaps().isEmpty();
  }
}
