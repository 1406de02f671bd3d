package dev.rollcall.tools.operate;

import dev.rollcall.tools.cli.CommandJson;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;

/** Writes JSON objects as single lines of ASCII, independently of the locale. */
public final class JsonLine {
  private static final ObjectWriter JSON = CommandJson.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

  private JsonLine() {}

  /**
   * Builds a JSON object as an ordered map.
   *
   * @param fields alternating names and values; an empty optional omits its field
   */
  public static Map<String, Object> object(Object... fields) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int i = 0; i < fields.length; i += 2) {
      String name = (String) fields[i];
      if (fields[i + 1] instanceof Optional<?> value) {
        value.ifPresent(present -> object.put(name, present));
      } else {
        object.put(name, fields[i + 1]);
      }
    }
    return object;
  }

  /** Returns the object as one line, without a line terminator. */
  public static String of(Map<String, Object> object) {
    try {
      return JSON.writeValueAsString(object);
    } catch (JacksonException e) {
      throw new IllegalStateException("cannot serialize a map of strings and numbers", e);
    }
  }
}
