package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A store outage that outlasts the lease. No node may stay primary during it, or be marked as failed after it. */
final class OutageScenario {
  private static final MembershipConfig CONFIG = new MembershipConfig(
      Duration.ofMillis(1_500), Duration.ofMillis(2_500), 0.01, Duration.ofMillis(2_000), 1, 4);
  /** The members' loop intervals. They differ so that some members resume long before others after the outage. */
  private static final Map<String, Integer> PAUSE_MILLIS = Map.of("n1", 10, "n2", 100, "n3", 1_000);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Keys keys = new Keys("test");
  private final RegistryHistory history = new RegistryHistory(keys);
  private List<ProtocolLoopThread> members = List.of();
  private Store store;

  interface Step {
    void run() throws Exception;
  }

  /**
   * Starts three members, begins and ends the outage, and checks the members' behaviour.
   *
   * @param stores opens a new connection to the shared store
   */
  void run(Supplier<Store> stores, Step beginOutage, Step endOutage) throws Exception {
    store = stores.get();
    try (Store closed = store) {
      assertThat(closed).isNotNull();
      members = PAUSE_MILLIS.entrySet().stream().map(node -> new ProtocolLoopThread(
          node.getKey(), stores.get(), keys, CONFIG, node.getValue())).toList();
      members.forEach(Thread::start);
      waitUntil("all are members and one is primary", () -> active().size() == members.size() && primaries() == 1);
      Map<NodeId, Long> before = active();
      beginOutage.run();
      long gone = System.nanoTime();
      awaitOutageSeenByAll();
      // Wait again: an iteration that began before the outage may only now have reported a successful heartbeat.
      awaitOutageSeenByAll();
      members.forEach(member -> assertThat(member.outcomes()).as("heartbeats of %s", member.getName())
          .doesNotContain(ProtocolLoopThread.PERFORMED));
      await("leases from before the outage have expired",
          () -> System.nanoTime() - gone > CONFIG.leaseDuration().toNanos());
      for (int i = 0; i < 100; i++) {
        assertThat(primaries()).as("primaries without a store").isZero();
        Thread.sleep(10);
      }
      endOutage.run();
      waitUntil(
          "all heartbeats succeed again", () -> members.stream().allMatch(ProtocolLoopThread::lastHeartbeatSucceeded));
      observeFor(CONFIG.failureTimeout().plusSeconds(1));
      waitUntil("one is primary again", () -> primaries() == 1);
      assertThat(active()).as("members after the outage").isEqualTo(before);
      assertOnePrimaryAtATime();
    } finally {
      for (ProtocolLoopThread member : members) {
        member.finish();
      }
    }
  }

  /** Waits until every member has completed another iteration in which the store was unavailable. */
  private void awaitOutageSeenByAll() throws InterruptedException {
    members.forEach(ProtocolLoopThread::clearOutcomes);
    await("all see the outage",
        () -> members.stream().allMatch(member -> member.outcomes().contains(ProtocolLoopThread.UNAVAILABLE)));
  }

  private void assertOnePrimaryAtATime() throws InterruptedException {
    PrimaryIntervals claims = new PrimaryIntervals();
    for (ProtocolLoopThread member : members) {
      claims.addAll(member.finish());
    }
    claims.assertOneAtATime();
    System.out.printf("outage: primaries %s, %d claims, %d samples%n",
        claims.primaries(), claims.count(), history.observed());
  }

  private long primaries() {
    return members.stream().filter(ProtocolLoopThread::isPrimary).count();
  }

  /** Returns the incarnations of the Active nodes, or an empty map if the store is unavailable. */
  private Map<NodeId, Long> active() {
    Map<NodeId, Long> active = new TreeMap<>();
    try (Transaction transaction = store.begin(Duration.ofSeconds(5))) {
      new Registry(transaction, keys).records().forEach((node, record) -> {
        if (record.state() == NodeState.ACTIVE) {
          active.put(node, record.incarnation());
        }
      });
    } catch (StoreUnavailableException e) {
      active.clear();
    }
    return active;
  }

  /** Waits for a condition while checking the store's invariants. */
  private void waitUntil(String what, BooleanSupplier holds) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!holds.getAsBoolean()) {
      assertThat(System.nanoTime() - end).as(what).isNegative();
      observeFor(Duration.ofMillis(50));
    }
  }

  private static void await(String what, BooleanSupplier holds) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!holds.getAsBoolean()) {
      assertThat(System.nanoTime() - end).as(what).isNegative();
      Thread.sleep(10);
    }
  }

  private void observeFor(Duration time) throws InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      history.observe(store);
      Thread.sleep(20);
    }
  }
}
