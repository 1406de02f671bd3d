package dev.rollcall.tools.harness;

import dev.rollcall.conformance.replay.RuleViolation;
import dev.rollcall.protocol.schema.KeyKind;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.conflicts.CallSite;
import dev.rollcall.tools.conflicts.WriteTracker;
import dev.rollcall.tools.conflicts.WriteTracker.Write;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Checks that a step writes only the keys of its own protocol layer: membership, actors or elections. The journal is
 * exempt, because all layers share it. Not thread-safe.
 *
 * <p>The check looks at the store calls and not at their effect, so clearing an absent key counts as a write. A model
 * therefore does not need to contain another layer's data to show that its actions preserve that data.
 */
final class LayerRule {
  static final String NAME = "WritesStayInLayer";

  /** Disjoint ranges, by their first key. */
  private final NavigableMap<Bytes, OwnedRange> ranges = new TreeMap<>();
  /** The step in progress, or null. */
  private Step current;

  private record OwnedRange(KeyRange range, Layer layer) {}

  private static final class Step {
    private final String action;
    private final Layer layer;
    private RuleViolation violation;

    Step(String action, Layer layer) {
      this.action = action;
      this.layer = layer;
    }
  }

  LayerRule(Keys keys) {
    for (Layer layer : Layer.values()) {
      for (KeyKind kind : Kinds.all()) {
        if (kind.isIn(layer) && kind != Kinds.JOURNAL) {
          KeyRange range = keys.range(kind, layer);
          ranges.put(range.begin(), new OwnedRange(range, layer));
        }
      }
    }
  }

  /**
   * Runs a step, during which other steps may run. A violation is thrown after the step, so that the implementation
   * cannot catch it.
   *
   * @throws RuleViolation if the step wrote a key of another layer through a {@linkplain #checked checked} store
   */
  <T> T during(String action, Layer layer, Supplier<T> body) {
    Step outer = current;
    Step step = new Step(action, layer);
    current = step;
    try {
      T result = body.get();
      if (step.violation != null) {
        throw step.violation;
      }
      return result;
    } finally {
      current = outer;
    }
  }

  /** Wraps a store so that its writes are checked against the layer of the step in progress. */
  Store checked(Store store) {
    return new InterceptedStore(store, CheckedTransaction::new);
  }

  private void check(Write write) {
    if (current == null || current.violation != null) {
      return;
    }
    KeyRange written = write.range();
    Map.Entry<Bytes, OwnedRange> next = ranges.lowerEntry(written.end());
    while (next != null && next.getValue().range.end().compareTo(written.begin()) > 0) {
      OwnedRange owned = next.getValue();
      if (owned.layer != current.layer) {
        current.violation = new RuleViolation(NAME, current.action + " " + write
            + ", but it is an action of " + name(current.layer)
            + ", and the keys under " + Keys.describe(owned.range.begin()) + " belong to " + name(owned.layer)
            + ". The write is in " + new CallSite() + ". Move it to an action of that layer");
        return;
      }
      next = ranges.lowerEntry(next.getKey());
    }
  }

  private static String name(Layer layer) {
    return layer.name().toLowerCase(Locale.ROOT);
  }

  private final class CheckedTransaction extends WriteTracker {
    CheckedTransaction(Transaction delegate) {
      super(delegate);
    }

    @Override
    protected void onWrite(Write write) {
      check(write);
    }
  }
}
