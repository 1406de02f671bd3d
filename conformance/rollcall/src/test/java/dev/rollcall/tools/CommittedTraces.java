package dev.rollcall.tools;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict.MutantRow;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.MutantStage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The witnesses that are committed, of one implementation. */
public final class CommittedTraces {
  private static final Path TRACES = Path.of("..", "traces");

  private CommittedTraces() {}

  /** Their files; at least one. */
  public static List<Path> of(String system) {
    List<Path> files = Manifest.read(Path.of("..", "..", "tla")).witnesses().stream()
        .filter(witness -> witness.system().equals(system))
        .map(witness -> TRACES.resolve(witness.name() + ItfWriter.SUFFIX)).sorted().toList();
    if (files.isEmpty()) {
      throw new IllegalStateException("the manifest has no witness of " + system);
    }
    return files;
  }

  /** Replays them on a mutant. A new guard may have no witness; its mutant is then explored, as a verification does. */
  public static MutantRow kill(String system, ExplorableSystem.Factory production, Implementation.Mutant mutant)
      throws IOException, InterruptedException {
    return MutantStage.run(Path.of("..", "..", "tla"), system, new Implementation(production, List.of(mutant)),
        sourcesOf(system), 1, Progress.NONE).get(0);
  }

  public static List<TraceSource> sourcesOf(String system) {
    return of(system).stream().map(TraceSource::file).toList();
  }
}
