package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

class CommandLinesTest {
  private static final Path ROOT = Path.of("..", "..");
  /** Matches a command line in inline code, after a shell prompt, or in a systemd unit. */
  private static final Pattern SHOWN = Pattern.compile("`(?:\\w+=\\S+ )?(?:scripts|bin)/(rollcall|verify)([^`]*)`"
      + "|^(?:\\$ |ExecStart=).*?(?:scripts|bin)/(rollcall|verify)([^>|\\n]*)", Pattern.MULTILINE);

  private final CommandLine program = Rollcall.commandLine();

  @Test
  void every_command_line_in_the_manual_parses() throws IOException {
    List<Path> pages;
    try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
      pages = Stream.concat(Stream.of(ROOT.resolve("README.md")), files.filter(file -> file.toString().endsWith(".md")))
          .toList();
    }
    for (Path page : pages) {
      SHOWN.matcher(Files.readString(page)).results().forEach(shown -> parse(page, shown));
    }
    assertThat(pages).contains(ROOT.resolve("docs/deploying.md"));
  }

  private void parse(Path page, MatchResult shown) {
    boolean inText = shown.group(1) != null;
    String script = shown.group(inText ? 1 : 3);
    String arguments = (script.equals("verify") ? "verify" : "") + shown.group(inText ? 2 : 4);
    try {
      program.parseArgs(Stream.of(arguments.split("\\s+")).filter(a -> !a.isEmpty()).toArray(String[]::new));
    } catch (MissingParameterException e) {
      // Inline code may omit required arguments, but a command in a code block must be complete.
      assertThat(inText).as("%s shows %s: %s", page, shown.group(), e.getMessage()).isTrue();
    } catch (ParameterException e) {
      fail("%s shows %s: %s", page, shown.group(), e.getMessage());
    }
  }
}
