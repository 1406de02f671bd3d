package dev.rollcall.comparison.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.comparison.result.LockOutcome;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LockTrialTest {
  private static final Duration WINDOW = Duration.ofMillis(100);

  /** Retries with longer windows, because an overloaded machine may complete no cycle in a short one. */
  private static LockOutcome measureUntil(List<LockClient> clients, Predicate<LockOutcome> done) throws Exception {
    LockTrial trial = new LockTrial(clients);
    LockOutcome outcome = trial.measure(WINDOW);
    for (int factor = 2; factor <= 32 && !done.test(outcome); factor *= 2) {
      outcome = trial.measure(WINDOW.multipliedBy(factor));
    }
    assertThat(outcome).matches(done);
    return outcome;
  }

  @Test
  void rollcall_members_never_hold_the_shared_lock_at_once() throws Exception {
    MemoryStore store = new MemoryStore();
    List<ClusterMember> members =
        Stream.of("a", "b", "c", "d").map(id -> ClusterMember.builder("locks", NodeId.of(id), store).start()).toList();
    try {
      LockOutcome outcome = measureUntil(members.stream().map(LockClient::rollcall).toList(),
          measured -> !measured.turns().contains(0L) && !measured.cycles().contains(0L));
      assertThat(outcome.overlaps()).isZero();
      assertThat(outcome.freeMillis()).isNotEmpty();
    } finally {
      members.forEach(ClusterMember::close);
    }
  }

  @Test
  void a_lock_without_mutual_exclusion_is_detected() throws Exception {
    LockClient broken = name -> () -> Thread.sleep(10);
    measureUntil(Collections.nCopies(4, broken), outcome -> outcome.overlaps() > 0);
  }

  @Test
  void the_lock_benchmark_uses_all_clients_for_the_contended_lock_and_one_client_for_uncontended_locks()
      throws Exception {
    Queue<String> first = new ConcurrentLinkedQueue<>();
    Queue<String> second = new ConcurrentLinkedQueue<>();
    new LockTrial(List.of(name -> () -> first.add(name), name -> () -> second.add(name))).measure(Duration.ZERO);
    assertThat(first).startsWith("free", "shared").hasSize(2 + 64).doesNotHaveDuplicates();
    assertThat(second).containsExactly("shared");
  }

  @Test
  void an_acquire_and_release_cycle_that_ends_after_the_measurement_window_is_not_counted() throws Exception {
    assertThat(LockTrial.repeat(2, Duration.ofMillis(5), thread -> Thread.sleep(20))).containsExactly(0L, 0L);
  }

  @Test
  void a_failed_acquisition_fails_the_trial() {
    LockTrial trial = new LockTrial(List.of(name -> () -> {}, name -> {
      throw new IOException("session expired");
    }));
    assertThatThrownBy(() -> trial.measure(Duration.ZERO)).hasRootCauseMessage("session expired");
  }
}
