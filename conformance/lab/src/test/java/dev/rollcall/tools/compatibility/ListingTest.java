package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.ObjectMapper;

/** Tests that listings of commands and fields detect breaking changes and allow additions. */
class ListingTest {
  @Command(name = "walk", footer = "Exit codes: 0 arrived, 1 lost.")
  static class Walk {
    @Option(names = {"-s", "--steps"}, defaultValue = "5")
    int steps;

    @Option(names = "--fast")
    boolean fast;
  }

  @Command(name = "walk", footer = "Exit codes: 0 arrived.")
  static class BrokenWalk {
    @Option(names = "--steps", defaultValue = "6")
    int steps;

    @Option(names = "--fast")
    String fast;

    @Option(names = "--where", required = true)
    String where;
  }

  @Command(name = "walk", footer = "Exit codes: 0 arrived, 1 lost, 2 tired.")
  static class BetterWalk extends Walk {
    @Option(names = "--where")
    String where;

    @Parameters(arity = "0..1")
    String who;
  }

  /** Returns the breaking changes between two versions. */
  private static <T> List<String> broken(T before, T after, BiConsumer<T, Listing> lister) {
    Listing promised = new Listing();
    lister.accept(before, promised);
    Listing now = new Listing();
    lister.accept(after, now);
    return promised.brokenBy(now);
  }

  private static List<String> broken(Object before, Object after) {
    return broken(before, after, (command, listing) -> CommandListing.add("walk", new CommandLine(command), listing));
  }

  private static List<String> broken(String before, String after) {
    return broken(before, after, (properties, listing) -> FieldListing.add("f",
        new ObjectMapper().readTree("{\"properties\":{" + properties + "}}"), listing));
  }

  @Test
  void each_breaking_change_to_a_command_is_reported() {
    assertThat(broken(new Walk(), new BrokenWalk())).containsExactly(
        "no longer offered: walk: --fast without a value",
        "no longer offered: walk: --steps = 5 by default",
        "no longer offered: walk: -s = 5 by default",
        "no longer offered: walk: -s with a value",
        "no longer offered: walk: exit code 1",
        "newly required: walk requires --where");
    assertThat(broken(new Walk(), new BetterWalk())).isEmpty();
  }

  @Test
  void removing_an_output_field_or_changing_its_type_is_a_breaking_change() {
    String field = "\"a\":{\"type\":\"string\"}";
    String list = "\"b\":{\"type\":\"array\",\"items\":{\"properties\":{\"c\":{\"type\":\"integer\"}}}}";
    assertThat(broken(field + "," + list, "\"a\":{\"type\":\"number\"}")).containsExactly(
        "no longer offered: f: a is of type string", "no longer offered: f: b is of type array",
        "no longer offered: f: b[].c is of type integer");
    assertThat(broken(field, field + "," + list)).isEmpty();
  }
}
