package dev.rollcall.runtime;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ClusterMember;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.concurrent.Mutex;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.store.fdb.ChildJvm;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests in child processes that a member does not wait for a virtual caller while the only carrier is busy. */
@Tag("slow")
class BusyCarriersTest {
  private static final Map<String, String> ONE_CARRIER =
      Map.of("JAVA_TOOL_OPTIONS", "-Djdk.virtualThreadScheduler.parallelism=1");

  /** The future completes when the carrier is occupied, which lasts until the process ends. */
  private static CompletableFuture<Void> occupyCarrier() {
    CompletableFuture<Void> occupied = new CompletableFuture<>();
    Thread.startVirtualThread(() -> {
      occupied.complete(null);
      while (true) {
        Thread.onSpinWait();
      }
    });
    return occupied;
  }

  private static boolean isInOwner(StackTraceElement[] stack) {
    return Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(Owner.class.getName()));
  }

  /** A virtual thread, the loop and the timer wait for the member's lock in that order, while its lease expires. */
  static final class VirtualWaiter {
    private static final String HOLDER = "holder";
    private static final Duration LEASE = Duration.ofSeconds(2);

    /** The time stands still until the test advances it, so no stall of the machine ends the lease. */
    private final AtomicLong nanos = new AtomicLong();
    private final CountDownLatch holds = new CountDownLatch(1);
    private final CountDownLatch releases = new CountDownLatch(1);

    private long readClock() {
      long now = nanos.get();
      Thread current = Thread.currentThread();
      if (current.getName().equals(HOLDER) && isInOwner(current.getStackTrace())) {
        holds.countDown();
        Latches.await(releases);
      }
      return now;
    }

    void main() throws Exception {
      ClusterMember member = ClusterMember.builder("shop", NodeId.of("n1"), new MemoryStore()).warmUp(false)
          .config(MembershipConfig.builder().leaseDuration(LEASE).build()).clock(this::readClock)
          .wallClock(() -> Instant.EPOCH).start();
      TestMembers.join(member);
      CountDownLatch leads = new CountDownLatch(1);
      CountDownLatch stopped = new CountDownLatch(1);
      member.election("reports").whileLeading(() -> {
        leads.countDown();
        try {
          Thread.sleep(Long.MAX_VALUE);
        } finally {
          stopped.countDown();
        }
      });
      Latches.await(leads);

      // Let the short timers of the campaign expire, or the timer thread would ask for the lock before the caller.
      nanos.addAndGet(LEASE.dividedBy(10).toNanos());
      Thread caller = Thread.startVirtualThread(() -> {
        Latches.await(holds);
        member.actors().count();
      });
      await("the caller is ready").until(() -> caller.getState() == Thread.State.TIMED_WAITING);
      Thread.ofPlatform().daemon().name(HOLDER).start(() -> member.lock("a").acquireAsync());
      await("the caller waits")
          .until(() -> isInOwner(caller.getStackTrace()) && caller.getState() != Thread.State.RUNNABLE);
      occupyCarrier().get(1, MINUTES);
      await("the loop and the timer wait").until(() -> Thread.getAllStackTraces().entrySet().stream()
          .filter(each -> each.getKey().getName().matches("rollcall-shop-n1(-timer)?") && isInOwner(each.getValue()))
          .count() == 2);
      nanos.addAndGet(LEASE.multipliedBy(2).toNanos());
      releases.countDown();

      Latches.await(stopped);
      System.out.println("stopped");
    }
  }

  @Test
  void a_job_stops_with_the_lease_although_a_virtual_thread_was_first_to_wait_for_the_lock() throws Exception {
    try (ChildJvm child = ChildJvm.start(VirtualWaiter.class, ONE_CARRIER)) {
      assertThat(child.finish()).contains("stopped");
    }
  }

  /** A virtual thread creates a thread of the member, and another one takes the carrier as soon as that is free. */
  static final class VirtualCreator {
    /** Slows the construction of threads, so that the virtual thread has to wait for it on any machine. */
    private static final InheritableThreadLocal<Boolean> CONTEXT = new InheritableThreadLocal<>() {
      @Override
      protected Boolean childValue(Boolean value) {
        if (!Thread.currentThread().isVirtual()) {
          LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        return value;
      }
    };

    void main() throws Exception {
      CONTEXT.set(true);
      Supervisor supervisor = new Supervisor(_ -> {});
      CompletableFuture<CompletableFuture<Void>> occupied = new CompletableFuture<>();
      Thread.startVirtualThread(() -> {
        occupied.complete(occupyCarrier());
        supervisor.threads("starter").newThread(() -> {});
      });
      occupied.get(1, MINUTES).get(1, MINUTES);

      System.out.println(CompletableFuture.supplyAsync(() -> supervisor.threads("listener").newThread(() -> {}))
          .get(1, MINUTES).getName());
    }
  }

  @Test
  void a_virtual_thread_that_creates_a_thread_of_the_member_does_not_block_the_next_one() throws Exception {
    try (ChildJvm child = ChildJvm.start(VirtualCreator.class, ONE_CARRIER)) {
      assertThat(child.finish()).contains("listener");
    }
  }

  /** A virtual thread holds one mutex and needs a second, and another takes the carrier as soon as that is free. */
  static final class NestedWaiter {
    void main() throws Exception {
      Mutex outer = new Mutex();
      Mutex inner = new Mutex();
      CompletableFuture<CompletableFuture<Void>> occupied = new CompletableFuture<>();
      inner.lock();
      try {
        Thread caller = Thread.startVirtualThread(() -> outer.call(() -> {
          occupied.complete(occupyCarrier());
          return inner.call(() -> true);
        }));
        await("the caller waits for the second mutex").until(() -> occupied.isDone()
            && Stream.of(caller.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("lock")));
      } finally {
        inner.unlock();
      }
      occupied.get().get(1, MINUTES);

      System.out.println(outer.isLocked() ? "held" : "free");
    }
  }

  @Test
  void a_virtual_thread_keeps_its_carrier_while_it_holds_a_mutex() throws Exception {
    try (ChildJvm child = ChildJvm.start(NestedWaiter.class, ONE_CARRIER)) {
      assertThat(child.finish()).contains("free");
    }
  }

  /** A virtual thread that is pinned to the carrier waits behind one that needs that carrier. */
  static final class PinnedWaiter {
    private static final Mutex MUTEX = new Mutex();

    /** A static initializer pins its thread. */
    private static final class Lazy {
      private static final String VALUE = MUTEX.call(() -> "initialized");
    }

    void main() throws Exception {
      FutureTask<String> value = new FutureTask<>(() -> Lazy.VALUE);
      MUTEX.lock();
      try {
        Thread first = Thread.startVirtualThread(() -> MUTEX.call(() -> true));
        await("the first thread waits").until(() -> MUTEX.hasQueuedThread(first));
        Thread pinned = Thread.startVirtualThread(value);
        await("the pinned thread waits").until(() -> MUTEX.hasQueuedThread(pinned));
      } finally {
        MUTEX.unlock();
      }

      System.out.println(value.get(1, MINUTES));
    }
  }

  @Test
  void a_pinned_virtual_thread_gets_a_free_mutex() throws Exception {
    try (ChildJvm child = ChildJvm.start(PinnedWaiter.class, ONE_CARRIER)) {
      assertThat(child.finish()).contains("initialized");
    }
  }
}
