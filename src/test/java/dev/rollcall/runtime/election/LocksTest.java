package dev.rollcall.runtime.election;

import static dev.rollcall.runtime.election.ElectionsTest.LEASE;
import static dev.rollcall.runtime.election.ElectionsTest.SOON;
import static dev.rollcall.runtime.election.ElectionsTest.STEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.Fence;
import dev.rollcall.LeaderInfo;
import dev.rollcall.StaleFenceException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests cluster locks in virtual time. */
class LocksTest {
  private static final Duration DRAIN = ManualMember.SETTINGS.drainTimeout();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);
  private final ManualMember n2 = new ManualMember("n2", store);

  LocksTest() {
    ManualMember.join(n1, n2);
  }

  private CompletableFuture<Held> request(ManualMember member) {
    CompletableFuture<Held> request = member.driver().lock("stock").acquireAsync();
    settle();
    return request;
  }

  private static Held granted(CompletableFuture<Held> request) {
    assertThat(request).isCompleted();
    return request.join();
  }

  private void settle() {
    ManualMember.advanceInSteps(STEP, SOON, n1, n2);
  }

  private void check(Fence fence) {
    try (Transaction transaction = store.begin()) {
      fence.check(transaction);
    }
  }

  private Optional<LeaderInfo> holder() {
    return n2.driver().election("lock-stock").leader().join();
  }

  @Test
  void waiters_on_one_member_get_the_lock_in_order_and_each_gets_a_new_fence() {
    List<CompletableFuture<Held>> requests = List.of(request(n1), request(n1), request(n1));
    for (int i = 0; i < requests.size(); i++) {
      Held held = granted(requests.get(i));
      assertThat(requests.subList(i + 1, requests.size())).noneMatch(CompletableFuture::isDone);
      assertThat(held.term()).isEqualTo(i + 1);
      assertThat(held.isHeld()).isTrue();
      check(held.fence());
      if (i > 0) {
        Held former = granted(requests.get(i - 1));
        assertThat(former.isHeld()).isFalse();
        assertThatThrownBy(() -> check(former.fence())).isInstanceOf(StaleFenceException.class);
      }
      held.close();
      assertThat(held.isHeld()).isFalse();
      settle();
      assertThat(held.lost().toCompletableFuture()).isNotDone();
    }
    assertThat(holder()).isEmpty();
  }

  @Test
  void releasing_a_lock_twice_does_not_affect_the_next_holder() {
    Held first = granted(request(n1));
    first.close();
    Held second = granted(request(n1));
    first.close();
    assertThat(request(n2)).isNotDone();
    assertThat(second.isHeld()).isTrue();
  }

  @Test
  void a_member_does_not_acquire_a_lock_after_its_only_waiter_has_cancelled() {
    Held held = granted(request(n1));
    request(n2).cancel(false);
    held.close();
    settle();
    assertThat(holder()).isEmpty();
    assertThat(granted(request(n1)).term()).isEqualTo(2);
  }

  @Test
  void a_lock_is_released_if_its_waiter_cancels_during_the_acquiring_transaction() {
    CompletableFuture<Held> request = n1.driver().lock("stock").acquireAsync();
    link.onCall(call -> {
      if (call.isWriteOf(new Keys("test").elections().actors().placement(ActorId.of("lock-stock")))) {
        request.cancel(false);
      }
    });
    settle();
    assertThat(request).isCancelled();
    assertThat(granted(request(n2)).term()).isEqualTo(2);
  }

  @Test
  void the_second_waiter_gets_the_lock_if_the_first_cancels() {
    Held held = granted(request(n1));
    CompletableFuture<Held> first = request(n2);
    CompletableFuture<Held> second = request(n2);
    first.cancel(false);
    held.close();
    settle();
    assertThat(granted(second).isHeld()).isTrue();
  }

  @Test
  void an_expired_lock_is_available_to_other_members_but_local_waiters_wait_until_the_holder_closes_it() {
    Held held = granted(request(n1));
    CompletableFuture<Held> neighbour = request(n1);
    CompletableFuture<Held> other = request(n2);
    Duration took = ManualMember.timeUntil(other::isDone, STEP, n2);
    assertThat(took).isLessThan(ManualMember.SETTINGS.failoverBound(ManualMember.CONFIG));
    n1.pauseFor(took);
    assertThat(held.isHeld()).isFalse();
    assertThatThrownBy(() -> check(held.fence())).isInstanceOf(StaleFenceException.class);
    granted(other).close();
    ManualMember.advance(DRAIN.plus(LEASE), n1, n2);
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    assertThat(neighbour).isNotDone();
    assertThatThrownBy(n1.driver().lock("stock")::tryAcquire).isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("n1 has lost it");
    assertThat(holder()).isEmpty();
    held.close();
    settle();
    assertThat(granted(neighbour).term()).isEqualTo(3);
  }

  @Test
  void a_leaving_member_notifies_the_lock_holder_and_waits_for_the_release() {
    Held held = granted(request(n1));
    CompletableFuture<Held> other = request(n2);
    CompletableFuture<Void> left = n1.driver().leave();
    ManualMember.advance(DRAIN.dividedBy(2), n1, n2);
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    assertThat(List.of(left, other)).noneMatch(CompletableFuture::isDone);
    assertThat(n1.driver().health().complaints()).singleElement().asString()
        .startsWith("LOCK_BLOCKS_LEAVE: leave() waits for the lock stock, acquired 30");
    check(held.fence());
    held.close();
    assertThat(n1.driver().health().complaints()).isEmpty();
    settle();
    assertThat(List.of(left, other)).allMatch(CompletableFuture::isDone);
  }

  @Test
  void pending_and_new_lock_requests_fail_on_a_leaving_member() {
    granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);

    CompletableFuture<Void> left = n1.driver().leave();
    settle();

    assertThat(left).isNotDone();
    assertThatThrownBy(() -> waiter.getNow(null)).hasMessageContaining("n1 is leaving");
    assertThat(n1.driver().lock("free").acquireAsync()).isCompletedExceptionally();
  }

  @Test
  void a_member_leaves_after_the_drain_timeout_if_a_lock_is_never_released() {
    Held held = granted(request(n1));
    CompletableFuture<Held> other = request(n2);
    CompletableFuture<Void> left = n1.driver().leave();
    ManualMember.advance(DRAIN.plus(LEASE), n1, n2);
    assertThat(left).isCompleted();
    assertThat(granted(other).term()).isGreaterThan(held.term());
  }

  @Test
  void closing_a_member_fails_its_lock_waiters_and_notifies_the_holder() {
    Held held = granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);
    n1.driver().close();
    assertThat(List.of(waiter, request(n1))).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    held.close();
  }

  @Test
  void lock_waiters_fail_when_their_member_is_evicted() {
    granted(request(n2));
    CompletableFuture<Held> waiter = request(n1);
    StoreFixture.commit(store, transaction -> Kinds.EVICTION.put(Registry.writable(transaction, n1.context().keys()),
        n1.driver().process().incarnation(), n1.context().self()));
    ManualMember.advance(LEASE.multipliedBy(4), n1, n2);
    assertThat(waiter).isCompletedExceptionally();
    assertThatThrownBy(waiter::join).hasMessageContaining("n1 must join again");
  }

  @Test
  void a_lock_conflicts_with_its_underlying_election_but_not_with_an_election_that_shares_its_name() {
    n2.driver().election("stock").campaign();
    n2.driver().election("lock-stock").campaign();
    settle();
    CompletableFuture<Held> waiter = request(n1);
    assertThat(waiter).isNotDone();
    n2.driver().election("lock-stock").resign();
    settle();
    assertThat(granted(waiter).isHeld()).isTrue();
    assertThat(n2.driver().election("stock").isLeader()).isTrue();
  }

  @Test
  void resigning_from_the_election_that_implements_a_lock_revokes_the_lock_but_keeps_its_waiters() {
    Held held = granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);
    n1.driver().election("lock-stock").resign();
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    held.close();
    settle();
    assertThat(granted(waiter).isHeld()).isTrue();
  }

  @Test
  void unused_locks_are_garbage_collected() {
    List<WeakReference<String>> names = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      names.add(useOnce("order-" + i, i % 2 == 0));
    }
    ManualMember.advance(LEASE, n1, n2);
    await("the names are collected").until(() -> {
      System.gc();
      return names.stream().allMatch(name -> name.get() == null);
    });
  }

  /** Requests a contended lock once, and returns a weak reference to the name of the election that implements it. */
  private WeakReference<String> useOnce(String name, boolean givesUp) {
    Held other = n2.advanceUntilDone(n2.driver().lock(name).acquireAsync());
    CompletableFuture<Held> request = n1.driver().lock(name).acquireAsync();
    settle();
    if (givesUp) {
      request.cancel(false);
    }
    other.close();
    settle();
    Held last = givesUp ? other : granted(request);
    last.close();
    return new WeakReference<>(((LockFence) last.fence()).election().actor().value());
  }

  @Test
  void an_empty_or_overlong_lock_name_is_rejected() {
    for (String name : List.of("", "x".repeat(1025))) {
      assertThatThrownBy(() -> n1.driver().lock(name)).isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("1 to 1024");
    }
  }

  @Test
  void long_names_and_names_with_special_characters_identify_distinct_locks() {
    for (String name : List.of("a@example.org", "/var/a b", "YQ+/==", "\0", "?", "\ud800", "\udc00", "x".repeat(123),
        "x".repeat(124), "x".repeat(1024))) {
      assertThat(n1.advanceUntilDone(n1.driver().lock(name).tryAcquireAsync())).isPresent();
      assertThat(n2.advanceUntilDone(n2.driver().lock(name).tryAcquireAsync())).isEmpty();
    }
    assertThat(
        List.of("lock-" + "x".repeat(123), "lock:89d0c8d17b7bd13e58b56f683b2a15a1f9421a7384dd0587c23595345747aa02"))
        .allMatch(election -> n2.driver().election(election).leader().join().isPresent());
  }

  @Test
  void the_list_of_led_elections_omits_locks_but_includes_an_election_that_is_named_like_a_lock() {
    n1.driver().election("lock-cleanup").campaign();
    n1.driver().lock("a b").acquireAsync();
    granted(request(n1));

    assertThat(n1.driver().ledElections()).containsExactly("lock-cleanup");
  }

  @Test
  void exactly_one_of_several_concurrent_try_acquire_calls_succeeds_and_none_stays_queued() {
    List<CompletableFuture<Optional<Held>>> tries =
        Stream.of(n1, n1, n2, n2).map(member -> member.driver().lock("stock").tryAcquireAsync()).toList();
    settle();

    List<Held> held = tries.stream().flatMap(each -> each.getNow(null).stream()).toList();
    assertThat(held).hasSize(1);
    held.get(0).close();
    settle();
    assertThat(holder()).isEmpty();
  }

  @Test
  void try_acquire_distinguishes_a_held_lock_from_an_outage_and_does_not_affect_waiters() {
    Held held = granted(request(n2));
    CompletableFuture<Held> waiter = request(n1);
    MemberLock lock = n1.driver().lock("stock");
    assertThat(n1.advanceUntilDone(lock.tryAcquireAsync())).isEmpty();

    link.cut();
    assertThatThrownBy(() -> n1.advanceUntilDone(lock.tryAcquireAsync()))
        .hasCauseInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("the store is unavailable");
    link.heal();
    held.close();
    settle();
    granted(waiter);
  }

  @Test
  void try_acquire_fails_immediately_before_the_member_has_joined() {
    assertThatThrownBy(new ManualMember("n3", store).driver().lock("stock")::tryAcquire)
        .isInstanceOf(StoreUnavailableException.class).hasMessageContaining("n3 has not joined");
  }

  @Test
  void a_lock_timeout_blames_a_store_that_has_not_answered() {
    link.cut();
    request(n1);

    assertThatThrownBy(() -> n1.driver().lock("stock").acquire(Duration.ofMillis(1)))
        .isInstanceOf(TimeoutException.class)
        .hasMessageEndingWith("the store is unavailable or throttled");
  }

  @Test
  void a_lock_timeout_names_the_node_that_holds_the_lock() {
    granted(request(n1));
    request(n2);

    assertThatThrownBy(() -> n2.driver().lock("stock").acquire(Duration.ofMillis(1)))
        .isInstanceOf(TimeoutException.class)
        .hasMessage("the lock stock was not acquired within 1 ms: n1 held it when it was last read");
  }

  @Test
  void a_lock_timeout_blames_a_store_that_has_failed_since_it_showed_the_holder() {
    granted(request(n2));
    request(n1);
    link.cut();
    ManualMember.advance(ManualMember.SETTINGS.heartbeatInterval(), n1, n2);

    assertThatThrownBy(() -> n1.driver().lock("stock").acquire(Duration.ofMillis(1)))
        .hasMessageEndingWith("1 ms: the store is unavailable or throttled; n2 held it when it was last read");

    link.heal();
    ManualMember.advance(ManualMember.CONFIG.leaseDuration(), n1, n2);

    assertThatThrownBy(() -> n1.driver().lock("stock").acquire(Duration.ofMillis(1)))
        .hasMessageEndingWith("1 ms: n2 held it when it was last read");
  }

  @Test
  void a_lock_timeout_blames_a_store_that_does_not_answer_commits() {
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    request(n1);

    assertThatThrownBy(() -> n1.driver().lock("stock").acquire(Duration.ofMillis(1)))
        .hasMessageEndingWith("the store did not answer a commit");
  }

  @Test
  void a_stale_fence_names_the_lock_as_the_application_did() {
    String name = "tenant/42\nmigration";
    Held first = n1.advanceUntilDone(n1.driver().lock(name).acquireAsync());
    first.close();
    settle();
    assertThatThrownBy(() -> check(first.fence())).isInstanceOf(StaleFenceException.class).hasMessageStartingWith("n1 ")
        .hasMessageEndingWith(" held the lock tenant/42\\x0amigration in term 1, which has ended: no member holds it");

    n2.advanceUntilDone(n2.driver().lock(name).acquireAsync());

    assertThatThrownBy(() -> check(first.fence())).hasMessageContaining("which has ended: n2 ")
        .hasMessageEndingWith(" holds it in term 2");
  }
}
