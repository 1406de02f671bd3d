package dev.rollcall.conformance.report;

/** Translates the titles of checks, which are fixed values in {@code verdict.json}, to their printed names. */
public final class CheckNames {
  private CheckNames() {}

  /** Returns the printed name for a title. {@code report.js} has the same mapping. */
  public static String of(String title) {
    return switch (title) {
      case "torn steps" -> "store failures";
      case "late settlements" -> "outcomes resolved late";
      default -> title;
    };
  }
}
