package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.verify.jobs.CacheKeys.JobKey;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Detects an edit of a run's inputs, after which its results would mix two versions. Not thread-safe. */
public final class WatchedInputs {
  private final Path specDir;
  private final CacheKeys keysAtStart;
  private final Map<JobKey, String> hashesAtStart = new HashMap<>();

  /** Starts to watch the manifest and the pins. */
  public WatchedInputs(Path specDir, CacheKeys keysAtStart) {
    this.specDir = specDir;
    this.keysAtStart = keysAtStart;
    watch(keys -> Hash.of(specDir.resolve(Manifest.FILE), specDir.resolve(Pins.FILE)));
  }

  /** Starts to watch the inputs of a key, and returns their hash. */
  public String watch(JobKey key) {
    return hashesAtStart.computeIfAbsent(key, any -> key.from(keysAtStart));
  }

  /** Returns a problem if an input was edited. */
  public List<Problem> edits() {
    CacheKeys now = new CacheKeys(specDir);
    return hashesAtStart.entrySet().stream().allMatch(input -> input.getValue().equals(input.getKey().from(now)))
        ? List.of()
        : List.of(Problem.Kind.INCONSISTENT.of("", "the spec or its traces were edited during this run, so no "
            + "version of them is verified as a whole; run it again"));
  }
}
