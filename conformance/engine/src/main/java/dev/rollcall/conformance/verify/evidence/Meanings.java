package dev.rollcall.conformance.verify.evidence;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.Meaning;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Loads and caches the {@link Meaning} of manifest entries, which consists of their theorems and the hashes of their
 * formulas. If an entry does not load, the methods throw as {@link Tlc#evaluate} does. Not thread-safe.
 */
public final class Meanings {
  private final Path specDir;
  private final ResultCache cache;
  private final Map<String, Meaning> byEntry = new HashMap<>();
  private final Map<String, Meaning> byModule = new HashMap<>();

  public Meanings(Path specDir, ResultCache cache) {
    this.specDir = specDir;
    this.cache = cache;
  }

  /**
   * Returns the meaning of the entry's module, possibly loaded with another entry's configuration. This avoids parsing
   * the module once per entry.
   */
  public Meaning ofModule(Manifest.Configured entry) throws IOException {
    Meaning known = byModule.get(entry.module());
    return known == null ? of(entry) : known;
  }

  /** Returns the meaning under the entry's own configuration. */
  public Meaning of(Manifest.Configured entry) throws IOException {
    Meaning meaning = byEntry.containsKey(entry.name()) ? byEntry.get(entry.name()) : load(entry);
    byEntry.put(entry.name(), meaning);
    byModule.putIfAbsent(entry.module(), meaning);
    return meaning;
  }

  private Meaning load(Manifest.Configured entry) throws IOException {
    return cache.findOrCompute(key(entry), Meaning.class,
        () -> Tlc.evaluate(entry.runIn(specDir), Evaluator::meaning));
  }

  /**
   * The key includes the theorems' line numbers. They are part of the cached result, and editing a comment can shift
   * them.
   */
  private String key(Manifest.Configured entry) {
    return new CacheKeys(specDir).of(entry, "meaning", ModuleFiles.of(specDir, entry.module())
        .stream().map(module -> ModuleFiles.outline(module).theoremLines()).toList());
  }
}
