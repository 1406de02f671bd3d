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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
  static final String SLOW_WORK_STOPPED = "slow work stopped";
  private static final String SLOW = "slow";
  /** Even its step timeout is longer than a test waits, so a needless wait fails the test. */
  static final MembershipConfig NO_TIMERS = TestMembers.leaseOfMinutes(4);

  final Store store = new MemoryStore();
  /** The link that all members share. */
  final HookedLink link = new HookedLink(store);
  final RecordingListener listener = new RecordingListener();
  /** Receives {@code flushed}, {@code job stopped}, {@link #SLOW_WORK_STOPPED} and {@code drained}. */
  final List<String> timeline = new CopyOnWriteArrayList<>();
  final ClusterMember member;
  final ClusterMember peer;
  /** Runs when the buffer is handed over, before it is written. */
  volatile Runnable beforeFlush = () -> {};
  volatile Runnable inDrainHook = () -> {};

  private final MembershipConfig config;
  private final List<ClusterMember> members = new CopyOnWriteArrayList<>();
  private final Map<String, Runnable> inEvents = new ConcurrentHashMap<>();

  enum Caller {
    ORDINARY_THREAD, LISTENER, WORKER_OPEN, WORKER_CLOSE, GAINED, LOST, JOB, STAGE, HANDLER, HOLDER;

    /** Returns whether the leave cannot complete before this caller has returned. */
    boolean isCallbackOrJob() {
      return !List.of(ORDINARY_THREAD, STAGE, HANDLER, HOLDER).contains(this);
    }
  }

  /** The kinds of work that can take long to stop. */
  enum SlowWork {
    WORKER, LISTENER, JOB, LOST, HOLDER;

    /** Returns a kind that does not need the caller's thread. Each kind occurs for some caller. */
    static SlowWork besides(Caller caller) {
      return switch (caller) {
        case ORDINARY_THREAD, LISTENER -> WORKER;
        case WORKER_OPEN, JOB -> LOST;
        case WORKER_CLOSE, HOLDER -> JOB;
        case GAINED, STAGE -> HOLDER;
        case LOST, HANDLER -> LISTENER;
      };
    }
  }

  WorkingMember(MembershipConfig config, UnaryOperator<ClusterMember.Builder> options) {
    this.config = config;
    listener.onEvent(event -> inEvents.getOrDefault(event, () -> {}).run());
    member = start("n1", builder -> options.apply(builder.listener(listener).actorFactory(this::open).drain(() -> {
      inDrainHook.run();
      return CompletableFuture.completedFuture(timeline.add("drained"));
    })));
    listener.await("primaryElected n1");
    peer = start("n2", builder -> builder.actorFactory((actor, fence) -> () -> {}));
    listener.await("viewChanged [n1, n2]");
    member.actors().activate(BUFFER).join();
    member.actors().worker(BUFFER, Object.class).join();
    startJob(REPORTS, () -> timeline.add("job stopped"));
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

  /**
   * Starts work that holds up the waiter when it is stopped. It stops last, so that the waiter has no other reason to
   * wait.
   *
   * @param leaves whether the member hands over its actors when it is closed
   */
  void addSlowWork(SlowWork kind, Waiter waiter, boolean leaves) {
    Runnable stop = () -> {
      waiter.await(() -> peer.election(REPORTS).isLeader() && (!leaves || peer.actors().runs(BUFFER)));
      waiter.holdUp();
      timeline.add(SLOW_WORK_STOPPED);
    };
    switch (kind) {
      case WORKER -> startWorker(SLOW, stop);
      case LISTENER -> on("primaryLost n1", stop);
      case JOB -> startJob(SLOW, stop);
      case LOST -> startLeader(SLOW, stop);
      case HOLDER -> startHolder(SLOW, stop);
    }
  }

  private void startWorker(String name, Runnable inClose) {
    on("deactivated " + name + " 1", inClose);
    member.actors().activate(ActorId.of(name)).join();
    member.actors().worker(ActorId.of(name), Object.class).join();
  }

  private void startJob(String election, Runnable afterInterrupt) {
    CountDownLatch isRunning = new CountDownLatch(1);
    member.election(election).whileLeading(() -> {
      try {
        isRunning.countDown();
        Thread.sleep(Long.MAX_VALUE);
      } finally {
        afterInterrupt.run();
      }
    });
    Latches.await(isRunning);
  }

  private void startLeader(String election, Runnable inLost) {
    CountDownLatch hasGained = new CountDownLatch(1);
    member.election(election).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        hasGained.countDown();
      }

      @Override
      public void lost(long term) {
        inLost.run();
      }
    });
    member.election(election).campaign();
    Latches.await(hasGained);
  }

  private void startHolder(String lock, Runnable afterLoss) {
    CountDownLatch isHeld = new CountDownLatch(1);
    Thread.ofPlatform().daemon().start(() -> {
      try (Held held = acquire(lock)) {
        isHeld.countDown();
        held.lost().toCompletableFuture().join();
        afterLoss.run();
      }
    });
    Latches.await(isHeld);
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
        startWorker(OWN, code);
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
        startLeader(OWN, code);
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
    inEvents.put(event, code);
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
