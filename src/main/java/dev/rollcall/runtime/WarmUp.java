package dev.rollcall.runtime;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.helpers.NOPLogger;

/**
 * Warms up the JIT compiler once per process: two in-memory members alternate as primary and election leader in virtual
 * time. Otherwise a member's first failover would run interpreted code while others wait, and heartbeats would cost
 * several times as much for the first minutes.
 */
final class WarmUp {
  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  /** The number of leadership terms to simulate: enough for the JIT compiler to compile the heartbeat code. */
  private static final int TERMS = 40;

  /** The sleep between simulated leadership terms, so that warm-up does not use up a small container's CPU quota. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  private static final Duration STEP = MemberSettings.of(CONFIG).electionSlot();

  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  private final Keys keys = new Keys("warm-up");
  private long nanos;

  private WarmUp() {}

  /** Starts the warm-up on a background thread, unless it has already been started. */
  static void begin() {
    if (BEGUN.compareAndSet(false, true)) {
      Thread thread = new Thread(() -> new WarmUp().run(), "rollcall-warm-up");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void run() {
    List<MemberDriver> members = List.of(member("a"), member("b"));
    members.forEach(member -> {
      member.join();
      member.election("warm-up").campaign();
      pass(members);
    });
    for (int term = 0; term < TERMS; term++) {
      MemberDriver primary = members.get(term % 2);
      primary.leave();
      pass(members);
      primary.join();
      pass(members);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void pass(List<MemberDriver> members) {
    for (long end = nanos + CONFIG.leaseDuration().toNanos(); nanos < end; nanos += STEP.toNanos()) {
      members.forEach(MemberDriver::run);
    }
  }

  private MemberDriver member(String name) {
    NodeContext context = new NodeContext(NodeId.of(name), "", keys, store, () -> nanos,
        () -> Instant.EPOCH.plusNanos(nanos), peer -> true, CONFIG, UUID::randomUUID, Journal.OFF);
    MemberEnvironment environment = new MemberEnvironment(ApplicationCode.defaults(), MemberExecutors.inline(),
        MemberOptions.defaults().withBalances(false).withTriesAgain(tries -> false));
    return new MemberDriver(context, Protocol.standard(), ActorActions.STANDARD, MemberSettings.of(CONFIG), environment,
        NOPLogger.NOP_LOGGER);
  }
}
