package dev.rollcall.tools.simulate.programs;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.testkit.StoreLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * An application with slow or failing callbacks, and no other faults. It uses only the public API, on real threads.
 * All timeouts are defaults, and its delays are measured in leases.
 */
public abstract class UserProgram implements Callable<String> {
  private static final String OVERLAP = "the same work ran on two members at once";
  private static final Duration LEASE = MembershipConfig.DEFAULT.leaseDuration();
  private static final Duration TIMEOUT = LEASE.multipliedBy(30);
  private static final ActorId SHARD = ActorId.of("shard");

  final Store store = new MemoryStore();
  /** The work whose start has ended, and that has not been stopped. */
  final Set<Object> ready = ConcurrentHashMap.newKeySet();
  private final Set<Object> working = ConcurrentHashMap.newKeySet();
  private final List<ClusterMember> members = new ArrayList<>();
  private final AtomicInteger starts = new AtomicInteger();
  private volatile boolean hasOverlapped;

  /** A factory takes long to open an actor that its member inherits from a leaving one. */
  public static final class SlowOpen extends UserProgram {
    @Override
    String run() throws Exception {
      ClusterMember first = host(0);
      first.actors().activate(SHARD);
      await(() -> ready.contains(SHARD));
      host(8);
      host(8);
      await(first.leave()::isDone);
      await(() -> ready.contains(SHARD));
      return starts();
    }

    private ClusterMember host(int leasesToStart) throws Exception {
      return join(builder -> builder.actorFactory((actor, fence) -> {
        start(actor, leasesToStart);
        return () -> stop(actor);
      }));
    }
  }

  /** A leader's service is slow to open and to close, and moves when its member leaves. */
  public static final class SlowService extends UserProgram {
    @Override
    String run() throws Exception {
      ClusterMember first = candidate();
      await(() -> ready.contains("reports"));
      candidate();
      await(first.leave()::isDone);
      await(() -> ready.contains("reports"));
      return starts();
    }

    private ClusterMember candidate() throws Exception {
      ClusterMember member = join(builder -> builder);
      member.election("reports").openWhileLeading(() -> {
        start("reports", 2);
        return () -> {
          block(2);
          stop("reports");
        };
      });
      return member;
    }
  }

  /** A shard restores its state for eight leases, and then makes a fenced write. */
  public static final class SlowRestore extends UserProgram {
    @Override
    String run() throws Exception {
      Bytes key = Bytes.utf8("restored");
      UnaryOperator<ClusterMember.Builder> host = builder -> builder.actorFactory((shard, fence) -> {
        start(shard, 8);
        store.run(transaction -> {
          fence.check(transaction);
          transaction.set(key, Bytes.EMPTY);
        });
        return () -> stop(shard);
      });
      join(host);
      join(host).actors().place(SHARD);
      await(() -> store.call(transaction -> transaction.get(key) != null));
      return starts();
    }
  }

  /** More shards restore their state than their hosts can open at once. */
  public static final class QueuedRestores extends UserProgram {
    @Override
    String run() throws Exception {
      Set<ActorId> restored = ConcurrentHashMap.newKeySet();
      UnaryOperator<ClusterMember.Builder> host = builder -> builder.actorFactory((shard, fence) -> {
        start(shard, 2);
        restored.add(shard);
        return () -> stop(shard);
      });
      join(host);
      ClusterMember member = join(host);
      for (int i = 0; i < 40; i++) {
        member.actors().place(ActorId.of("shard" + i));
      }
      await(() -> restored.size() == 40);
      return "restored: " + restored.size();
    }
  }

  /** Two members hold a lock for longer than a lease. One of them leaves, and requests it while it joins again. */
  public static final class SlowLockHolders extends UserProgram {
    @Override
    String run() throws Exception {
      ClusterMember first = join(builder -> builder);
      ClusterMember second = join(builder -> builder);
      FutureTask<Boolean> rival = new FutureTask<>(() -> hold(second));
      new Thread(rival).start();
      boolean wasHeld = hold(first);
      await(first.leave()::isDone);
      first.join();
      return wasHeld && hold(first) && rival.get() ? starts() : "the lock was lost";
    }

    private boolean hold(ClusterMember member) throws Exception {
      try (ClusterLock.Held held = member.lock("invoices").acquire(TIMEOUT)) {
        start("invoices", 2);
        stop("invoices");
        return held.isHeld();
      }
    }
  }

  /** The strategy fails ten placements, whose stages wait for lookups on the application's four request threads. */
  public static final class FailedPlacements extends UserProgram {
    @Override
    String run() throws Exception {
      ExecutorService pool = Executors.newFixedThreadPool(4);
      try {
        CompletableFuture<Void> attached = new CompletableFuture<>();
        Actors actors = join(builder -> builder.workers(pool).hostsActors(true).placement((candidates, loads) -> {
          attached.join();
          throw new IllegalStateException("the scheduler is unavailable");
        })).actors();
        AtomicInteger lookups = new AtomicInteger();
        for (int i = 0; i < 10; i++) {
          actors.place(ActorId.of("shard" + i)).exceptionally(failure -> {
            CompletableFuture.allOf(actors.locate(SHARD)).join();
            lookups.incrementAndGet();
            return null;
          });
        }
        attached.complete(null);
        await(() -> lookups.get() == 10);
        return "looked up: " + lookups;
      } finally {
        pool.shutdown();
      }
    }
  }

