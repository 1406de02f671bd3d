package dev.rollcall.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantsCommandTest {
  @Test
  void aStaleTraceKillsNoMutant(@TempDir Path temp) throws IOException {
    Path traces = Files.createDirectory(temp.resolve("traces"));
    Path stale = Files.writeString(traces.resolve("Stale.itf.json"),
        Files.readString(Path.of("../traces/SecondNodeJoins.itf.json")).replace("\"Active\"", "\"Leaving\""));
    CommandRun run = CommandRun.of("mutants", "ElectPrimary.vacant", "--in", "production", "--spec", "../../tla",
        "--traces", traces.toString(), "--out", temp.resolve("out").toString());
    assertThat(run.out()).as(run.err()).doesNotContain("ok ")
        .contains("no mutant of membership was run: the unmutated code diverges", "replay " + stale);
    assertThat(run.exit()).isEqualTo(Rollcall.VIOLATION);
  }
}
