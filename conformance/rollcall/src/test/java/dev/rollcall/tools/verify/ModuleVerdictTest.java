package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@code verify --spec FILE.tla} does not overstate what it has checked. */
@Tag("slow")
class ModuleVerdictTest {
  @TempDir
  private Path temp;

  private CommandRun verify(String config, String option) throws IOException {
    Path spec = Files.writeString(temp.resolve("Bell.tla"), """
        ---- MODULE Bell ----
        VARIABLE mode
        Init == mode = "idle"
        Ring == mode' = "ringing"
        Jam == mode = "Ringing" /\\ mode' = "jammed"
        Next == Ring \\/ Jam
        NeverJams == mode # "jammed"
        View == mode
        ====
        """);
    Files.writeString(temp.resolve("Bell.cfg"), "INIT Init NEXT Next INVARIANT NeverJams " + config);
    return CommandRun.of("verify", "--spec=" + spec, "--out=" + temp.resolve("out"), option);
  }

  @ParameterizedTest
  @CsvSource({"'', --fresh", "'', --no-export", "VIEW View, --fresh"})
  void an_action_that_is_never_taken_is_reported_with_and_without_an_export(String config, String option)
      throws IOException {
    assertThat(verify(config, option).out()).containsOnlyOnce("warning: the model never takes Jam");
  }
}
