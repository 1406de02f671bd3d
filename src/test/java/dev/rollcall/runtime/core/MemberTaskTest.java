package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint.Code;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.loop.Deadline;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a member task that throws is retried, and that its failure is reported. */
class MemberTaskTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration SHORT = Duration.ofMillis(5);

  private RuntimeException anyFailure = new IllegalStateException("injected failure");
  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());
  private final MemberContext context = n1.core();
  private final List<Throwable> reasons = new ArrayList<>();
  private RuntimeException failure;
  private int tries;
  private boolean waitsForHeartbeat = true;
  private final MemberTask task = new MemberTask(context) {
    @Override
    public boolean waitsForHeartbeat() {
      return waitsForHeartbeat;
    }

    @Override
    protected long run() {
      tries++;
      member.node.begin().close();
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

  /** Fails the task once, advances the clock to the retry, and returns the delay. */
  private Duration fails() {
    failure = anyFailure;
    Duration pause = Duration.ofNanos(task.runGuarded());
    n1.pauseFor(pause);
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
  void a_failing_task_is_retried_with_backoff_and_each_failure_is_reported() {
    assertThat(fails()).isPositive().isLessThan(SHORT);
    failsUntilPausesAreLong();
    assertThat(fails()).isLessThanOrEqualTo(POLL);
    assertThat(reasons).hasSize(tries).containsOnly(anyFailure);
    task.runGuarded();
    int before = tries;
    n1.pauseFor(SHORT);
    assertThat(task.runGuarded()).isPositive();
    assertThat(tries).as("it is not time yet").isEqualTo(before);
  }

  @Test
  void the_backoff_of_a_task_resets_after_it_has_succeeded_for_a_while() {
    failsUntilPausesAreLong();
    succeeds();
    assertThat(fails()).as("perhaps there was nothing to do").isGreaterThan(SHORT);
    n1.pauseFor(POLL.multipliedBy(3));
    succeeds();
    assertThat(fails()).isPositive().isLessThan(SHORT);
  }

  @Test
  void a_damaged_value_found_by_a_task_is_reported_as_a_health_issue() {
    failure = Damage.of(new Keys("test").primary(), "garbage");
    assertThat(task.runGuarded()).isPositive();
    assertThat(reasons).containsExactly(failure);
    assertThat(context.damage.complaints()).singleElement().extracting(complaint -> complaint.code())
        .isEqualTo(Code.DAMAGED_KEY);
  }

  @Test
  void a_failed_read_belongs_to_its_task_and_only_asks_for_one_early_heartbeat() {
    readFails();

    assertThat(reasons).isEmpty();
    assertThat(task.isFailing()).isTrue();
    assertThat(context.steps.isStoreReachable()).isTrue();
    assertThat(context.steps.takeDoubt()).isTrue();
    readFails();
    assertThat(context.steps.takeDoubt()).isFalse();
  }

  @Test
  void exceptions_and_failed_reads_share_one_backoff() {
    failsUntilPausesAreLong();

    assertThat(readFails()).isGreaterThanOrEqualTo(POLL.dividedBy(2));
  }

  /** Fails one read, and returns the time until the task runs again. */
  private Duration readFails() {
    failure = StoreUnavailableException.withoutStackTrace("injected failure");
    task.runGuarded();
    int before = tries;
    Duration pause = Duration.ofNanos(task.runGuarded());
    assertThat(tries).as("it is not time yet").isEqualTo(before);
    n1.pauseFor(pause);
    return pause;
  }

  @Test
  void a_task_whose_reads_keep_failing_backs_off() {
    assertThat(readFails()).isLessThan(SHORT);
    assertThat(Stream.generate(this::readFails).limit(20).max(Duration::compareTo).orElseThrow())
        .isBetween(POLL.dividedBy(2), POLL);

    succeeds();
    assertThat(Stream.generate(this::readFails).limit(5).max(Duration::compareTo).orElseThrow())
        .as("perhaps there was nothing to do").isGreaterThan(SHORT);
    n1.pauseFor(POLL.multipliedBy(4));
    succeeds();
    assertThat(readFails()).isLessThan(SHORT);
  }

  @Test
  void a_task_resumes_at_once_after_an_outage_but_does_not_flood_if_it_fails_again() {
    failsUntilPausesAreLong();
    task.runGuarded();
    int before = tries;

    task.outageEnded();

    assertThat(readFails()).isGreaterThan(SHORT);
    assertThat(tries).isEqualTo(before + 1);
    assertThat(context.steps.takeDoubt()).isFalse();
  }

  @Test
  void a_failed_read_during_an_outage_says_nothing_about_the_keys_of_the_task() {
    failure = StoreUnavailableException.withoutStackTrace("injected failure");
    context.steps.storeFailed((StoreUnavailableException) failure);

    task.runGuarded();

    assertThat(task.isFailing()).isFalse();
  }

  @Test
  void keys_are_unreadable_only_if_every_use_of_the_store_has_failed_for_a_failure_timeout() {
    Duration timeout = ManualMember.CONFIG.failureTimeout();
    for (long began = context.clock.now(); context.clock.since(began).compareTo(timeout.multipliedBy(3)) < 0;) {
      readFails();
      readFails();
      failure = null;
      context.heartbeatFirst.during(task, () -> false);
      assertThat(task.unreadable()).as("as on a lossy link").isEmpty();
    }

    long began = context.clock.now();
    while (task.unreadable().isEmpty()) {
      assertThat(context.clock.since(began)).isLessThan(timeout);
      readFails();
    }
    assertThat(context.clock.since(began)).isGreaterThanOrEqualTo(timeout);
  }

  @Test
  void after_a_failed_shared_poll_a_task_runs_its_check_alone_and_owns_the_failure() {
    anyFailure = StoreUnavailableException.withoutStackTrace("injected failure");

    task.sharedPollFailed();
    assertThat(task.sharedPollGuarded()).isEmpty();
    task.runGuarded();

    assertThat(task.isFailing()).isTrue();
    assertThat(task.sharedPollGuarded()).isEmpty();
  }

  @Test
  void a_task_that_does_not_wait_for_a_heartbeat_keeps_running_during_its_backoff_and_is_woken_at_its_end() {
    waitsForHeartbeat = false;
    failure = StoreUnavailableException.withoutStackTrace("injected failure");
    task.runGuarded();
    failure = null;

    Duration pause = Duration.ofNanos(task.runGuarded());

    assertThat(tries).isEqualTo(2);
    assertThat(task.mayRead()).isFalse();
    assertThat(pause).isLessThan(SHORT);
    n1.pauseFor(pause);
    assertThat(task.mayRead()).isTrue();
  }

  @Test
  void a_commit_with_an_unknown_outcome_starts_no_backoff() {
    HookedLink link = new HookedLink(new MemoryStore());
    MemberContext n2 = new ManualMember("n2", link).core();
    MemberTask joining = new MemberTask(n2) {
      @Override
      protected long run() {
        if (member.steps.isSettled()) {
          member.take(NodeJoin.class, outcome -> {});
        }
        return Deadline.NEVER;
      }
    };
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);

    joining.runGuarded();
    assertThat(n2.steps.isStoreReachable()).isFalse();
    n2.steps.storeAnswered();

    assertThat(joining.runGuarded()).isEqualTo(Deadline.NEVER);
  }

  @Test
  void a_task_that_throws_in_the_shared_poll_does_not_fail_the_poll_and_is_rerun_separately() {
    task.deadline.in(POLL);

    task.sharedPollGuarded().orElseThrow().check().accept(new MemoryStore().snapshot());

    assertThat(task.deadline.isDue()).isTrue();
    assertThat(reasons).isEmpty();
    fails();
    assertThat(reasons).containsExactly(anyFailure);
  }

  @Test
  void health_reports_an_unreachable_store_once_a_call_exceeds_twice_the_step_timeout() {
    HookedLink link = new HookedLink(new MemoryStore());
    ManualMember n2 = new ManualMember("n2", link);
    ManualMember.join(n2);
    List<Boolean> reachable = new ArrayList<>();
    link.onCall(call -> {
      link.onCall(next -> {});
      n2.pauseFor(ManualMember.CONFIG.stepTimeout().multipliedBy(2));
      reachable.add(n2.driver().health().storeReachable());
      n2.pauseFor(Duration.ofMillis(1));
      reachable.add(n2.driver().health().storeReachable());
      reachable.add(!n2.complainsOf(Code.STORE_UNREACHABLE));
    });
    n2.advance(ManualMember.CONFIG.leaseDuration());
    assertThat(reachable).containsExactly(true, false, false);
    assertThat(n2.driver().health().storeReachable()).isTrue();
  }
}
