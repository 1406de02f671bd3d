package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.Pins;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.FileTree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes the cache key of a job by hashing all inputs that its result depends on. Hundreds of jobs share their
 * modules and configuration, so an instance reads those files only once. Create a new instance to detect an edit. Not
 * thread-safe.
 */
public final class CacheKeys {
  private final Path specDir;
  private final String tlc;
  private final String classPath;
  private final Map<List<String>, String> sources = new HashMap<>();
  private final Map<String, String> moduleBytes = new HashMap<>();
  private Optional<Configurations> configurations = Optional.empty();

  /** A job's key, which can be computed again to detect an edit. */
  public interface JobKey {
    String from(CacheKeys keys);
  }

  /** Hashes of the running code, computed once because classes do not change while the JVM runs. */
  private static final class CodeHashes {
    static final String TLC = Hash.of(Tlc.jar(), engine());
    static final String CLASS_PATH = Hash.of(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toArray());
  }

  public CacheKeys(Path specDir) {
    this(specDir, CodeHashes.TLC, CodeHashes.CLASS_PATH);
  }

  public CacheKeys(Path specDir, String tlc, String classPath) {
    this.specDir = specDir;
    this.tlc = tlc;
    this.classPath = classPath;
  }

  /**
   * Returns the cache key of a job that does not run the implementation. The key hashes TLC, this engine, and the
   * manifest entry with its modules and configuration, but not their comments.
   *
   * @param others additional files and values that the job depends on
   */
  public String of(Manifest.Configured entry, Object... others) {
    // The key excludes the expected counts and digests: accepting a spec change rewrites them, which must not
    // invalidate cached results.
    Object unpinned = entry instanceof Manifest.Model model ? model.unpinned() : entry;
    String spec = sources.computeIfAbsent(List.of(entry.module(), entry.cfg()),
        _ -> Hash.ofSources(specDir, entry, configurations()));
    return Hash.of(tlc, unpinned, spec, Hash.of(others));
  }

  private Configurations configurations() {
    configurations = configurations.or(() -> Optional.of(Configurations.in(specDir)));
    return configurations.orElseThrow();
  }

  /**
   * Extends a key with the modules' exact text. Used for a result that cites line numbers, which even a comment can
   * shift.
   */
  public String withLines(String key, Manifest.Configured entry) {
    return Hash.of(key,
        moduleBytes.computeIfAbsent(entry.module(), module -> Hash.of(ModuleFiles.of(specDir, module).toArray())));
  }

  /**
   * Returns the cache key of a job that runs the implementation. This key also hashes the class path and the Java
   * version.
   */
  public String withCode(Manifest.Configured entry, Object... others) {
    return Hash.of(of(entry, others), Runtime.version(), classPath);
  }

  /** Returns the cache key of a check that runs the implementation, and reads nothing but the given inputs. */
  public String withCodeAnd(Object... inputs) {
    return Hash.of(tlc, Hash.of(inputs), Runtime.version(), classPath);
  }

  /** Returns the cache key of a stage that runs the implementation, and may read any file of the spec. */
  public String withCodeAndSpec(Object... others) {
    return Hash.of(tlc, Hash.of(others), Runtime.version(), classPath, ofFiles(name -> !isRecorded(name)));
  }

  /** Returns whether {@code --accept} writes a file. Such a file is part of no key, because no result depends on it. */
  private boolean isRecorded(String name) {
    return name.equals(EvidenceList.FILE) ? EvidenceList.isRecognizedIn(specDir)
        : Set.of(Pins.FILE, Claims.FILE, Definitions.FILE).contains(name);
  }

  /** Hashes all modules. Omits subdirectories, since the run's output may be in one. */
  public String ofAllModules() {
    return ofFiles(name -> name.matches("\\w+\\.tla"));
  }

  private String ofFiles(Predicate<String> names) {
    List<Object> parts = new ArrayList<>();
    try {
      for (Path file : FileTree.files(specDir).filter(Files::isRegularFile).toList()) {
        String name = specDir.relativize(file).toString();
        if (names.test(name)) {
          parts.add(name);
          parts.add(withoutComments(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + specDir, e);
    }
    return Hash.of(parts.toArray());
  }

  private static Object withoutComments(Path file) throws IOException {
    String name = file.toString();
    if (name.endsWith(".tla")) {
      return ModuleFiles.outline(file).significantText();
    }
    return name.endsWith(".cfg") || name.endsWith(".cfgs") ? ConfigFile.words(ConfigFile.text(file)) : file;
  }

  /** Returns the engine's package directory, or else the jar that contains it. */
  private static Path engine() {
    try {
      Path classes = Path.of(CacheKeys.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path own = classes.resolve("dev/rollcall/conformance");
      return own.toFile().isDirectory() ? own : classes;
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate the engine's classes", e);
    }
  }
}
