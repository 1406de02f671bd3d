package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.ClusterMember;
import dev.rollcall.MemberMetrics;
import dev.rollcall.NodeId;
import dev.rollcall.doctor.Eviction;
import dev.rollcall.runtime.core.MemberContext;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Diagnostics;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that stopping the application's work waits for no log line and no metric. The test's thread plays all threads
 * of a member except that of {@link Diagnostics}. Where it would block, it records {@link #BLOCKED} and continues.
 */
class BlockedDiagnosticsTest {
  private static final String BLOCKED = "blocked";
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final List<String> timeline = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
  private final CompletableFuture<Void> workerEnd = new CompletableFuture<>();
  private final RecordingLogger log = new RecordingLogger(this::write);
  private final MemberMetrics metrics = (MemberMetrics) Proxy.newProxyInstance(
      getClass().getClassLoader(), new Class<?>[] {MemberMetrics.class}, (proxy, method, arguments) -> {
        // A real member runs the transactions of actors and elections on threads that stop no work.
        if (!(method.getName().equals("step") && ((String) arguments[0]).contains("Actor"))) {
          write();
        }
        return null;
      });
  private ManualMember n1;

  @AfterEach
  void unblock() {
    unblocked.complete(null);
  }

  private void write() {
    if (Thread.currentThread().getName().endsWith("-diagnostics")) {
      unblocked.join();
    } else {
      timeline.add(BLOCKED);
    }
  }

  /** Starts a primary that hosts an actor. */
  private void start(UnaryOperator<MemberEnvironment> change) {
    n1 = new ManualMember("n1", store, log, all -> change.apply(Environments.withMetrics(all, metrics)));
    Supervisor supervisor = n1.environment().executors().supervisor();
    supervisor.diagnostics.useThread(supervisor.threads("n1-diagnostics"), 1);
    n1.listener().onEvent(timeline::add);
    ManualMember.join(n1);
    n1.advanceUntilDone(n1.driver().actors().activate(CART));
    n1.advance(Duration.ofMillis(1));
    timeline.clear();
  }

  private MemberEnvironment withWorker(MemberEnvironment all) {
    return Environments.withFactory(all, (actor, fence) -> new ActorWorker() {
      @Override
      public CompletableFuture<Void> completion() {
        return workerEnd;
      }

      @Override
      public void close(CloseReason reason) {
        stopAndThrow("worker");
      }
    });
  }

  private void stopAndThrow(String work) {
    timeline.add(work);
    throw new IllegalStateException("injected failure");
  }

  private void expireLease() {
    timeline.clear();
    n1.pauseFor(LEASE);
    n1.driver().runTimers();
  }

  private List<String> beforeBlocking() {
    return timeline.stream().takeWhile(event -> !event.equals(BLOCKED)).toList();
  }

  @Test
  void a_lease_expiry_stops_all_work_and_is_logged_when_the_log_recovers() throws Exception {
    start(this::withWorker);
    n1.driver().election("reports").openWhileLeading(() -> () -> stopAndThrow("first service"));
    n1.driver().election("reports").openWhileLeading(() -> () -> stopAndThrow("second service"));
    n1.advanceUntilDone(n1.driver().lock("stock").acquireAsync()).lost().thenRun(() -> timeline.add("lock"));

    expireLease();

    assertThat(timeline)
        .containsExactlyInAnyOrder("leaseLost", "primaryLost n1", "worker", "first service", "second service", "lock");
    unblock();
    n1.environment().executors().supervisor().diagnostics.flush().get(1, MINUTES);
    assertThat(log.warnings("lease lost")).hasSize(1);
    assertThat(log.warnings("worker failed to close")).hasSize(1);
  }

  @Test
  void a_close_or_open_that_throws_does_not_block_its_thread() {
    start(all -> all);
    n1.listener().onEvent(this::stopAndThrow);

    n1.driver().actors().deactivate(CART);
    n1.driver().actors().activate(ActorId.of("other"));

    assertThat(timeline).map(event -> event.split(" ", -1)[0]).containsExactly("deactivated", "activated");
  }

  @Test
  void a_worker_is_closed_although_its_executor_refuses() {
    Executor refusing = task -> stopAndThrow("refused");
    start(all -> Environments.withExecutor(withWorker(all), Purpose.CLOSE, refusing));

    expireLease();

    assertThat(timeline).containsExactlyInAnyOrder("refused", "worker", "leaseLost", "primaryLost n1");
  }

  @Test
  void a_failed_worker_is_closed() {
    start(this::withWorker);

    workerEnd.completeExceptionally(new IllegalStateException("injected failure"));

    assertThat(timeline).containsExactly("worker");
  }

  @Test
  void a_failed_service_stops_the_others_of_its_election() {
    start(all -> all);
    n1.driver().election("reports").openWhileLeading(() -> () -> timeline.add("service"));
    n1.advanceUntilDone(n1.driver().election("reports").campaign());
    timeline.clear();

    n1.driver().election("reports").openWhileLeading(() -> {
      throw new IllegalStateException("injected failure");
    });

    assertThat(timeline).containsExactly("service");
  }

  @Test
  void a_primary_that_resigns_is_notified() {
    start(all -> all);

    n1.advanceUntilDone(n1.driver().resign());

    assertThat(beforeBlocking()).contains("primaryLost n1");
  }

  @Test
  void an_evicted_member_stops_its_actors_while_the_log_blocks() {
    start(all -> Environments.withMetrics(withWorker(all), MemberMetrics.NONE));

    Eviction.ask(store, "test", n1.context().self(), n1.driver().process().incarnation());
    n1.advance(LEASE.multipliedBy(2));

    assertThat(beforeBlocking()).contains("evicted", "worker");
  }

  @Test
  void closing_stops_all_work_although_it_refuses_a_lock_request() {
    start(this::withWorker);
    n1.advanceUntilDone(n1.driver().lock("stock").acquireAsync());
    n1.driver().lock("stock").acquireAsync();
    timeline.clear();

    // An interrupt skips the final wait for the blocked metrics.
    Thread.currentThread().interrupt();
    n1.driver().close();
    Thread.interrupted();

    assertThat(beforeBlocking()).contains("worker", "leaseLost", "primaryLost n1");
  }

  @Test
  void a_log_that_throws_reaches_no_handler_of_the_application() throws Exception {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    Diagnostics diagnostics = new Diagnostics();
    diagnostics.useThread(work -> {
      Thread thread = new Thread(work);
      thread.setUncaughtExceptionHandler((ended, failure) -> timeline.add("uncaught"));
      threads.add(thread);
      return thread;
    }, 1);

    diagnostics.execute(() -> stopAndThrow("line"));

    diagnostics.flush().get(1, MINUTES);
    threads.get(0).join();
    assertThat(timeline).containsExactly("line");
  }

  @Test
  void a_member_on_threads_stops_its_work_and_then_close_waits_for_the_metrics() throws Exception {
    RecordingListener listener = new RecordingListener();
    Waiter waiter = new Waiter();
    MemberMetrics blocking = new MemberMetrics() {
      @Override
      public void event(String name) {
        if (name.equals("leaseLost")) {
          unblocked.join();
          waiter.holdUp();
          timeline.add(name);
        }
      }
    };
    ClusterMember member = TestMembers.join(ClusterMember.builder("blocked", NodeId.of("n1"), store)
        .config(TestMembers.leaseOfMinutes(10)).listener(listener).metrics(blocking)
        .leaveOnClose(Duration.ZERO).start());

    CompletableFuture<Void> closed = CompletableFuture.runAsync(() -> {
      waiter.run(member::close);
      timeline.add("closed");
    });

    listener.await("leaseLost");
    unblock();
    closed.get(1, MINUTES);
    assertThat(timeline).containsExactly("leaseLost", "closed");
    await("its threads have ended").until(() -> TestMembers.threadNames(member).isEmpty());
  }

  @Test
  void every_event_of_a_burst_is_counted_before_the_metrics_are_closed() throws Exception {
    AtomicInteger events = new AtomicInteger();
    CompletableFuture<Integer> total = new CompletableFuture<>();
    MemberMetrics counting = new MemberMetrics() {
      @Override
      public void event(String name) {
        unblocked.join();
        events.incrementAndGet();
      }

      @Override
      public void closed() {
        total.complete(events.get());
      }
    };
    n1 = new ManualMember("n1", store, TestMembers.leaseOfMinutes(10), all -> Environments.withMetrics(all, counting));
    MemberContext member = n1.core();
    member.diagnostics.useThread(member.supervisor.threads("n1-diagnostics"), 1);
    for (int i = 0; i < 100_000; i++) {
      member.countEvent("activated");
    }

    Thread closing = new Thread(n1.driver()::close);
    closing.start();
    await("closing waits or is done").until(() -> closing.getState() == Thread.State.TIMED_WAITING || total.isDone());
    unblock();

    assertThat(total.get(1, MINUTES)).isEqualTo(100_000);
  }
}
