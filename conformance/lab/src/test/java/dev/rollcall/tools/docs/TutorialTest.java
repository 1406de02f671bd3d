package dev.rollcall.tools.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a fresh clone, the edits of docs/start/specification-tutorial.md apply, and its commands print what the page shows. */
class TutorialTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern BLOCK =
      Pattern.compile("^```(diff|console)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final String PROMPT = "$ ";
  /**
   * With the list of libraries, so that the scripts need no Maven, and with smaller bounds in Quick: a quarter of its
   * states show the same.
   */
  private static final String CLONE = """
      set -e
      tar -c -C '%1$s' --exclude=target --exclude=.git . | tar -x
      mkdir conformance/lab/target
      cp '%1$s/conformance/lab/target/classpath' conformance/lab/target
      sed -i.page 's/MaxViewNumber = 3/MaxViewNumber = 2/; s/MaxTerm = 2/MaxTerm = 1/' tla/Quick.cfg
      rm tla/Quick.cfg.page
      scripts/rollcall check --pin Quick
      git init --quiet
      git add .
      git -c user.name=a -c user.email=a@example.org commit --quiet --message=Clone
      """.formatted(ROOT);

  @TempDir
  private Path clone;

  @Test
  void its_edits_apply_and_its_commands_print_what_it_shows() throws IOException, InterruptedException {
    run(CLONE, "");
    List<MatchResult> blocks =
        BLOCK.matcher(Files.readString(ROOT.resolve("docs/start/specification-tutorial.md"))).results().toList();
    assertThat(blocks).extracting(block -> block.group(1)).contains("diff", "console");
    for (MatchResult block : blocks) {
      if (block.group(1).equals("diff")) {
        run("git apply", block.group(2));
      } else {
        follow(block.group(2));
      }
    }
  }

  /** Runs the commands of a block together, and finds in their output the lines that the page shows below them. */
  private void follow(String console) throws IOException, InterruptedException {
    String commands = console.lines().filter(line -> line.startsWith(PROMPT))
        .map(line -> line.substring(PROMPT.length())).collect(Collectors.joining("\n"));
    String shown = console.lines().filter(line -> !line.startsWith(PROMPT)).map(TutorialTest::pattern)
        .collect(Collectors.joining());
    assertThat(run(commands, "")).containsPattern(shown);
  }

  /** Dots stand for lines, or for a part of one that may be empty. */
  private static String pattern(String line) {
    return line.equals("...") ? "(?:.*\n)+" : Pattern.quote(line).replaceAll(" ?[.]{3}", "\\\\E.*\\\\Q") + "\n";
  }

  /** The last command succeeds: after one that does not, the page shows its exit code. */
  private String run(String commands, String input) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", commands).directory(clone.toFile()).redirectErrorStream(true);
    // Each command is over before better code would pay.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    try (Writer writer = process.outputWriter()) {
      writer.write(input);
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", commands, output).isZero();
    return output;
  }
}
