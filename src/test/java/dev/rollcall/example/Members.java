package dev.rollcall.example;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Fence;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** Starts members with short leases, so that failovers in tests are fast. They close without leaving. */
final class Members {
  private static final MembershipConfig CONFIG = MembershipConfig.builder()
      .leaseDuration(Duration.ofSeconds(1)).failureTimeout(Duration.ofSeconds(2)).build();

  private Members() {}

  static ClusterMember join(Store store, String id) throws Exception {
    return join(store, id, (actor, fence) -> () -> {});
  }

  static ClusterMember join(Store store, String id, ActorFactory workers) throws Exception {
    ClusterMember member = ClusterMember.builder("example", NodeId.of(id), store).config(CONFIG).actorFactory(workers)
        .leaveOnClose(Duration.ZERO).start();
    member.join().get(60, TimeUnit.SECONDS);
    return member;
  }

  /** An actor factory for one actor, which keeps the fence of its open worker. */
  static final class Host implements ActorFactory {
    private volatile Optional<Fence> fence = Optional.empty();

    @Override
    public AutoCloseable open(ActorId actor, Fence received) {
      fence = Optional.of(received);
      return () -> fence = Optional.empty();
    }

    Optional<Fence> fence() {
      return fence;
    }
  }

  /** Closes the member without leaving, which the other members treat as a crash. */
  static void crash(ClusterMember member) {
    member.close();
  }

  /** Polls until the fence is present, and returns it. */
  static Fence await(Supplier<Optional<Fence>> fence) {
    return Awaitility.await("there is a fence").until(fence::get, Optional::isPresent).orElseThrow();
  }
}
