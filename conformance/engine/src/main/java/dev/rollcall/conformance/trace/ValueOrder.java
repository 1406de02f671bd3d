package dev.rollcall.conformance.trace;

import java.util.List;
import java.util.Map;

/**
 * Defines a total order over values, and hash codes consistent with that order. As in TLA+, sequences and records count
 * as functions. Functions are compared by their sorted entries.
 */
final class ValueOrder {
  private ValueOrder() {}

  @SuppressWarnings("IfChainToSwitch") // Each branch tests both values.
  static int compare(Value a, Value b) {
    if (a == b) {
      return 0;
    }
    int byKind = Integer.compare(kind(a), kind(b));
    if (byKind != 0) {
      return byKind;
    }
    if (a instanceof Value.Int x && b instanceof Value.Int y) {
      return x.value().compareTo(y.value());
    } else if (a instanceof Value.Bool x && b instanceof Value.Bool y) {
      return Boolean.compare(x.value(), y.value());
    } else if (a instanceof Value.Str x && b instanceof Value.Str y) {
      return x.value().compareTo(y.value());
    } else if (a instanceof Value.Unserializable x && b instanceof Value.Unserializable y) {
      return x.text().compareTo(y.text());
    } else if (a instanceof Value.Set x && b instanceof Value.Set y) {
      return compareLists(x.elements(), y.elements());
    } else if (a instanceof Value.Seq x && b instanceof Value.Seq y) {
      return compareLists(x.elements(), y.elements());
    } else if (a instanceof Value.Fun x && b instanceof Value.Fun y) {
      return compareMaps(x.entries(), y.entries());
    } else if (a instanceof Value.Rec x && b instanceof Value.Rec y) {
      return compareMaps(x.fields(), y.fields());
    } else {
      return compareMaps(a.asFunction(), b.asFunction());
    }
  }

  private static int kind(Value value) {
    return switch (value) {
      case Value.Bool _ -> 0;
      case Value.Int _ -> 1;
      case Value.Str _ -> 2;
      case Value.Set _ -> 3;
      case Value.Unserializable _ -> 5;
      default -> 4;
    };
  }

  private static int compareLists(List<Value> a, List<Value> b) {
    int common = Math.min(a.size(), b.size());
    for (int i = 0; i < common; i++) {
      int order = compare(a.get(i), b.get(i));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(a.size(), b.size());
  }

  private static <K extends Comparable<? super K>> int compareMaps(Map<K, Value> a, Map<K, Value> b) {
    var left = a.entrySet().iterator();
    var right = b.entrySet().iterator();
    while (left.hasNext() && right.hasNext()) {
      Map.Entry<K, Value> x = left.next();
      Map.Entry<K, Value> y = right.next();
      int order = x.getKey().compareTo(y.getKey());
      order = order != 0 ? order : compare(x.getValue(), y.getValue());
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(a.size(), b.size());
  }

  static int hashOfSequence(List<Value> elements) {
    int hash = 7;
    for (int i = 0; i < elements.size(); i++) {
      hash = step(hash, Value.of(i + 1).hashCode(), elements.get(i).hashCode());
    }
    return hash;
  }

  static int hashOfEntries(Map<Value, Value> sorted) {
    int hash = 7;
    for (Map.Entry<Value, Value> entry : sorted.entrySet()) {
      hash = step(hash, entry.getKey().hashCode(), entry.getValue().hashCode());
    }
    return hash;
  }

  static int hashOfFields(Map<String, Value> sorted) {
    int hash = 7;
    for (Map.Entry<String, Value> entry : sorted.entrySet()) {
      hash = step(hash, Value.of(entry.getKey()).hashCode(), entry.getValue().hashCode());
    }
    return hash;
  }

  /** Mixes an entry into a hash. The usual factor 31 collides too often on small functions of small integers. */
  private static int step(int hash, int key, int value) {
    return Integer.rotateLeft((hash + key) * 0x9E3779B1, 15) * 0x85EBCA77 + value * 0xC2B2AE3D;
  }
}
