package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.protocol.PrimaryFence;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Continuously samples which members claim to be primary, and checks their terms with {@link Claims}. */
public final class ClaimSampler implements AutoCloseable {
  private static final long INTERVAL_NANOS = 500_000;

  private final Supplier<? extends Collection<ClusterMember>> members;
  private final Consumer<String> onViolation;
  private final Claims claims = new Claims();
  private final Thread thread = new Thread(this::run, "claim-sampler");
  private volatile boolean stopped;

  /** Starts the sampling thread, which passes each violation to {@code onViolation}. */
  public ClaimSampler(Supplier<? extends Collection<ClusterMember>> members, Consumer<String> onViolation) {
    this.members = members;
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
    member.fence().map(PrimaryFence.class::cast).ifPresent(fence -> {
      String claimant = fence.node() + "#" + fence.incarnation();
      claims.add("primary", fence.term(), claimant, before, System.nanoTime()).forEach(onViolation);
    });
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
