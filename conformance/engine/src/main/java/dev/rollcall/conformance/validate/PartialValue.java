package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.trace.Value;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Compares and merges logged values, in which a function or record may have only some of its entries. */
final class PartialValue {
  private static final Pattern NUMERAL = Pattern.compile("0|-?[1-9]\\d*");

  private PartialValue() {}

  /** Returns whether {@code part} matches {@code whole}. Its functions may omit entries, at any nesting depth. */
  static boolean isPart(Value part, Value whole) {
    if (part.equals(whole)) {
      return true;
    }
    Map<Value, Value> all = whole.asFunction();
    Map<Value, Value> shown = part.asFunction();
    // A log may omit entries of a function, but must contain a sequence in full.
    return !(part instanceof Value.Seq) && !shown.isEmpty() && shown.entrySet().stream().allMatch(
        entry -> all.containsKey(entry.getKey()) && isPart(entry.getValue(), all.get(entry.getKey())));
  }

  /** Converts the JSON object keys in {@code part} to integers wherever {@code whole} has only integer keys. */
  static Value withIntegerKeys(Value part, Value whole) {
    if (part.equals(whole) || !hasNumerals(part)) {
      return part;
    } else if (part instanceof Value.Set && whole instanceof Value.Set set) {
      return Value.setOf(part.parts().stream().map(each -> set.contains(each) ? each
          : set.parts().stream().map(other -> withIntegerKeys(each, other)).filter(read -> !read.equals(each))
              .max(Comparator.comparing(set::contains)).orElse(each))
          .toList());
    }
    SortedMap<Value, Value> all = whole.asFunction();
    boolean integers = areNumerals(part) && all.keySet().stream().allMatch(Value.Int.class::isInstance);
    SortedMap<Value, Value> read = new TreeMap<>();
    part.asFunction().forEach((key, value) -> {
      Value at = integers ? Value.of(new BigInteger(key.toString())) : key;
      read.put(at, withIntegerKeys(value, all.getOrDefault(at, value)));
    });
    return all.isEmpty() || read.isEmpty() ? part : integers ? Value.funOf(read) : like(part, read);
  }

  private static boolean hasNumerals(Value value) {
    return areNumerals(value) || value.parts().stream().anyMatch(PartialValue::hasNumerals);
  }

  /** Returns whether all keys of a record are canonical integers. Keys like "1" and "01" would collide as numbers. */
  private static boolean areNumerals(Value of) {
    return of instanceof Value.Rec rec && rec.fields().keySet().stream().allMatch(NUMERAL.asMatchPredicate());
  }

  /** Returns {@code whole} overwritten with the entries of {@code part}. Keys may be added, but are not removed. */
  static Value merged(Value part, Value whole) {
    SortedMap<Value, Value> all = new TreeMap<>(whole.asFunction());
    SortedMap<Value, Value> shown = part.asFunction();
    // If the key types differ, as between a record and a tuple, the logged value replaces the old one without merging.
    if (part instanceof Value.Seq || shown.isEmpty() || all.isEmpty()
        || !all.firstKey().getClass().isInstance(shown.firstKey())) {
      return part;
    }
    shown.forEach((key, value) -> all.merge(key, value, (old, known) -> isPart(known, old) ? old : merged(known, old)));
    return like(whole, all);
  }

  /** Builds a function from the entries. Keeps the other value's kind (record or sequence) if the keys allow it. */
  private static Value like(Value other, SortedMap<Value, Value> all) {
    if (other instanceof Value.Rec) {
      Map<String, Value> fields = new HashMap<>();
      all.forEach((key, value) -> fields.put(key.toString(), value));
      return Value.recOf(fields);
    }
    Value sequence = Value.seqOf(all.values().toArray(Value[]::new));
    return other instanceof Value.Seq && sequence.equals(Value.funOf(all)) ? sequence : Value.funOf(all);
  }
}
