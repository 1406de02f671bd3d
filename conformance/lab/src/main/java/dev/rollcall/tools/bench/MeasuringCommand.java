package dev.rollcall.tools.bench;

import com.google.errorprone.annotations.FormatMethod;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** Base class of the benchmark commands. It runs jobs, shows progress, prints results and writes the JSON report. */
abstract class MeasuringCommand implements Callable<Integer> {
  static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

  @Mixin
  Options.Results out;

  /** Runs a command's only job, passing it a callback for reporting its current phase. */
  static <R> R runJob(String stage, String job, Function<Consumer<String>, R> work) {
    try (Progress progress = Workspace.progress(stage, 1)) {
      return runJob(progress, job, work);
    }
  }

  static <R> R runJob(Progress progress, String job, Function<Consumer<String>, R> work) {
    R result = work.apply(phase -> progress.at(job, phase));
    progress.done(job);
    return result;
  }

  /** Runs one job per size, in order. Each job is displayed with its size and unit, such as "10 nodes". */
  static <R> List<R> runSizes(
      Progress progress, List<Integer> sizes, String unit, BiFunction<Integer, Consumer<String>, R> work) {
    return sizes.stream().map(size -> runJob(progress, size + " " + unit, phase -> work.apply(size, phase))).toList();
  }

  /** Writes the JSON report and returns the exit code. */
  final int finish(String file, Object report, boolean passed) throws IOException {
    out.write(file, report);
    return Rollcall.exitCode(passed);
  }

  static String verdict(boolean passed) {
    return passed ? "ok  " : "FAIL";
  }

  @FormatMethod
  static void printf(String format, Object... arguments) {
    System.out.printf(Locale.ROOT, format, arguments);
  }

  /** Prints a blank line and then the table, with one row per result. */
  static <R> void printTable(TextTable table, List<R> results, Function<R, List<?>> cells) {
    results.forEach(result -> table.row(cells.apply(result).toArray()));
    printf("%n%s%n", table);
  }
}
