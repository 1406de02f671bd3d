package dev.rollcall.conformance.report;

/** Maps the stable titles that identify checks in {@code verdict.json} to the names shown to the user. */
public final class CheckNames {
  private CheckNames() {}

  /** Returns the display name for a check's title in verdict.json. {@code report.js} has the same mapping. */
  public static String of(String title) {
    return switch (title) {
      case "torn steps" -> "store failures";
      case "late settlements" -> "outcomes resolved late";
      default -> title;
    };
  }
}
