package dev.rollcall.runtime.election;

import static dev.rollcall.runtime.election.ElectionsTest.LEASE;
import static dev.rollcall.runtime.election.ElectionsTest.SOON;
import static dev.rollcall.runtime.election.ElectionsTest.STEP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.Fence;
import dev.rollcall.LeaderInfo;
import dev.rollcall.StaleFenceException;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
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

/** Locks in virtual time. */
class LocksTest {
  private static final Duration DRAIN = ManualMember.SETTINGS.drainTimeout();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way);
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
    ManualMember.passInSteps(STEP, SOON, n1, n2);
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
  void when_threads_of_one_member_wait_then_each_holds_alone_in_their_order_with_a_fence_of_its_own() {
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
  void when_a_lock_is_closed_twice_then_the_next_holder_keeps_it() {
    Held first = granted(request(n1));
    first.close();
    Held second = granted(request(n1));
    first.close();
    assertThat(request(n2)).isNotDone();
    assertThat(second.isHeld()).isTrue();
  }

  @Test
  void when_the_only_waiter_gives_up_then_its_member_does_not_take_the_lock_later() {
    Held held = granted(request(n1));
    request(n2).cancel(false);
    held.close();
    settle();
    assertThat(holder()).isEmpty();
    assertThat(granted(request(n1)).term()).isEqualTo(2);
  }

  @Test
  void when_a_waiter_gives_up_while_the_lock_is_taken_in_the_store_then_it_is_released() {
    CompletableFuture<Held> request = n1.driver().lock("stock").acquireAsync();
    way.onCall(call -> {
      if (call.isWriteOf(new Keys("test").elections().actors().placement(ActorId.of("lock-stock")))) {
        request.cancel(false);
      }
    });
    settle();
    assertThat(request).isCancelled();
    assertThat(granted(request(n2)).term()).isEqualTo(2);
  }

  @Test
  void when_one_of_two_waiters_gives_up_then_the_other_is_served() {
    Held held = granted(request(n1));
    CompletableFuture<Held> first = request(n2);
    CompletableFuture<Held> second = request(n2);
    first.cancel(false);
    held.close();
    settle();
    assertThat(granted(second).isHeld()).isTrue();
  }

  @Test
  void when_the_lease_expires_then_the_holder_is_told_and_its_member_waits_for_it_but_no_other() {
    Held held = granted(request(n1));
    CompletableFuture<Held> neighbour = request(n1);
    CompletableFuture<Held> other = request(n2);
    Duration took = ManualMember.timeUntil(other::isDone, STEP, n2);
    assertThat(took).isLessThan(ManualMember.SETTINGS.failoverBound(ManualMember.CONFIG));
    n1.pauses(took);
    assertThat(held.isHeld()).isFalse();
    assertThatThrownBy(() -> check(held.fence())).isInstanceOf(StaleFenceException.class);
    granted(other).close();
    ManualMember.pass(DRAIN.plus(LEASE), n1, n2);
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
  void when_a_member_leaves_then_it_tells_the_holder_and_waits_until_that_closes() {
    Held held = granted(request(n1));
    CompletableFuture<Held> other = request(n2);
    CompletableFuture<Void> left = n1.driver().leave();
    ManualMember.pass(DRAIN.dividedBy(2), n1, n2);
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
  void when_a_member_is_leaving_then_its_waiters_fail_and_so_do_new_ones() {
    granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);

    CompletableFuture<Void> left = n1.driver().leave();
    settle();

    assertThat(left).isNotDone();
    assertThatThrownBy(() -> waiter.getNow(null)).hasMessageContaining("n1 is leaving");
    assertThat(n1.driver().lock("free").acquireAsync()).isCompletedExceptionally();
  }

  @Test
  void when_the_holder_never_closes_then_its_member_leaves_after_the_drain_timeout() {
    Held held = granted(request(n1));
    CompletableFuture<Held> other = request(n2);
    CompletableFuture<Void> left = n1.driver().leave();
    ManualMember.pass(DRAIN.plus(LEASE), n1, n2);
    assertThat(left).isCompleted();
    assertThat(granted(other).term()).isGreaterThan(held.term());
  }

  @Test
  void when_the_member_is_closed_then_waiters_fail_and_the_holder_is_told() {
    Held held = granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);
    n1.driver().close();
    assertThat(List.of(waiter, request(n1))).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    held.close();
  }

  @Test
  void when_the_member_is_evicted_then_its_waiters_fail() {
    granted(request(n2));
    CompletableFuture<Held> waiter = request(n1);
    StoreFixture.commit(store, transaction -> Registry.writable(transaction, n1.context().keys())
        .putEviction(n1.context().self(), n1.driver().process().incarnation()));
    ManualMember.pass(LEASE.multipliedBy(4), n1, n2);
    assertThat(waiter).isCompletedExceptionally();
    assertThatThrownBy(waiter::join).hasMessageContaining("n1 must join again");
  }

  @Test
  void when_elections_have_similar_names_then_only_the_one_with_the_prefix_is_the_lock() {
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
  void when_the_election_of_a_lock_is_resigned_then_the_holder_loses_it_and_waiters_go_on() {
    Held held = granted(request(n1));
    CompletableFuture<Held> waiter = request(n1);
    n1.driver().election("lock-stock").resign();
    assertThat(held.lost().toCompletableFuture()).isCompleted();
    held.close();
    settle();
    assertThat(granted(waiter).isHeld()).isTrue();
  }

  @Test
  void when_locks_are_no_longer_used_then_the_member_keeps_nothing_of_them() {
    List<WeakReference<String>> names = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      names.add(useOnce("order-" + i, i % 2 == 0));
    }
    ManualMember.pass(LEASE, n1, n2);
    Await.until("the names are collected", () -> {
      System.gc();
      return names.stream().allMatch(name -> name.get() == null);
    });
  }

  /** Returns the name that the member uses. */
  private WeakReference<String> useOnce(String name, boolean givesUp) {
    Held other = n2.awaits(n2.driver().lock(name).acquireAsync());
    CompletableFuture<Held> request = n1.driver().lock(name).acquireAsync();
    settle();
    if (givesUp) {
      request.cancel(false);
    }
    other.close();
    settle();
    Held last = givesUp ? other : granted(request);
    last.close();
    return new WeakReference<>(((ActorFence) last.fence()).actor().value());
  }

  @Test
  void an_empty_or_overlong_name_is_refused() {
    for (String name : List.of("", "x".repeat(1025))) {
      assertThatThrownBy(() -> n1.driver().lock(name)).isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("1 to 1024");
    }
  }

  @Test
  void any_other_string_names_a_lock_of_its_own() {
    for (String name : List.of("a@example.org", "/var/a b", "YQ+/==", "\0", "?", "\ud800", "\udc00", "x".repeat(123),
        "x".repeat(124), "x".repeat(1024))) {
      assertThat(n1.awaits(n1.driver().lock(name).tryAcquireAsync())).isPresent();
      assertThat(n2.awaits(n2.driver().lock(name).tryAcquireAsync())).isEmpty();
    }
    assertThat(
        List.of("lock-" + "x".repeat(123), "lock:89d0c8d17b7bd13e58b56f683b2a15a1f9421a7384dd0587c23595345747aa02"))
        .allMatch(election -> n2.driver().election(election).leader().join().isPresent());
  }

  @Test
  void an_election_with_the_prefix_of_locks_is_listed_but_no_lock() {
    n1.driver().election("lock-cleanup").campaign();
    n1.driver().lock("a b").acquireAsync();
    granted(request(n1));

    assertThat(n1.driver().ledElections()).containsExactly("lock-cleanup");
  }

  @Test
  void of_simultaneous_tries_one_succeeds_and_none_stays_queued() {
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
  void a_try_tells_a_holder_from_an_outage_and_leaves_other_waiters_alone() {
    Held held = granted(request(n2));
    CompletableFuture<Held> waiter = request(n1);
    MemberLock lock = n1.driver().lock("stock");
    assertThat(n1.awaits(lock.tryAcquireAsync())).isEmpty();

    way.cut();
    assertThatThrownBy(() -> n1.awaits(lock.tryAcquireAsync())).hasCauseInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("the store did not answer");
    way.heal();
    held.close();
    settle();
    granted(waiter);
  }

  @Test
  void a_try_before_the_join_fails_at_once() {
    assertThatThrownBy(new ManualMember("n3", store).driver().lock("stock")::tryAcquire)
        .isInstanceOf(StoreUnavailableException.class).hasMessageContaining("n3 has not joined");
  }

  @Test
  void a_timeout_names_the_node_of_the_holder() {
    granted(request(n1));
    request(n2);

    assertThatThrownBy(() -> n2.driver().lock("stock").acquire(Duration.ZERO)).isInstanceOf(TimeoutException.class)
        .hasMessage("the lock stock was not acquired within PT0S: n1 held it when it was last read");
  }
}
