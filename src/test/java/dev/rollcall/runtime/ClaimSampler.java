package dev.rollcall.runtime;

import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.ClusterMember;
import dev.rollcall.protocol.PrimaryFence;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Continuously samples which members claim to be primary, one member after the other. */
public final class ClaimSampler implements AutoCloseable {
  private static final long INTERVAL_NANOS = 500_000;

  private final Supplier<? extends Collection<ClusterMember>> members;
  private final ObjLongConsumer<String> onClaim;
  private final Thread thread = new Thread(this::run, "claim-sampler");
  private volatile boolean stopped;

  /** Starts the sampling thread, which passes each claimant and its term to {@code onClaim}. */
  public ClaimSampler(Supplier<? extends Collection<ClusterMember>> members, ObjLongConsumer<String> onClaim) {
    this.members = members;
    this.onClaim = onClaim;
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
    member.fence().map(PrimaryFence.class::cast)
        .ifPresent(fence -> onClaim.accept(fence.node() + "#" + fence.incarnation(), fence.term()));
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join(AwaitilityDefaults.TIMEOUT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
