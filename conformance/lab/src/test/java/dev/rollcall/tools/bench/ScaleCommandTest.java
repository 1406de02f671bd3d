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

@Tag("slow")
class ScaleCommandTest {
  @TempDir
  private Path temp;

  @Test
  void the_scale_command_compares_cluster_sizes_and_writes_the_traffic_counts_as_json() throws IOException {
    CommandRun done = CommandRun.into(temp, "scale --members 4,10,60 --minutes 1 --seed 5 --idle-seconds 1");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("4 successors, no probes, 1 min, seed 5", "calm:", "crash:",
        "idle: lease 10 s, a heartbeat each 2.50 s",
        "ok   a member of 60 costs at most 1.5 times what one of 10 does:");
    JsonNode report = new ObjectMapper().readTree(temp.resolve("scale.json").toFile());
    assertThat(report.get("seed").asInt()).isEqualTo(5);
    assertThat(report.get("clusters")).hasSize(3);
    assertThat(report.get("clusters").get(1).get("members").asInt()).isEqualTo(10);
    assertThat(report.get("clusters").get(1).get("calm").get("commits").asInt()).isBetween(230, 250);
    assertThat(report.get("ratios").get("keys read").asDouble()).isLessThan(1.5);
    assertThat(report.get("idle")).hasSize(3);
    JsonNode idle = report.get("idle").get(2);
    assertThat(idle.get("heartbeatSeconds").asDouble()).isEqualTo(0.25);
    assertThat(idle.get("cpuMicrosPerSecond").asDouble()).as("far from a whole processor").isBetween(1.0, 500_000.0);
  }

  @Test
  void the_minimum_cluster_size_for_comparison_is_two_more_than_the_default_number_of_monitored_nodes() {
    assertThat(Scale.MIN_COMPARED_SIZE).isEqualTo(Scale.CONFIG.successors() + 2);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "--members 5,10 | --members must have two sizes of 6 or more",
      "--members 10,10 | --members must have two sizes of 6 or more"})
  void the_scale_command_requires_at_least_two_cluster_sizes_that_are_large_enough_to_compare(String options,
      String message) {
    CommandRun done = CommandRun.into(temp, "scale " + options);
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: ").contains(message).doesNotContain("\tat ");
  }
}
