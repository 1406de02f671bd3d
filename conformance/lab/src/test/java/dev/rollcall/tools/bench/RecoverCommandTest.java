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

class RecoverCommandTest {
  @TempDir
  private Path temp;

  private JsonNode report() throws IOException {
    return new ObjectMapper().readTree(temp.resolve("recover.json").toFile());
  }

  @Test
  @Tag("slow")
  void recovery_times_are_reported_per_configuration_with_their_bound_and_seed() throws IOException {
    CommandRun done = CommandRun.into(temp, "recover --histories 24 --nodes 3..5 --seed 5 --round-trip 0s");
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("24 histories", "nodes 3..5, probes both, votes 1,2", "lease 10,000 ms", "seed 5",
        "ok   0 of 24 took longer than the bound; 0 were not safe");
    JsonNode report = report();
    assertThat(report.get("seed").asInt()).isEqualTo(5);
    assertThat(report.get("rows")).hasSize(12);
    for (JsonNode row : report.get("rows")) {
      assertThat(row.get("histories").asInt()).isEqualTo(2);
      assertThat(row.get("limitMillis").asDouble()).isEqualTo(row.get("probing").asBoolean() ? 37_900 : 36_400);
      assertThat(row.get("p50Millis").asDouble()).isLessThanOrEqualTo(row.get("maxMillis").asDouble());
    }
    assertThat(report.get("failures")).isEmpty();
  }

  @Test
  void the_timeline_option_of_the_recover_command_prints_the_events_of_a_simulated_run() {
    CommandRun done = CommandRun.into(temp, "recover --histories 1 --nodes 3 --probes on --votes 1 --timeline");
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("History of seed 1, 3 nodes, probes on, votes 1",
        "* all faults end", "* the cluster has recovered");
  }

  @Test
  void a_slow_recovery_is_reported_with_a_command_that_reproduces_it() throws IOException {
    CommandRun done =
        CommandRun.into(temp, "recover --histories 1 --nodes 3 --probes off --votes 1 --seed 4 --limit 1ms");
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(Rollcall.VIOLATION);
    assertThat(done.out()).contains("FAIL seed 4, 3 nodes, probes off, votes 1: recovered after", "minimized in ",
        "repeat with: scripts/rollcall simulate --schedule " + temp.resolve("schedule-4.json"),
        "FAIL 1 of 1 took longer than the limit");
    assertThat(report().get("failures")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "--nodes 2 --votes 3 | --nodes must be at least 3",
      "--failure-timeout 10s | failureTimeout is 10 s"})
  void invalid_options_give_an_error_without_a_stack_trace(String options, String message) {
    CommandRun done = CommandRun.into(temp, "recover " + options);
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: ").contains(message).doesNotContain("\tat ");
  }

  @Test
  void a_longer_lease_extends_the_default_failure_timeout() {
    assertThat(CommandRun.into(temp, "recover --histories 1 --nodes 3 --probes off --votes 1 --lease 20s").out())
        .contains("failure timeout 30,000 ms");
  }
}
