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

class FailoverCommandTest {
  @TempDir
  private Path temp;

  @Test
  void a_virtual_time_failover_report_shows_the_measured_times_and_their_upper_bound_and_the_seed() throws IOException {
    CommandRun done = CommandRun.into(temp, "failover --virtual --rounds 50 --seed 5");
    assertThat(done.exit()).as(done.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(done.out()).contains("5 nodes on the embedded store, virtual time", "lease 1,000 ms", "seed 5",
        "50 times from kill to the next primary's write", "bound 1,303 ms", "ok   max is within 1,304 ms");
    JsonNode report = new ObjectMapper().readTree(temp.resolve("failover.json").toFile());
    assertThat(report.get("seed").asInt()).isEqualTo(5);
    assertThat(report.get("allMillis")).hasSize(50);
    assertThat(report.get("p50Millis").asDouble()).isLessThanOrEqualTo(report.get("p99Millis").asDouble());
    assertThat(report.get("p99Millis").asDouble()).isLessThanOrEqualTo(report.get("maxMillis").asDouble());
  }

  @Test
  @Tag("realtime")
  void the_time_limit_for_a_real_time_failover_is_the_theoretical_bound_plus_one_heartbeat_interval() {
    CommandRun done = CommandRun.into(temp, "failover --rounds 1 --nodes 3");
    assertThat(done.exit()).as(done.err()).isIn(Rollcall.VERIFIED, Rollcall.VIOLATION);
    assertThat(done.out()).contains("3 nodes on the embedded store, real time", "bound 1,303 ms",
        (done.exit() == Rollcall.VERIFIED ? "ok   p99 is within" : "FAIL p99 is beyond") + " 1,553 ms");
  }

  @Test
  void the_failover_command_prints_a_one_line_error_if_the_failure_timeout_is_too_short_for_the_lease() {
    CommandRun done = CommandRun.into(temp, "failover --failure-timeout 1s");
    assertThat(done.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(done.err()).startsWith("error: failureTimeout is 1 s").hasLineCount(1);
  }

  @Test
  void a_longer_lease_extends_the_default_failure_timeout() {
    assertThat(CommandRun.into(temp, "failover --virtual --rounds 1 --lease 20s").out())
        .contains("failure timeout 30,000 ms");
  }
}
