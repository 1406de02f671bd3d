package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.ManualMember.CONFIG;
import static dev.rollcall.runtime.ManualMember.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when a member creates and closes the workers of an actor factory. Runs in virtual time. */
class ActorFactoryTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration STEP = Duration.ofMillis(100);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final List<String> calls = new ArrayList<>();
  private final List<Fence> fences = new ArrayList<>();
  private final RecordingLogger log = new RecordingLogger();
  private final Queue<Runnable> dueCloses = new ArrayDeque<>();
  private boolean areClosesHeld;
  private ActorFactory factory = this::open;
  private final ManualMember n1 = new ManualMember("n1", link, log, all -> Environments.withFactory(all,
      (actor, fence) -> factory.open(actor, fence), Runnable::run, this::close));
  private final Actors actors = n1.driver().actors();

  private AutoCloseable open(ActorId actor, Fence fence) {
    calls.add("open " + fence.token());
    fences.add(fence);
    return () -> calls.add("close " + fence.token());
  }

  private void close(Runnable task) {
    if (areClosesHeld) {
      dueCloses.add(task);
    } else {
      task.run();
    }
  }

  @BeforeEach
  void join() {
    ManualMember.join(n1);
  }

  /** Expires the lease and runs only the timers, as if the member's thread were blocked on the store. */
  private void expireLease() {
    n1.pauseFor(CONFIG.leaseDuration());
    n1.driver().runTimers();
  }

  private void regainLease() {
    ManualMember.timeUntil(() -> actors.runs(CART), STEP, n1);
  }

  private String complaints() {
    return n1.driver().health().complaints().toString();
  }

  @Test
  void an_actor_has_an_open_worker_and_a_valid_fence_from_activation_until_deactivation() {
    n1.advanceUntilDone(actors.activate(CART));
    assertThat(calls).containsExactly("open 1");
    store.run(fences.get(0)::check);

    n1.advanceUntilDone(actors.deactivate(CART));

    assertThat(calls).containsExactly("open 1", "close 1");
    assertThatThrownBy(() -> store.run(fences.get(0)::check)).isInstanceOf(StaleFenceException.class);
  }

  @Test
  void an_actor_worker_is_closed_on_lease_expiry_and_recreated_in_the_same_epoch_on_lease_recovery() {
    n1.advanceUntilDone(actors.activate(CART));

    expireLease();
    assertThat(calls).containsExactly("open 1", "close 1");

    regainLease();
    assertThat(calls).containsExactly("open 1", "close 1", "open 1");
    store.run(fences.get(1)::check);
  }

  private Transaction checkedWrite(Fence fence) {
    Transaction write = store.begin();
    fence.check(write);
    write.set(Bytes.utf8("offset"), Bytes.utf8("old"));
    return write;
  }

  @Test
  void once_a_worker_has_a_successor_no_write_under_its_fence_commits_even_if_it_was_checked_before() {
    n1.advanceUntilDone(actors.activate(CART));
    expireLease();
    try (Transaction early = checkedWrite(fences.get(0))) {
      regainLease();

      assertThat(fences).map(Fence::token).containsExactly(1L, 1L);
      assertThat(early.tryCommit()).isInstanceOf(CommitOutcome.Conflict.class);
    }
    assertThatThrownBy(() -> store.run(fences.get(0)::check)).isInstanceOf(StaleFenceException.class)
        .hasMessage("this worker of cart was closed, and has a successor in epoch 1. Use the fence that the factory "
            + "received for the successor, or actors().fence(actor) for state that outlives a worker");
  }

  @Test
  void a_successor_opens_only_once_the_store_has_fenced_off_the_closed_worker() {
    n1.advanceUntilDone(actors.activate(CART));
    areClosesHeld = true;
    expireLease();
    regainLease();
    try (Transaction early = checkedWrite(fences.get(0))) {
      link.cut();
      dueCloses.remove().run();
      n1.advance(STEP);
      assertThat(calls).containsExactly("open 1", "close 1");

      link.heal();
      ManualMember.timeUntil(() -> calls.size() == 3, STEP, n1);

      assertThat(calls).endsWith("open 1");
      assertThat(early.tryCommit()).isInstanceOf(CommitOutcome.Conflict.class);
    }
  }

  @Test
  void a_closed_worker_is_fenced_off_even_if_a_second_expiry_cancels_the_start_of_its_successor() {
    n1.advanceUntilDone(actors.activate(CART));
    areClosesHeld = true;
    expireLease();
    regainLease();
    try (Transaction early = checkedWrite(fences.get(0))) {
      link.cut();
      dueCloses.remove().run();
      expireLease();
      assertThat(calls).containsExactly("open 1", "close 1");

      link.heal();
      ManualMember.timeUntil(() -> calls.size() == 3, STEP, n1);

      assertThat(calls).endsWith("open 1");
      assertThat(early.tryCommit()).isInstanceOf(CommitOutcome.Conflict.class);
    }
  }

  @Test
  void an_actor_gets_a_new_worker_after_a_lease_is_regained_only_once_its_old_worker_has_closed() {
    n1.advanceUntilDone(actors.activate(CART));
    areClosesHeld = true;
    expireLease();
    regainLease();
    assertThat(calls).containsExactly("open 1");
    assertThat(actors.running()).containsOnlyKeys(CART);

    dueCloses.remove().run();

    assertThat(calls).containsExactly("open 1", "close 1", "open 1");
  }

  @Test
  void an_actor_worker_is_closed_immediately_if_the_lease_expired_while_the_factory_was_creating_it() {
    factory = (actor, fence) -> {
      expireLease();
      return open(actor, fence);
    };

    actors.activate(CART);

    assertThat(calls).containsExactly("open 1", "close 1");
  }

  @Test
  void deactivating_an_actor_after_lease_expiry_neither_closes_its_worker_again_nor_creates_a_new_one() {
    n1.advanceUntilDone(actors.activate(CART));
    expireLease();

    actors.deactivate(CART);
    n1.advance(CONFIG.leaseDuration());

    assertThat(calls).containsExactly("open 1", "close 1");
    assertThat(n1.advanceUntilDone(actors.locate(CART))).isEmpty();
  }

  @Test
  void a_host_does_not_recreate_the_worker_of_an_actor_that_moved_away_during_a_store_outage() {
    ManualMember n2 = new ManualMember("n2", store);
    ManualMember.join(n1, n2);
    n1.advanceUntilDone(actors.activate(CART));

    link.cut();
    ManualMember.timeUntil(() -> n2.driver().actors().runs(CART), STEP, n1, n2);
    assertThat(calls).containsExactly("open 1", "close 1");

    link.heal();
    ManualMember.timeUntil(() -> n1.driver().health().isReady(), STEP, n1, n2);
    assertThat(calls).containsExactly("open 1", "close 1");
  }

  @Test
  void an_actor_is_retried_in_the_next_epoch_if_the_actor_factory_throws() {
    factory = (actor, fence) -> {
      throw new IOException("no disk");
    };
    n1.advanceUntilDone(actors.activate(CART));
    assertThat(actors.runs(CART)).isFalse();
    assertThat(complaints()).contains("ACTOR_START_FAILED", "the actor factory threw for cart", "no disk");

    factory = this::open;
    ManualMember.timeUntil(() -> !calls.isEmpty(), STEP, n1);

    assertThat(calls).containsExactly("open 2");
  }

  @Test
  void a_null_from_the_actor_factory_fails_the_start_with_a_helpful_message() {
    factory = (actor, fence) -> null;

    n1.advanceUntilDone(actors.activate(CART));

    assertThat(actors.runs(CART)).isFalse();
    assertThat(complaints()).contains("the actor factory returned null for cart; return () -> {}");
  }

  @Test
  void a_worker_that_throws_on_close_is_logged_and_counts_as_closed() {
    factory = (actor, fence) -> {
      calls.add("open " + fence.token());
      return () -> {
        throw new IOException("cannot flush");
      };
    };
    n1.advanceUntilDone(actors.activate(CART));

    expireLease();
    regainLease();

    assertThat(log.warnings("worker failed to close")).anyMatch(line -> line.contains("actor=cart"));
    assertThat(calls).containsExactly("open 1", "open 1");
  }

  @Test
  void a_leaving_member_waits_for_its_workers_to_close() {
    n1.advanceUntilDone(actors.activate(CART));
    areClosesHeld = true;

    CompletableFuture<Void> left = n1.driver().leave();
    n1.advance(SETTINGS.drainTimeout().dividedBy(2));
    assertThat(left).isNotDone();

    dueCloses.remove().run();
    n1.advanceUntilDone(left);
    assertThat(calls).containsExactly("open 1", "close 1");
  }
}
