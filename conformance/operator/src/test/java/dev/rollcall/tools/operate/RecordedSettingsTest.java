package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.tools.cli.CommandRun;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that commands take the settings that they are not given from the cluster's records. */
class RecordedSettingsTest {
  private final CommandFixture world = new CommandFixture();

  private void join(int leaseSeconds, double drift, String... nodes) {
    world.config =
        MembershipConfig.builder().leaseDuration(Duration.ofSeconds(leaseSeconds)).maxDrift(drift).votes(2).build();
    world.join(nodes);
  }

  private CommandRun run(String line) {
    return world.run((line + " --cluster orders").split(" +"));
  }

  @Test
  void status_samples_for_as_long_as_the_longest_lease_requires_and_shows_the_votes() {
    join(10, 0.01, "n1");
    join(60, 0.01, "n2", "n3");
    assertThat(run("status").out()).contains("with a recent heartbeat: 3\nVotes    2 ");
    assertThat(run("status --sample 4s --votes 1").out()).contains("none for 4.0 s", "Votes    1 ");
  }

  @Test
  void a_watch_adapts_to_nodes_that_join_with_a_longer_lease() {
    join(10, 0.01, "n1");
    world.after(Duration.ofSeconds(5), () -> join(60, 0.01, "n2", "n3"));
    world.interruptAfter(Duration.ofSeconds(35));
    assertThat(run("status --watch").out().lines().filter(line -> line.startsWith("Quorum"))).last().asString()
        .endsWith("with a recent heartbeat: 3");
  }

  @ParameterizedTest
  @CsvSource({
      "60, 0.01, '', 90",
      "10, 0.9, '', 19.5",
      "2, 0.01, '', 15",
      "10, 0.01, --lease 20s, 30",
      "10, 0.9, --max-drift 0.01, 19.5",
      "10, 0.9, --max-drift 0 --failure-timeout 11s, 19.5",
      "10, 0.01, --max-drift 0.9, 19.5",
      "60, 0.01, --failure-timeout 70s, 70",
      "60, 0.2, --failure-timeout 15s, 72.5",
      "60, 0.2, --lease 10s, 72.5"})
  void forget_outlasts_the_recorded_lease_and_drift(int lease, double drift, String options, double seconds) {
    join(lease, drift, "n1");
    world.die("n1");
    assertThat(run("forget --yes n1 " + options).exit()).isZero();
    assertThat(world.nanos() / 1e9).isEqualTo(seconds);
  }

  @Test
  void forget_assumes_the_lease_of_the_others_if_a_record_states_none() {
    join(60, 0.01, "n1", "n2");
    world.die("n2");
    world.set(CommandFixture.KEYS.node(NodeId.of("n2")),
        new NodeRecord(NodeState.ACTIVE, 3, "", Optional.empty(), Tags.NONE).encode());
    assertThat(run("forget --yes n2").exit()).isZero();
    assertThat(Duration.ofNanos(world.nanos())).hasSeconds(90);
  }

  @Test
  void forget_waits_for_the_drift_of_the_others_if_a_record_states_none() {
    join(10, 0.9, "n1", "n2");
    world.die("n2");
    world.set(CommandFixture.KEYS.node(NodeId.of("n2")),
        new NodeRecord(NodeState.ACTIVE, 3, "", Optional.empty(), Tags.NONE).encode());
    assertThat(run("forget --yes --max-drift 0 n2").exit()).isZero();
    assertThat(Duration.ofNanos(world.nanos())).isGreaterThan(Duration.ofSeconds(19));
  }

  @Test
  void forget_waits_for_the_heartbeats_of_nodes_with_a_longer_lease() {
    join(120, 0.01, "n1", "n2");
    join(10, 0.01, "n3");
    world.die("n3");
    assertThat(run("forget n3").out()).contains("2, which is a quorum afterwards", "Removed n3.");
    assertThat(Duration.ofNanos(world.nanos())).hasSeconds(36);
  }

  @Test
  void evict_waits_longer_for_a_node_with_a_long_lease() {
    join(120, 0.01, "n1");
    assertThat(run("evict n1").err()).contains("still Active after 1080.0 s");
    assertThat(run("evict n1 --wait 90s").err()).contains("still Active after 90.0 s");
  }
}
