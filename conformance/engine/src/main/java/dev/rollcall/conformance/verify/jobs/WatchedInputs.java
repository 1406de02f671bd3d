package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.FileStamps;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.verify.jobs.CacheKeys.JobKey;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ensures that a run checks one version of the spec, the manifest and the traces. Checks read the live files, so a
 * result counts only if no input has been written since the start. After a write, the hashes of the jobs' inputs decide
 * whether it was an edit, or whether the run can start again. Thread-safe.
 */
public final class WatchedInputs {
  /** Excludes hidden files, such as an editor's locks. */
  private static final Pattern INPUT = Pattern.compile("[^.].*\\.(tla|cfgs|mutant)"
      + "|(models|pins|claims|definitions|counterexamples)\\.json|(evidence|missed-by-.*)\\.txt");

  private final Path specDir;
  private final WitnessFiles witnesses;
  private final CacheKeys keysAtStart;
  private final List<FileStamps> stamps = new ArrayList<>();
  private final Map<JobKey, String> hashesAtStart = new HashMap<>();
  private List<Path> modified = List.of();
  private Runnable listener = () -> {};

  /** Starts to watch the inputs that the manifest does not name. Call this before reading any of them. */
  public WatchedInputs(RunFiles files) {
    this.specDir = files.specDir();
    this.witnesses = files.witnesses();
    this.keysAtStart = new CacheKeys(specDir);
    stamps.add(new FileStamps(
        () -> inputsIn(specDir, specDir.resolve("configs"), specDir.resolve("mutants"), files.tracesDir())));
    watch(keys -> Hash.of(specDir.resolve(Manifest.FILE), specDir.resolve(Pins.FILE)));
  }

  private static List<Path> inputsIn(Path... directories) throws IOException {
    List<Path> inputs = new ArrayList<>();
    for (Path directory : Stream.of(directories).filter(Files::isDirectory).toList()) {
      try (Stream<Path> files = Files.list(directory)) {
        files.filter(file -> INPUT.matcher(String.valueOf(file.getFileName())).matches()).forEach(inputs::add);
      }
    }
    return inputs;
  }

  /**
   * Starts to watch the files that the manifest names: the configurations, which can be in any directory, and the
   * witness traces. No check reads any other trace.
   */
  public synchronized void watchFilesOf(Manifest manifest) {
    Configurations configurations = Configurations.in(specDir);
    Stream<Path> configured = manifest.entries().map(Manifest.Configured::cfg).distinct()
        .flatMap(cfg -> configurations.baseFile(cfg).stream());
    List<Path> files = Stream.concat(configured, manifest.witnesses().stream().map(witnesses::file)).toList();
    stamps.add(new FileStamps(() -> files));
  }

  /** Starts to watch the inputs of a key, and returns their hash. */
  public synchronized String watch(JobKey key) {
    return hashesAtStart.computeIfAbsent(key, _ -> key.from(keysAtStart));
  }

  /** Sets the listener that is invoked when {@link #areUnmodified} first finds a write. */
  public synchronized void onModification(Runnable receiver) {
    listener = receiver;
  }

  /** Returns whether no input has been written since the start. Once false, the result never changes. */
  public synchronized boolean areUnmodified() {
    if (modified.isEmpty()) {
      modified = stamps.stream().flatMap(each -> each.modified().stream()).toList();
      if (!modified.isEmpty()) {
        listener.run();
      }
    }
    return modified.isEmpty();
  }

  /** Returns whether the inputs of a watched key now differ from those at the start. */
  public synchronized boolean areEdited() {
    CacheKeys now = new CacheKeys(specDir);
    return !hashesAtStart.entrySet().stream().allMatch(input -> input.getValue().equals(input.getKey().from(now)));
  }

  /** Describes the writes that {@link #areUnmodified} has found. */
  public synchronized Attempts.Modification modification() {
    return new Attempts.Modification(modified, modified.isEmpty() || areEdited());
  }
}
