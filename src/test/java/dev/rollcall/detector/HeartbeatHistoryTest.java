package dev.rollcall.detector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Heartbeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class HeartbeatHistoryTest {
  private static final NodeId N = NodeId.of("n");
  private static final Duration GAP = Duration.ofNanos(4);
  private static final Duration TIMEOUT = Duration.ofNanos(10);

  @Test
  void a_node_whose_heartbeat_was_never_seen_does_not_time_out() {
    assertThat(HeartbeatHistory.NONE.isSilent(N, new Heartbeat(1, 1))).isFalse();
    assertThat(HeartbeatHistory.NONE.isUnbroken(0, GAP)).isFalse();
  }

  @Test
  void a_node_does_not_count_as_timed_out_if_its_heartbeat_has_changed_since_the_last_poll() {
    HeartbeatHistory history = poll(poll(poll(HeartbeatHistory.NONE, 0, 1), 4, 1), 8, 1);
    history = poll(history, 12, 1);
    assertThat(history.isSilent(N, new Heartbeat(1, 1))).isTrue();
    assertThat(history.isSilent(N, new Heartbeat(1, 2))).isFalse();
    assertThat(history.isSilent(N, new Heartbeat(2, 1))).isFalse();
  }

  @Test
  void a_heartbeat_of_a_new_incarnation_restarts_the_timeout_even_if_its_counter_is_unchanged() {
    HeartbeatHistory history = poll(poll(HeartbeatHistory.NONE, 0, 1), 4, 1).poll(8, 8, GAP, Map.of(N, seen(2, 1)));
    assertThat(history.watchedNanos(N, new Heartbeat(2, 1))).isZero();
    history = history.poll(12, 12, GAP, Map.of(N, seen(2, 1)));
    assertThat(history.watchedNanos(N, new Heartbeat(2, 1))).isEqualTo(4);
    assertThat(history.silent()).isEmpty();
  }

  @Test
  void the_time_for_which_a_heartbeat_is_unchanged_is_measured_only_up_to_the_last_poll() {
    HeartbeatHistory history = poll(poll(HeartbeatHistory.NONE, 0, 1), 3, 1);
    assertThat(history.watchedNanos(N, new Heartbeat(1, 1))).isEqualTo(3);
    assertThat(history.watchedNanos(N, new Heartbeat(1, 2))).isNegative();
    assertThat(HeartbeatHistory.NONE.watchedNanos(N, new Heartbeat(1, 1))).isNegative();
  }

  @Test
  void only_nodes_whose_heartbeat_is_unchanged_for_the_whole_timeout_count_as_unresponsive() {
    NodeId m = NodeId.of("m");
    HeartbeatHistory history = HeartbeatHistory.NONE;
    for (int now = 0; now <= 12; now += 4) {
      history = history.poll(now, now, GAP, Map.of(N, seen(1, 1), m, seen(2, now)));
    }
    assertThat(history.silent()).containsExactly(N);
    assertThat(HeartbeatHistory.NONE.silent()).isEmpty();
  }

  @Test
  void each_node_has_its_own_heartbeat_timeout() {
    NodeId patient = NodeId.of("a");
    NodeId just = NodeId.of("b");
    HeartbeatHistory history = HeartbeatHistory.NONE;
    for (int now = 0; now <= 12; now += 4) {
      history = history.poll(now, now, GAP, Map.of(
          just, new HeartbeatSample(new Heartbeat(1, 1), Duration.ofNanos(12)),
          patient, new HeartbeatSample(new Heartbeat(2, 1), Duration.ofNanos(13))));
    }
    assertThat(history.silent()).containsExactly(just);
    assertThat(history.isSilent(just, new Heartbeat(1, 1))).isTrue();
    assertThat(history.isSilent(patient, new Heartbeat(2, 1))).isFalse();
    assertThat(history.timeout(patient, 2)).contains(Duration.ofNanos(13));
    assertThat(history.timeout(patient, 3)).as("of another incarnation").isEmpty();
    assertThat(HeartbeatHistory.NONE.timeout(patient, 2)).isEmpty();
  }

  @Test
  void nodes_whose_heartbeat_timed_out_are_sorted_by_id() {
    Map<NodeId, HeartbeatSample> many = new HashMap<>();
    for (int i = 9; i >= 0; i--) {
      many.put(NodeId.of("n" + i), new HeartbeatSample(new Heartbeat(1, 1), Duration.ZERO));
    }
    assertThat(new ArrayList<>(HeartbeatHistory.NONE.poll(0, 0, GAP, many).silent())).isSorted().hasSize(10);
  }

  @Test
  void heartbeat_histories_built_from_the_same_polls_are_equal() {
    assertThat(poll(poll(HeartbeatHistory.NONE, 0, 1), 3, 1)).isEqualTo(poll(poll(HeartbeatHistory.NONE, 0, 1), 3, 1))
        .hasSameHashCodeAs(poll(poll(HeartbeatHistory.NONE, 0, 1), 3, 1))
        .isNotEqualTo(poll(HeartbeatHistory.NONE, 3, 1)).isNotEqualTo(poll(poll(HeartbeatHistory.NONE, 0, 1), 3, 2))
        .isNotEqualTo(HeartbeatHistory.NONE);
  }

  @Test
  void the_heartbeat_timeout_restarts_for_a_node_that_was_missing_from_a_poll() {
    HeartbeatHistory history = poll(HeartbeatHistory.NONE, 0, 1).poll(3, 3, GAP, Map.of());
    history = poll(poll(poll(history, 6, 1), 9, 1), 12, 1);
    assertThat(history.isSilent(N, new Heartbeat(1, 1))).isFalse();
  }

  @Test
  void a_heartbeat_counts_as_unchanged_from_the_end_of_the_first_poll_that_saw_it_to_the_start_of_the_last() {
    HeartbeatHistory first = HeartbeatHistory.NONE.poll(0, 3, GAP, Map.of(N, seen(1, 1)));
    HeartbeatHistory last = first.poll(4, 9, GAP, Map.of(N, seen(1, 1)));
    assertThat(last.watchedNanos(N, new Heartbeat(1, 1))).isEqualTo(1);
  }

  @Test
  void the_next_deadline_is_the_earliest_pending_heartbeat_timeout() {
    assertThat(HeartbeatHistory.NONE.nextSilentInNanos(0)).isEqualTo(Long.MAX_VALUE);
    NodeId other = NodeId.of("other");
    HeartbeatSample patient = new HeartbeatSample(new Heartbeat(1, 1), TIMEOUT.multipliedBy(2));
    HeartbeatHistory history = HeartbeatHistory.NONE.poll(0, 2, GAP, Map.of(N, seen(1, 1), other, patient));
    long silentAt = 2 + TIMEOUT.toNanos();
    assertThat(history.nextSilentInNanos(3)).isEqualTo(silentAt - 3);
    assertThat(history.nextSilentInNanos(silentAt + 1)).as("a poll is overdue").isZero();
    for (long now = GAP.toNanos(); now < silentAt; now += GAP.toNanos()) {
      history = history.poll(now, now, GAP, Map.of(N, seen(1, 1), other, patient));
    }
    history = history.poll(silentAt, silentAt, GAP, Map.of(N, seen(1, 1), other, patient));
    assertThat(history.silent()).containsExactly(N);
    assertThat(history.nextSilentInNanos(silentAt)).as("the other is next").isEqualTo(TIMEOUT.toNanos());
  }

  /** Compares the history with a simple reference model over random sequences of polls. */
  @Property
  void a_node_times_out_if_and_only_if_uninterrupted_polling_saw_no_new_heartbeat_for_the_whole_timeout(
      @ForAll @Size(max = 12) List<@IntRange(min = 1, max = 6) Integer> pauses,
      @ForAll @Size(min = 12, max = 12) List<@IntRange(min = 1, max = 15) Integer> changes) {
    HeartbeatHistory history = HeartbeatHistory.NONE;
    long now = 0;
    long since = 0;
    long lastPoll = Long.MIN_VALUE / 2;
    int counter = 1;
    for (int i = 0; i < pauses.size(); i++) {
      now += pauses.get(i);
      boolean changed = changes.get(i) == 1;
      counter += changed ? 1 : 0;
      since = changed || now - lastPoll > GAP.toNanos() ? now : since;
      lastPoll = now;
      history = poll(history, now, counter);
      assertThat(history.isSilent(N, new Heartbeat(1, counter))).isEqualTo(now - since >= TIMEOUT.toNanos());
    }
  }

  private static HeartbeatHistory poll(HeartbeatHistory history, long now, long counter) {
    return history.poll(now, now, GAP, Map.of(N, seen(1, counter)));
  }

  private static HeartbeatSample seen(long incarnation, long counter) {
    return new HeartbeatSample(new Heartbeat(incarnation, counter), TIMEOUT);
  }
}
