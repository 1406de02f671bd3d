package dev.rollcall.tools.cli;

import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The mixin of commands that also take a user's own specification, as {@code --spec FILE.tla [--cfg FILE.cfg]}. */
final class OwnSpec {
  private static final String SUFFIX = ".tla";

  @Option(names = "--cfg", paramLabel = "FILE.cfg",
      description = "The TLC configuration for --spec FILE.tla, your own specification (default: FILE.cfg next to "
          + "it).")
  private Path cfg;

  /** Returns whether the value of {@code --spec} names a module, and not a directory with a manifest. */
  static boolean isModule(Path spec) {
    return spec.toString().endsWith(SUFFIX) && !Files.isDirectory(spec);
  }

  /**
   * Returns the model that the options name; empty if {@code --spec} is a directory.
   *
   * @throws BadInputException if a file is missing, or the options do not fit together
   */
  Optional<TlcRun> model(Path spec) {
    if (!isModule(spec)) {
      if (Files.isRegularFile(spec)) {
        throw new BadInputException("--spec " + spec + " is not a TLA+ module: name a file that ends with " + SUFFIX);
      } else if (cfg != null) {
        throw new BadInputException("--cfg needs the module that it configures: add --spec FILE.tla");
      }
      return Optional.empty();
    }
    String module = spec.toString();
    Path config = cfg != null ? cfg : Path.of(module.substring(0, module.length() - SUFFIX.length()) + ".cfg");
    if (!Files.isRegularFile(spec)) {
      throw new BadInputException("no such file: " + spec);
    } else if (!Files.isRegularFile(config)) {
      throw new BadInputException("no such file: " + config + "; give the TLC configuration with --cfg FILE.cfg");
    }
    return Optional.of(TlcRun.of(spec, config));
  }

  /** Returns the option as given; empty if it was not. */
  String repeated() {
    return cfg == null ? "" : Shell.option("--cfg", cfg);
  }
}
