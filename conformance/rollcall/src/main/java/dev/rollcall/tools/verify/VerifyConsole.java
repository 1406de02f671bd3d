package dev.rollcall.tools.verify;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.ReportPage.Guarantee;
import dev.rollcall.conformance.report.TextLayout;
import dev.rollcall.conformance.report.Timelines;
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

  VerifyConsole(boolean details) {
    this.details = details;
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

  /** Announces a failure as soon as it is found. The explanation and the timeline follow when the run ends. */
  void failed(String cause) {
    if (!details) {
      ConsoleProgress.clearLine();
      System.err.printf(Locale.ROOT, "  %6.1f s  failed: %s%n", seconds(), Timelines.headline(cause));
    }
  }

  private double seconds() {
    return (System.nanoTime() - start) / 1e9;
  }
}
