package dev.rollcall.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("realtime")
class LoadCommandTest {
  @TempDir
  private Path temp;

  @Test
  void the_load_command_prints_a_table_and_writes_the_traffic_counts_as_json() throws IOException {
    CommandRun done = CommandRun.into(temp, "load --nodes 3 --seconds 4 --seed 5");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("the embedded store", "a heartbeat each 2500 ms, seed 5", "3 nodes", "view read",
        "heartbeats due per second", "ok   conflicts for each commit: heartbeats 0.000, one key for all");
    JsonNode report = new ObjectMapper().readTree(temp.resolve("load.json").toFile());
    assertThat(report.get("seed").asInt()).isEqualTo(5);
    assertThat(report.get("clusters")).hasSize(1);
    JsonNode cluster = report.get("clusters").get(0);
    assertThat(cluster.get("nodes").asInt()).isEqualTo(3);
    assertThat(cluster.get("viewReads").get("counts").get("transactions").asInt()).isEqualTo(3);
    assertThat(cluster.get("heartbeats").get("counts").get("commits").asInt()).isGreaterThanOrEqualTo(3);
    assertThat(cluster.get("heartbeats").get("counts").get("conflicts").asInt()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
      "--unpaced, --unpaced needs --store fdb",
      "--store fdb --cluster-file=, the cluster file"})
  void invalid_options_give_an_error_without_a_stack_trace(String options, String message) {
    CommandRun done = CommandRun.into(temp, "load " + options);
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: ").contains(message).doesNotContain("\tat ");
  }
}
