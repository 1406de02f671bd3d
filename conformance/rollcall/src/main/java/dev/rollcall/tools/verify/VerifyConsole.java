package dev.rollcall.tools.verify;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.ReportPage.Guarantee;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.verify.StageResult;
import dev.rollcall.tools.workspace.ConsoleProgress;
import dev.rollcall.tools.workspace.ConsoleProgress.Verbosity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints what a verification finds while it runs. Thread-safe. */
final class VerifyConsole {
  /** The properties shown in the console summary. */
  static final List<String> HEADLINE =
      ReportCommand.GUARANTEES.stream().limit(2).map(Guarantee::property).toList();

  private final long start = System.nanoTime();
  private final boolean details;
  private final boolean failFast;

  VerifyConsole(boolean details, boolean failFast) {
    this.details = details;
    this.failFast = failFast;
  }

  Progress progress(String stage, int jobs) {
    return ConsoleProgress.open(stage, jobs, details ? Verbosity.FULL : Verbosity.BRIEF);
  }

  void passed(StageResult stage) {
    if (!details) {
      System.err.printf(Locale.ROOT, "  %6.1f s  passed: %s%n", seconds(), brief(stage));
      return;
    }
    List<String> named = headlineOf(stage);
    int others = stage.properties().size() - named.size();
    List<String> parts = new ArrayList<>();
    if (!named.isEmpty()) {
      parts.add(String.join(", ", named));
    }
    if (others > 0) {
      parts.add(TextLayout.count(others, named.isEmpty() ? "property" : "more property"));
    }
    String properties =
        parts.isEmpty() ? ""
            : "; " + String.join(" and ", parts) + (stage.properties().size() == 1 ? " holds" : " hold");
    System.out.printf(Locale.ROOT, "ok   %5.1f s  %s: %s%s%n", seconds(), stage.stage(),
        stage.evidence(), properties);
  }

  /** Returns only the name of a stage, except for the first model, which is the first answer of a long run. */
  static String brief(StageResult stage) {
    List<String> named = headlineOf(stage);
    return !stage.stage().equals(StageResult.FIRST_MODEL) ? stage.stage()
        : stage.evidence() + (named.isEmpty() ? "" : " with " + String.join(" and ", named));
  }

  private static List<String> headlineOf(StageResult stage) {
    return HEADLINE.stream().filter(stage.properties()::contains).toList();
  }

  void problem(String problem) {
    if (details) {
      ConsoleProgress.clearLine();
      System.out.println("FAIL " + problem + "\n");
    }
  }

  /**
   * Prints a failure as soon as it is found. A fail-fast run prints only its first line, because the full explanation
   * follows shortly. Other runs print all of it, because they may continue for minutes.
   */
  void failed(String cause) {
    if (!details) {
      ConsoleProgress.clearLine();
      String shown = failFast ? cause.lines().findFirst().orElse("") : cause.stripTrailing();
      System.err.printf(Locale.ROOT, "  %6.1f s  failed: %s%n", seconds(), shown);
    }
  }

  private double seconds() {
    return (System.nanoTime() - start) / 1e9;
  }
}
