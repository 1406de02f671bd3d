package dev.rollcall.conformance.trace;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;

/** One JSON object on one line, whose fields are values in the Informal Trace Format. */
public final class ItfLine {
  /** The caller bounds the length of a line, and with it that of any text. */
  private static final ItfLimits LIMITS = new ItfLimits(
      ItfLimits.DEFAULT.depth(), Integer.MAX_VALUE, ItfLimits.DEFAULT.integerDigits(), Integer.MAX_VALUE,
      Long.MAX_VALUE);

  private ItfLine() {}

  /**
   * Returns the fields of the object, in their order.
   *
   * @throws TraceFormatException if the line is anything else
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
          throw in.fail("something follows the object", "Write one object a line");
        }
        return fields;
      });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the object without a line break.
   *
   * @param fields each a text, a {@link Value}, or a map of such fields
   */
  public static String write(Map<String, ?> fields) {
    return ItfWriter.line(fields);
  }
}
