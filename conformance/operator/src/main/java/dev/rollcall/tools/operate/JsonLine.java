package dev.rollcall.tools.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Writes JSON objects as single lines of ASCII, independently of the locale. */
public final class JsonLine {
  private static final JsonMapper JSON = JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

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
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize a map of strings and numbers", e);
    }
  }
}
