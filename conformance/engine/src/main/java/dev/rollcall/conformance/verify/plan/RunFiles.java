package dev.rollcall.conformance.verify.plan;

import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.OutputFiles;
import java.nio.file.Path;

/**
 * The directories and files that a run reads and writes.
 *
 * @param specDir directory of the spec and its manifest, or the module if there is no manifest
 * @param tracesDir directory of the committed witness traces
 * @param outDir directory of everything that the run writes
 */
public record RunFiles(Path specDir, Path tracesDir, Path outDir) {
  public WitnessFiles witnesses() {
    return new WitnessFiles(tracesDir);
  }

  /** Returns the file with the replacement for an outdated witness trace. */
  public Path regeneratedWitness(String name) {
    return workDir().resolve("renewed").resolve(name + ItfWriter.SUFFIX);
  }

  /**
   * Returns the file for the trace that results from taking a witness's steps in an edited spec. Unlike a regenerated
   * trace, it may end before it reaches the witness's scenario.
   */
  public Path followedWitness(String name) {
    return workDir().resolve("followed").resolve(name + ItfWriter.SUFFIX);
  }

  /** Returns the file for the trace that tests the guard which a spec mutant lacks. */
  public Path guardTrace(String mutant) {
    return OutputFiles.forTrace(exportDir().resolve("guards").resolve("guard-" + mutant + ItfWriter.SUFFIX));
  }

  public Path workDir() {
    return outDir.resolve("work");
  }

  public Path cacheDir() {
    return outDir.resolve("kept");
  }

  public Path exportDir() {
    return outDir.resolve("traces");
  }

  public Path walksDir(String model) {
    return exportDir().resolve("walks-" + model);
  }

  public Path coveringDir(String model) {
    return exportDir().resolve("covering-" + model);
  }

  public Path counterexamplesDir() {
    return outDir.resolve("counterexamples");
  }

  public Path failuresDir() {
    return outDir.resolve("failures");
  }
}
