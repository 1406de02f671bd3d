package dev.rollcall.tools.cli;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = {
        "Prints a completion script for bash or zsh."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Example:",
        "  source <(scripts/rollcall completion)"})
final class CompletionCommand implements Callable<Integer> {
  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    CommandLine all = command.root().commandLine();
    command.commandLine().getOut().print(AutoComplete.bash(all.getCommandName(), all));
    command.commandLine().getOut().flush();
    return Rollcall.VERIFIED;
  }
}
