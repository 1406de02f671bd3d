package dev.rollcall.tools.workspace;

import dev.rollcall.conformance.tlc.Download;
import dev.rollcall.conformance.tlc.TlcJar;
import dev.rollcall.tools.cli.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The option {@code --tlc}. It applies to the whole process, so it takes effect before the command runs. */
public final class TlcOption {
  private static final String NAME = "--tlc";

  @Option(names = NAME, paramLabel = "JAR",
      description = "An official tla2tools.jar to use instead of the bundled TLC.")
  private Path jar;

  private TlcOption() {}

  public static void addTo(CommandLine command) {
    command.addMixin(NAME, new TlcOption());
  }

  /** Selects the jar, and lets the engine's messages repeat the command. */
  public static void apply(ParseResult command) {
    jar(command).ifPresent(jar -> {
      if (!Files.exists(jar)) {
        throw new ParameterException(command.commandSpec().commandLine(), NAME + ": no such file: " + jar);
      }
      TlcJar.select(jar);
    });
    Download.setCommand(jars -> repeatedWith(jars, command));
  }

  /** Formats the option for a suggested command, or returns an empty string if it was not given. */
  static String format(ParseResult command) {
    return jar(command).map(jar -> Shell.option(NAME, jar)).orElse("");
  }

  private static Optional<Path> jar(ParseResult command) {
    return Optional.ofNullable((TlcOption) command.commandSpec().commandLine().getMixins().get(NAME))
        .map(option -> option.jar);
  }

  private static String repeatedWith(List<Download> jars, ParseResult command) {
    List<String> words = new ArrayList<>(command.originalArgs());
    List<String> added = new ArrayList<>();
    if (jars.contains(Download.TLC)) {
      removeOption(words);
      added.addAll(List.of(NAME, Download.TLC.file()));
    }
    if (jars.contains(Download.COMMUNITY_MODULES) && takesLibrary(command)) {
      added.addAll(List.of("--library", Download.COMMUNITY_MODULES.file()));
    }
    words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), added);
    String line = Shell.rollcall() + " " + words.stream().map(Shell::quote).collect(Collectors.joining(" "));
    return !jars.contains(Download.COMMUNITY_MODULES) || takesLibrary(command) ? line
        : line + "\nA directory takes no --library, so first copy the modules that it uses out of the jar.";
  }

  private static void removeOption(List<String> words) {
    words.removeIf(word -> word.startsWith(NAME + "="));
    int at = words.indexOf(NAME);
    if (at >= 0) {
      words.subList(at, at + 2).clear();
    }
  }

  private static boolean takesLibrary(ParseResult command) {
    OptionSpec spec = command.commandSpec().findOption("--spec");
    return spec == null || (spec.<Object>getValue() instanceof Path path && OwnSpec.isModule(path));
  }
}
