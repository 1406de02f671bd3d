package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code explore} and {@code replay} name the cause of a divergence, as {@code verify} does. */
class DivergenceCauseTest {
  @TempDir
  private Path temp;

  private String failure(Path spec, String... command) {
    CommandRun run = CommandRun.of(Stream.concat(Stream.of(command),
        Stream.of("--spec", spec.toString(), "--out", temp.toString())).toArray(String[]::new));
    assertThat(run.exit()).as("%s", run).isEqualTo(Rollcall.VIOLATION);
    return run.out();
  }

  @Test
  @Tag("slow")
  void a_missing_guard_is_named_and_the_state_in_flight_is_not_blamed() throws IOException {
    assertThat(failure(TinyModel.write(temp.resolve("tla")), "explore", "Tiny", "--mutant", "ElectPrimary.vacant"))
        .contains("Broken guard: Vacant (ClusterMembership.tla, line ")
        .endsWith("Java class: dev.rollcall.protocol.ElectPrimary\n").doesNotContain("its reply", "performed, refused");
  }

  @Test
  void a_step_that_also_diverges_on_current_data_is_not_blamed_on_an_outdated_read() throws IOException {
    // This specification ignores the settings of a dead process, which the implementation compares.
    Path spec = TinyModel.write(temp.resolve("tla"));
    replace(spec.resolve("ClusterMembership.tla"), "NodeOf(q) = n /\\ SettingsOf(q)", "SettingsOf(q)");
    replace(spec.resolve("models.json"), "MCClusterMembership", "MCSettings");
    replace(spec.resolve("Tiny.cfg"), "Faults = {}", "Faults = {\"crash\"} Odd = {n2} SettingsOf <- OddSettings");
    replace(spec.resolve("Tiny.cfg"), "SYMMETRY Symmetry", "");

    assertThat(failure(spec, "explore", "Tiny", "--workers", "1"))
        .contains("at step 3, NodeJoin(p = n2): the spec takes this step",
            "its guard NodeJoin.settings is false (OTHER_SETTINGS)")
        .doesNotContainIgnoringCase("outdated read");
  }

  private static void replace(Path file, String old, String text) throws IOException {
    assertThat(Files.readString(file)).contains(old);
    Files.writeString(file, Files.readString(file).replace(old, text));
  }

  @Test
  void the_replay_of_a_saved_divergence_repeats_its_cause() throws IOException {
    Path spec = TinyModel.write(temp.resolve("tla"));
    Path module = spec.resolve("ClusterMembership.tla");
    Files.writeString(module, Files.readString(module).replace("/\\ SettingsAgree(p)", "/\\ viewNumber = 0"));
    String explored = failure(spec, "explore", "Tiny", "--workers", "1");
    assertThat(explored).contains("Broken guard: viewNumber = 0", "Java class: dev.rollcall.protocol.NodeJoin");

    assertThat(failure(spec, "replay", temp.resolve("failures/explored-Tiny.itf.json").toString()))
        .contains(explored.substring(explored.indexOf("Broken guard")));
  }
}
