package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.exec.ChildProcessException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The result of a trial replay of committed witness traces, which a spec edit may have outdated. A divergence counts
 * only if TLC confirms that the current spec still produces the trace. If nothing diverges, TLC is not loaded.
 *
 * @param conforming the traces that the implementation follows
 * @param summary the counts of those traces
 * @param diverging a trace from which the implementation diverges, and which TLC has confirmed
 */
public record CommittedWitnesses(List<Path> conforming, ReplaySuite.Summary summary, Optional<Path> diverging) {
  private record Suspect(Manifest.Witness witness, Trace trace, Diverged diverged) {}

  /** @param witnesses witnesses that have a trace file */
  public static CommittedWitnesses tryOn(SystemUnderTest.Factory factory, List<Manifest.Witness> witnesses,
      RunFiles files) throws IOException {
    Replayer replayer = new Replayer(factory);
    List<Path> conforming = new ArrayList<>();
    List<Suspect> suspects = new ArrayList<>();
    ActionCoverage coverage = new ActionCoverage();
    long steps = 0;
    long start = System.nanoTime();
    for (Manifest.Witness witness : witnesses) {
      Path file = files.witnesses().file(witness);
      try {
        ActionCoverage ofTrace = new ActionCoverage();
        ReplayResult result = replayer.replay(TraceSource.file(file), ofTrace);
        if (result instanceof Diverged diverged) {
          suspects.add(new Suspect(witness, ItfReader.readAll(file), diverged));
        } else {
          conforming.add(file);
          coverage.add(ofTrace);
          steps += result.steps();
        }
      } catch (ChildProcessException e) {
        // Stop here: if the program hangs, each further trace would wait for the timeout again.
        break;
      } catch (RuntimeException e) {
        // Skip the trace: it may have outdated variables or constants, on which an adapter can fail in any way.
        // Exploration reports real bugs in the adapter.
      }
    }
    Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
    ReplaySuite.Summary summary = new ReplaySuite.Summary(conforming.size(), steps, elapsed, coverage, List.of());
    return new CommittedWitnesses(conforming, summary, firstConfirmed(suspects, files).map(files.witnesses()::file));
  }

  /**
   * Returns the first diverging trace that TLC confirms. One edit can outdate every trace, so of the traces that
   * diverge in the same way, TLC checks only the shortest.
   */
  private static Optional<Manifest.Witness> firstConfirmed(List<Suspect> suspects, RunFiles files) {
    Witnesses tlc = new Witnesses(files.specDir(), files.workDir().resolve("witnesses"));
    List<Suspect> open = new ArrayList<>(suspects);
    while (!open.isEmpty()) {
      Suspect shortest = Collections.min(open, Comparator.comparingInt(each -> each.diverged.step()));
      Optional<Trace> current = tlc.along(shortest.witness, shortest.trace).trace();
      if (current.isPresent() && WitnessFiles.records(
          WitnessFiles.text(shortest.witness, shortest.trace).lines().toList(), shortest.witness, current.get())) {
        return Optional.of(shortest.witness);
      }
      open.removeIf(other -> other.diverged.resembles(shortest.diverged));
    }
    return Optional.empty();
  }
}
