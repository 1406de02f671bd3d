package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static dev.rollcall.runtime.observer.Router.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.Latches;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests concurrent cache misses for one actor, by blocking the first caller's store read. */
class ConcurrentLookupsTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final int CALLERS = 8;

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Router router = new Router(store);
  private final CountDownLatch released = new CountDownLatch(1);

  @BeforeEach
  void joinAndBlockReads() {
    ManualMember.join(n1, n2);
    router.driver.run();
    router.transactions.set(0);
    holdReadsAt("close");
  }

  private void holdReadsAt(String name) {
    router.onCall(call -> {
      if (call.equals(name)) {
        Latches.await(released);
      }
    });
  }

  /** Starts a lookup on each of {@code callers} threads, and returns once all of them are blocked. */
  private List<FutureTask<String>> locate(int callers) {
    List<FutureTask<String>> answers = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      FutureTask<String> answer = new FutureTask<>(() -> node(router.actors.locate(CART)));
      Thread caller = new Thread(answer);
      caller.setDaemon(true);
      caller.start();
      await("the caller waits")
          .until(() -> caller.getState() == Thread.State.WAITING || caller.getState() == Thread.State.TIMED_WAITING);
      answers.add(answer);
    }
    return answers;
  }

  @Test
  void concurrent_cache_misses_share_one_store_read() throws Exception {
    Router.place(store, KEYS, CART, n1);
    List<FutureTask<String>> answers = locate(CALLERS);
    released.countDown();
    for (FutureTask<String> answer : answers) {
      assertThat(answer.get(1, TimeUnit.MINUTES)).isEqualTo("n1");
    }
    assertThat(router.transactions).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_lookup_does_not_share_a_store_read_that_began_before_the_actor_was_placed(boolean hadHost) throws Exception {
    if (hadHost) {
      Router.place(store, KEYS, CART, n1);
    }
    FutureTask<String> first = locate(1).get(0);
    Router.place(store, KEYS, CART, n2);
    List<FutureTask<String>> later = locate(CALLERS);
    released.countDown();
    assertThat(first.get(1, TimeUnit.MINUTES)).isEqualTo(hadHost ? "n1" : "none");
    for (FutureTask<String> answer : later) {
      assertThat(answer.get(1, TimeUnit.MINUTES)).isEqualTo("n2");
    }
    assertThat(router.transactions).hasValue(2);
  }

  @Test
  void a_failed_store_read_fails_all_lookups_that_share_it_and_is_not_cached() {
    holdReadsAt(HookedLink.BEGIN);
    router.link.cut();
    List<FutureTask<String>> answers = locate(CALLERS);
    released.countDown();
    answers.forEach(answer -> assertThatThrownBy(() -> answer.get(1, TimeUnit.MINUTES))
        .hasCauseInstanceOf(StoreUnavailableException.class));
    assertThat(router.transactions).hasValue(1);
    router.link.heal();
    assertThat(router.actors.locate(CART)).isEmpty();
  }
}
