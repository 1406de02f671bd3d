package dev.rollcall.runtime.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.ClockReading;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetryBudgetTest {
  private static final Duration POLL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private long nanos;
  private DoubleSupplier jitter = () -> 0.5;
  private int earlyHeartbeats;
  private final Owner owner = new Owner(() -> new ClockReading(nanos, 0), () -> {}, null, failure -> {});
  private final RetryBudget budget =
      new RetryBudget(owner, POLL, TIMEOUT, () -> jitter.getAsDouble(), () -> earlyHeartbeats++);
  private final RetryBudget.Share locks = budget.newShare("locks");
  private final RetryBudget.Share actors = budget.newShare("actors");
  private final Set<String> unreadable = new HashSet<>();
  private final List<String> attempts = new ArrayList<>();

  /** Tries the name until it is readable. */
  private void attempt(RetryBudget.Share share, String name) {
    attempts.add(name);
    if (unreadable.contains(name)) {
      share.failed(ActorId.of(name), true);
      share.newRetry(ActorId.of(name)).schedule(() -> attempt(share, name));
    } else {
      share.succeeded(ActorId.of(name));
    }
  }

  /** Starts work on unreadable names, and returns them once the backoff is at its longest. */
  private List<String> fail(RetryBudget.Share share, String prefix, int count) {
    List<String> names = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    unreadable.addAll(names);
    owner.change(() -> names.forEach(name -> attempt(share, name)));
    pass(MINUTE);
    attempts.clear();
    return names;
  }

  private void pass(Duration time) {
    long end = nanos + time.toNanos();
    for (long wait = owner.runTimers(); wait <= end - nanos; wait = owner.runTimers()) {
      nanos += wait;
    }
    nanos = end;
  }

  private List<String> reported() {
    return owner.read(budget::unreadable);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30, 300})
  void any_number_of_failing_names_is_retried_once_per_poll_interval(int count) {
    fail(locks, "lock-", count);

    pass(MINUTE);

    assertThat(attempts).hasSize((int) MINUTE.dividedBy(POLL));
  }

  @Test
  void each_series_of_failures_asks_for_one_early_heartbeat() {
    fail(locks, "lock-", 30);
    assertThat(earlyHeartbeats).isOne();
    unreadable.clear();
    pass(POLL);

    fail(actors, "actor-", 30);

    assertThat(earlyHeartbeats).isEqualTo(2);
  }

  @Test
  void the_first_three_attempts_of_a_name_pass_while_others_wait() {
    fail(locks, "lock-", 30);
    unreadable.add("new");

    owner.change(() -> attempt(locks, "new"));
    pass(POLL.dividedBy(4));

    assertThat(attempts).filteredOn("new"::equals).hasSize(3);
  }

  @Test
  void turns_rotate_among_the_kinds_of_work_and_among_their_names() {
    fail(actors, "actor-", 300);
    fail(locks, "lock-", 2);

    pass(POLL.multipliedBy(8));

    assertThat(attempts).hasSize(8).contains("lock-0", "lock-1").filteredOn(name -> name.startsWith("actor"))
        .hasSize(4).doesNotHaveDuplicates();
  }

  @Test
  void a_name_that_has_failed_briefly_does_not_wait_behind_those_that_keep_failing() {
    fail(locks, "lock-", 300);
    unreadable.add("brief");
    owner.change(() -> attempt(locks, "brief"));
    pass(POLL.multipliedBy(3));

    unreadable.remove("brief");
    pass(POLL.multipliedBy(2));

    assertThat(owner.read(() -> locks.isRationed(ActorId.of("brief")))).isFalse();
  }

  @Test
  void third_attempts_and_repeated_releases_are_spread_so_that_names_share_no_transaction() {
    Random random = new Random(1);
    jitter = random::nextDouble;
    unreadable.addAll(IntStream.range(0, 20).mapToObj(i -> "lock-" + i).toList());
    owner.change(() -> unreadable.forEach(name -> attempt(locks, name)));
    pass(Duration.ofMillis(15));
    assertThat(attempts).as("two attempts each, and few third ones").hasSizeBetween(40, 45);
    pass(MINUTE);

    for (int release = 0; release < 2; release++) {
      ActorId other = ActorId.of("other");
      attempts.clear();
      owner.change(() -> {
        IntStream.range(0, 3).forEach(i -> actors.failed(other, true));
        actors.succeeded(other);
      });
      pass(Duration.ZERO);
      assertThat(attempts.size() >= 20).as("all at once").isEqualTo(release == 0);
      pass(MINUTE);
    }
  }

  @Test
  void the_success_of_one_waiting_name_releases_all() {
    List<String> waiting = new ArrayList<>(fail(actors, "actor-", 30));
    waiting.addAll(fail(locks, "lock-", 30));

    unreadable.clear();
    pass(POLL);

    assertThat(attempts).containsExactlyInAnyOrderElementsOf(waiting);
    assertThat(reported()).isEmpty();
  }

  @Test
  void the_end_of_a_fault_releases_each_name_once_and_takes_linear_work() {
    long ofFew = bytesToRecover(500);

    assertThat(bytesToRecover(4_000)).isLessThan(2 * 8 * ofFew);
  }

  /** Counts allocated bytes, because a search of the names has no other effect that is independent of the load. */
  private long bytesToRecover(int count) {
    List<String> waiting = fail(actors, "actor-", count);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    unreadable.clear();
    long before = threads.getCurrentThreadAllocatedBytes();
    pass(POLL);
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(attempts).hasSameSizeAs(waiting).doesNotHaveDuplicates();
    return bytes;
  }

  @Test
  void the_success_of_a_name_that_has_not_waited_releases_none() {
    fail(locks, "lock-", 30);

    owner.change(() -> {
      locks.failed(ActorId.of("contended"), false);
      locks.succeeded(ActorId.of("contended"));
    });
    pass(POLL);

    assertThat(attempts).hasSize(1);
  }

  @Test
  void the_end_of_an_outage_releases_all_and_ends_the_report() {
    List<String> waiting = fail(locks, "lock-", 30);
    assertThat(reported()).containsExactly("locks");

    owner.change(budget::outageEnded);
    pass(Duration.ZERO);

    assertThat(attempts).containsExactlyInAnyOrderElementsOf(waiting);
    assertThat(reported()).isEmpty();
  }

  @Test
  void a_turn_that_starts_no_attempt_does_not_stop_the_turns() {
    fail(locks, "lock-", 1);
    ActorId gone = ActorId.of("gone");
    owner.change(() -> {
      IntStream.range(0, 3).forEach(i -> actors.failed(gone, true));
      actors.newRetry(gone).schedule(() -> attempts.add("nothing"));
    });

    pass(POLL.multipliedBy(4));

    assertThat(attempts).containsSubsequence("nothing", "lock-0");
  }

  @Test
  void a_request_is_overdue_once_it_has_waited_for_a_poll_interval() {
    fail(actors, "actor-", 30);
    fail(locks, "lock-", 30);
    ActorId requested = ActorId.of("requested");
    owner.change(() -> {
      IntStream.range(0, 3).forEach(i -> actors.failed(requested, true));
      actors.newRetry(requested).schedule(() -> attempts.add("retried"), () -> attempts.add("overdue"));
    });

    pass(POLL.minusMillis(1));
    assertThat(attempts).doesNotContain("overdue");
    pass(Duration.ofMillis(1));
    assertThat(attempts).contains("overdue");
  }

  @Test
  void only_unreadable_keys_are_reported_and_only_while_they_are_wanted() {
    ActorId name = ActorId.of("wanted");
    for (long second = 0; second <= TIMEOUT.toSeconds(); second++) {
      assertThat(reported()).isEmpty();
      owner.change(() -> {
        locks.failed(name, true);
        actors.failed(name, false);
      });
      pass(Duration.ofSeconds(1));
    }
    assertThat(reported()).containsExactly("locks");

    pass(POLL.multipliedBy(3));
    assertThat(reported()).isEmpty();
    pass(POLL.multipliedBy(3));
    assertThat(owner.read(() -> locks.isRationed(name))).isFalse();
  }
}
