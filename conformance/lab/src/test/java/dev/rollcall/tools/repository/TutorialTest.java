package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows every diff and console block of the tutorials on the specification, in a fresh copy of the repository. */
@Tag("slow")
class TutorialTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern BLOCK =
      Pattern.compile("^```(diff|console)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final String PROMPT = "$ ";
  /** Copies the repository with its resolved class path, so that the scripts need no Maven. */
  private static final String CLONE = """
      set -e
      tar -c -C '%1$s' --exclude=target --exclude=.git . | tar -x
      mkdir conformance/lab/target
      cp '%1$s/conformance/lab/target/classpath' conformance/lab/target
      git init --quiet
      git add .
      git -c user.name=a -c user.email=a@example.org commit --quiet --message=Clone
      """.formatted(ROOT);
  /**
   * Shrinks the Quick model for the commands that visit all its states. The earlier ones are faster with the original:
   * no node fails within two views, so they would search other models for the guard that NodeForget lacks.
   */
  private static final String SHRINK = """
      sed -i.page 's/MaxViewNumber = 3/MaxViewNumber = 2/; s/MaxTerm = 2/MaxTerm = 1/; s/, "partition"//' tla/Quick.cfg
      rm tla/Quick.cfg.page
      """;
  /** Runs {@link WithdrawnVoteJournal} on the classes that the scripts compiled last. */
  private static final String VALIDATE = """
      classes=$(ls -td target/classes-* | grep -v engine | head -n 1):$(ls -d target/classes-engine-*)
      '%s/bin/java' -cp "$classes:$(<conformance/lab/target/classpath):%s/conformance/lab/target/test-classes" %s
      """.formatted(System.getProperty("java.home"), ROOT, WithdrawnVoteJournal.class.getName());

  @TempDir
  private Path clone;

  @Test
  void the_tutorial_patches_apply_and_its_commands_print_the_documented_output()
      throws IOException, InterruptedException {
    run(CLONE, "");
    followPage("docs/changing-the-specification.md");
    followPage("conformance/add-an-action.md");
    assertThat(run(VALIDATE, "")).contains("accepted up to WithdrawVote");
  }

  private void followPage(String page) throws IOException, InterruptedException {
    List<MatchResult> blocks = BLOCK.matcher(Files.readString(ROOT.resolve(page))).results().toList();
    assertThat(blocks).extracting(block -> block.group(1)).contains("diff", "console");
    for (MatchResult block : blocks) {
      if (block.group(1).equals("diff")) {
        run("git apply", block.group(2));
      } else {
        follow(block.group(2));
      }
    }
  }

  /** Runs the commands of a console block in one shell, and checks that they print the output shown. */
  private void follow(String console) throws IOException, InterruptedException {
    String commands = console.lines().filter(line -> line.startsWith(PROMPT))
        .map(line -> line.substring(PROMPT.length())).collect(Collectors.joining("\n"));
    String shown = console.lines().filter(line -> !line.startsWith(PROMPT)).map(TutorialTest::pattern)
        .collect(Collectors.joining());
    if (commands.contains("--pin Quick")) {
      run(SHRINK, "");
    }
    assertThat(run(commands, "")).containsPattern(shown);
  }

  /** Converts an expected line to a regex. An ellipsis matches whole lines, or any part of one line. */
  private static String pattern(String line) {
    return line.equals("...") ? "(?:.*\n)+" : Pattern.quote(line).replaceAll(" ?[.]{3}", "\\\\E.*\\\\Q") + "\n";
  }

  /**
   * Runs a shell script and asserts that it exits with 0. When the tutorial expects a command to fail, it prints the
   * exit code afterwards, so the script still succeeds.
   */
  private String run(String commands, String input) throws IOException, InterruptedException {
    ProcessBuilder builder =
        TestProcesses.builder("bash", "-c", commands).directory(clone.toFile()).redirectErrorStream(true);
    // The commands are too short to benefit from the optimizing JIT compiler.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    Process process = builder.start();
    try (Writer writer = process.outputWriter()) {
      writer.write(input);
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", commands, output).isZero();
    return output;
  }
}
