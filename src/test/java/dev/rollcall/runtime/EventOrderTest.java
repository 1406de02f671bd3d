package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.dispatch.Events;
import dev.rollcall.runtime.loop.Diagnostics;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Tests that no start follows its stop if the metrics block until the lease has expired. Inside the blocked call, the
 * test's thread plays the member's timer.
 */
class EventOrderTest {
  private static final String UNBLOCKED = "unblocked";

  private final MemoryStore store = new MemoryStore();
  private final List<String> timeline = new ArrayList<>();
  private String blockingCount = "";
  private final MemberMetrics metrics = new MemberMetrics() {
    @Override
    public void event(String name) {
      count(name);
    }

    @Override
    public void elected(String election) {
      count("elected");
    }
  };
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 =
      new ManualMember("n2", store, NOPLogger.NOP_LOGGER, all -> Environments.withMetrics(all, metrics));

  private void count(String name) {
    if (name.equals(blockingCount)) {
      blockingCount = "";
      n2.pauseFor(ManualMember.CONFIG.leaseDuration());
      n2.driver().runTimers();
      timeline.add(UNBLOCKED);
    }
  }

  private void blockIn(String count) {
    blockingCount = count;
    n2.listener().onEvent(timeline::add);
  }

  @ParameterizedTest
  @ValueSource(strings = {"primaryLost", "primaryElected"})
  void an_election_as_primary_precedes_the_loss_of_the_lease(String count) {
    ManualMember.join(n1, n2);
    blockIn(count);

    ManualMember.advance(ManualMember.CONFIG.failureTimeout(), n2); // n1 has crashed.

    assertThat(timeline).containsSubsequence("primaryLost n1", "primaryElected n2", "leaseLost", UNBLOCKED);
  }

  /** The other callback may stop work, so the event waits only briefly. A stalled machine can use up that time. */
  @Test
  void an_event_is_counted_before_its_callback_although_another_callback_is_queued_meanwhile() throws Exception {
    AtomicReference<Runnable> inCount = new AtomicReference<>(() -> {});
    AtomicBoolean isCounted = new AtomicBoolean();
    MemberMetrics slow = new MemberMetrics() {
      @Override
      public void event(String name) {
        inCount.get().run();
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        isCounted.set(true);
      }
    };
    Events events = new ManualMember("n3", store, NOPLogger.NOP_LOGGER, all -> Environments.withMetrics(all, slow))
        .core().events;
    inCount.set(() -> new Thread(() -> events.then("other", () -> {})).start());
    CompletableFuture<Boolean> isInOrder = new CompletableFuture<>();
    long began = System.nanoTime();

    events.publish("suspected", listener -> isInOrder
        .complete(isCounted.get() || System.nanoTime() - began >= Diagnostics.BRIEF_WAIT.toNanos()));

    assertThat(isInOrder.get(1, MINUTES)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"viewChanged", "changed", "joined"})
  void a_join_precedes_the_loss_of_the_lease(String count) {
    ManualMember.join(n1);
    blockIn(count);

    n2.advanceUntilDone(n2.driver().join());

    assertThat(timeline).containsSubsequence("joined n2", "leaseLost", UNBLOCKED);
  }

  @Test
  void a_worker_is_closed_as_soon_as_it_has_opened_if_the_lease_has_expired_during_its_count() {
    ManualMember.join(n2);
    blockIn("activated");

    n2.driver().actors().activate(ActorId.of("cart"));

    assertThat(timeline).contains("leaseLost").endsWith(UNBLOCKED, "activated cart 1", "deactivated cart 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gained", "elected"})
  void a_term_that_has_ended_during_its_count_does_not_start(String count) {
    ManualMember.join(n2);
    blockIn(count);

    n2.driver().election("reports").openWhileLeading(() -> {
      timeline.add("opened");
      return () -> {};
    });
    ManualMember.timeUntil(() -> timeline.contains(UNBLOCKED), Duration.ofMillis(1), n2);

    assertThat(timeline).startsWith("leaseLost", "primaryLost n2", UNBLOCKED).doesNotContain("opened");
  }
}
