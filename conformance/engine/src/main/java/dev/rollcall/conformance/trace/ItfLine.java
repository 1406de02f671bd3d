package dev.rollcall.conformance.trace;

import java.io.StringReader;
import java.util.Map;
import tools.jackson.core.JsonToken;

/** Reads and writes a single-line JSON object whose fields are values in the Informal Trace Format. */
public final class ItfLine {
  /** Text length is unlimited here, because the caller bounds the length of the line. */
  private static final ItfLimits LIMITS = new ItfLimits(
      ItfLimits.DEFAULT.depth(), Integer.MAX_VALUE, ItfLimits.DEFAULT.integerDigits(), Integer.MAX_VALUE,
      Long.MAX_VALUE);

  private ItfLine() {}

  /**
   * Parses a line, and returns the object's fields in order.
   *
   * @throws TraceFormatException if the line is not exactly one JSON object
   */
  public static Map<String, Value> read(String line) {
    try (ItfInput in = new ItfInput("line", new StringReader(line), LIMITS)) {
      return in.read(() -> {
        if (in.next() == null) {
          throw in.fail("the line is empty", "Write one JSON object");
        }
        in.expect(JsonToken.START_OBJECT, "a JSON object");
        in.next();
        Map<String, Value> fields = in.fields();
        if (in.next() != null) {
          throw in.fail("something follows the object", "Write one object per line");
        }
        return fields;
      });
    }
  }

  /**
   * Formats the fields as a JSON object, without a line break.
   *
   * @param fields each a string, a {@link Value}, or a map of such fields
   */
  public static String write(Map<String, ?> fields) {
    return ItfWriter.line(fields);
  }
}
