package dev.rollcall.conformance.report;

import java.util.Locale;

/**
 * The note of a replayed covering suite. It is the verdict's only record of a sample, because {@link Verdict.SuiteRow}
 * cannot gain a component. Only this class writes and reads it.
 */
public final class CoveringNote {
  private static final String SAMPLE = "a sample";

  private CoveringNote() {}

  /** @param all the number of traces that cover every transition of the model */
  public static String of(int replayed, int all) {
    return (replayed == all ? "every transition of the model"
        : String.format(Locale.ROOT, "%s of %,d traces with every action and refusal", SAMPLE, all))
        + "; refusals are checked once per state, to save round trips";
  }

  static boolean isSample(Verdict.SuiteRow suite) {
    return suite.note().startsWith(SAMPLE);
  }
}
