package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("realtime")
class GrowthCommandTest {
  @TempDir
  private Path temp;

  @Test
  void the_growth_command_runs_every_scenario_and_reports_its_cost_ratio_between_two_actor_counts() throws IOException {
    CommandRun done = CommandRun.into(temp, "growth --members 3 --actors 40,10 --locks 2 --lease 500 --seed 7");

    // The verdict depends on real time, so check only that the exit code agrees with the printed table.
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(Rollcall.exitCode(!done.out().contains("FAIL")));
    assertThat(done.out()).contains("on the embedded store", "seed 7", "10 actors", "40 actors", "ratios");
    JsonNode report = new ObjectMapper().readTree(temp.resolve("growth.json").toFile());
    JsonNode rows = report.get("sizes").get(1).get("rows");
    assertThat(rows.get(0).get("failedStarts").asInt()).isPositive();
    assertThat(rows.get(2).get("acquisitions").asInt()).isEqualTo(40);
    assertThat(rows.get(3).get("moves").asInt()).isGreaterThanOrEqualTo(40);
    assertThat(rows).allMatch(row -> row.get("counts").get("keysWritten").asInt() > 0);
    assertThat(report.get("ratios")).hasSize(4).allMatch(ratio -> ratio.get("work").asInt() == 4);
  }

  @Test
  void the_growth_command_requires_at_least_two_different_actor_counts() {
    assertThat(CommandRun.into(temp, "growth --actors 10,10").err()).contains("two different numbers");
  }
}
