package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.Tlc;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Hashes all that a result of TLC depends on: while the hash is the same, so is the result. Thread-safe. */
final class Dependencies {
  private final Path specDir;
  private final String tlc;
  private final String production;

  /** Hashes of this process, whose classes do not change while it runs. */
  private static final class OfThisProcess {
    static final String TLC = Hash.of(Tlc.jar(), engine());
    static final String CLASS_PATH = Hash.of(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of).toArray());
  }

  Dependencies(Path specDir) {
    this(specDir, OfThisProcess.TLC, OfThisProcess.CLASS_PATH);
  }

  /** With the hashes of TLC and this engine, and of the class path. */
  Dependencies(Path specDir, String tlc, String production) {
    this.specDir = specDir;
    this.tlc = tlc;
    this.production = production;
  }

  /**
   * The hash of a job of TLC alone: its entry in the manifest, the modules that it is made of, its configuration, TLC and
   * this engine.
   *
   * @param others files and values on which it depends besides
   */
  String hash(Manifest.Configured entry, Object... others) {
    // Accepting a change rewrites the pins, and must not repeat the work.
    Object question = entry instanceof Manifest.Model model ? model.unpinned() : entry;
    List<Object> parts = new ArrayList<>(List.of(tlc, question, Configurations.in(specDir).contents(entry.cfg())));
    for (Path module : ModuleFiles.of(specDir, entry.module())) {
      parts.add(specDir.relativize(module).toString());
      parts.add(module);
    }
    return Hash.of(Hash.of(parts.toArray()), Hash.of(others));
  }

  /** The same for a job in which production takes part, which is somewhere on the class path. */
  String hashWithProduction(Manifest.Configured entry, Object... others) {
    return Hash.of(hash(entry, others), Runtime.version(), production);
  }

  /** The classes of this engine, which may be together with others. */
  private static Path engine() {
    try {
      Path classes = Path.of(Dependencies.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path own = classes.resolve("dev/rollcall/conformance");
      return own.toFile().isDirectory() ? own : classes;
    } catch (URISyntaxException e) {
      throw new IllegalStateException("this class comes from no file", e);
    }
  }
}
