package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.dispatch.Dispatcher;
import dev.rollcall.runtime.dispatch.RunningCallbacks;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/** The scenarios of {@code RecoversOrNeedsRestart} cover lost transactions and slow callbacks. */
class LostWorkWatchTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  /** Each new transaction runs the next of these. */
  private final Queue<Runnable> inStore = new ArrayDeque<>();
  private final Store store = new ForwardingStore(new MemoryStore()) {
    @Override
    protected Transaction wrap(Transaction transaction) {
      Optional.ofNullable(inStore.poll()).ifPresent(Runnable::run);
      return transaction;
    }
  };
  /** Runs out of memory when it decides whether to retry a request. */
  private final ManualMember member = new ManualMember("n1", store, NOPLogger.NOP_LOGGER,
      all -> Environments.withOptions(all, options -> options.withTriesAgain(tries -> runOutOfMemory())));

  private static boolean runOutOfMemory() {
    throw new OutOfMemoryError("injected failure");
  }

  private boolean needsRestart() {
    return member.driver().health().needsRestart();
  }

  private CompletableFuture<?> losePlacement() {
    ManualMember.join(member);
    inStore.add(() -> {
      throw StoreUnavailableException.withoutStackTrace("injected failure");
    });
    return member.driver().actors().place(ActorId.of("a"));
  }

  @Test
  void a_member_that_has_lost_a_placement_needs_a_restart() {
    CompletableFuture<?> placed = losePlacement();
    ManualMember.advance(LEASE.multipliedBy(3), member);
    assertThat(needsRestart()).isFalse();
    ManualMember.advance(LEASE.multipliedBy(2), member);

    assertThat(placed).isNotDone();
    assertThat(needsRestart()).isTrue();
  }

  /** The reviews during the wait are late, as on a loaded machine. */
  @Test
  void a_wait_for_the_application_pauses_the_deadline_and_does_not_restart_it() {
    losePlacement();
    ManualMember.advance(LEASE.multipliedBy(3), member);

    member.listener().onEvent(open -> {
      for (int i = 0; i < 100; i++) {
        member.pauseFor(ManualMember.SETTINGS.pollInterval().multipliedBy(2));
        member.driver().run();
      }
    });
    member.driver().actors().activate(ActorId.of("unrelated"));

    ManualMember.advance(LEASE.dividedBy(2), member);
    assertThat(needsRestart()).isFalse();
    ManualMember.advance(LEASE, member);
    assertThat(needsRestart()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, 4, true", "0, 3, false", "4, 4, false"})
  void a_member_needs_a_restart_while_its_thread_hangs_soon_after_the_error(int after, int hangs, boolean expected) {
    ManualMember.join(member);
    inStore.add(LostWorkWatchTest::runOutOfMemory);
    ManualMember.advance(LEASE.multipliedBy(after), member);

    List<Boolean> answers = new ArrayList<>();
    inStore.add(() -> {
      member.pauseFor(LEASE.multipliedBy(hangs));
      answers.add(needsRestart());
    });
    ManualMember.advance(LEASE, member);

    assertThat(answers).containsExactly(expected);
    assertThat(needsRestart()).isFalse();
  }

  @Test
  void an_executor_whose_task_an_error_has_aborted_does_not_excuse_stuck_work() {
    Dispatcher dispatcher = member.core().dispatcher;
    dispatcher.closingThreads.add(() -> {
      assertThat(dispatcher.isBusy(false)).isTrue();
      runOutOfMemory();
    });

    assertThat(member.environment().executors().supervisor().outOfMemory.take()).isTrue();
    assertThat(dispatcher.isBusy(false)).isFalse();
  }

  @Test
  void a_callback_that_an_error_has_aborted_is_not_reported_as_blocked() throws InterruptedException {
    RunningCallbacks callbacks = new RunningCallbacks(member.core(), member.core().owner);
    assertThatThrownBy(() -> callbacks.runAndExit(() -> {
      callbacks.enter("the open", ActorId.of("on-a-pool-thread"));
      runOutOfMemory();
    })).isInstanceOf(OutOfMemoryError.class);
    Thread died = new Thread(() -> callbacks.enter("the open", ActorId.of("on-a-dead-thread")));
    died.start();
    died.join();

    member.pauseFor(LEASE.multipliedBy(2));

    assertThat(callbacks.complaint("the application", actor -> "")).isEmpty();
  }

  @Test
  void an_error_in_a_change_of_ownership_or_in_its_deferred_task_is_noted() {
    Owner owner = member.core().owner;

    assertThatThrownBy(() -> owner.change(LostWorkWatchTest::runOutOfMemory)).isInstanceOf(OutOfMemoryError.class);
    assertThat(member.environment().executors().supervisor().outOfMemory.take()).isTrue();

    owner.change(() -> owner.later(LostWorkWatchTest::runOutOfMemory));
    assertThat(member.environment().executors().supervisor().outOfMemory.take()).isTrue();
  }
}
