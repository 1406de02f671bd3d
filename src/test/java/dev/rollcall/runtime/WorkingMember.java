package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.Fence;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;

/**
 * A primary on real threads that has work to stop: a worker with a buffer, and a job. A peer waits to take both over.
 * A test can run code in each kind of caller of {@code close()}.
 */
final class WorkingMember implements AutoCloseable {
  static final ActorId BUFFER = ActorId.of("buffer");
  static final String REPORTS = "reports";
  static final String OWN = "own";
  /** Even its step timeout is longer than a test waits, so a needless wait fails the test. */
  static final MembershipConfig NO_TIMERS = TestMembers.leaseOfMinutes(4);

  final Store store = new MemoryStore();
  /** The link that all members share. */
  final HookedLink link = new HookedLink(store);
  final RecordingListener listener = new RecordingListener();
  /** Receives {@code flushed}, {@code job stopped} and {@code drained}. */
  final List<String> timeline = new CopyOnWriteArrayList<>();
  final ClusterMember member;
  final ClusterMember peer;
  /** Runs when the buffer is handed over, before it is written. */
  volatile Runnable beforeFlush = () -> {};
  volatile Runnable inDrainHook = () -> {};

  private final MembershipConfig config;
  private final List<ClusterMember> members = new CopyOnWriteArrayList<>();

  enum Caller {
    ORDINARY_THREAD, LISTENER, WORKER_OPEN, WORKER_CLOSE, GAINED, LOST, JOB, STAGE, HANDLER, HOLDER;

    /** Returns whether the leave cannot complete before this caller has returned. */
    boolean isCallbackOrJob() {
      return !List.of(ORDINARY_THREAD, STAGE, HANDLER, HOLDER).contains(this);
    }
  }

  WorkingMember(MembershipConfig config, UnaryOperator<ClusterMember.Builder> options) {
    this.config = config;
    member = start("n1", builder -> options.apply(builder.listener(listener).actorFactory(this::open).drain(() -> {
      inDrainHook.run();
      return CompletableFuture.completedFuture(timeline.add("drained"));
    })));
    listener.await("primaryElected n1");
    peer = start("n2", builder -> builder.actorFactory((actor, fence) -> () -> {}));
    listener.await("viewChanged [n1, n2]");
    member.actors().activate(BUFFER).join();
    member.actors().worker(BUFFER, Object.class).join();
    CountDownLatch isRunning = new CountDownLatch(1);
    member.election(REPORTS).whileLeading(() -> {
      try {
        isRunning.countDown();
        Thread.sleep(Long.MAX_VALUE);
      } finally {
        timeline.add("job stopped");
      }
    });
    Latches.await(isRunning);
    peer.election(REPORTS).campaign();
  }

  private ClusterMember start(String id, UnaryOperator<ClusterMember.Builder> options) {
    MemberSettings settings =
        MemberSettings.of(config).withElectionSlot(Duration.ofMillis(10)).withDrainTimeout(Duration.ofMinutes(10));
    ClusterMember started = options
        .apply(ClusterMember.builder("working", NodeId.of(id), link).config(config).settings(settings).warmUp(false))
        .start();
    members.add(started);
    started.join().join();
    return started;
  }

  private AutoCloseable open(ActorId actor, Fence fence) {
    ActorWorker buffer = reason -> {
      if (reason == ActorWorker.CloseReason.HANDOVER) {
        beforeFlush.run();
        write(fence);
        timeline.add("flushed");
      }
    };
    return actor.equals(BUFFER) ? buffer : listener.open(actor, fence);
  }

  void write(Fence fence) {
    store.run(transaction -> {
      fence.check(transaction);
      transaction.set(Bytes.utf8("items"), Bytes.utf8("all"));
    });
  }

  /** Makes this kind of caller run the code once, and does not wait for it. */
  void callFrom(Caller caller, Runnable code) {
    ActorId actor = ActorId.of(OWN);
    Election election = member.election(OWN);
    switch (caller) {
      case ORDINARY_THREAD -> new Thread(code).start();
      case LISTENER -> {
        on("joined n3", code);
        start("n3", builder -> builder.hostsActors(false));
      }
      case WORKER_OPEN -> {
        on("activated own 1", code);
        member.actors().activate(actor);
      }
      case WORKER_CLOSE -> {
        on("deactivated own 1", code);
        member.actors().activate(actor).join();
        member.actors().worker(actor, Object.class).join();
        member.actors().deactivate(actor);
      }
      case GAINED -> {
        election.listen(new ElectionListener() {
          @Override
          public void gained(long term) {
            code.run();
          }
        });
        election.campaign();
      }
      case LOST -> {
        CountDownLatch hasGained = new CountDownLatch(1);
        election.listen(new ElectionListener() {
          @Override
          public void gained(long term) {
            hasGained.countDown();
          }

          @Override
          public void lost(long term) {
            code.run();
          }
        });
        election.campaign();
        Latches.await(hasGained);
        election.resign();
      }
      case JOB -> election.whileLeading(code::run);
      case STAGE -> {
        // The peer leads first, so that the stage is attached before the future completes.
        peer.election(OWN).campaign().join();
        election.campaign().thenRun(code);
        peer.election(OWN).resign();
      }
      case HANDLER -> {
        CountDownLatch isAttached = new CountDownLatch(1);
        on("activated own 1", () -> Latches.await(isAttached));
        member.actors().activate(actor);
        listener.await("activated own 1");
        member.actors().worker(actor, Object.class).thenRun(code);
        isAttached.countDown();
      }
      case HOLDER -> new Thread(() -> {
        Held held = acquire(OWN);
        try (held) {
          code.run();
        }
      }).start();
    }
  }

  /** Runs the code inside the callback that the listener records as this event. */
  void on(String event, Runnable code) {
    listener.onEvent(each -> {
      if (each.equals(event)) {
        code.run();
      }
    });
  }

  Held acquire(String lock) {
    try {
      return member.lock(lock).acquire();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    members.forEach(each -> ((RunningMember) each).halt());
  }
}
