package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterLock;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each lock check rejects an invalid history. */
class LockHistoryTest {
  private static final Keys KEYS = new Keys(Fleet.CLUSTER);
  private static final MemberSettings SETTINGS = MemberSettings.of(MembershipConfig.DEFAULT);

  private final MemoryStore store = Fleet.newStore();
  private final Fleet fleet = new Fleet(store, MembershipConfig.DEFAULT, SETTINGS, Fleet.Listener.SILENT, 1);
  private final History history = new History(store, KEYS, event -> {});
  private final LockHistory locks = new LockHistory(history, store::snapshot, KEYS, line -> {});
  private final User first = new User();
  private final User second = new User();

  private final class User {
    private final FleetMember member = fleet.add();
    private final Application application = new Application(history, member.node(), true, (of, name, is) -> {});

    User() {
      member.start();
      application.attach(new Host(member.api().actors(), member.api()::election, fleet.time()::nowNanos,
          () -> member.process().lease().leftNanos(member.reading()), SETTINGS.drainTimeout()));
      settle();
    }

    /** Requests the lock without recording the request in the history. */
    CompletableFuture<ClusterLock.Held> acquire() {
      CompletableFuture<ClusterLock.Held> future = member.api().lock("a").acquireAsync();
      settle();
      return future;
    }

    LockHistory.Request receives(CompletableFuture<ClusterLock.Held> answer) {
      return locks.request(application, stub(ClusterLock.class, Map.of("name", "a", "acquireAsync", answer)), false,
          granted -> {});
    }

    void blocksIn(LockHistory.BlockingCall call) throws Exception {
      locks.acquire(application, member.api().lock("a"), false, call);
    }

    LockHistory.Request receives(long term, boolean isHeld) {
      return receives(
          CompletableFuture.completedFuture(stub(ClusterLock.Held.class, Map.of("term", term, "isHeld", isHeld))));
    }
  }

  private static <T> T stub(Class<T> type, Map<String, Object> answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> answers.get(method.getName())));
  }

  private void settle() {
    fleet.time().pass(Duration.ofSeconds(1));
  }

  @Test
  void a_lock_hand_over_violates_no_property() {
    LockHistory.Request holder = first.receives(first.acquire());
    LockHistory.Request waiter = second.receives(second.acquire());
    holder.end();
    settle();
    waiter.end();
    settle();

    assertThat(waiter.isGranted()).isTrue();
    assertThat(history.violationsAtRest()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, true, true", "false, false, false", "true, false, true"})
  void an_unreleased_lock_may_be_granted_only_to_another_member_and_only_after_its_holder_has_lost_it(
      boolean isSameMember, boolean isFirstHeld, boolean isViolation) {
    first.receives(1, isFirstHeld);
    (isSameMember ? first : second).receives(2, true);

    assertThat(history.violations().containsKey(Guarantee.SINGLE_HOLDER)).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_lock_of_a_holder_in_close_may_be_granted_on_its_member_once_it_is_not_held(boolean isFirstHeld) {
    first.receives(1, isFirstHeld).closesMember();
    first.receives(2, true);

    assertThat(history.violations().containsKey(Guarantee.SINGLE_HOLDER)).isEqualTo(isFirstHeld);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void a_lock_term_that_does_not_increase_is_a_violation(long term) {
    first.receives(2, false).end();
    second.receives(term, false);

    assertThat(history.violations()).containsOnlyKeys(Guarantee.EPOCHS_RISE);
  }

  @Test
  void releasing_a_lock_in_the_store_while_the_application_still_uses_it_is_a_violation() {
    CompletableFuture<ClusterLock.Held> held = first.acquire();
    first.receives(held);
    held.join().close();
    settle();
    history.sample();

    assertThat(history.violations()).containsOnlyKeys(Guarantee.WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_lock_request_that_never_ends_or_throws_an_undocumented_exception_is_a_violation() {
    CompletableFuture<ClusterLock.Held> answer = new CompletableFuture<>();
    first.receives(answer);
    assertThat(history.violationsAtRest()).containsOnlyKeys(Guarantee.FUTURES_COMPLETE);

    answer.completeExceptionally(new StoreUnavailableException("only a try may fail so"));
    assertThat(history.violationsAtRest()).containsOnlyKeys(Guarantee.FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_lock_that_stays_held_after_its_request_is_cancelled_is_a_violation() {
    first.receives(new CompletableFuture<>()).end();
    first.acquire();

    assertThat(history.violationsAtRest().get(Guarantee.NOTHING_LEFT_BEHIND)).contains("still placed at n1");
  }

  @Test
  void a_queue_entry_that_remains_after_its_request_is_cancelled_is_a_violation() {
    first.acquire();
    first.application.closed();
    second.receives(second.acquire().copy()).end();

    assertThat(history.violationsAtRest().get(Guarantee.NOTHING_LEFT_BEHIND)).contains("n2", "still in the queue");
  }

  @Test
  void a_lock_that_is_held_after_it_was_closed_is_a_violation() {
    first.receives(1, true).end();

    assertThat(history.violations().get(Guarantee.SINGLE_HOLDER)).contains("held after it was closed");
  }

  @Test
  void a_blocking_call_is_checked_like_a_future() throws Exception {
    first.blocksIn(() -> Optional.of(first.acquire().join()));
    assertThat(history.violations()).isEmpty();

    second.blocksIn(() -> Optional.of(stub(ClusterLock.Held.class, Map.of("term", 1L, "isHeld", true))));
    second.blocksIn(() -> {
      throw new ExecutionException(new StoreUnavailableException("only a try may fail so"));
    });

    assertThat(history.violations())
        .containsKeys(Guarantee.SINGLE_HOLDER, Guarantee.EPOCHS_RISE, Guarantee.FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_blocking_call_may_time_out_but_must_not_leave_its_request_behind() throws Exception {
    assertThatThrownBy(() -> first.blocksIn(() -> {
      throw new TimeoutException();
    })).isInstanceOf(TimeoutException.class);
    assertThat(history.violationsAtRest()).isEmpty();

    first.blocksIn(() -> {
      throw new IllegalStateException("it is not reentrant");
    });

    assertThat(history.violations()).containsOnlyKeys(Guarantee.NO_LOCK_IS_LEFT_BEHIND);
  }
}
