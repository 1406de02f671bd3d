package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The keys that one node cannot read, as when their storage server is down. Writes still work. Not thread-safe. */
public final class UnreadableKeys {
  /** The range of each kind of key in a {@link Fleet}, by its name in docs/formats.md, such as "elections/waiters". */
  public static final SortedMap<String, KeyRange> KINDS = allKinds();
  /** The kinds that a member reads to renew its lease and to monitor others. */
  public static final Set<String> NEEDED_BY_EVERY_ROLE = Set.of("nodes", "heartbeats", "suspicions", "primary");
  /**
   * The kinds that a failed member reads before it rejoins. It learns whether it was evicted and whether the store has
   * lost commits, and counts its failure.
   */
  public static final Set<String> NEEDED_TO_REJOIN = Set.of("evictions", "failures", "incarnation");

  /** For each range, {@link InjectedFault#FAIL_READS} or {@link InjectedFault#HANG_READS}. */
  private final Map<KeyRange, InjectedFault> faults = new HashMap<>();

  UnreadableKeys() {}

  private static SortedMap<String, KeyRange> allKinds() {
    Keys keys = new Keys(Fleet.CLUSTER);
    SortedMap<String, KeyRange> kinds = new TreeMap<>();
    for (Layer layer : Layer.values()) {
      for (KeyKind kind : Kinds.all()) {
        if (kind.isIn(layer)) {
          kinds.put((layer == Layer.ELECTIONS ? "elections/" : "") + kind.name(), keys.range(kind, layer));
        }
      }
    }
    return Collections.unmodifiableSortedMap(kinds);
  }

  /** Returns how much longer other work may take while reads hang, as stated in docs/guarantees.md. */
  public static Duration maxDelay(MembershipConfig config) {
    return config.leaseDuration().multipliedBy(2);
  }

  void add(KeyRange range, boolean hangs) {
    faults.put(range, hangs ? InjectedFault.HANG_READS : InjectedFault.FAIL_READS);
  }

  void clear() {
    faults.clear();
  }

  int kinds() {
    return faults.size();
  }

  /** Returns a store in which each read of these keys fails at once. */
  Store failingIn(Store store) {
    return faults.isEmpty() ? store : new ForwardingStore(store) {
      @Override
      protected Transaction wrap(Transaction transaction) {
        return new ObservedReads(transaction, range -> {
          if (overlaps(range)) {
            throw StoreUnavailableException.withoutStackTrace("the keys are unreadable");
          }
        });
      }
    };
  }

  boolean stopsEveryRole() {
    return includesAny(NEEDED_BY_EVERY_ROLE);
  }

  boolean stopsRejoin() {
    return includesAny(NEEDED_TO_REJOIN);
  }

  /** Returns a kind of key on which a read of the range fails. */
  Optional<String> kindIn(KeyRange read) {
    return !overlaps(read) ? Optional.empty() : KINDS.keySet().stream()
        .filter(kind -> overlap(read, KINDS.get(kind)) && overlaps(KINDS.get(kind))).findFirst();
  }

  private static boolean overlap(KeyRange one, KeyRange other) {
    return one.contains(other.begin()) || other.contains(one.begin());
  }

  private boolean includesAny(Set<String> kinds) {
    return !faults.isEmpty() && kinds.stream().map(KINDS::get).anyMatch(this::overlaps);
  }

  private boolean overlaps(KeyRange range) {
    return faultOf(reads -> reads.range(range)).isPresent();
  }

  /** Returns the fault that these reads meet. If one of them fails at once, they do not hang. */
  Optional<InjectedFault> faultOf(Consumer<ReadSet> reads) {
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    List<InjectedFault> met = new ArrayList<>();
    reads.accept(new ReadSet() {
      @Override
      public void key(Bytes key) {
        range(KeyRange.single(key), 1);
      }

      @Override
      public void range(KeyRange range, int limit) {
        faults.forEach((down, fault) -> {
          if (overlap(range, down)) {
            met.add(fault);
          }
        });
      }
    });
    return met.contains(InjectedFault.FAIL_READS) ? Optional.of(InjectedFault.FAIL_READS) : met.stream().findFirst();
  }
}
