package dev.rollcall.tools.harness;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.MemorySnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Answers a step's requests for a speculative transaction. On the embedded store, such a transaction lacks the latest
 * write. A request is normally declined, so the step reads current data, and this class notices whether the outdated
 * snapshot would have given it another value. Not thread-safe.
 *
 * <p>Up to the first such value, the step runs alike on both snapshots. If it reads that value with a conflict, the
 * outdated attempt cannot commit, and can do harm only if the step trusts it or keeps a value for the retry. Such reads
 * are the costly majority, so they can be limited to a {@linkplain #sample sample}. Snapshot reads always count.
 */
public final class Speculation {
  private final SimulatedCluster cluster;
  private final SharedStore shared;
  private boolean samples;
  private boolean isGranted;
  private boolean isDeclined;
  private Watch next = Watch.NOTHING;
  private boolean wouldDiffer;

  /** Which reads of a transaction are compared with the outdated snapshot. */
  private enum Watch {
    NOTHING, SNAPSHOT_READS, ALL_READS
  }

  Speculation(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.shared = cluster.shared();
  }

  /** From now on, reads with a conflict count only in a sample of the states. */
  public void sample() {
    samples = true;
  }

  /** @param isUnderFault whether the step has an injected failure. It is not repeated, so a sample is granted at once */
  Optional<Transaction> begin(int process, boolean isUnderFault, Duration timeout) {
    if (isDeclined) {
      return Optional.empty();
    } else if (isGranted || !shared.isEmbedded() || (isUnderFault && cluster.isInSample(process))) {
      return shared.beginSpeculative(timeout);
    } else if (!isUnderFault) {
      next = samples && !cluster.isInSample(process) ? Watch.SNAPSHOT_READS : Watch.ALL_READS;
    }
    return Optional.empty();
  }

  /** Watches the reads of a new transaction, if it takes the place of a speculative one. */
  Transaction watched(Transaction fresh) {
    Watch watch = next;
    next = Watch.NOTHING;
    return watch == Watch.NOTHING ? fresh : new Watched(fresh, watch, shared.stale());
  }

  private final class Watched extends ForwardingTransaction {
    private final Watch watch;
    private final MemorySnapshot outdated;

    Watched(Transaction fresh, Watch watch, MemorySnapshot outdated) {
      super(fresh);
      this.watch = watch;
      this.outdated = outdated;
    }

    private boolean isCompared(ReadView view) {
      return !wouldDiffer && (watch == Watch.ALL_READS || view != delegate);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      Bytes value = super.get(view, key);
      wouldDiffer |= isCompared(view) && !Objects.equals(value, outdated.get(key));
      return value;
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      List<Bytes> values = super.getAll(view, keys);
      wouldDiffer |= isCompared(view) && !values.equals(outdated.getAll(keys));
      return values;
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      List<KeyValue> entries = super.getRange(view, range, limit, reverse);
      wouldDiffer |= isCompared(view) && !entries.equals(outdated.getRange(range, limit, reverse));
      return entries;
    }
  }

  /** Forgets what earlier steps have read. */
  public void reset() {
    next = Watch.NOTHING;
    wouldDiffer = false;
  }

  /** Returns whether a speculative transaction would have read another value since the latest {@link #reset}. */
  public boolean wouldDiffer() {
    return wouldDiffer;
  }

  /** Runs a step whose requests are granted. */
  public <T> T granting(Supplier<T> step) {
    isGranted = true;
    try {
      return step.get();
    } finally {
      isGranted = false;
    }
  }

  /** Runs a step whose requests are all declined, even under an injected failure. */
  public <T> T declining(Supplier<T> step) {
    isDeclined = true;
    try {
      return step.get();
    } finally {
      isDeclined = false;
    }
  }
}
