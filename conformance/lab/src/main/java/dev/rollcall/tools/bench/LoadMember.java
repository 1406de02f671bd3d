package dev.rollcall.tools.bench;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ApplicationCode;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.MemberOptions;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.bench.Load.Meter;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A real member with its own virtual clock, so that it can generate idle traffic at any rate. Not thread-safe. */
final class LoadMember implements MemberMetrics {
  private final StoreTraffic traffic = new StoreTraffic();
  private final Load.Options options;
  private final NodeContext context;
  private final MemberDriver driver;
  private long nanos;
  private volatile boolean woken;
  private Meter heartbeats = new Meter();
  private Counts recorded = Counts.NONE;
  private long recordedNanos;

  LoadMember(NodeId id, Keys keys, Store store, Load.Options options, long seed) {
    this.options = options;
    this.context = new NodeContext(id, "host-of-" + id + ":4711", keys, traffic.on(store), () -> nanos,
        () -> Instant.EPOCH.plusNanos(nanos), peer -> true, options.config(), UUID::randomUUID, Journal.OFF);
    Runnable wake = () -> woken = true;
    MemberEnvironment environment = new MemberEnvironment(
        ApplicationCode.defaults().withMetrics(this),
        MemberExecutors.inline().withWake(wake, wake),
        MemberOptions.defaults().withTriesAgain(tries -> false).withJitter(new Random(seed)::nextDouble));
    this.driver = new MemberDriver(
        context, Protocol.standard(), ActorActions.STANDARD, MemberSettings.of(options.config()), environment);
  }

  void join(Meter meter) {
    CompletableFuture<?> joined = driver.join();
    while (!joined.isDone()) {
      if (nanos > options.config().leaseDuration().toNanos()) {
        throw new StoreUnavailableException("the store was unavailable while " + context.self() + " was joining");
      }
      pass(options.interval().dividedBy(100), meter, meter);
    }
    joined.join();
  }

  void readView(Meter meter) {
    recordedNanos = System.nanoTime();
    context.store().run(transaction -> new Registry(transaction, context.keys()).view());
    record(meter);
  }

  /** Returns whether more than a lease duration of real time has passed since this member last ran. */
  boolean isLate() {
    return System.nanoTime() - recordedNanos > options.config().leaseDuration().toNanos();
  }

  /** Advances the member's virtual clock, and runs all tasks that become due, without sleeping. */
  void pass(Duration time, Meter heartbeatMeter, Meter otherMeter) {
    heartbeats = heartbeatMeter;
    for (long end = nanos + time.toNanos(); nanos < end;) {
      recordedNanos = System.nanoTime();
      woken = false;
      long wait = driver.run();
      record(otherMeter);
      nanos += woken ? 1 : Math.max(1, Math.min(wait, end - nanos));
    }
  }

  /**
   * Counts all store traffic since the last measurement as heartbeat traffic when a heartbeat completes. This is exact,
   * because the member's driver always sends the heartbeat first.
   */
  @Override
  public void step(String action, String result, Duration took) {
    if (action.equals("SendHeartbeat")) {
      record(heartbeats);
      if (!result.equals("performed") && !result.equals("conflict")) {
        heartbeats.failed();
      }
    }
  }

  private void record(Meter meter) {
    Counts counts = traffic.counts().minus(recorded);
    if (counts.transactions() > 0) {
      meter.took(System.nanoTime() - recordedNanos, counts);
      recorded = recorded.plus(counts);
      recordedNanos = System.nanoTime();
    }
  }

  void close() {
    driver.close();
  }
}
