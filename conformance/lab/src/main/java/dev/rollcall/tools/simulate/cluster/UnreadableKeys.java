package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The keys that one node cannot read, as when their storage server is down. Writes still work. Not thread-safe. */
public final class UnreadableKeys {
  /** The range of each kind of key in a {@link Fleet}, by its name in docs/formats.md, such as "elections/waiters". */
  public static final SortedMap<String, KeyRange> KINDS = kinds();

  /** For each range, {@link InjectedFault#FAIL_READS} or {@link InjectedFault#HANG_READS}. */
  private final Map<KeyRange, InjectedFault> faults = new HashMap<>();

  UnreadableKeys() {}

  private static SortedMap<String, KeyRange> kinds() {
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

  void add(KeyRange range, boolean hangs) {
    faults.put(range, hangs ? InjectedFault.HANG_READS : InjectedFault.FAIL_READS);
  }

  void clear() {
    faults.clear();
  }

  boolean isEmpty() {
    return faults.isEmpty();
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
          if (range.contains(down.begin()) || down.contains(range.begin())) {
            met.add(fault);
          }
        });
      }
    });
    return met.contains(InjectedFault.FAIL_READS) ? Optional.of(InjectedFault.FAIL_READS) : met.stream().findFirst();
  }
}
