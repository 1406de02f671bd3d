package dev.rollcall.tools.lab;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.ClusterSizes;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.OptionRange;
import dev.rollcall.tools.cli.Rollcall;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests that every numeric option has a range, which the help shows and the parser enforces. */
class OptionRangeTest {
  private static final int ACCEPTED = 42;

  /** The arguments that each command requires in addition to the option under test. */
  private static final Map<String, String> REQUIRED = Map.ofEntries(
      entry("check", "Full --distributed"), entry("demo", "--storm"), entry("worker", "host:1"),
      entry("export", "--witnesses"), entry("replay", "traces"), entry("preflight", "Spec.tla Model.cfg"),
      entry("node", "--cluster c --id n --address host:1"), entry("status", "--cluster c"),
      entry("forget", "--cluster c n"), entry("validate", "orders.jsonl"), entry("evict", "--cluster c n"),
      entry("journal", "--cluster c"), entry("diff", "HEAD"));

  private static final Set<Class<?>> NUMBERS = Set.of(
      int.class, Integer.class, long.class, Long.class, double.class, Double.class, Duration.class, ClusterSizes.class);

  private static final CommandLine LINE = Rollcall.commandLine().setExecutionStrategy(parsed -> ACCEPTED);

  record Run(int exit, String out, String err) {}

  record Case(String command, OptionSpec option) {
    String name() {
      return option.longestName();
    }

    OptionRange range() {
      return OptionRange.of(option).orElseThrow(() -> new AssertionError(this + " has no range"));
    }

    /** Parses the command line with this option value, without running the command. */
    Run with(String value) {
      List<String> arguments = new ArrayList<>(List.of(command));
      arguments.addAll(List.of(REQUIRED.getOrDefault(command, "").split(" ")));
      arguments.removeIf(String::isEmpty);
      arguments.add(name() + "=" + value);
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      int exit = LINE.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
          .execute(arguments.toArray(String[]::new));
      return new Run(exit, out.toString(), err.toString());
    }

    void accepts(String value) {
      assertThat(with(value)).as("%s=%s", this, value).isEqualTo(new Run(ACCEPTED, "", ""));
    }

    void refuses(String value) {
      Run run = with(value);
      assertThat(run.exit()).as("%s=%s", this, value).isEqualTo(Rollcall.BAD_INPUT);
      assertThat(run.err()).startsWith("error: " + name() + " " + value + ": give a ")
          .endsWith(" from " + range() + System.lineSeparator()).hasLineCount(1);
      assertThat(run.out()).isEmpty();
    }

    @Override
    public String toString() {
      return command + " " + name();
    }
  }

  static Stream<Case> numbers() {
    return LINE.getSubcommands().values().stream().map(CommandLine::getCommandSpec)
        .flatMap(command -> command.options().stream()
            .filter(option -> NUMBERS.contains(option.auxiliaryTypes()[0]) || OptionRange.of(option).isPresent())
            .map(option -> new Case(command.name(), option)));
  }

  @Test
  void the_test_cases_include_the_numeric_options_of_all_commands() {
    assertThat(numbers().map(Case::toString)).hasSizeGreaterThan(50).contains("explore --workers", "benchmark --rounds",
        "check --port", "check --worker-heap", "check --threads", "load --nodes", "scale --minutes", "failover --lease",
        "recover --nodes", "demo --speed", "node --lease", "node --probe-port", "status --interval",
        "forget --max-drift",
        "journal --limit", "verify --seed");
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void an_extreme_or_malformed_numeric_option_is_either_accepted_or_rejected_with_a_one_line_error(Case option) {
    for (String value : List.of("-1", "0", "1", "2147483647", "2147483648", "9223372036854775807",
        "-9223372036854775808", "1e400", "1e2147483647", "many", "NaN", "Infinity", "0x10", "")) {
      if (option.with(value).exit() == ACCEPTED) {
        option.accepts(value);
      } else {
        option.refuses(value);
      }
    }
  }

  @Test
  void a_duration_requires_a_unit() {
    assertThat(List.of("500ms", "2s", "1.5m", "1h")).map(OptionRange::duration).containsExactly(
        Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(90), Duration.ofHours(1));
    assertThat(CommandRun.of("failover", "--lease", "2").err())
        .startsWith("error: --lease 2: give a time with its unit, such as 500ms, 2s or 1m, from ");
  }

  @Test
  void a_huge_duration_does_not_overflow() {
    assertThat(OptionRange.duration("5124096h")).isGreaterThan(Duration.ofDays(365));
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void the_bounds_of_a_range_are_accepted_and_values_outside_are_rejected(Case option) {
    OptionRange range = option.range();
    option.accepts(range.min());
    option.accepts(range.max());
    if (option.option().defaultValue() != null) {
      option.accepts(option.option().defaultValue());
    }
    option.refuses(beyond(range.min(), -1));
    option.refuses(beyond(range.max(), 1));
  }

  private static String beyond(String end, int by) {
    String unit = end.replaceAll("[-.\\d]", "");
    BigDecimal number = new BigDecimal(end.substring(0, end.length() - unit.length()));
    return number.add(number.ulp().multiply(BigDecimal.valueOf(by))).toPlainString() + unit;
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void the_help_shows_the_range_of_each_numeric_option_except_the_limits_of_its_type(Case option) {
    String help = LINE.getSubcommands().get(option.command()).getUsageMessage().replaceAll("\\s+", " ");
    String rest = help.substring(help.lastIndexOf(" " + option.name() + "=") + 2);
    String description = rest.split(" --[a-z-]+=[A-Z]", 2)[0] + " ";
    assertThat(help).doesNotContain(Long.toString(Long.MAX_VALUE));
    if (option.range().min().equals(Long.toString(Long.MIN_VALUE))) {
      assertThat(description).doesNotContain("Range:");
    } else {
      assertThat(description)
          .contains(" Range: " + option.range().toString().replace("to " + Long.MAX_VALUE, "or more") + ". ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"load --nodes 10,-1", "scale --members 10,100,99999", "recover --votes 1,0",
      "recover --nodes 3..1001", "recover --nodes 5..3", "recover --nodes 3..4..5", "recover --nodes 1,3"})
  void every_number_in_a_list_or_range_is_validated(String line) {
    CommandRun run = CommandRun.of(line.split(" "));
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).startsWith("error: " + line.split(" ")[1] + " ").contains(": give ").hasLineCount(1);
    assertThat(run.out()).isEmpty();
  }
}
