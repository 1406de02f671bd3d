package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterLock;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link PatternExamples#withLockAsync} in virtual time. */
class AsyncLockExampleTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration STEP = Duration.ofMillis(50);

  private final MemoryStore store = new MemoryStore();
  private final List<StoreLink> links = List.of(new StoreLink(store), new StoreLink(store));
  private final ManualMember n1 = new ManualMember("n1", links.get(0));
  private final ManualMember n2 = new ManualMember("n2", links.get(1));
  private final Work first = new Work();
  private final Work second = new Work();

  /** The ways in which a caller completes the result before the work does. */
  enum GiveUp {
    CANCEL, TIMEOUT, FALLBACK;

    void on(CompletableFuture<String> result) {
      switch (this) {
        case CANCEL -> result.cancel(true);
        case TIMEOUT -> result.completeExceptionally(new TimeoutException()); // What orTimeout does.
        case FALLBACK -> result.complete("fallback"); // What completeOnTimeout does.
      }
    }
  }

  /** Work that runs until the test completes {@link #end}. */
  private static final class Work {
    final CompletableFuture<Fence> fence = new CompletableFuture<>();
    final CompletableFuture<String> end = new CompletableFuture<>();

    CompletableFuture<String> start(Fence given) {
      fence.complete(given);
      return end;
    }

    boolean hasStarted() {
      return fence.isDone();
    }
  }

  @BeforeEach
  void join() {
    ManualMember.join(n1, n2);
  }

  @ParameterizedTest
  @EnumSource
  void the_lock_passes_to_the_waiter_and_is_free_afterwards(Fault fault) {
    CompletableFuture<String> held = PatternExamples.withLockAsync(lock(n1), first::start);
    until(first::hasStarted, n1, n2);
    CompletableFuture<String> waiting = PatternExamples.withLockAsync(lock(n2), second::start);
    pass(LEASE, n1, n2);

    switch (fault) {
      case OUTAGE, HANG -> { // A member without threads cannot wait, so it sees a hang as calls that have timed out.
        links.forEach(StoreLink::cutOff);
        pass(LEASE.multipliedBy(2), n1, n2);
        links.forEach(StoreLink::heal);
      }
      case PAUSE, CRASH -> n1.pauseFor(until(second::hasStarted, n2));
      case LEAVE -> n1.driver().leave();
    }
    ManualMember[] running = fault == Fault.CRASH ? new ManualMember[] {n2} : new ManualMember[] {n1, n2};
    pass(LEASE.dividedBy(2), running);
    assertThat(second.hasStarted()).as("the waiter runs beside the holder").isEqualTo(fault.displaces());
    first.end.complete("first");
    until(second::hasStarted, running);

    assertThatThrownBy(() -> store.run(first.fence.join()::check)).isInstanceOf(StaleFenceException.class);
    store.run(second.fence.join()::check);
    second.end.complete("second");
    assertThat(held).isCompletedWithValue("first");
    assertThat(waiting).isCompletedWithValue("second");
    assertFree(fault == Fault.CRASH || fault == Fault.LEAVE ? n2 : n1, running);
  }

  @ParameterizedTest
  @EnumSource
  void giving_up_while_queued_withdraws_the_request(GiveUp giveUp) {
    PatternExamples.withLockAsync(lock(n1), first::start);
    until(first::hasStarted, n1, n2);
    CompletableFuture<String> result = PatternExamples.withLockAsync(lock(n2), second::start);
    pass(LEASE, n1, n2);

    giveUp.on(result);
    first.end.complete("first");
    pass(LEASE, n1, n2);

    assertThat(second.hasStarted()).isFalse();
    assertFree(n1, n1, n2);
  }

  @ParameterizedTest
  @EnumSource
  void giving_up_during_the_work_releases_the_lock_only_when_the_work_has_ended(GiveUp giveUp) {
    CompletableFuture<String> result = PatternExamples.withLockAsync(lock(n1), first::start);
    until(first::hasStarted, n1, n2);
    PatternExamples.withLockAsync(lock(n2), second::start);

    giveUp.on(result);
    pass(LEASE, n1, n2);
    assertThat(second.hasStarted()).isFalse();

    first.end.complete("first");
    until(second::hasStarted, n1, n2);
  }

  @Test
  void work_that_throws_fails_or_returns_null_releases_the_lock() {
    List<CompletableFuture<String>> results = List.of(PatternExamples.withLockAsync(lock(n1), fence -> {
      throw new IllegalStateException("thrown");
    }), PatternExamples.withLockAsync(lock(n1), fence -> CompletableFuture.failedFuture(new TimeoutException())),
        PatternExamples.withLockAsync(lock(n1), fence -> null));

    until(() -> results.stream().allMatch(CompletableFuture::isCompletedExceptionally), n1, n2);
    assertFree(n2, n1, n2);
  }

  private static ClusterLock lock(ManualMember member) {
    return member.driver().lock("stock");
  }

  private static void assertFree(ManualMember asking, ManualMember... running) {
    CompletableFuture<ClusterLock.Held> request = lock(asking).acquireAsync();
    pass(LEASE, running);
    assertThat(request).as("a later request").isCompletedWithValueMatching(ClusterLock.Held::isHeld);
  }

  private static Duration until(BooleanSupplier condition, ManualMember... running) {
    return ManualMember.timeUntil(condition, STEP, running);
  }

  private static void pass(Duration time, ManualMember... running) {
    ManualMember.advanceInSteps(STEP, time, running);
  }
}
