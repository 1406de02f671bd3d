package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.trace.Json;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A disk cache of job results. Each file is named after its key and has two lines: a checksum, and the result as JSON.
 * A corrupt file is a cache miss. Safe for concurrent threads and processes.
 */
public final class ResultCache {
  /** Default cache capacity, about 10 MB: enough for several versions of a spec with hundreds of jobs. */
  private static final int MAX_RESULTS = 4000;
  private static final JsonMapper JSON = Json.mapper();

  private final Path directory;
  private final boolean isFresh;
  private final BooleanSupplier areInputsUnmodified;
  private final int capacity;

  /**
   * @param isFresh whether every lookup misses, although results are still stored
   * @param areInputsUnmodified asked before each result is stored. If false, the result may not belong to its key, and
   *     is discarded
   */
  public ResultCache(Path directory, boolean isFresh, BooleanSupplier areInputsUnmodified) {
    this(directory, isFresh, areInputsUnmodified, MAX_RESULTS);
  }

  ResultCache(Path directory, boolean isFresh, BooleanSupplier areInputsUnmodified, int capacity) {
    this.directory = directory;
    this.isFresh = isFresh;
    this.areInputsUnmodified = areInputsUnmodified;
    this.capacity = capacity;
  }

  /** Returns the cached result, or computes and stores it. */
  public <T> T findOrCompute(String hash, Class<T> type, Supplier<T> computation) throws IOException {
    Optional<T> cached = find(hash, type);
    T result = cached.orElseGet(computation);
    if (cached.isEmpty()) {
      put(hash, result);
    }
    return result;
  }

  public <T> Optional<T> find(String hash, Class<T> type) {
    if (isFresh) {
      return Optional.empty();
    }
    Path file = directory.resolve(hash);
    try {
      Optional<String> json = read(file);
      if (json.isPresent()) {
        T result = JSON.readValue(json.get(), type);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        return Optional.of(result);
      }
    } catch (IOException | JacksonException e) {
      // An unreadable file is a cache miss, so the result is computed again.
    }
    return Optional.empty();
  }

  /** Returns the JSON of a result; empty if the file is unreadable, corrupt, or not a result at all. */
  private static Optional<String> read(Path file) {
    try {
      List<String> lines = Files.readAllLines(file);
      return lines.size() == 2 && lines.get(0).equals(Hash.of(lines.get(1))) ? Optional.of(lines.get(1))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public void put(String hash, Object result) throws IOException {
    if (!areInputsUnmodified.getAsBoolean()) {
      return;
    }
    String json = Json.call(() -> JSON.writeValueAsString(result));
    Path written = Files.createTempFile(Files.createDirectories(directory), "new", "");
    Files.write(written, List.of(Hash.of(json), json));
    Files.move(written, directory.resolve(hash), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Evicts the least recently used results that exceed the capacity. Other files stay. */
  public void prune() throws IOException {
    record Kept(File file, long lastUsed) {}
    List<Kept> all;
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      all = files.map(Path::toFile).map(file -> new Kept(file, file.lastModified()))
          .sorted(Comparator.comparingLong(Kept::lastUsed).reversed()).toList();
    }
    for (Kept old : all.subList(Math.min(capacity, all.size()), all.size())) {
      if (read(old.file.toPath()).isPresent()) {
        Files.deleteIfExists(old.file.toPath());
      }
    }
  }
}
