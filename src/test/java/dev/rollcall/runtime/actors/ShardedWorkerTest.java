package dev.rollcall.runtime.actors;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.ActorWorker;
import dev.rollcall.Actors;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests required actors, workers that fail or hang, and requests that need a worker, in virtual time. */
class ShardedWorkerTest {
  private static final ActorId SHARD = ActorId.of("shard");

  private final Hosts cluster = new Hosts();
  private final List<String> calls = new ArrayList<>();
  private final Queue<Runnable> heldOpens = new ArrayDeque<>();
  private final Queue<Runnable> duringOpens = new ArrayDeque<>();
  private final Queue<Runnable> duringCloses = new ArrayDeque<>();
  private List<ActorId> required = List.of();
  private Optional<Duration> startTimeout = Optional.empty();
  private CompletableFuture<Void> loop = new CompletableFuture<>();
  private boolean holdsOpens;

  private ManualMember host(String id) {
    ActorFactory factory = (actor, fence) -> {
      calls.add(id + " open");
      Optional.ofNullable(duringOpens.poll()).ifPresent(Runnable::run);
      return new ActorWorker() {
        @Override
        public void close(CloseReason reason) {
          calls.add(id + " " + reason);
          Optional.ofNullable(duringCloses.poll()).ifPresent(Runnable::run);
        }

        @Override
        public CompletionStage<?> completion() {
          return loop;
        }
      };
    };
    Executor opening = task -> (holdsOpens ? (Executor) heldOpens::add : (Executor) Runnable::run).execute(task);
    return cluster.join(new ManualMember(id, cluster.link, NOPLogger.NOP_LOGGER,
        all -> Environments.withActors(Environments.withFactory(all, factory, opening, Runnable::run), required,
            startTimeout)));
  }

  /** Places the shard on this host, and runs the action while its {@code open} blocks. */
  private void openSlowly(ManualMember host, Runnable meanwhile) {
    holdsOpens = true;
    host.driver().actors().place(SHARD);
    cluster.until(() -> !heldOpens.isEmpty());
    holdsOpens = false;
    duringOpens.add(meanwhile);
    heldOpens.remove().run();
  }

  private static Refusal refusalOf(CompletableFuture<?> future) {
    assertThat(future).isCompletedExceptionally();
    return future.handle((value, failure) -> ((ActorRefusedException) failure.getCause()).reason()).join();
  }

  @Test
  void required_actors_raise_a_health_issue_until_they_can_be_placed_and_then_start() {
    AtomicBoolean isBroken = new AtomicBoolean(true);
    required = IntStream.range(0, 600).mapToObj(i -> ActorId.of("shard" + i)).toList();
    Bytes first = new Keys("test").actors().placement(required.get(0));
    cluster.link.onCall(call -> {
      if (isBroken.get() && call.isWriteOf(first)) {
        throw new StoreUnavailableException("injected outage");
      }
    });
    ManualMember n1 = host("n1");
    cluster.pass(LEASE);
    assertThat(n1.complainsOf(Code.ACTORS_NOT_PLACED)).isTrue();

    isBroken.set(false);

    assertThat(cluster.until(() -> cluster.running() == 600)).isLessThan(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).isEmpty();
    n1.driver().actors().deactivate(required.get(599)).join();
    assertThat(cluster.until(() -> cluster.running() == 600)).isLessThan(LEASE.multipliedBy(3));
  }

  @Test
  void the_close_reason_given_to_an_actor_worker_distinguishes_a_handover_from_lease_expiry_or_shutdown() {
    ManualMember n1 = host("n1");
    ManualMember n2 = host("n2");
    n1.driver().actors().activate(SHARD);
    cluster.leave(n1);
    cluster.until(() -> cluster.running() == 1);
    n2.pauseFor(LEASE);
    cluster.until(() -> cluster.running() == 1);
    cluster.crash(n2);

    assertThat(calls).containsExactly("n1 open", "n1 HANDOVER", "n2 open", "n2 LOST", "n2 open", "n2 LOST");
  }

  @Test
  void a_worker_that_keeps_failing_is_closed_and_reopened_with_backoff() {
    ManualMember n1 = host("n1");
    n1.driver().actors().activate(SHARD);

    loop.completeExceptionally(new IOException("the connection broke"));

    assertThat(calls).containsExactly("n1 open", "n1 FAILED");
    assertThat(n1.driver().health().complaints().toString()).contains("the worker failed", "the connection broke");
    cluster.pass(POLL.multipliedBy(64));
    assertThat(Collections.frequency(calls, "n1 FAILED")).isBetween(4, 8).isEqualTo(calls.size() / 2);
    loop = new CompletableFuture<>();
    cluster.until(() -> cluster.running() == 1);
  }

  @Test
  void a_late_failure_of_a_closed_worker_does_not_affect_the_new_worker_of_the_same_actor() {
    ManualMember n1 = host("n1");
    n1.driver().actors().activate(SHARD);
    CompletableFuture<Void> earlier = loop;
    loop = new CompletableFuture<>();
    n1.pauseFor(LEASE);
    cluster.until(() -> cluster.running() == 1);

    earlier.completeExceptionally(new InterruptedException());

    assertThat(calls).containsExactly("n1 open", "n1 LOST", "n1 open");
  }

