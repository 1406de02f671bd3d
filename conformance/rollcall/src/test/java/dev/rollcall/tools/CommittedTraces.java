package dev.rollcall.tools;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.jobs.GuardTraces;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the committed witness traces of a system, and the guard traces that follow from committed files. */
public final class CommittedTraces {
  private static final Path SPEC = Path.of("..", "..", "tla");
  private static final Path TRACES = Path.of("..", "traces");

  private CommittedTraces() {}

  /** Returns the system's trace files, and fails if there are none. */
  public static List<Path> of(String system) {
    List<Path> files = Manifest.read(SPEC).witnesses().stream()
        .filter(witness -> witness.system().equals(system))
        .map(witness -> TRACES.resolve(witness.name() + ItfWriter.SUFFIX)).sorted().toList();
    if (files.isEmpty()) {
      throw new IllegalStateException("the manifest has no witness of " + system);
    }
    return files;
  }

  public static List<TraceSource> sourcesOf(String system) {
    return of(system).stream().map(TraceSource::file).toList();
  }

  /** Exports the guard traces of the accepted mutants into a directory, and returns them. */
  public static List<TraceSource> ofGuards(String system, Predicate<Manifest.Configured> isAccepted, Path directory)
      throws IOException {
    RunFiles files = new RunFiles(SPEC, TRACES, directory);
    ResultCache cache = new ResultCache(files.cacheDir(), false, () -> true);
    List<TraceSource> traces = new ArrayList<>();
    for (GuardTraces ofModel : GuardTraces.of(system, Manifest.read(SPEC), List.of(), files, cache)) {
      if (isAccepted.test(ofModel.first())) {
        ofModel.export().forEach(file -> traces.add(TraceSource.file(file)));
      }
    }
    return traces;
  }
}
