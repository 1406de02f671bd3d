package dev.rollcall.comparison.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.comparison.candidate.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ReportsTest {
  private final PeerResult rollcall = new PeerResult(Peer.ROLLCALL, "FoundationDB 7");
  private final PeerResult etcd = new PeerResult(Peer.ETCD, "etcd 3");
  private final Results results =
      new Results(new Results.Conditions(42, 3, 3, 0, 60, 2, 17, 0.5), List.of(rollcall, etcd));

  private void measureEverything() {
    for (PeerResult peer : results.peers()) {
      List.of(3400.0, 999.6, 2960.0).forEach(peer::addFailover);
      peer.addHandover(33.4);
      peer.addPause(new PauseOutcome(false, 0, 0));
      peer.setIdle(new IdleCost(8.5, 2.1, 1.9, 0.4, 3.42));
    }
    etcd.addPause(new PauseOutcome(true, 0, 2));
    etcd.addPause(new PauseOutcome(true, 0, 1));
  }

  @Test
  void a_complete_run_fills_every_cell_of_the_table() {
    measureEverything();
    assertThat(MarkdownReport.of(results)).isEqualTo("""
        | | Rollcall primary | etcd |
        | --- | --- | --- |
        | Failover after `kill -9`: median | 3.0 s | 3.0 s |
        | Failover after `kill -9`: maximum | 3.4 s | 3.4 s |
        | Graceful handover: median | 33 ms | 33 ms |
        | Graceful handover: maximum | 33 ms | 33 ms |
        | Paused leader: trials with two leaders at once | 0 of 1 | 2 of 3 |
        | Paused leader: stale unfenced writes | 0 | 3 |
        | Paused leader: stale fenced writes | 0 | 0 |
        | Idle: store requests per second | 6.4 | 6.4 |
        | Idle: store commits per second | 1.5 | 1.5 |
        | Idle: CPU of all candidates, of one core | 3.4 % | 3.4 % |

        Rounds: 3. Lease: 3 s. Idle window: 60 s. Seed: 42.
        Machine: 2 cores, Java 17, load average 0.5 before the run.
        Stores: FoundationDB 7, etcd 3.
        """);
  }

  @Test
  void a_failed_trial_is_shown_as_not_measured_instead_of_zero() {
    rollcall.addFailure("pause: timed out");
    etcd.addPause(new PauseOutcome(true, 0, 0));
    assertThat(MarkdownReport.of(results)).doesNotContain("Failover", "Idle:")
        .contains("| Paused leader: stale fenced writes | not measured | 0 |\n")
        .contains("| Failed trials, not counted above | 1 | 0 |\n");
  }

  @Test
  void the_markdown_and_json_reports_list_the_measurements_in_which_another_product_beats_rollcall()
      throws IOException {
    PeerResult election = new PeerResult(Peer.ELECTION, "FoundationDB 7");
    PeerResult curator = new PeerResult(Peer.CURATOR, "ZooKeeper 3");
    Results delayed =
        new Results(new Results.Conditions(42, 3, 3, 30, 60, 2, 17, 0.5), List.of(rollcall, election, curator, etcd));
    election.addFailover(3040);
    curator.addFailover(2960); // Both are shown as 3.0 s.
    etcd.addFailover(3500);
    election.addHandover(1200);
    rollcall.addHandover(50);
    curator.addHandover(90);
    etcd.addHandover(80);
    assertThat(MarkdownReport.of(delayed)).startsWith("### Round trip of 30 ms\n\n|").contains("""
        | Graceful handover: maximum | 50 ms | 1.2 s | 90 ms | 80 ms |

        Where Rollcall loses:

        - Graceful handover: median. Rollcall election trails Curator, etcd
        - Graceful handover: maximum. Rollcall election trails Curator, etcd

        Rounds:""");
    JsonNode json = new ObjectMapper().readTree(JsonReport.of(delayed));
    assertThat(json.get("roundTripMillis").asLong()).isEqualTo(30);
    assertThat(json.at("/losses/0").asString()).startsWith("Graceful handover: median.");
  }

  @Test
  void a_duration_that_rounds_to_a_second_is_shown_in_seconds() {
    assertThat(MarkdownReport.duration(999.4)).isEqualTo("999 ms");
    assertThat(MarkdownReport.duration(999.6)).isEqualTo("1.0 s");
  }

  @Test
  void the_json_report_includes_the_seed_and_every_trial() throws IOException {
    measureEverything();
    JsonNode json = new ObjectMapper().readTree(JsonReport.of(results));
    assertThat(json.get("seed").asLong()).isEqualTo(42);
    assertThat(json.at("/peers/rollcall/failoverMillis/trials")).hasToString("[3400.0,999.6,2960.0]");
    assertThat(json.at("/peers/rollcall/failoverMillis/summary/median").asDouble()).isEqualTo(2960);
    assertThat(json.at("/peers/etcd/pauses/1"))
        .hasToString("{\"overlapped\":true,\"staleFenced\":0,\"staleUnfenced\":2}");
  }

  @Test
  void a_missing_measurement_is_null_in_the_json_report() throws IOException {
    JsonNode peer = new ObjectMapper().readTree(JsonReport.of(results)).at("/peers/etcd");
    assertThat(peer.get("idle").isNull()).isTrue();
    assertThat(peer.at("/handoverMillis/summary").isNull()).isTrue();
  }

  @Test
  void the_comparison_table_in_the_documentation_has_every_measurement_and_product_of_the_report() throws IOException {
    measureEverything();
    String page = Files.readString(Path.of("../../docs/performance.md"));
    Stream<Peer> columns = Stream.of(Peer.values()).filter(peer -> peer != Peer.ROLLCALL);
    assertThat(page).contains(columns.map(Peer::title).collect(Collectors.joining(" | ")))
        .doesNotContain("| Failed trials");
    assertThat(MarkdownReport.of(results).lines().filter(line -> line.startsWith("|")))
        .allSatisfy(row -> assertThat(page).contains("\n" + row.substring(0, row.indexOf('|', 1) + 1)));
  }

  @Test
  void the_report_lists_each_lock_metric_in_which_a_competitor_beats_rollcall() {
    PeerResult election = new PeerResult(Peer.ELECTION, "FoundationDB 7");
    election.setLocks(new LockOutcome(2, List.of(90.0, 20.0, 24.0), List.of(3L, 1L, 3L, 3L), List.of(3000L, 2000L), 0));
    etcd.setLocks(new LockOutcome(2, List.of(11.0), List.of(20L, 20L, 20L, 20L), List.of(900L, 900L), 2));
    assertThat(MarkdownReport.of(new Results(results.conditions(), List.of(rollcall, election, etcd)))).contains("""
        | Free lock: median time to acquire | not measured | 24 ms | 11 ms |
        | One lock, 4 clients: turns per second | not measured | 5.0 | 40 |
        | One lock, 4 clients: least share of turns | not measured | 10 % | 25 % |
        | One lock, 4 clients: turns with two holders at once | not measured | 0 | 2 |
        | 64 threads, own locks: cycles per second | not measured | 2,500 | 900 |

        Where Rollcall loses:

        - Free lock: median time to acquire. Rollcall election trails etcd
        - One lock, 4 clients: turns per second. Rollcall election trails etcd
        - One lock, 4 clients: least share of turns. Rollcall election trails etcd

        Rounds:""");
  }

  @Test
  void the_lock_fairness_metric_is_zero_if_no_client_ever_acquired_the_lock() {
    assertThat(new LockOutcome(6, List.of(), List.of(0L, 0L), List.of(), 0).leastSharePercent()).isZero();
  }

  @Test
  void text_after_the_result_of_a_lock_trial_is_refused() {
    String result = JsonReport.JSON.writeValueAsString(new LockOutcome(6, List.of(), List.of(), List.of(), 0));
    assertThatThrownBy(() -> JsonReport.JSON.readValue(result + result, LockOutcome.class))
        .hasMessageContaining("Trailing token");
  }

  @Test
  void the_json_report_includes_every_lock_measurement() throws IOException {
    etcd.setLocks(new LockOutcome(6, List.of(11.5), List.of(3L, 4L), List.of(9L), 1));
    JsonNode peers = new ObjectMapper().readTree(JsonReport.of(results)).get("peers");
    assertThat(peers.at("/etcd/locks"))
        .hasToString("{\"windowSeconds\":6.0,\"freeMillis\":[11.5],\"turns\":[3,4],\"cycles\":[9],\"overlaps\":1}");
    assertThat(peers.at("/rollcall/locks").isNull()).isTrue();
  }
}
