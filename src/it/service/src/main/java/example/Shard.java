package example;

import dev.rollcall.ActorId;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker of one shard, which counts its rounds in the store. The member opens it when the shard starts here, and
 * closes it when the shard moves or the lease expires. It writes behind the shard's fence, so a process that wakes from
 * a pause does no harm.
 */
final class Shard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Shard.class);

  private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor();

  Shard(Store store, String cluster, ActorId shard, Fence fence) {
    Bytes count = counts(cluster).concat(Bytes.utf8(shard.toString()));
    rounds.scheduleWithFixedDelay(() -> {
      try {
        store.run(transaction -> {
          fence.check(transaction);
          transaction.add(count, 1);
        });
      } catch (RuntimeException e) { // The shard has moved, or the store is unavailable. A throw would end all rounds.
        LOG.warn("{} did not work in this round: {}", shard, e.toString());
      }
    }, 1, 1, TimeUnit.SECONDS);
  }

  /** Returns the prefix of the keys of all counts. */
  static Bytes counts(String cluster) {
    return Bytes.utf8(cluster + "/counts/");
  }

  /** Waits for the round that has begun, because the shard may start elsewhere once this returns. */
  @Override
  public void close() {
    rounds.shutdown();
    try {
      rounds.awaitTermination(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
