package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.nio.file.Path;

/**
 * The settings of a {@link Verification}.
 *
 * @param specDir directory of the spec and its manifest
 * @param tracesDir directory of the committed witness traces
 * @param outDir directory for traces, mutants and the verdict; concurrent runs must not share it
 * @param set the set of models to check
 * @param seed the seed of the random walks
 * @param threads the number of concurrent jobs
 * @param command the name of the command-line tool, for the commands that messages suggest: {@code COMMAND replay
 *     FILE}, {@code COMMAND explore MODEL}, {@code COMMAND check [--pin] MODEL}, {@code COMMAND mutants NAME --in
 *     spec}, {@code COMMAND export --witnesses}
 * @param failFast whether the run stops as soon as the cause of a failure is known
 * @param fresh whether to ignore the results cached in the output directory. Required if the implementation's behaviour
 *     depends on anything but the spec, the class path and these options.
 * @param everyTransition whether other stores replay every transition of all covering models, rather than a sample of
 *     the traces of the models in the set
 */
public record VerifyOptions(
    Path specDir, Path tracesDir, Path outDir, ModelSet set, long seed, int threads, String command,
    boolean failFast, boolean fresh, boolean everyTransition) {

  /** Creates options that replay every transition on additional store backends, instead of a sample. */
  public VerifyOptions(
      Path specDir, Path tracesDir, Path outDir, ModelSet set, long seed, int threads, String command, boolean failFast,
      boolean fresh) {
    this(specDir, tracesDir, outDir, set, seed, threads, command, failFast, fresh, true);
  }

  public Path workDir() {
    return files().workDir();
  }

  /** Returns the directory of the result cache. */
  public Path keptDir() {
    return files().cacheDir();
  }

  public Path walksDir(String model) {
    return files().walksDir(model);
  }

  public Path coveringDir(String model) {
    return files().coveringDir(model);
  }

  public Path counterexamplesDir() {
    return files().counterexamplesDir();
  }

  public Path failuresDir() {
    return files().failuresDir();
  }

  RunFiles files() {
    return new RunFiles(specDir, tracesDir, outDir);
  }
}
