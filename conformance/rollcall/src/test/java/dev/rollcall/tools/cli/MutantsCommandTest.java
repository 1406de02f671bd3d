package dev.rollcall.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.DoorSpec;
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

  @Test
  void pinStoresTheCounterexampleOfASpecMutant(@TempDir Path temp) {
    DoorSpec door = DoorSpec.in(temp);
    CommandRun run = CommandRun.of("mutants", "Acquire.free", "--pin", "--spec", door.directory().toString(),
        "--out", temp.resolve("out").toString());
    assertThat(run.exit()).as(run.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(door.file("mutants/counterexamples.json")).content()
        .isEqualTo("{\n  \"Acquire.free\": [\"Acquire(c = c1)\",\"Acquire(c = c2)\"]\n}\n");
    assertThat(CommandRun.of("mutants", "Settlement.never", "--pin", "--spec", door.directory().toString()).err())
        .contains("leave out --pin");
    assertThat(CommandRun.of("mutants", "--pin", "--prove").exit()).isEqualTo(Rollcall.BAD_INPUT);
  }
}
