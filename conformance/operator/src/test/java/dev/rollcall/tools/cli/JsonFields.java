package dev.rollcall.tools.cli;

import java.util.List;
import java.util.stream.Stream;

/** Reads the fields of {@code --json} from the help of a command. */
public final class JsonFields {
  private JsonFields() {}

  /** Names are indented by two spaces, and their descriptions by more. */
  public static List<String> documentedBy(String command) {
    String[] footer = Rollcall.commandLine().getSubcommands().get(command).getCommandSpec().usageMessage().footer();
    return Stream.of(footer).filter(section -> section.startsWith("Fields of --json")).flatMap(String::lines)
        .filter(line -> line.matches(" {2}\\S.*")).flatMap(line -> Stream.of(line.split(","))).map(String::strip)
        .toList();
  }
}
