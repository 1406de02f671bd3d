package example;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.Fence;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker of one shard. It counts rounds of work in memory, and saves the count as a checkpoint from which the next
 * host resumes. Checkpoints are fenced, so a former host cannot overwrite them after a pause.
 */
final class Shard implements ActorWorker {
  static final List<ActorId> ALL = IntStream.range(0, 8).mapToObj(number -> ActorId.of("shard-" + number)).toList();

  private static final Logger LOG = LoggerFactory.getLogger(Shard.class);
  private static final int ROUNDS_PER_CHECKPOINT = 10;

  private final Store store;
  private final Fence fence;
  private final Bytes key;
  private final AtomicLong rounds;
  private final CompletableFuture<Void> loop;
  private volatile boolean closed;

  Shard(Store store, String cluster, ActorId shard, Fence fence) {
    this.store = store;
    this.fence = fence;
    this.key = counts(cluster).concat(Bytes.utf8(shard.value()));
    Bytes saved = store.call(transaction -> transaction.get(key));
    this.rounds = new AtomicLong(saved == null ? 0 : saved.littleEndianLong());
    this.loop = CompletableFuture.runAsync(this::work, task -> new Thread(task, shard.value()).start());
  }

  /** Returns the key prefix of all checkpoints. */
  static Bytes counts(String cluster) {
    return Bytes.utf8(cluster + "/counts/");
  }

  long rounds() {
    return rounds.get();
  }

  private void work() {
    while (!closed) {
      if (rounds.incrementAndGet() % ROUNDS_PER_CHECKPOINT == 0) {
        checkpoint();
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100)); // Stands in for the real work.
    }
  }

  private void checkpoint() {
    try {
      store.run(transaction -> {
        fence.check(transaction);
        transaction.set(key, Bytes.littleEndian(rounds.get()));
      });
    } catch (StoreUnavailableException | OutcomeUnknownException e) { // An outage is no reason to restart the shard.
      LOG.warn("checkpoint {} may be missing: {}", key.toUtf8(), e.toString());
    }
  }

  /** Reports an exception of the loop to the member, which then closes this worker and restarts the shard. */
  @Override
  public CompletionStage<?> completion() {
    return loop;
  }

  /**
   * In a graceful handover, waits for the work loop to end and writes a final checkpoint. Otherwise skips both, because
   * the store may be unavailable or the worker's state may be invalid.
   */
  @Override
  public void close(CloseReason reason) {
    closed = true;
    if (reason == CloseReason.HANDOVER) {
      loop.join();
      checkpoint();
    }
  }
}
