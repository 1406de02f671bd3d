package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;

/** A temporary module that extends the root module of a run, so that the user's files stay as they are. */
final class Extension {
  private static final String NAME = "RollcallLemmas";

  private Extension() {}

  /** Calls a function with a run that has further definitions, and further entries in its configuration. */
  static <T> T apply(TlcRun run, String definitions, String entries, Function<TlcRun, T> work) {
    try {
      Path directory = Files.createTempDirectory("rollcall-infer");
      Path module = directory.resolve(NAME + ".tla");
      Path config = directory.resolve(run.model() + ".cfg");
      // For Ctrl-C. The JVM deletes in the reverse order.
      Stream.of(directory, module, config).forEach(path -> path.toFile().deleteOnExit());
      try {
        Files.writeString(module,
            "---- MODULE " + NAME + " ----\nEXTENDS " + run.rootModule() + "\n" + definitions + "\n====\n");
        Files.writeString(config, TextFile.read(run.configFile()) + "\n" + entries + "\n");
        return work.apply(run.withRootModule(NAME).withOverlay(directory).withConfigFile(config));
      } finally {
        Files.deleteIfExists(module);
        Files.deleteIfExists(config);
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary module", e);
    }
  }
}
