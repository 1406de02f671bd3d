package dev.rollcall.tools.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Formats the help of every command: a short synopsis, the options in {@link OptionGroups groups}, and their ranges.
 *
 * <p>Picocli also breaks lines after punctuation, as in {@code FILE.tla}, and has no setting against that. So this
 * class gives picocli unlimited lines, and wraps the text itself, only at spaces.
 */
final class CommandHelp extends Help {
  private static final int UNLIMITED = 2000;
  /** The columns of an option's row that hold neither its long name nor its description. */
  private static final int MARGINS = 6;

  CommandHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  /** Returns the command's own synopsis, or else picocli's abbreviated one with the required options added. */
  @Override
  public String synopsis(int headingLength) {
    if (commandSpec().usageMessage().customSynopsis().length > 0) {
      return unwrapped(commandSpec().usageMessage().customSynopsis());
    }
    String required = commandSpec().requiredArgs().stream()
        .filter(argument -> argument.isOption() && argument.group() == null)
        .map(option -> ((OptionSpec) option).longestName() + "=" + option.paramLabel() + " ")
        .collect(Collectors.joining());
    return abbreviatedSynopsis().replace("[OPTIONS]", required + "[OPTIONS]");
  }

  @Override
  public String description(Object... parameters) {
    return paragraphs(commandSpec().usageMessage().description());
  }

  @Override
  public String footer(Object... parameters) {
    return paragraphs(commandSpec().usageMessage().footer());
  }

  @Override
  public String parameterListHeading(Object... parameters) {
    return commandSpec().positionalParameters().isEmpty() ? "" : createHeading("%nArguments:%n");
  }

  @Override
  public String optionList() {
    StringBuilder text = new StringBuilder();
    OptionGroups.of(commandSpec()).forEach((heading, options) -> text.append(createHeading("%n" + heading + ":%n"))
        .append(optionListExcludingGroups(options, createDefaultLayout(), null, parameterLabelRenderer())));
    return text.toString();
  }

  @Override
  public Layout createDefaultLayout() {
    int names = calcLongOptionColumnWidth(commandSpec().options(), commandSpec().positionalParameters(), colorScheme());
    int room = commandSpec().usageMessage().width() - MARGINS - names;
    return new Layout(colorScheme(), TextTable.forDefaultColumns(colorScheme(), names, UNLIMITED),
        createDefaultOptionRenderer(), createDefaultParameterRenderer()) {
      @Override
      public void layout(ArgSpec argument, Text[][] rows) {
        Stream<String> range = argument instanceof OptionSpec option
            ? OptionRange.of(option).flatMap(OptionRange::helpLine).stream() : Stream.empty();
        List<String> lines = Stream.concat(Stream.of(rows).map(row -> row[4].plainString()), range)
            .flatMap(line -> wrap(line, room, "  ").stream()).toList();
        table.addRowValues(rows[0][0], rows[0][1], rows[0][2], rows[0][3], colorScheme.text(lines.get(0)));
        lines.stream().skip(1).forEach(line -> table.addRowValues("", "", "", "", line));
      }
    };
  }

  /** Wraps each paragraph. An indented line is left as it is, so that an example can be pasted into a shell. */
  private String paragraphs(String[] text) {
    int width = commandSpec().usageMessage().width();
    return unwrapped(text).lines()
        .flatMap(line -> line.startsWith(" ") ? Stream.of(line) : wrap(line, width, "").stream())
        .map(line -> line + System.lineSeparator()).collect(Collectors.joining());
  }

  private String unwrapped(String[] text) {
    return join(ansi(), UNLIMITED, false, text, new StringBuilder()).toString();
  }

  /** Breaks text at spaces. A word that is longer than the width, such as a path, gets a line of its own. */
  private static List<String> wrap(String text, int width, String indent) {
    List<String> lines = new ArrayList<>();
    for (String word : text.split(" ", -1)) {
      int last = lines.size() - 1;
      if (last >= 0 && lines.get(last).length() + 1 + word.length() < width) {
        lines.set(last, lines.get(last) + " " + word);
      } else {
        lines.add(last < 0 ? word : indent + word);
      }
    }
    return lines;
  }
}
