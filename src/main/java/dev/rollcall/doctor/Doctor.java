package dev.rollcall.doctor;

import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Examines the data of a running cluster. It reads the entries in pages, each in one transaction with snapshot reads,
 * so it can read a cluster of any size and causes no conflicts. Each entry is read in the same transaction as
 * everything that it depends on. As thread-safe as its store.
 *
 * <p>Methods throw {@link dev.rollcall.store.StoreUnavailableException} if the store cannot be reached in time.
 */
public final class Doctor {
  /** How many entries one transaction reads. */
  private static final int PAGE = 500;

  private static final int ATTEMPTS = 5;

  private final Store store;
  private final Keys keys;
  private final int page;

  /**
   * @param cluster the name of the cluster
   * @throws IllegalArgumentException if this is not a valid cluster name
   */
  public Doctor(Store store, String cluster) {
    this(store, cluster, PAGE);
  }

  /** @param page how many entries one transaction reads, at least 1 */
  Doctor(Store store, String cluster, int page) {
    this.store = store;
    this.keys = new Keys(cluster);
    this.page = page;
  }

  /**
   * Examines all entries of the cluster; empty if there are none.
   *
   * @throws dev.rollcall.UnsupportedFormatException if this release does not know the format of the data, and so cannot
   *     examine it
   */
  public Optional<Examination> examine() {
    requireFormat();
    Set<Defect> defects = new LinkedHashSet<>();
    long entries = 0;
    Bytes next = keys.all().begin();
    for (KeyRange hosts : List.of(keys.elections().actors().hosts(), keys.actors().hosts())) {
      entries += examine(new KeyRange(next, hosts.begin()), page, defects);
      // Host counters get one transaction each, because checking one scans all actors or elections of that host.
      entries += examine(hosts, 1, defects);
      next = hosts.end();
    }
    entries += examine(new KeyRange(next, keys.all().end()), page, defects);
    return entries == 0 ? Optional.empty() : Optional.of(new Examination(entries, new ArrayList<>(defects)));
  }

  private void requireFormat() {
    try (Transaction transaction = store.begin()) {
      new Registry(transaction.snapshot(), keys).format();
    } catch (DamagedValueException e) {
      // The scan that follows reports a damaged format key as a defect.
    }
  }

  private long examine(KeyRange range, int limit, Set<Defect> defects) {
    long entries = 0;
    Bytes next = range.begin();
    while (true) {
      List<KeyValue> read = examinePage(new KeyRange(next, range.end()), limit, defects);
      entries += read.size();
      if (read.size() < limit) {
        return entries;
      }
      next = read.get(limit - 1).key().successor();
    }
  }

  private List<KeyValue> examinePage(KeyRange range, int limit, Set<Defect> defects) {
    try (Transaction transaction = store.begin()) {
      ReadView snapshot = transaction.snapshot();
      List<KeyValue> read = snapshot.getRange(range, limit, false);
      List<Bytes> related = new ArrayList<>();
      read.forEach(entry -> related.addAll(EntryCheck.related(keys, entry)));
      EntryCheck check = new EntryCheck(new Prefetched(snapshot, read, related), keys);
      read.forEach(entry -> defects.addAll(check.defects(entry)));
      return read;
    }
  }

  /**
   * Removes the entry of a defect, if the entry still has the examined value and is still defective in the same way.
   * The transaction that removes the entry checks this again.
   *
   * @throws IllegalArgumentException if the defect is not removable
   */
  public Removal remove(Defect defect) {
    if (!defect.removable()) {
      throw new IllegalArgumentException("key '" + defect.path() + "' may be needed, so it is not removed");
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try (Transaction transaction = store.begin()) {
        Bytes value = transaction.get(defect.key());
        if (value == null) {
          // The key may also be gone because an earlier attempt with an unknown outcome removed it.
          return attempt > 0 ? Removal.REMOVED : Removal.CHANGED;
        }
        if (!isStillRemovable(defect, new EntryCheck(transaction, keys).defects(new KeyValue(defect.key(), value)))) {
          return Removal.CHANGED;
        }
        transaction.clear(defect.key());
        if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
          return Removal.REMOVED;
        }
      }
    }
    return Removal.CONFLICT;
  }
  private static boolean isStillRemovable(Defect examined, List<Defect> now) {
    return now.stream().anyMatch(defect -> defect.removable() && defect.key().equals(examined.key())
        && defect.value().equals(examined.value()));
  }

  /** A read view that caches a batch of keys. Not thread-safe; valid for as long as the underlying view. */
  private static final class Prefetched implements ReadView {
    private final ReadView reads;
    private final Map<Bytes, @Nullable Bytes> known = new HashMap<>();

    /** Caches the entries in {@code read}, and fetches the remaining {@code wanted} keys in one batch. */
    Prefetched(ReadView reads, List<KeyValue> read, Collection<Bytes> wanted) {
      this.reads = reads;
      read.forEach(entry -> known.put(entry.key(), entry.value()));
      List<Bytes> missing = wanted.stream().distinct().filter(key -> !known.containsKey(key)).toList();
      List<@Nullable Bytes> values = reads.getAll(missing);
      for (int i = 0; i < missing.size(); i++) {
        known.put(missing.get(i), values.get(i));
      }
    }

    @Override
    public @Nullable Bytes get(Bytes key) {
      return known.containsKey(key) ? known.get(key) : reads.get(key);
    }

    @Override
    public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
      return reads.getRange(range, limit, reverse);
    }
  }
}
