package dev.rollcall.tools.workspace;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.TextTable;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.Shell;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The --list option, which prints the names that a command accepts. Also suggests corrections for misspelt names. */
public final class ListOption {
  /** A name is suggested only if it differs from the input by at most one edit per three characters. */
  private static final int CHARACTERS_PER_EDIT = 3;
  /** The options that say where and how a command runs, but not what it checks. */
  private static final List<String> WITH_LIST = List.of("--list", "--spec", "--traces", "--out", "--tlc", "--threads");

  @Option(names = "--list", description = "List the valid names and exit.")
  private boolean wanted;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** @throws BadInputException if the command line also asks for a run, which a list would silently replace */
  public boolean isWanted() {
    if (wanted) {
      Options.refuseOthers(command, "with --list", WITH_LIST);
      command.commandLine().getParseResult().matchedPositionals().stream().findFirst().ifPresent(names -> {
        throw new BadInputException("--list prints all names and runs nothing; leave out --list or "
            + String.join(" ", names.originalStringValues()));
      });
    }
    return wanted;
  }

  public static int print(Manifest manifest) {
    TextTable table = new TextTable().texts("", "");
    manifest.models().forEach(model -> table.row(model.name(), model.about()));
    table.lines().forEach(System.out::println);
    return Rollcall.VERIFIED;
  }

  public static int print(Collection<String> names) {
    names.stream().distinct().forEach(System.out::println);
    return Rollcall.VERIFIED;
  }

  /** Returns the error for an unknown name, which suggests a similar name and the command's {@code --list}. */
  public static BadInputException unknown(String kind, String given, List<String> names, String command) {
    return new BadInputException("no " + kind + " is named " + given + "; "
        + (given.endsWith(".tla") ? "name a module with" + Shell.option("--spec", given) + ". " : "")
        + similar(given, names).map(name -> "did you mean " + name + "? ").orElse("")
        + Rollcall.COMMAND + " " + command + " --list prints all names");
  }

  private static Optional<String> similar(String given, List<String> names) {
    return names.stream().min(Comparator.comparingInt(name -> distance(given, name)))
        .filter(name -> distance(given, name) * CHARACTERS_PER_EDIT <= name.length());
  }

  /** Returns the case-insensitive edit distance, in which a transposition counts as one edit. */
  private static int distance(String one, String other) {
    return Levenshtein.distance(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
