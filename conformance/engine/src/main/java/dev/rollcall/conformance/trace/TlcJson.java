package dev.rollcall.conformance.trace;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tests whether a TLA+ value matches the JSON that TLC wrote. Stateless.
 *
 * <p>That JSON cannot be decoded, because it is ambiguous: an array is a set or a sequence, and a key is a string or
 * the TLA+ text of any other value. Encoding the value and comparing the texts does not work either, because TLC orders
 * elements by when that run first saw each string.
 */
public final class TlcJson {
  private static final Pattern PUNCTUATION = Pattern.compile(
      "\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<open><<|[{\\[(])|(?<close>>>|[}\\])])|(?<separator>, | @@ | :> | \\|-> )");

  private TlcJson() {}

  /**
   * Returns whether TLC may write a value as the given JSON.
   *
   * @param json the parsed JSON, with a sequence for each array and a record for each object
   */
  public static boolean matches(Value value, Value json) {
    if (json instanceof Value.Seq array) {
      return value instanceof Value.Set set ? inAnyOrder(set.elements(), array.elements(), TlcJson::matches)
          : isSequence(value) && inOrder(value.parts(), array.elements(), TlcJson::matches);
    } else if (json instanceof Value.Rec object) {
      return isFunction(value) && inAnyOrder(value.asFunction().entrySet(), object.fields().entrySet(),
          (entry, field) -> matches(entry.getValue(), field.getValue()) && isKey(entry.getKey(), field.getKey()));
    }
    return value.equals(json);
  }

  private static boolean isFunction(Value value) {
    return value instanceof Value.Compound && !(value instanceof Value.Set);
  }

  private static boolean isSequence(Value value) {
    return value instanceof Value.Seq || value.equals(Value.seqOf());
  }

  private static boolean isKey(Value value, String key) {
    return value instanceof Value.Str string ? key.equals(string.value()) : isPrinted(value, key);
  }

  private static boolean isPrinted(Value value, String text) {
    if (text.startsWith("{") && text.endsWith("}")) {
      return value instanceof Value.Set set && inAnyOrder(set.elements(), split(text, 1), TlcJson::isPrinted);
    } else if (text.startsWith("<<") && text.endsWith(">>")) {
      return isSequence(value) && inOrder(value.parts(), split(text, 2), TlcJson::isPrinted);
    } else if ((text.startsWith("[") && text.endsWith("]")) || (text.startsWith("(") && text.endsWith(")"))) {
      return isFunction(value) && areEntries(value.asFunction(), split(text, 1));
    } else if (value instanceof Value.Set set) {
      return isInterval(set.elements(), text);
    }
    return text.equals(value.toString()) || (value instanceof Value.Str string && text.equals(quoted(string.value())));
  }

  /** Returns whether a function matches its printed entries. The texts alternate between argument and result. */
  private static boolean areEntries(Map<Value, Value> function, List<String> texts) {
    return texts.size() == 2 * function.size() && inAnyOrder(function.entrySet(),
        IntStream.range(0, function.size()).mapToObj(i -> Map.entry(texts.get(2 * i), texts.get(2 * i + 1))).toList(),
        (entry, text) -> isPrinted(entry.getKey(), text.getKey()) && isPrinted(entry.getValue(), text.getValue()));
  }

  private static boolean isInterval(List<Value> sorted, String text) {
    int last = sorted.size() - 1;
    return last >= 0 && sorted.get(0) instanceof Value.Int low && sorted.get(last) instanceof Value.Int high
        && high.value().subtract(low.value()).equals(BigInteger.valueOf(last)) && text.equals(low + ".." + high);
  }

  private static String quoted(String string) {
    return '"' + string.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t").replace("\n", "\\n")
        .replace("\f", "\\f").replace("\r", "\\r") + '"';
  }

  /** Strips the outer brackets, and splits at the separators that are outside all strings and inner brackets. */
  private static List<String> split(String bracketed, int bracketLength) {
    String text = bracketed.substring(bracketLength, bracketed.length() - bracketLength);
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    Matcher token = PUNCTUATION.matcher(text);
    while (token.find()) {
      if (token.group("open") != null) {
        depth++;
      } else if (token.group("close") != null) {
        depth--;
      } else if (token.group("separator") != null && depth == 0) {
        parts.add(text.substring(start, token.start()));
        start = token.end();
      }
    }
    if (!text.isEmpty()) {
      parts.add(text.substring(start));
    }
    return parts;
  }

  private static <W> boolean inOrder(Collection<Value> values, List<W> written, BiPredicate<Value, W> matches) {
    List<Value> ordered = List.copyOf(values);
    return ordered.size() == written.size()
        && IntStream.range(0, ordered.size()).allMatch(i -> matches.test(ordered.get(i), written.get(i)));
  }

  /**
   * Matches the elements greedily. That suffices, because TLC rejects a set whose elements could have the same JSON,
   * such as a set and a sequence.
   */
  private static <V, W> boolean inAnyOrder(Collection<V> values, Collection<W> written, BiPredicate<V, W> matches) {
    if (values.size() != written.size()) {
      return false;
    }
    List<W> unpaired = new ArrayList<>(written);
    for (V value : values) {
      OptionalInt found = IntStream.range(0, unpaired.size()).filter(i -> matches.test(value, unpaired.get(i)))
          .findFirst();
      if (found.isEmpty()) {
        return false;
      }
      unpaired.remove(found.getAsInt());
    }
    return true;
  }
}
