package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.status.HeartbeatStatus;
import dev.rollcall.tools.operate.HeartbeatAges.Age;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how successive polls give lower and upper bounds on a heartbeat's age. */
class HeartbeatAgesTest {
  private static final NodeId N = NodeId.of("n");
  private static final Map<NodeId, HeartbeatStatus> NOTHING = Map.of();

  private static Map<NodeId, HeartbeatStatus> at(long counter) {
    return Map.of(N, new HeartbeatStatus(1, counter));
  }

  private static Age age(long still, long beatWithin) {
    return new Age(Duration.ofNanos(still), Optional.of(Duration.ofNanos(beatWithin)));
  }

  @Test
  void a_single_poll_does_not_bound_the_age_of_a_heartbeat() {
    HeartbeatAges ages = HeartbeatAges.NONE.poll(100, 110, at(7));
    assertThat(ages.age(N)).contains(new Age(Duration.ZERO, Optional.empty()));
    assertThat(ages.hasBeaten(N)).isFalse();
  }

  @Test
  void the_age_of_an_unchanged_heartbeat_is_at_least_the_time_between_its_first_and_latest_poll() {
    HeartbeatAges ages = HeartbeatAges.NONE.poll(100, 110, at(7)).poll(200, 210, at(7)).poll(300, 310, at(7));
    assertThat(ages.age(N)).contains(new Age(Duration.ofNanos(300 - 110), Optional.empty()));
  }

  @Test
  void the_age_of_a_new_heartbeat_is_at_most_the_time_since_the_previous_poll_started() {
    HeartbeatAges ages = HeartbeatAges.NONE.poll(100, 110, at(7)).poll(200, 210, at(7)).poll(300, 310, at(8));
    assertThat(ages.age(N)).contains(age(0, 310 - 200));
    assertThat(ages.poll(400, 410, at(8)).age(N)).contains(age(400 - 310, 410 - 200));
    assertThat(ages.hasBeaten(N)).isTrue();
  }

  @Test
  void a_node_that_appears_between_polls_counts_as_having_sent_a_heartbeat() {
    HeartbeatAges ages = HeartbeatAges.NONE.poll(100, 110, NOTHING).poll(200, 210, at(1));
    assertThat(ages.age(N)).contains(age(0, 210 - 100));
  }

  @Test
  void an_unchanged_heartbeat_counter_with_a_new_incarnation_counts_as_a_new_heartbeat() {
    HeartbeatAges ages = HeartbeatAges.NONE.poll(100, 110, at(1)).poll(200, 210, Map.of(N, new HeartbeatStatus(2, 1)));
    assertThat(ages.hasBeaten(N)).isTrue();
  }

  @Test
  void a_node_without_a_heartbeat_has_no_heartbeat_age() {
    assertThat(HeartbeatAges.NONE.age(N)).isEmpty();
    assertThat(HeartbeatAges.NONE.poll(100, 110, at(7)).poll(200, 210, NOTHING).age(N)).isEmpty();
  }
}
