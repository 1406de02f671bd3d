package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Launcher;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a failed {@code verify} leaves in the log of GitHub Actions. */
@Tag("slow")
class LogOfFailureTest {
  @TempDir
  private Path temp;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_log_has_the_timeline_once(boolean details) throws IOException {
    Path spec = TinyModel.write(temp.resolve("tla"));
    Path module = spec.resolve("MCClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replaceFirst("\n====", "\nNoViews == viewNumber = 0$0"));
    Files.writeString(spec.resolve("Tiny.cfg"), "  NoViews\n", StandardOpenOption.APPEND);

    CommandRun run = CommandRun.of(Map.of("GITHUB_ACTIONS", "true"), "verify", "--quick", "Tiny", "--no-fail-fast",
        "--details=" + details, "--spec",
        spec.toString(), "--traces", temp.resolve("traces").toString(), "--out",
        temp.resolve("out").toString());

    assertThat(run.out()).as(run.err()).contains("::error", "NoViews is violated");
    assertThat(run.err() + run.out()).containsOnlyOnce(" 1  NodeJoin(");
  }

  @Test
  void only_annotations_reach_github_as_commands() throws IOException, InterruptedException {
    Path module = Files.writeString(temp.resolve("Loud.tla"), """
        ---- MODULE Loud ----
        EXTENDS TLC
        VARIABLE x
        Init == x = "a ##[group]value" /\\ PrintT("##[group]printed")
        Next == x' = x
        Never == x = "b"
        ====
        """);
    Files.writeString(temp.resolve("Loud.cfg"), "INIT Init NEXT Next INVARIANT Never");
    Path log = temp.resolve("log");
    ProcessBuilder command = TestProcesses.builder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp", System.getProperty("java.class.path"), Launcher.class.getName(), "verify", "--spec", module.toString(),
        "--out", temp.resolve("out\r  ::group::file").toString());
    command.environment().put("GITHUB_ACTIONS", "true");

    int exit = command.redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();

    assertThat(exit).as(Files.readString(log)).isEqualTo(Rollcall.VIOLATION);
    assertThat(log).content().contains("group]value", "group]printed", ":group::file");
    assertThat(Files.readAllLines(log)).filteredOn(line -> line.strip().startsWith("::") || line.contains("##["))
        .hasSize(2).allMatch(line -> line.startsWith("::error file=Loud.tla,") || line.startsWith("::notice title="));
  }
}