  /** A stage limits its wait for a lookup in the way that the manual advises, while the store hangs. */
  public static final class OptionalLookup extends UserProgram {
    @Override
    String run() throws Exception {
      StoreLink link = new StoreLink(store);
      ExecutorService pool = Executors.newSingleThreadExecutor();
      CompletableFuture<Void> attached = new CompletableFuture<>();
      pool.execute(attached::join);
      try (ClusterMember member =
          ClusterMember.builder("orders", NodeId.of("n0"), link).workers(pool).leaveOnClose(Duration.ZERO).start()) {
        CompletableFuture<String> result = member.actors().locate(SHARD).thenApply(found -> {
          link.hang();
          return waitBriefly(member.actors().locate(SHARD));
        });
        attached.complete(null);
        return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } finally {
        pool.shutdown();
      }
    }

    private static String waitBriefly(CompletableFuture<?> lookup) {
      try {
        CompletableFuture.allOf(lookup).get(200, TimeUnit.MILLISECONDS);
        return "answered";
      } catch (TimeoutException e) {
        return "timed out while the store hung";
      } catch (ExecutionException | InterruptedException e) {
        return "waited for the store: " + e;
      }
    }
  }

  /** A member leaves while a service that the strategy needs is unavailable for two leases. */
  public static final class LeaveWithoutScheduler extends UserProgram {
    @Override
    String run() throws Exception {
      CompletableFuture<Void> available = new CompletableFuture<>();
      PlacementStrategy strategy = (candidates, loads) -> {
        if (!available.isDone()) {
          throw new IllegalStateException("the scheduler is unavailable");
        }
        return new LeastLoaded().choose(candidates, loads);
      };
      ClusterMember leaving = join(builder -> builder.hostsActors(true).placement(strategy));
      ClusterMember staying = join(builder -> builder.hostsActors(true).placement(strategy));
      leaving.actors().activate(SHARD).join();
      available.completeOnTimeout(null, 2 * LEASE.toMillis(), TimeUnit.MILLISECONDS);
      await(leaving.leave()::isDone);
      return "host after the leave: " + staying.actors().locate(SHARD).join().orElseThrow().host().node();
    }
  }

  /** A leader's job withdraws from a second election, and its term ends while a stage of that campaign runs. */
  public static final class ResigningJob extends UserProgram {
    @Override
    String run() throws Exception {
      ClusterMember leaving = join(builder -> builder);
      ClusterMember staying = join(builder -> builder);
      staying.election("second").campaign().join();
      CompletableFuture<Void> inStage = new CompletableFuture<>();
      leaving.election("first").whileLeading(() -> {
        start("first", 0);
        try {
          leaving.election("second").campaign().whenComplete((term, cancelled) -> {
            inStage.complete(null);
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.park();
            }
          });
          leaving.election("second").resign();
          Thread.sleep(TIMEOUT.toMillis());
        } finally {
          stop("first");
        }
      });
      await(inStage::isDone);
      staying.election("first").whileLeading(() -> start("first", 0));
      await(leaving.leave()::isDone);
      await(() -> starts().equals("starts: 2"));
      return starts();
    }
  }

  abstract String run() throws Exception;

  @Override
  public final String call() throws Exception {
    try {
      String result = run();
      return hasOverlapped ? OVERLAP : result;
    } finally {
      members.forEach(ClusterMember::close);
    }
  }

  final ClusterMember join(UnaryOperator<ClusterMember.Builder> application) throws Exception {
    NodeId node = NodeId.of("n" + members.size());
    ClusterMember member =
        application.apply(ClusterMember.builder("orders", node, store).leaveOnClose(Duration.ZERO)).start();
    members.add(member);
    member.join().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return member;
  }

  final void start(Object work, int leases) {
    starts.incrementAndGet();
    if (!working.add(work)) {
      hasOverlapped = true;
    }
    block(leases);
    ready.add(work);
  }

  final void stop(Object work) {
    ready.remove(work);
    working.remove(work);
  }

  final String starts() {
    return "starts: " + starts;
  }

  /** Blocks like a read from a socket, which ignores interrupts. */
  static void block(int leases) {
    new CompletableFuture<>().completeOnTimeout(null, leases * LEASE.toMillis(), TimeUnit.MILLISECONDS).join();
  }

  /** Waits until the condition holds, or until an overlap has decided the result. */
  final void await(BooleanSupplier condition) throws InterruptedException, TimeoutException {
    long began = System.nanoTime();
    while (!hasOverlapped && !condition.getAsBoolean()) {
      if (System.nanoTime() - began > TIMEOUT.toNanos()) {
        throw new TimeoutException("no progress within " + TIMEOUT + "; " + starts() + ", ready: " + ready);
      }
      Thread.sleep(20);
    }
  }
}
