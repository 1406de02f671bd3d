package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the options of {@code replay} that name variables, on traces that keep everything in one record. */
class ReplayOptionsTest {
  private static final String TRACE = """
      {"vars": ["count"], "states": [
        {"Max": 2, "count": {"a": 0, "b": 0, "mail": [], "last": "Init"}},
        {"count": {"a": 1, "b": %d, "mail": ["up"], "last": {"tag": "Up", "value": {"n": "a"}}}}]}""";

  @TempDir
  private Path temp;

  private Path trace(int b) throws IOException {
    return Files.writeString(temp.resolve("given.itf.json"), TRACE.formatted(b));
  }

  private CommandRun replay(Path trace, String options) {
    String program = "\"%s\" -XX:TieredStopAtLevel=1 -cp \"%s\" %s none \"%s\"".formatted(
        Path.of(System.getProperty("java.home"), "bin", "java"), System.getProperty("java.class.path"),
        CounterProgram.class.getName(), temp.resolve("pid"));
    return CommandRun.of(Stream.concat(
        Stream.of("replay", trace.toString(), "--exec", program, "--out", temp.resolve("out").toString()),
        Stream.of(options.split(" "))).toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0 | --action-from count.last --ignore count.mail                   | 0 | ok   1 trace, 1 step
      7 | --action-from count.last --ignore count.mail                   | 1 | count.b
      7 | --action-from count.last --ignore count.mail --ignore count[b] | 0 | ok   1 trace, 1 step
      0 | --action-from count.last --ignore count.male                   | 2 | path of --ignore count.male
      0 | --action-from last --ignore count.mail                         | 2 | path of --action-from last
      0 | --action-from count.last --ignore count.mail --ignore spare    | 0 | warning: no trace has
      0 | --ignore count.last --ignore count.mail                        | 2 | give that to --action-from.
      """)
  @Tag("slow")
  void an_option_names_a_path_and_never_causes_a_divergence(int b, String options, int exit, String text)
      throws IOException {
    CommandRun run = replay(trace(b), options);

    assertThat(run.out() + run.err()).contains(text).doesNotContain("ItfOptions");
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
    assertThat(run.out().contains("FAIL")).isEqualTo(exit == 1);
  }

  private Path traceWithArguments(String args, int b) throws IOException {
    return Files.writeString(temp.resolve("args.itf.json"), """
        {"vars": ["count", "did", "args"], "states": [
          {"Max": 2, "count": {"a": 0, "b": 0}, "did": "init", "args": 0},
          {"count": {"a": 1, "b": %d}, "did": "Up", "args": %s}]}""".formatted(b, args));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"n": "a"}         | 0 | args    | 0 | ok   1 trace, 1 step
      {"n": "a"}         | 7 | args    | 1 | --action-from did --params-from args
      {"up": {"n": "a"}} | 0 | args.up --ignore args | 0 | ok   1 trace, 1 step
      []                 | 0 | args    | 1 | count
      {"n": "a"}         | 0 | arg     | 2 | state 1, variable arg: the parameters cannot be read from it: the state
      3                  | 0 | args    | 2 | cannot be read from the number 3. Give --params-from a variable
      ["a"]              | 0 | args    | 2 | state 1, variable args: the parameters cannot be read from
      {"n": "a"}         | 0 | args --ignore args | 2 | omit that --ignore
      """)
  void the_parameters_may_be_a_record_in_a_separate_variable(String args, int b, String from, int exit, String text)
      throws IOException {
    CommandRun run = replay(traceWithArguments(args, b), "--action-from did --params-from " + from);

    assertThat(run.out() + run.err()).contains(text);
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
  }

  @Test
  void the_variable_of_the_parameters_is_rejected_without_that_of_the_action() throws IOException {
    CommandRun run = replay(traceWithArguments("{}", 0), "--params-from args");

    assertThat(run.err()).contains("--params-from needs --action-from");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void a_variable_that_only_the_trace_has_may_hold_the_arguments() throws IOException {
    CommandRun run = replay(traceWithArguments("{}", 0), "--action-from did");
    assertThat(run.err()).contains("only in the trace: args", "--params-from if it holds");
  }

  @Test
  void an_option_may_apply_to_only_some_of_the_traces() throws IOException {
    Path other = Files.writeString(temp.resolve("other.itf.json"),
        TRACE.formatted(7).replaceAll("\"mail\": \\[[^]]*], ", ""));

    CommandRun run = replay(other, "--action-from count.last --ignore count.mail " + trace(0));

    assertThat(run.exit()).as(run.err()).isEqualTo(1);
    assertThat(run.err()).doesNotContain("no trace has");
  }
}