  @Test
  void a_worker_lookup_waits_for_a_newly_placed_actor_even_if_the_host_has_not_seen_the_placement_yet() {
    Actors actors = host("n1").driver().actors();
    assertThat(refusalOf(actors.worker(SHARD, ActorWorker.class))).isEqualTo(Refusal.NOT_PLACED_HERE);
    holdsOpens = true;
    actors.place(SHARD).join();

    CompletableFuture<ActorWorker> worker = actors.worker(SHARD, ActorWorker.class);

    assertThat(worker).isNotDone();
    heldOpens.remove().run();
    assertThat(worker).isCompleted();
    assertThat(actors.worker(SHARD, ActorWorker.class)).isCompletedWithValue(worker.join());
    assertThatThrownBy(actors.worker(SHARD, String.class)::join).hasCauseInstanceOf(ClassCastException.class);
  }

  @Test
  void a_request_for_the_worker_of_an_actor_fails_if_the_lease_expires_or_the_actor_fails_to_start() {
    ManualMember n1 = host("n1");
    holdsOpens = true;
    n1.driver().actors().activate(SHARD);
    CompletableFuture<?> first = n1.driver().actors().worker(SHARD, ActorWorker.class);
    n1.pauseFor(LEASE);
    cluster.until(() -> cluster.running() == 1);
    CompletableFuture<?> second = n1.driver().actors().worker(SHARD, ActorWorker.class);

    // Fail the start by making the factory wait for the worker that it is creating. That wait throws.
    duringOpens.add(second::join);
    heldOpens.remove().run();

    assertThat(refusalOf(first)).isEqualTo(Refusal.NO_LIVE_LEASE);
    assertThat(refusalOf(second)).isEqualTo(Refusal.NOT_PLACED_HERE);
  }

  @Test
  void an_actor_whose_start_outlasts_the_start_timeout_moves_to_another_host() {
    startTimeout = Optional.of(LEASE.multipliedBy(6));
    ManualMember n1 = host("n1");
    host("n2");

    openSlowly(n1, () -> cluster.pass(LEASE.multipliedBy(8)));

    assertThat(calls).containsExactly("n1 open", "n2 open", "n1 LOST");
  }

  @Test
  @Tag("slow")
  void by_default_a_long_start_is_a_health_issue_and_is_never_given_up() {
    ManualMember n1 = host("n1");
    host("n2");
    List<Complaint> meanwhile = new ArrayList<>();

    openSlowly(n1, () -> {
      cluster.pass(LEASE.multipliedBy(100));
      meanwhile.addAll(n1.driver().health().complaints());
    });

    assertThat(calls).containsExactly("n1 open");
    assertThat(meanwhile).singleElement().asString().contains("LISTENER_BLOCKED", "of shard", "startTimeout");
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void rebalancing_moves_an_actor_only_after_its_start_has_returned() {
    ManualMember n1 = host("n1");
    IntStream.range(0, 3).forEach(i -> n1.driver().actors().activate(ActorId.of("pinned" + i)));
    calls.clear();

    openSlowly(n1, () -> {
      host("n2");
      cluster.pass(Hosts.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(20)));
    });
    cluster.until(() -> calls.contains("n2 open"));

    assertThat(calls).containsExactly("n1 open", "n1 HANDOVER", "n2 open");
  }

  @Test
  void by_default_an_actor_start_never_times_out_if_the_cluster_has_no_other_host() {
    openSlowly(host("n1"), () -> cluster.pass(LEASE.multipliedBy(20)));

    assertThat(calls).containsExactly("n1 open");
  }

  @Test
  void a_host_does_not_restart_an_actor_until_the_open_that_timed_out_has_returned() {
    startTimeout = Optional.of(POLL);
    openSlowly(host("n1"), () -> cluster.pass(LEASE.multipliedBy(3)));
    cluster.until(() -> cluster.running() == 1);

    assertThat(calls).containsExactly("n1 open", "n1 LOST", "n1 open");
  }

  @Test
  void the_primary_deactivates_an_actor_that_waits_for_a_restart_without_starting_it() {
    ManualMember primary = host("n1");
    loop.completeExceptionally(new IOException("corrupt data"));
    host("n2").driver().actors().activate(SHARD);
    cluster.pass(LEASE.multipliedBy(10));
    cluster.until(() -> cluster.status().actorsReleased() == 1);
    calls.clear();

    assertThat(primary.driver().actors().deactivate(SHARD)).isCompleted();

    cluster.pass(LEASE.multipliedBy(30));
    assertThat(primary.driver().actors().locate(SHARD)).isCompletedWithValue(Optional.empty());
    assertThat(calls).isEmpty();
  }

  @Test
  void an_actor_moves_after_the_drain_timeout_if_its_worker_hangs_on_close_after_a_brief_lease_expiry() {
    ManualMember n1 = host("n1");
    host("n2");
    n1.driver().actors().activate(SHARD);
    duringCloses.add(() -> cluster.pass(Hosts.SETTINGS.drainTimeout().plus(LEASE)));

    n1.pauseFor(LEASE);
    n1.driver().runTimers();

    assertThat(calls).containsExactly("n1 open", "n1 LOST", "n2 open");
  }
}
