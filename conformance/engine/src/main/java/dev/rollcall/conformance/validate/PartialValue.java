package dev.rollcall.conformance.validate;

import dev.rollcall.conformance.trace.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Values as logs show them: of a function, maybe only the part that is known. */
final class PartialValue {
  private PartialValue() {}

  /**
   * Returns whether the values are equal, or functions that are equal where the first is defined, and so on for their
   * results.
   */
  static boolean isPart(Value part, Value whole) {
    if (part.equals(whole)) {
      return true;
    }
    Map<Value, Value> all = whole.asFunction();
    Map<Value, Value> shown = part.asFunction();
    // A sequence is always shown whole.
    return !(part instanceof Value.Seq) && !shown.isEmpty() && shown.entrySet().stream().allMatch(
        entry -> all.containsKey(entry.getKey()) && isPart(entry.getValue(), all.get(entry.getKey())));
  }

  /** Returns advice if the part has an integer key as a string, where the whole has integer keys. */
  static Optional<String> quotedKey(String path, Value part, Value whole) {
    SortedMap<Value, Value> all = whole.asFunction();
    SortedMap<Value, Value> shown = part.asFunction();
    return shown.keySet().stream().filter(key -> !all.isEmpty() && all.firstKey() instanceof Value.Int
        && key instanceof Value.Str name && name.value().matches("-?\\d+")).findFirst()
        .map(key -> path + " has integer keys, but the log has the string " + key.literal()
            + ". The keys of a JSON object are strings: write {\"#map\": [[" + key + ", ...]]} instead.")
        .or(() -> shown.keySet().stream().filter(all::containsKey)
            .flatMap(at -> quotedKey(path + "[" + at.literal() + "]", shown.get(at), all.get(at)).stream()).findAny());
  }

  /** Returns the whole, with the known part put in its place. The part may add arguments, but removes none. */
  static Value merged(Value part, Value whole) {
    SortedMap<Value, Value> all = new TreeMap<>(whole.asFunction());
    SortedMap<Value, Value> shown = part.asFunction();
    // Arguments of another type belong to another function, as when a record follows a tuple.
    if (part instanceof Value.Seq || shown.isEmpty() || all.isEmpty()
        || !all.firstKey().getClass().isInstance(shown.firstKey())) {
      return part;
    }
    shown.forEach((key, value) -> all.merge(key, value, (old, known) -> isPart(known, old) ? old : merged(known, old)));
    if (whole instanceof Value.Rec) {
      Map<String, Value> fields = new HashMap<>();
      all.forEach((key, value) -> fields.put(key.toString(), value));
      return Value.recOf(fields);
    }
    return Value.funOf(all);
  }
}
