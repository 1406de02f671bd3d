package dev.rollcall.tools.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's commands on the model Quick, and compares their output with its excerpts. */
@Tag("slow")
class ReadmeCommandsTest {
  @TempDir
  private Path results;

  @Test
  void check_export_and_replay_produce_the_documented_output_and_trace() throws IOException {
    follow("check", 0);
    follow("export", 0);
    follow("replay", 0);
    assertThat(results.resolve("traces/covering-Quick/00000.itf.json")).content()
        .containsPattern(pattern(shown("```json\n([^`]+)").group(1).replaceAll("\\s", "")));
  }

  @Test
  void a_removed_guard_prints_the_documented_divergence() throws IOException {
    follow("explore", 1);
  }

  private void follow(String command, int exit) throws IOException {
    Matcher shown = shown("\\$ scripts/rollcall (" + command + " .*)\n([^$`]+)");
    CommandRun run = CommandRun.of(Stream.of((shown.group(1) + " --spec ../../tla --out target/rollcall").split(" "))
        .map(word -> word.replace("target/rollcall", results.toString())).toArray(String[]::new));
    assertThat(run.exit()).as("%s", run).isEqualTo(exit);
    assertThat(run.out()).containsPattern(pattern(shown.group(2)));
  }

  private static Matcher shown(String regex) throws IOException {
    Matcher shown = Pattern.compile(regex).matcher(Files.readString(Path.of("../../README.md")));
    assertThat(shown.find()).as("README.md contains %s", regex).isTrue();
    return shown;
  }

  /** Converts an excerpt to a regex, in which an ellipsis matches any text. */
  private static String pattern(String excerpt) {
    return Stream.of(excerpt.split("[.]{3}")).map(Pattern::quote).collect(Collectors.joining("(?s:.*?)"));
  }
}
