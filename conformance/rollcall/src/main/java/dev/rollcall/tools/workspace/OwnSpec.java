package dev.rollcall.tools.workspace;

import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A mixin that lets a command accept a user's own specification: {@code --spec FILE.tla [--cfg FILE.cfg]}. */
public final class OwnSpec {
  private static final String SUFFIX = ".tla";

  @Option(names = "--cfg", paramLabel = "FILE.cfg",
      description = "The TLC configuration for --spec FILE.tla, your own specification (default: FILE.cfg next to "
          + "it).")
  private Path cfg;

  @Mixin
  private Libraries libraries;

  /** Shared by all of a command's runs of TLC, so that each message appears once. */
  private Consumer<TlcMessage> messages = Workspace.messagePrinter();

  /**
   * The option {@code --library}, which requires --spec FILE.tla. A specification directory cannot use it, because the
   * directory's expected and cached results do not track library modules.
   */
  public static final class Libraries {
    @Option(names = "--library", paramLabel = "DIR|JAR",
        description = "A directory or jar with modules that your own FILE.tla uses. Repeat it for several.")
    public Path[] paths = {};
  }

  /** Returns whether the value of {@code --spec} names a module, and not a directory with a manifest. */
  public static boolean isModule(Path spec) {
    return spec.toString().endsWith(SUFFIX) && !Files.isDirectory(spec);
  }

  /**
   * Returns the selected model, or empty if {@code --spec} is a directory.
   *
   * @throws BadInputException if a file is missing, or the options conflict
   */
  public Optional<TlcRun> model(Path spec) {
    if (!isModule(spec)) {
      if (Files.isRegularFile(spec)) {
        throw new BadInputException("--spec " + spec + " is not a TLA+ module: name a file that ends with " + SUFFIX);
      } else if (cfg != null) {
        throw new BadInputException("--cfg needs the module that it configures: add --spec FILE.tla");
      } else if (libraries.paths.length > 0) {
        throw new BadInputException("--library needs --spec FILE.tla; for --spec DIR, copy the modules into DIR");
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
    return Optional.of(TlcRun.of(spec, config).withLibrary(libraries.paths).withMessages(messages));
  }

  /** Like {@link #model(Path)}, but rejects a single module if other arguments require a manifest. */
  public Optional<TlcRun> model(Path spec, boolean needsManifest, String arguments) {
    if (needsManifest && isModule(spec)) {
      throw new BadInputException("with --spec FILE.tla, give no " + arguments + "; --cfg selects the configuration");
    }
    return model(spec);
  }

  /** Finds the cause of a saved divergence, in the selected model or else in the one that the trace names. */
  public DivergenceCause causeOf(Trace saved, Workspace workspace) {
    return DivergenceCause.ofSaved(saved,
        model(workspace.spec()).or(() -> DivergenceCause.listedModel(workspace.spec(), saved.header().model())));
  }

  /** Sends TLC's messages to a listener instead of printing them. Call this before selecting a model. */
  public void reportTo(Consumer<TlcMessage> listener) {
    messages = listener;
  }

  /** Creates a manifest entry for a standalone model, so that messages and traces can refer to it by name. */
  public static Manifest.Proof entry(TlcRun model) {
    return new Manifest.Proof(model.model(), model.rootModule(), model.configFile().toString(), ModelSet.QUICK);
  }

  /** Builds a command line that repeats this run's options for the specification and the output directory. */
  public String command(String name, Workspace workspace) {
    return Shell.rollcall() + " " + name + options(workspace) + workspace.outOption();
  }

  /** Formats the options that select this run's specification. */
  public String options(Workspace workspace) {
    return workspace.specOption() + (cfg == null ? "" : Shell.option("--cfg", cfg))
        + Stream.of(libraries.paths).map(path -> Shell.option("--library", path)).reduce("", String::concat);
  }
}
