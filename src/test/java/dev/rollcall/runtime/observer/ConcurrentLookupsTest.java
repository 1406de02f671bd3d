package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static dev.rollcall.runtime.observer.Router.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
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

/** Many threads miss the cache for one name, while the first one's read is held at its end. */
class ConcurrentLookupsTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final int CALLERS = 8;

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Router router = new Router(store);
  private final CountDownLatch released = new CountDownLatch(1);

  @BeforeEach
  void reads_are_held() {
    ManualMember.join(n1, n2);
    router.driver.run();
    router.transactions.set(0);
    holdReadsAt("close");
  }

  private void holdReadsAt(String name) {
    router.onCall(call -> {
      if (call.equals(name)) {
        Await.opened(released);
      }
    });
  }

  /** Returns when all callers wait. */
  private List<FutureTask<String>> locate(int callers) {
    List<FutureTask<String>> answers = new ArrayList<>();
    for (int i = 0; i < callers; i++) {
      FutureTask<String> answer = new FutureTask<>(() -> node(router.actors.locate(CART)));
      Thread caller = new Thread(answer);
      caller.setDaemon(true);
      caller.start();
      Await.until("the caller waits",
          () -> caller.getState() == Thread.State.WAITING || caller.getState() == Thread.State.TIMED_WAITING);
      answers.add(answer);
    }
    return answers;
  }

  @Test
  void when_callers_miss_together_then_they_share_one_read() throws Exception {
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
  void when_the_actor_is_placed_during_a_read_then_later_callers_share_the_next_read(boolean hadHost) throws Exception {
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
  void when_the_shared_read_fails_then_all_callers_fail_and_the_next_call_reads_again() {
    holdReadsAt(HookedLink.BEGIN);
    router.way.cut();
    List<FutureTask<String>> answers = locate(CALLERS);
    released.countDown();
    answers.forEach(answer -> assertThatThrownBy(() -> answer.get(1, TimeUnit.MINUTES))
        .hasCauseInstanceOf(StoreUnavailableException.class));
    assertThat(router.transactions).hasValue(1);
    router.way.heal();
    assertThat(router.actors.locate(CART)).isEmpty();
  }
}
