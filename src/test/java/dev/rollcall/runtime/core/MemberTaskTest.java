package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint.Code;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A part of a member that fails is tried again, and says why. */
class MemberTaskTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SHORT = Duration.ofMillis(5);

  private final RuntimeException anyFailure = new IllegalStateException("a test's failure");
  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());
  private final MemberContext context = n1.core();
  private final List<Throwable> reasons = new ArrayList<>();
  private RuntimeException failure;
  private int tries;
  private final MemberTask task = new MemberTask(context) {
    @Override
    protected long run() {
      tries++;
      if (failure != null) {
        throw failure;
      }
      return Deadline.NEVER;
    }

    @Override
    protected Optional<SharedPoll> sharedPoll() {
      return Optional.of(new SharedPoll(reads -> {}, snapshot -> {
        throw anyFailure;
      }));
    }

    @Override
    protected void failed(Throwable reason) {
      reasons.add(reason);
    }
  };

  /** Fails once, and lets the time pass until the next try. */
  private Duration fails() {
    failure = anyFailure;
    Duration pause = Duration.ofNanos(task.runGuarded());
    n1.pauses(pause);
    return pause;
  }

  private void succeeds() {
    failure = null;
    assertThat(task.runGuarded()).isEqualTo(Deadline.NEVER);
  }

  private void failsUntilPausesAreLong() {
    while (fails().compareTo(POLL.dividedBy(2)) < 0) {
      assertThat(tries).isLessThan(20);
    }
  }

  @Test
  void when_a_task_fails_then_it_is_tried_again_ever_more_rarely_and_each_reason_is_told() {
    assertThat(fails()).isPositive().isLessThan(SHORT);
    failsUntilPausesAreLong();
    assertThat(fails()).isLessThanOrEqualTo(POLL);
    assertThat(reasons).hasSize(tries).containsOnly(anyFailure);
    task.runGuarded();
    int before = tries;
    n1.pauses(SHORT);
    assertThat(task.runGuarded()).isPositive();
    assertThat(tries).as("it is not time yet").isEqualTo(before);
  }

  @Test
  void when_a_task_has_succeeded_for_a_while_then_its_next_failure_is_the_first_again() {
    failsUntilPausesAreLong();
    succeeds();
    assertThat(fails()).as("perhaps there was nothing to do").isGreaterThan(SHORT);
    n1.pauses(POLL.multipliedBy(3));
    succeeds();
    assertThat(fails()).isPositive().isLessThan(SHORT);
  }

  @Test
  void when_a_value_is_damaged_then_the_member_says_so() {
    failure = Damage.of(new Keys("test").primary(), "garbage");
    assertThat(task.runGuarded()).isPositive();
    assertThat(reasons).containsExactly(failure);
    assertThat(context.damage.complaints()).singleElement().extracting(complaint -> complaint.code())
        .isEqualTo(Code.DAMAGED_KEY);
  }

  @Test
  void when_the_store_cannot_be_reached_then_the_task_has_not_failed() {
    failure = StoreUnavailableException.withoutStackTrace("a test's failure");
    assertThat(task.runGuarded()).isZero();
    assertThat(reasons).isEmpty();
    assertThat(context.steps.isStoreReachable()).isFalse();
  }

  @Test
  void when_a_shared_poll_fails_then_the_others_go_on_and_the_task_reports_the_failure_by_itself() {
    task.deadline.in(POLL);

    task.sharedPollGuarded().orElseThrow().check().accept(new MemoryStore().snapshot());

    assertThat(task.deadline.isDue()).isTrue();
    assertThat(reasons).isEmpty();
    fails();
    assertThat(reasons).containsExactly(anyFailure);
  }

  @Test
  void when_a_call_of_the_store_takes_longer_than_a_step_may_then_health_says_so_before_it_returns() {
    HookedLink way = new HookedLink(new MemoryStore());
    ManualMember n2 = new ManualMember("n2", way);
    ManualMember.join(n2);
    List<Boolean> reachable = new ArrayList<>();
    way.onCall(call -> {
      way.onCall(next -> {});
      n2.pauses(ManualMember.CONFIG.stepTimeout());
      reachable.add(n2.driver().health().storeReachable());
      n2.pauses(Duration.ofMillis(1));
      reachable.add(n2.driver().health().storeReachable());
      reachable.add(!n2.complainsOf(Code.STORE_UNREACHABLE));
    });
    n2.pass(ManualMember.CONFIG.leaseDuration());
    assertThat(reachable).containsExactly(true, false, false);
    assertThat(n2.driver().health().storeReachable()).isTrue();
  }
}
