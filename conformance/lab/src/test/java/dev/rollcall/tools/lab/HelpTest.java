package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.cli.Shell;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.OptionSpec;

/** Tests the layout and the examples of every command's help. */
class HelpTest {
  private static final int MAX_UNGROUPED_OPTIONS = 12;
  /** Matches an example up to a pipe, a redirection or the end of a substitution. */
  private static final Pattern EXAMPLE =
      Pattern.compile("(?m)^  (?:source <\\()?scripts/(?:rollcall )?([^|>)\\r\\n]+)");

  private static final CommandLine ROOT = Rollcall.commandLine().setUsageHelpAutoWidth(false);

  static Stream<String> commands() {
    return ROOT.getSubcommands().keySet().stream();
  }

  private static CommandLine command(String name) {
    return ROOT.getSubcommands().get(name);
  }

  private static String help(String name, int width) {
    return command(name).setUsageHelpWidth(width).getUsageMessage(Ansi.OFF);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void no_word_is_split_at_any_width(String name) {
    String[] unwrapped = help(name, 1000).split("\\s+");
    for (int width : List.of(55, 67, 80, 100, 120)) {
      assertThat(help(name, width).split("\\s+")).as("at %d columns", width).isEqualTo(unwrapped);
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_line_fits_80_columns(String name) {
    assertThat(help(name, 80).lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_option_is_listed_once_with_its_description(String name) {
    String help = help(name, 1000);
    for (OptionSpec option : command(name).getCommandSpec().options()) {
      Pattern row = Pattern.compile("(?m)^  (?:-\\w,|   ) --(?:\\[no-\\])?" + option.longestName().substring(2)
          + "(?:=\\S+)?\\s+" + Pattern.quote(option.description()[0].formatted()));
      assertThat(row.matcher(help).results()).as(option.longestName()).hasSize(1);
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void no_heading_is_empty_or_has_more_than_twelve_options(String name) {
    List<String> sections = Stream.of(help(name, 1000).split("\\R\\R"))
        .filter(section -> section.matches("(?s)(?!Argum|Example|Fields)[A-Z][\\w ]+:(\\R.*)?")).toList();
    assertThat(sections).isNotEmpty().allSatisfy(section -> assertThat(
        section.lines().filter(line -> line.matches("  (-\\w,|   ) --.*"))).as("add a group to OptionGroups")
        .hasSizeBetween(1, MAX_UNGROUPED_OPTIONS));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void the_synopsis_is_short_and_names_only_existing_options(String name) {
    String synopsis = command(name).getHelp().synopsis(0);
    assertThat(synopsis.lines()).hasSizeBetween(1, 4);
    Pattern.compile("--[a-z-]+").matcher(synopsis).results()
        .forEach(option -> assertThat(command(name).getCommandSpec().optionsMap()).containsKey(option.group()));
  }

  @Test
  void the_synopsis_names_the_required_options_and_the_arguments() {
    assertThat(help("evict", 80).lines()).startsWith("Usage: rollcall evict --cluster=NAME [OPTIONS] NODE");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void every_example_parses(String name) {
    List<String> examples = EXAMPLE.matcher(help(name, 55)).results().map(example -> example.group(1)).toList();
    assertThat(examples.isEmpty()).isEqualTo(name.equals("help"));
    examples.forEach(example -> ROOT.parseArgs(Shell.split(example).toArray(String[]::new)));
  }

  @Test
  void the_list_of_commands_starts_with_the_core() {
    assertThat(ROOT.getUsageMessage(Ansi.OFF))
        .containsPattern("exit\\.\\R\\RStart here:\\R  verify .*\\R  replay .*\\R  demo .*\\R\\R");
  }
}
