package dev.rollcall.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.comparison.candidate.Peer;
import dev.rollcall.comparison.result.LockOutcome;
import dev.rollcall.comparison.result.PauseOutcome;
import dev.rollcall.comparison.result.PeerResult;
import dev.rollcall.comparison.result.Results;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class CompareCommandTest {
  private final StringWriter output = new StringWriter();
  private final StringWriter errors = new StringWriter();

  private int compare(String... args) {
    return CompareCommand.execute(new PrintWriter(output), new PrintWriter(errors), args);
  }

  private int verdict(Peer peer, Consumer<PeerResult> trial) {
    PeerResult result = new PeerResult(peer, "store");
    trial.accept(result);
    return CompareCommand.verdict(List.of(results(2, new PeerResult(peer, "store")), results(30, result)),
        new PrintWriter(errors));
  }

  private static Results results(long roundTripMillis, PeerResult result) {
    return new Results(new Results.Conditions(1, 1, 3, roundTripMillis, 5, 2, 17, 0), List.of(result));
  }

  @Test
  void the_help_lists_the_products_and_exit_codes() {
    assertThat(compare("--help")).isZero();
    assertThat(output.toString()).contains("rollcall,election,curator,etcd,lease", "Exit codes:");
  }

  @Test
  void the_help_splits_no_word() {
    CommandLine command = CompareCommand.commandLine(new PrintWriter(output), new PrintWriter(errors));
    String[] words = command.getUsageMessage(Ansi.OFF).split("\\s+");
    assertThat(words).isEqualTo(command.setUsageHelpWidth(1000).getUsageMessage(Ansi.OFF).split("\\s+"));
  }

  @Test
  void every_invalid_option_is_reported() {
    assertThat(compare("--rounds", "0", "--lease", "1", "--idle-window", "7", "--time-limit", "0")).isEqualTo(2);
    assertThat(compare("--peers", "consul")).isEqualTo(2);
    assertThat(errors.toString()).contains("--rounds must", "--lease must", "--idle-window must", "--time-limit must",
        "consul");
  }

  @ParameterizedTest
  @ValueSource(strings = {"30", "0ms", "-2ms", "0.5ms", "751ms", "2ms,soon", ",", "99999999999999999999ms"})
  void the_error_for_an_invalid_round_trip_time_shows_an_example(String times) {
    assertThat(compare("--round-trip=" + times, "--peers", "etcd", "--etcd", "/missing")).isEqualTo(2);
    assertThat(errors.toString()).contains("--round-trip must", "2ms,30ms");
  }

  @Test
  void the_minimum_and_maximum_round_trip_times_are_accepted() {
    assertThat(compare("--round-trip", "1ms,750ms", "--peers", "etcd", "--etcd", "/missing")).isEqualTo(2);
    assertThat(errors.toString()).startsWith("Cannot find the program /missing");
  }

  @Test
  void a_missing_program_is_reported_with_install_advice_before_anything_starts(@TempDir Path directory) {
    assertThat(compare("--peers", "etcd", "--etcd", directory.resolve("etcd").toString(), "--fdbserver", "not-needed",
        "--out", directory.toString())).isEqualTo(2);
    assertThat(errors.toString()).contains("etcd-server", "--etcd").doesNotContain("fdbserver");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void the_error_for_a_server_that_fails_to_start_names_its_log(@TempDir Path directory) {
    assertThat(compare("--peers", "etcd", "--etcd", "false", "--seed", "7", "--out", directory.toString()))
        .isEqualTo(2);
    assertThat(errors.toString()).contains("Seed 7.", "exited with 1", "etcd-server.log");
    assertThat(output.toString()).isEmpty();
  }

  @Test
  void two_simultaneous_leaders_count_as_a_safety_violation_for_rollcall_but_not_for_other_products() {
    Consumer<PeerResult> overlap = result -> result.addPause(new PauseOutcome(true, 0, 1));
    assertThat(verdict(Peer.CURATOR, overlap)).isZero();
    assertThat(verdict(Peer.ROLLCALL, overlap)).isEqualTo(1);
    assertThat(verdict(Peer.ELECTION, overlap)).isEqualTo(1);
  }

  @Test
  void an_accepted_stale_fenced_write_is_a_violation_for_any_product() {
    assertThat(verdict(Peer.LEASE, result -> result.addPause(new PauseOutcome(false, 1, 0)))).isEqualTo(1);
  }

  @Test
  void a_failed_trial_makes_the_run_exit_with_code_2() {
    assertThat(verdict(Peer.ETCD, result -> result.addFailure("timed out"))).isEqualTo(2);
  }

  @Test
  void two_holders_of_a_lock_are_a_violation_for_any_product() {
    List<Long> counts = List.of(5L, 5L);
    assertThat(verdict(Peer.ETCD, result -> result.setLocks(new LockOutcome(6, List.of(), counts, counts, 0))))
        .isZero();
    assertThat(verdict(Peer.ETCD, result -> result.setLocks(new LockOutcome(6, List.of(), counts, counts, 1))))
        .isEqualTo(1);
  }

  @Test
  void the_lock_scenario_requires_a_product_with_locks() {
    assertThat(compare("--scenarios", "locks", "--peers", "rollcall,lease", "--fdbserver", "/missing")).isEqualTo(2);
    assertThat(errors.toString()).startsWith("--scenarios locks needs one of the peers election");
  }
}
