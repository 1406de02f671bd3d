package dev.rollcall.conformance.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ItfHugeInputTest {
  private static final String STATE = "{\"#meta\":{\"a\":1},\"vars\":[\"v\"],\"states\":[{\"v\":";

  /** A reader that yields a head, then a body repeated a given number of times or forever, then a tail. */
  private static final class Repeated extends Reader {
    private final String head;
    private final String body;
    private final String tail;
    private final long bodyEnd;
    private long position;

    Repeated(String head, String body, long times, String tail) {
      this.head = head;
      this.body = body;
      this.tail = tail;
      this.bodyEnd = times == Long.MAX_VALUE ? times : head.length() + times * body.length();
    }

    static Repeated endless(String head, String body) {
      return new Repeated(head, body, Long.MAX_VALUE, "");
    }

    @Override
    public int read(char[] buffer, int offset, int length) {
      for (int i = 0; i < length; i++) {
        int next = next();
        if (next < 0) {
          return i == 0 ? -1 : i;
        }
        buffer[offset + i] = (char) next;
        position++;
      }
      return length;
    }

    private int next() {
      if (position < head.length()) {
        return head.charAt((int) position);
      } else if (position < bodyEnd) {
        return body.charAt((int) ((position - head.length()) % body.length()));
      }
      int inTail = (int) (position - bodyEnd);
      return inTail < tail.length() ? tail.charAt(inTail) : -1;
    }

    @Override
    public void close() {}
  }

  /** Reads the whole trace and returns its number of states. */
  private static long readAll(Reader input) throws IOException {
    try (ItfReader reader = ItfReader.open("huge.itf.json", () -> input, ItfLimits.DEFAULT, ItfOptions.DEFAULT)) {
      long states = 0;
      for (; reader.hasNext(); states++) {
        reader.next();
      }
      return states;
    }
  }

  /** In these inputs, single quotes stand for double quotes, and {@code ~} for a comma. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      quoteCharacter = '`',
      value = {
          "nested arrays, [, --limit depth=N",
          "nested sets, {'#set':[, variable v",
          "nested functions, {'#map':[[, variable v",
          "nested records, {'a':, variable v",
          "a text, 'x, --limit textLength=N",
          "a name, {'x, variable v",
          "digits, 1, state 0",
          "digits of bigint, {'#bigint':'1, variable v",
          "elements, [| 1~, tokensPerState",
          "elements of a set, {'#set':[| 1~, tokensPerState",
          "elements as large as allowed, [| ['a'~'a'~'a'~'a'~'a'~'a'~'a']~, tokensPerState",
      })
  void the_trace_reader_stops_at_a_size_limit_if_a_json_value_never_ends(String what, String start, String expected) {
    String[] parts = start.replace('\'', '"').replace('~', ',').split("\\|");
    String head = parts.length == 1 ? STATE : STATE + parts[0];
    String body = parts[parts.length - 1];
    if (what.startsWith("a ") || what.startsWith("digits of")) {
      head += body.substring(0, body.length() - 1);
      body = body.substring(body.length() - 1);
    }
    Reader input = Repeated.endless(head, body);
    assertThatThrownBy(() -> readAll(input))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageStartingWith("huge.itf.json:1:")
        .hasMessageContaining("state 0")
        .hasMessageContaining(expected)
        .hasMessageContaining("ItfLimits");
  }

  @Test
  void the_trace_reader_rejects_a_state_whose_list_of_enabled_steps_never_ends() {
    assertThatThrownBy(() -> readAll(Repeated.endless(STATE + "1,\"#meta\":{\"enabled\":[", "\"x\",")))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageContaining("one state holds more than 1000000 JSON tokens")
        .hasMessageContaining("ItfLimits");
  }

  @Test
  void the_total_text_length_of_a_state_is_limited() {
    String element = '"' + "x".repeat(90_000) + "\",";
    assertThatThrownBy(() -> readAll(Repeated.endless(STATE + "[", element)))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageContaining("charsPerState");
  }

  @Test
  void the_trace_reader_rejects_a_header_that_never_ends() {
    for (String head : new String[] {"{\"vars\":[", "{\"#meta\":{\"a\":", "{\"#meta\":\"x"}) {
      String body = head.endsWith("x") ? "x" : head.endsWith(":") ? "[" : "\"x\",";
      assertThatThrownBy(() -> readAll(Repeated.endless(head, body)))
          .isInstanceOf(TraceFormatException.class);
    }
  }

  @Test
  void the_trace_reader_rejects_an_action_parameter_whose_json_never_ends() {
    String head = STATE + "1,\"#meta\":{\"params\":{\"p\":[";
    assertThatThrownBy(() -> readAll(Repeated.endless(head, "1,")))
        .isInstanceOf(TraceFormatException.class)
        .hasMessageContaining("state 0, #meta");
  }

  @Test
  void the_trace_reader_does_not_limit_the_length_of_a_header_field_that_it_skips() throws IOException {
    String head = "{\"#meta\":{\"a\":1},\"other\":[";
    String tail = "0],\"vars\":[\"v\"],\"states\":[{\"v\":1}]}";
    readAll(new Repeated(head, "[\"skipped\", 1.5],", 1_000_000, tail));
  }

  /** A child process that reads a trace larger than its heap. */
  static final class Main {
    private static final String STATE_AFTER = ",{\"v\":{\"field\":\"" + "x".repeat(200) + "\"}}";
    private static final long STATES = 150_000;

    private Main() {}

    public static void main(String[] args) throws IOException {
      System.out.println(readAll(new Repeated(STATE + "1}", STATE_AFTER, STATES, "]}")) + " states");
    }
  }

  /** The input is over 30 MB, so a reader that kept its states would run out of memory. */
  @Test
  void a_trace_larger_than_the_heap_can_be_read() throws Exception {
    Process reader = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx24m", "-XX:+UseSerialGC",
        "-cp", System.getProperty("java.class.path"), Main.class.getName()).redirectErrorStream(true).start();
    assertThat(new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("150001 states");
    assertThat(reader.waitFor()).isZero();
  }
}
