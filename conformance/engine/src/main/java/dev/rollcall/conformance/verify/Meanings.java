package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.Meaning;
import dev.rollcall.conformance.tlc.Tlc;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Loads and caches the {@link Meaning} of manifest entries. If an entry does not load, the methods throw as
 * {@link Tlc#evaluate} does. Not thread-safe.
 */
final class Meanings {
  private final VerifyOptions options;
  private final Map<String, Meaning> byEntry = new HashMap<>();
  private final Map<String, Meaning> byModule = new HashMap<>();

  Meanings(VerifyOptions options) {
    this.options = options;
  }

  /** Returns the meaning of the entry's module under any configuration, which saves parsing it for each entry. */
  Meaning ofModule(Manifest.Configured entry) throws IOException {
    Meaning known = byModule.get(entry.module());
    return known == null ? of(entry) : known;
  }

  /** Returns the meaning under the entry's own configuration. */
  Meaning of(Manifest.Configured entry) throws IOException {
    Meaning meaning = byEntry.containsKey(entry.name()) ? byEntry.get(entry.name()) : load(entry);
    byEntry.put(entry.name(), meaning);
    byModule.putIfAbsent(entry.module(), meaning);
    return meaning;
  }

  private Meaning load(Manifest.Configured entry) throws IOException {
    ResultCache cache = new ResultCache(options.keptDir());
    String key = key(entry);
    Meaning meaning = cache.find(key, Meaning.class).filter(any -> !options.fresh())
        .orElseGet(() -> Tlc.evaluate(entry.runIn(options.specDir()), Evaluator::meaning));
    if (key.equals(key(entry))) {
      cache.put(key, meaning);
    }
    return meaning;
  }

  /** A meaning names each theorem by its line, which a comment can change. */
  private String key(Manifest.Configured entry) {
    return new CacheKeys(options.specDir()).of(entry, "meaning", ModuleFiles.of(options.specDir(), entry.module())
        .stream().map(module -> ModuleFiles.outline(module).theoremLines()).toList());
  }
}
