package dev.rollcall.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the polling backoff of a task whose watches fire immediately. */
class WatchSignalTest {
  private final MemberContext context = new ManualMember("n1", new MemoryStore()).core();
  private final WatchSignal signal = new WatchSignal(context);
  private final Deadline deadline = context.clock.deadline();

  /** Simulates a poll whose watch has already fired, and returns the delay until the next poll. */
  private Duration pauseAfterPoll(boolean changed) {
    signal.polled(changed, CompletableFuture.completedFuture(null));
    signal.set(deadline);
    return Duration.ofNanos(deadline.left());
  }

  @Test
  void polls_back_off_while_watches_fire_without_a_change() {
    Duration poll = context.settings.pollInterval();
    assertThat(pauseAfterPoll(true)).isZero();
    Duration first = pauseAfterPoll(false);
    assertThat(first).isPositive().isLessThan(Duration.ofMillis(5));
    for (int i = 0; i < 20; i++) {
      assertThat(pauseAfterPoll(false)).isLessThanOrEqualTo(poll);
    }
    assertThat(pauseAfterPoll(false)).isGreaterThan(poll.dividedBy(4));
    assertThat(pauseAfterPoll(true)).isZero();
    assertThat(pauseAfterPoll(false)).isEqualTo(first);
  }
}
