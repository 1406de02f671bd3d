package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.trace.TraceState;
import java.util.List;

/**
 * The result of a search for the invariants that a proof lacks. Immutable.
 *
 * @param definitions of the lemmas in TLA+, for the end of the root module; empty unless they are found
 * @param entry the line that adds them to the configuration; empty unless they are found
 * @param proof with the lemmas if they are found, and otherwise of the specification as it is
 * @param text the result for a person: what to paste, or what was tried and what to do next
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
    /** No candidates are sufficient, or the time limit is reached. */
    NOT_FOUND,
    /** TLC finds a violation or an error, which no lemma can correct. */
    CROSS_CHECK_FAILED
  }

  public Inference {
    definitions = List.copyOf(definitions);
  }

  /** Returns whether a proof has failed in a way that further invariants might correct. */
  public static boolean mayHelp(Proof proof) {
    return !proof.holds() && !proof.crossCheck().failed()
        && proof.gaps().stream().noneMatch(gap -> gap.action().equals(TraceState.INIT));
  }

  /** Returns whether the properties are proved, with the lemmas if there are any. */
  public boolean holds() {
    return proof.holds();
  }
}
