package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.PrimaryFence;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Continuously samples the fences of members (primary role, actors, elections) and checks them with {@link Claims}. */
final class ClaimSampler implements AutoCloseable {
  private static final long INTERVAL_NANOS = 500_000;

  private final Supplier<? extends Collection<ClusterMember>> members;
  private final List<ActorId> actors;
  private final List<String> elections;
  private final Consumer<String> onViolation;
  private final Claims claims = new Claims();
  private final AtomicLong samples = new AtomicLong();
  private final AtomicLong seen = new AtomicLong();
  private final Thread thread = new Thread(this::run, "claim-sampler");
  private volatile boolean stopped;

  /** Starts the sampling thread, which passes each violation to {@code onViolation}. */
  ClaimSampler(Supplier<? extends Collection<ClusterMember>> members, List<ActorId> actors, List<String> elections,
      Consumer<String> onViolation) {
    this.members = members;
    this.actors = actors;
    this.elections = elections;
    this.onViolation = onViolation;
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    while (!stopped) {
      members.get().forEach(this::sample);
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  private void sample(ClusterMember member) {
    long before = System.nanoTime();
    member.fence().map(PrimaryFence.class::cast)
        .ifPresent(fence -> claimed("primary", fence.term(), fence.node() + "#" + fence.incarnation(), before));
    samples.incrementAndGet();
    if (!actors.isEmpty() && member.actors().count() > 0) {
      actors.forEach(actor -> sample(() -> member.actors().fence(actor)));
    }
    elections.forEach(name -> sample(member.election(name)::fence));
  }

  private void sample(Supplier<Optional<Fence>> claim) {
    long before = System.nanoTime();
    claim.get().map(ActorFence.class::cast).ifPresent(fence -> claimed(
        fence.actor().value(), fence.epoch(), fence.host().node() + "#" + fence.host().incarnation(), before));
    samples.incrementAndGet();
  }

  private void claimed(String subject, long number, String claimant, long before) {
    seen.incrementAndGet();
    claims.add(subject, number, claimant, before, System.nanoTime()).forEach(onViolation);
  }

  long samples() {
    return samples.get();
  }

  /** Returns the number of samples in which the member held a fence. */
  long claims() {
    return seen.get();
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(Await.TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
