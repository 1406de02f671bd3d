package dev.rollcall.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.runtime.RunningMember;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.testkit.TestCluster;
import dev.rollcall.testkit.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * One run of a sample under one fault, on real threads: a cluster, the fault, and a log of fenced writes.
 *
 * <p>The first write is <em>held up</em> until {@link #resume}, so the fault always hits in the middle of the work. A
 * stalled machine can expire a short lease at any time, so scenarios assert only the order of writes and eventual
 * progress. A leave runs with a long lease, because its promises hold only while the lease is valid.
 */
final class Scenario implements AutoCloseable {
  private static final Bytes LOG = Bytes.utf8("writes/");
  private static final MembershipConfig SHORT_LEASE = MembershipConfig.builder().leaseDuration(Duration.ofSeconds(1))
      .failureTimeout(Duration.ofSeconds(2)).build();

  final Fault fault;
  final TestCluster cluster;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
  private final Map<TestNode, ClusterMember> adopted = new ConcurrentHashMap<>();
  private final AtomicBoolean heldUp = new AtomicBoolean();
  private final CompletableFuture<Void> resumed = new CompletableFuture<>();
  private final CompletableFuture<Void> heldUpWriteEnded = new CompletableFuture<>();

  /** A committed write. */
  record Write(long token, long value, boolean wasHeldUp) {}

  /** A call of a sample. */
  interface Call {
    void run() throws Exception;
  }

  Scenario(Fault fault) {
    this.fault = fault;
    this.cluster = new TestCluster(fault == Fault.LEAVE ? TestMembers.LONG_LEASE : SHORT_LEASE);
    cluster.setTimeout(Duration.ofMinutes(1));
  }

  /** Starts a node without an application. */
  TestNode start() {
    return cluster.start(1).get(0);
  }

  /**
   * Subjects a member that a sample has built on {@code node.store()} to the faults of that node. A pause then blocks
   * its calls of the store, but does not stop its clocks.
   */
  ClusterMember adopt(TestNode node, ClusterMember member) {
    adopted.put(node, member);
    return member;
  }

  private ClusterMember member(TestNode node) {
    return adopted.getOrDefault(node, node.member());
  }

  void await(String what, BooleanSupplier condition) {
    cluster.await(what, condition);
  }

  Future<?> inBackground(Runnable task) {
    return threads.submit(task);
  }

  /** Runs the task periodically. As on any scheduled executor, an exception ends the schedule. */
  Future<?> schedule(Runnable task) {
    return threads.scheduleWithFixedDelay(task, 0, 50, TimeUnit.MILLISECONDS);
  }

  /** Repeats the call in the background until the condition holds, as a caller does whose request may fail. */
  Future<?> repeatUntil(BooleanSupplier done, Call call) {
    return inBackground(() -> {
      while (!done.getAsBoolean() && !threads.isShutdown()) {
        try {
          call.run();
        } catch (Exception e) {
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
      }
    });
  }

  /** Blocks the first thread that calls it until {@link #resume}, even if it is interrupted. */
  boolean holdUpFirst() {
    boolean isFirst = !heldUp.getAndSet(true);
    if (isFirst) {
      resumed.join();
    }
    return isFirst;
  }

  boolean isHeldUp() {
    return heldUp.get();
  }

  void awaitHeldUp() {
    await("the work has begun", this::isHeldUp);
  }

  void write(Store store, Fence fence) {
    write(store, fence, transaction -> 0);
  }

  /** Runs the work under the fence, and logs its result. The log causes no conflicts, so only the fence protects it. */
  void write(Store store, Fence fence, ToLongFunction<Transaction> work) {
    // The write of a leaving member has to commit, so it must not grow old in an open transaction.
    boolean[] wasHeldUp = {fault == Fault.LEAVE && holdUpFirst()};
    try {
      store.run(transaction -> {
        fence.check(transaction);
        wasHeldUp[0] |= holdUpFirst();
        String entry = fence.token() + " " + work.applyAsLong(transaction) + " " + wasHeldUp[0];
        transaction.setVersionstampedKey(LOG, Bytes.EMPTY, Bytes.utf8(entry));
      });
    } finally {
      if (wasHeldUp[0]) {
        heldUpWriteEnded.complete(null);
      }
    }
  }

  /** Returns the committed writes in commit order. */
  List<Write> writes() {
    return cluster.store().call(transaction -> transaction.getRange(KeyRange.prefix(LOG))).stream()
        .map(entry -> entry.value().toUtf8().split(" "))
        .map(words -> new Write(Long.parseLong(words[0]), Long.parseLong(words[1]), Boolean.parseBoolean(words[2])))
        .toList();
  }

  /** Returns the number of committed writes, other than the one that was held up. */
  long laterWrites() {
    return writes().stream().filter(write -> !write.wasHeldUp()).count();
  }

  /** Begins the fault. An outage affects all nodes, and any other fault only the victim. */
  void begin(TestNode victim) {
    switch (fault) {
      case OUTAGE -> cluster.nodes().forEach(TestNode::cutOff);
      case HANG -> cluster.nodes().forEach(TestNode::hang);
      case PAUSE -> victim.pause();
      case CRASH -> {
        victim.crash();
        halt(member(victim));
      }
      case LEAVE -> member(victim).leave();
    }
  }

  /** Stops a member that has lost its store, because {@code close()} would try to leave until the lease expires. */
  private static void halt(ClusterMember member) {
    ((RunningMember) member).halt();
  }

  /** Begins the fault. An outage has also ended when this method returns. */
  void inject(TestNode victim) {
    begin(victim);
    endOutage();
  }

  /** If the fault is an outage, waits until all leases have expired, and ends it. */
  void endOutage() {
    if (fault.isOutage()) {
      await("all leases have expired",
          () -> cluster.nodes().stream().allMatch(node -> member(node).leaseLeft().isZero()));
      heal();
    }
  }

  /** Ends an outage or a pause. */
  void heal() {
    if (fault.isOutage() || fault == Fault.PAUSE) {
      cluster.nodes().forEach(TestNode::heal);
    }
  }

  /** Lets the thread that is held up continue. */
  void resume() {
    resumed.complete(null);
  }

  /** Ends the fault, and waits until the write that was held up has committed or failed. */
  void finishHeldUpWrite() {
    heal();
    resume();
    await("the write that was held up has ended", heldUpWriteEnded::isDone);
  }

  /**
   * Injects the fault into a leader or lock holder whose write is held up, and asserts what elections and locks both
   * promise: the work continues in a later term, which waits for a leaving holder, and fences off a displaced one.
   */
  void assertFailover(TestNode holder) {
    inject(holder);
    if (fault.displaces()) {
      await("a successor has written", () -> laterWrites() > 0);
    } else {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200)); // Time for a successor that wrongly does not wait.
    }
    finishHeldUpWrite();
    await("a successor has written", () -> laterWrites() > 0);

    List<Write> writes = writes();
    assertThat(writes).extracting(Write::token).isSorted();
    if (fault.displaces()) {
      assertThat(writes).noneMatch(Write::wasHeldUp);
    } else if (fault == Fault.LEAVE) {
      assertThat(writes).first().matches(Write::wasHeldUp);
    }
  }

  @Override
  public void close() {
    resume();
    threads.shutdownNow();
    try {
      cluster.close();
    } finally {
      adopted.values().forEach(Scenario::halt);
    }
  }
}
