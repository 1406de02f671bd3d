package dev.rollcall.conformance;

import dev.rollcall.conformance.replay.DivergenceReport;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reports a trace that diverged in a generated test. Stateless. */
final class ReplayFailure {
  private static final Path DIRECTORY = Path.of("target", "rollcall", "failures");
  private static final int SHRINKING_REPLAYS = 200;

  private ReplayFailure() {}

  /**
   * Shortens the trace, saves it, and returns the test's error. Its first line names the trace, because build tools
   * identify a generated test only by its number.
   */
  static AssertionError report(String name, TraceSource source, Replayer replayer, Diverged diverged)
      throws IOException {
    try (TraceStream stream = source.open()) {
      PrefixShrinker.Failure shortened =
          new PrefixShrinker(replayer, SHRINKING_REPLAYS).shrink(Trace.read(stream, diverged.step()), diverged);
      DivergenceReport report = new DivergenceReport(source.name(), diverged.step(), shortened, "");
      return new AssertionError(name + " diverges; " + save(name, report) + "\n\n" + report.text());
    }
  }

  private static String save(String name, DivergenceReport report) {
    String stem = name.replace(ItfWriter.SUFFIX, "").replace(' ', '-');
    Path file = DIRECTORY.resolve(stem + "-prefix" + ItfWriter.SUFFIX).toAbsolutePath();
    try {
      Files.createDirectories(DIRECTORY);
      report.writePrefix(file);
      return "saved as " + file;
    } catch (IOException e) {
      // A read-only working directory must not hide the divergence.
      return "it could not be saved: " + e;
    }
  }
}
