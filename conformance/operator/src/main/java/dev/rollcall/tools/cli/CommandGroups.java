package dev.rollcall.tools.cli;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine;

/** The list of commands in {@code --help}, grouped by audience, each with the first line of its description. */
final class CommandGroups {
  private record Group(String heading, List<String> commands) {}

  private static final List<Group> GROUPS = List.of(
      new Group("Start here",
          List.of("verify", "replay", "demo")),
      new Group("Work with a specification and its traces",
          List.of("check", "prove", "explore", "diff", "mutants", "report", "export", "preflight", "worker")),
      new Group("Operate a cluster",
          List.of("node", "status", "evict", "forget", "doctor", "journal", "validate")),
      new Group("Test and measure the runtime",
          List.of("simulate", "interleave", "recover", "failover", "load", "scale", "actors", "growth", "benchmark")),
      new Group("Other",
          List.of("completion")));

  private CommandGroups() {}

  static String render(CommandLine.Help help) {
    StringBuilder text = new StringBuilder();
    for (Group group : GROUPS) {
      // A command is absent if its module is not on the class path.
      List<CommandLine> commands =
          group.commands().stream().map(help.commandSpec().subcommands()::get).filter(Objects::nonNull).toList();
      if (!commands.isEmpty()) {
        text.append(String.format(Locale.ROOT, "%n%s:%n", group.heading()));
      }
      for (CommandLine command : commands) {
        text.append(String.format(Locale.ROOT, "  %-11s %s%n", command.getCommandName(),
            command.getCommandSpec().usageMessage().description()[0]));
      }
    }
    return text.toString();
  }
}
