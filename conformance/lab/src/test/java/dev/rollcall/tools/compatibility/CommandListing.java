package dev.rollcall.tools.compatibility;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Lists the options, arguments and exit codes of a command and its subcommands, including aliases. */
final class CommandListing {
  private static final Pattern EXIT_CODE = Pattern.compile("(?<=[:,;] )\\d(?= )");

  private CommandListing() {}

  static void add(String name, CommandLine command, Listing listing) {
    CommandSpec spec = command.getCommandSpec();
    listing.offers(name, "command");
    for (OptionSpec option : spec.options()) {
      String[] negated =
          option.negatable() ? new String[] {"--no-" + option.longestName().substring(2)} : new String[0];
      Stream.concat(Stream.of(option.names()), Stream.of(negated))
          .forEach(written -> add(name, written, option, listing));
    }
    for (PositionalParamSpec argument : spec.positionalParameters()) {
      add(name, "argument " + argument.index().min(), argument, listing);
    }
    String footer = String.join(" ", spec.usageMessage().footer());
    if (footer.contains("Exit codes: ")) {
      EXIT_CODE.matcher(footer.substring(footer.indexOf("Exit codes: "))).results()
          .forEach(code -> listing.offers(name, "exit code " + code.group()));
    }
    for (Map.Entry<String, CommandLine> subcommand : command.getSubcommands().entrySet()) {
      add(name + " " + subcommand.getKey(), subcommand.getValue(), listing);
    }
  }

  private static void add(String command, String written, ArgSpec argument, Listing listing) {
    String[] values = {"without a value", "with a value", "with several values"};
    for (int count = 0; count < values.length; count++) {
      if (argument.arity().min() <= count && count <= argument.arity().max()) {
        listing.offers(command, written + " " + values[count]);
      }
    }
    if (argument.isMultiValue()) {
      listing.offers(command, written + " several times");
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(value -> listing.offers(command, written + " " + value));
    }
    if (argument.defaultValue() != null) {
      listing.offers(command, written + " = " + argument.defaultValue() + " by default");
    }
    if (argument.required() && argument.group() == null) { // Options in a group are not required individually.
      listing.requires(command, written);
    }
  }
}
