package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.GeneratedModule;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A temporary module that extends the root module of a run, so that the user's files are not modified. */
public final class TemporaryModule {
  private static final String NAME = "RollcallLemmas";

  private TemporaryModule() {}

  /** Calls the function with a copy of the TLC run that has additional TLA+ definitions and configuration entries. */
  public static <T> T apply(TlcRun run, String definitions, String entries, Function<TlcRun, T> work) {
    return apply(run, definitions, config -> config + "\n" + entries + "\n", work);
  }

  /**
   * Calls the function with a copy of the TLC run that has additional TLA+ definitions and an edited configuration.
   * Calls to this method may be nested.
   */
  static <T> T apply(TlcRun run, String definitions, UnaryOperator<String> edit, Function<TlcRun, T> work) {
    String name = run.rootModule().equals(NAME) ? NAME + "Extended" : NAME;
    try {
      Path directory = Files.createTempDirectory("rollcall-infer");
      Map<Path, String> files = new LinkedHashMap<>();
      if (run.overlayDir().isPresent()) {
        try (DirectoryStream<Path> modules = Files.newDirectoryStream(run.overlayDir().get(), "*.tla")) {
          for (Path module : modules) {
            files.put(directory.resolve(String.valueOf(module.getFileName())), TextFile.readSource(module));
          }
        }
      }
      Path config = directory.resolve(run.model() + ".cfg");
      files.put(config, edit.apply(ConfigFile.text(run.configFile())));
      files.put(directory.resolve(name + ".tla"), GeneratedModule.text(name, run.rootModule(), definitions));
      // Cleans up after Ctrl-C. The JVM deletes in reverse order, so the directory is registered first.
      Stream.concat(Stream.of(directory), files.keySet().stream()).forEach(path -> path.toFile().deleteOnExit());
      try {
        for (Map.Entry<Path, String> file : files.entrySet()) {
          Files.writeString(file.getKey(), file.getValue());
        }
        // Messages about generated formulas or varied constants are not about the user's model.
        return work.apply(
            run.withRootModule(name).withOverlay(directory).withConfigFile(config).withMessages(message -> {}));
      } finally {
        Tlc.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary module", e);
    }
  }
}
