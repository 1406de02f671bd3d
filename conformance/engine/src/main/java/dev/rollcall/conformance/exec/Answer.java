package dev.rollcall.conformance.exec;

import dev.rollcall.conformance.trace.ItfLine;
import dev.rollcall.conformance.trace.TraceFormatException;
import dev.rollcall.conformance.trace.Value;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One line from the child. Immutable.
 *
 * @param state the spec's variables as the child shows them now
 * @param snapshot all that can change in the child
 * @param refused why the child declined the step
 * @param environment the actions that nothing can refuse
 * @param snapshots whether the child understands {@code snapshot} and {@code restore}
 */
record Answer(
    Optional<Map<String, Value>> state, Optional<Value> snapshot, Optional<String> refused, Set<String> environment,
    boolean snapshots) {

  private static final List<String> FIELDS = List.of("state", "snapshot", "refused", "environment", "snapshots");
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The line is no answer; the message says why. */
  static final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedException(String problem) {
      super(problem);
    }
  }

  /** Reads a line without its line feed. A carriage return is white space to JSON. */
  static Answer parse(byte[] line) throws MalformedException {
    Map<String, Value> fields = fields(line);
    for (String name : fields.keySet()) {
      // A misspelt "refused" must not read as a step that was taken.
      if (!FIELDS.contains(name)) {
        throw new MalformedException("the field \"" + name + "\" is none of " + String.join(", ", FIELDS));
      }
    }
    return new Answer(field(fields, "state", Value.Rec.class, "an object of variables").map(Value.Rec::fields),
        Optional.ofNullable(fields.get("snapshot")),
        field(fields, "refused", Value.Str.class, "a string").map(Value.Str::value), environment(fields),
        field(fields, "snapshots", Value.Bool.class, "true or false").map(Value.Bool::value).orElse(false));
  }

  private static Map<String, Value> fields(byte[] line) throws MalformedException {
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
      return ItfLine.read(text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text);
    } catch (CharacterCodingException e) {
      throw new MalformedException("not UTF-8 text");
    } catch (TraceFormatException e) {
      throw new MalformedException(
          e.problem().startsWith("truncated") ? "the line ends before the object does" : e.problem());
    }
  }

  private static Set<String> environment(Map<String, Value> fields) throws MalformedException {
    String expected = "an array of action names";
    List<Value> names = field(fields, "environment", Value.Seq.class, expected).map(Value.Seq::elements).orElse(List.of());
    if (!names.stream().allMatch(Value.Str.class::isInstance)) {
      throw new MalformedException("\"environment\" must be " + expected);
    }
    return names.stream().map(name -> ((Value.Str) name).value()).collect(Collectors.toUnmodifiableSet());
  }

  private static <T> Optional<T> field(Map<String, Value> fields, String name, Class<T> type, String expected)
      throws MalformedException {
    Value value = fields.get(name);
    if (value != null && !type.isInstance(value)) {
      throw new MalformedException('"' + name + "\" must be " + expected);
    }
    return Optional.ofNullable(type.cast(value));
  }
}
