package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/**
 * Tests whether shards run on two members if their host is cut off from the store, and its workers write a checkpoint
 * when they close. Runs in virtual time, which advances only while each of the host's threads is idle or blocked.
 */
class SlowClosesTest {
  private static final Duration STEP = Duration.ofMillis(500);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final Set<ActorId> runningOnN1 = ConcurrentHashMap.newKeySet();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicInteger blocked = new AtomicInteger();
  private final Semaphore idleOrBlocked = new Semaphore(0);
  private final CompletableFuture<Void> outageEnded = new CompletableFuture<>();

  /** When a worker's {@code close} writes a checkpoint. */
  enum Checkpoint {
    ALWAYS, FOR_HANDOVER
  }

  /** The threads that close the workers. */
  enum Threads {
    DEFAULT(Purpose.CLOSE.quota()), ONE(1);

    private final int count;

    Threads(int count) {
      this.count = count;
    }
  }

  @AfterEach
  void endOutage() throws InterruptedException {
    outageEnded.complete(null);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private ActorWorker open(ActorId shard, Checkpoint checkpoint) {
    runningOnN1.add(shard);
    return reason -> {
      runningOnN1.remove(shard);
      if (checkpoint == Checkpoint.ALWAYS || reason == ActorWorker.CloseReason.HANDOVER) {
        blockOnStore();
      }
    };
  }

  /** Stands in for a write, whose retries would wait in real time. */
  private void blockOnStore() {
    blocked.incrementAndGet();
    idleOrBlocked.release();
    outageEnded.join();
  }

  private MemberEnvironment withThreads(MemberEnvironment all, Threads pool) {
    return pool == Threads.ONE ? Environments.withActorExecutor(all, tasks::add)
        : Environments.withExecutor(all, Purpose.CLOSE, tasks::add);
  }

  /** Runs the queued tasks until none is left, or all threads of the pool are blocked. */
  private void runTasks(Threads pool) {
    while (!tasks.isEmpty() && blocked.get() < pool.count) {
      Runnable task = tasks.remove();
      Thread thread = new Thread(() -> {
        try {
          task.run();
        } finally {
          idleOrBlocked.release();
        }
      });
      threads.add(thread);
      thread.start();
      idleOrBlocked.acquireUninterruptibly();
    }
  }

  /** Cuts the host off until another member runs all shards, and returns those that ran on both at once. */
  private Set<ActorId> shardsThatRunTwice(int shards, Checkpoint checkpoint, Threads pool) {
    ManualMember n1 = new ManualMember("n1", link, NOPLogger.NOP_LOGGER,
        all -> withThreads(Environments.withFactory(all, (shard, fence) -> open(shard, checkpoint)), pool));
    Set<ActorId> twice = new HashSet<>();
    Set<ActorId> runningOnN2 = new HashSet<>();
    ManualMember n2 =
        new ManualMember("n2", store, NOPLogger.NOP_LOGGER, all -> Environments.withFactory(all, (shard, fence) -> {
          runningOnN2.add(shard);
          if (runningOnN1.contains(shard)) {
            twice.add(shard);
          }
          return () -> runningOnN2.remove(shard);
        }));
    ManualMember.join(n1, n2);
    IntStream.range(0, shards).forEach(i -> n1.driver().actors().activate(ActorId.of("shard-" + i)).join());
    runTasks(pool);
    assertThat(runningOnN1).hasSize(shards);

    link.cut();
    ManualMember.timeUntil(() -> {
      runTasks(pool);
      return runningOnN2.size() == shards;
    }, STEP, n1, n2);
    return twice;
  }

  @ParameterizedTest
  @CsvSource({"6, ALWAYS, DEFAULT", "64, ALWAYS, DEFAULT", "200, FOR_HANDOVER, DEFAULT", "6, FOR_HANDOVER, ONE"})
  void no_shard_runs_on_two_members_while_each_blocked_close_has_a_thread(int shards, Checkpoint checkpoint,
      Threads pool) {
    assertThat(shardsThatRunTwice(shards, checkpoint, pool)).isEmpty();
  }

  /** This is a documented limit. It also shows that the other test can fail. */
  @ParameterizedTest
  @CsvSource({"200, DEFAULT, 136", "6, ONE, 5"})
  void shards_whose_closes_are_queued_behind_blocked_ones_run_on_two_members(int shards, Threads pool, int twice) {
    assertThat(shardsThatRunTwice(shards, Checkpoint.ALWAYS, pool)).hasSize(twice);
  }
}
