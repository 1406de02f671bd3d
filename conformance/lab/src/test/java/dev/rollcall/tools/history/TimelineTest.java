package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.history.Timeline.Check;
import dev.rollcall.tools.history.Timeline.Entry;
import dev.rollcall.tools.history.Timeline.Increment;
import dev.rollcall.tools.history.Timeline.Kind;
import dev.rollcall.tools.history.Timeline.Violation;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private final Timeline timeline = new Timeline();

  private void add(long time, String process, Kind kind, String text) {
    timeline.add(Entry.parse(new Entry(time, time + 1, process, kind, text).toString()));
  }

  private List<Check> failedChecks(String... committed) {
    return timeline.violations(Stream.of(committed).map(Increment::parse).toList()).stream().map(Violation::check)
        .toList();
  }

  @Test
  void a_failover_with_a_refused_write_and_an_unacknowledged_one_is_accepted() {
    add(10, "n1", Kind.CLAIMED, "leader 1");
    add(20, "n1", Kind.WRITTEN, "leader 1 1 n1 1");
    add(30, "n2", Kind.CLAIMED, "leader 2");
    add(40, "n1", Kind.REFUSED, "leader 1 2 n1 2");
    assertThat(failedChecks("leader 1 1 n1 1", "leader 2 2 n2 1")).isEmpty();
  }

  @Test
  void a_claim_after_that_of_a_successor_is_a_violation() {
    add(30, "n1", Kind.CLAIMED, "leader 1");
    add(10, "n2", Kind.CLAIMED, "leader 2");
    assertThat(failedChecks()).containsExactly(Check.CLAIMS);
  }

  @Test
  void a_stale_write_and_a_lost_update_are_violations() {
    assertThat(failedChecks("leader 2 1 n2 1", "leader 1 2 n1 1")).containsExactly(Check.FENCED_WRITES);
    assertThat(failedChecks("leader 1 1 n1 1", "leader 2 1 n2 1")).containsExactly(Check.COUNTER);
  }

  @Test
  void the_store_must_hold_each_acknowledged_write_and_no_refused_one() {
    add(10, "n1", Kind.WRITTEN, "a 1 1 n1 1");
    add(20, "n1", Kind.REFUSED, "b 1 1 n1 2");
    assertThat(failedChecks("b 1 1 n1 2")).containsExactly(Check.COUNTER, Check.COUNTER);
  }

  @Test
  void a_gap_is_cut_off_at_both_ends_of_the_period() {
    List.of(0L, 109L, 149L, 900L).forEach(time -> add(time, "test", Kind.PROBED, ""));
    assertThat(Timeline.longestGap(timeline.all(Kind.PROBED), 100, 160)).isEqualTo(Duration.ofNanos(40));
    assertThat(Timeline.longestGap(timeline.all(Kind.PROBED), 100, 200)).isEqualTo(Duration.ofNanos(50));
  }
}
