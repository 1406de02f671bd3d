package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.validate.TraceValidator;
import dev.rollcall.conformance.validate.Validation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Validates the log of a running lock service. Each line has an action, a client and a token. */
class FencedLockLogTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/adopting");

  /** Parses a log line into an action, its parameter and a partial successor state. */
  private static TraceState step(int number, String line) {
    String[] words = line.split(" ");
    Value client = Value.of(words[1]);
    Value token = Value.of(Long.parseLong(words[2]));
    return new TraceState(number, words[0], Map.of("c", client),
        words[0].equals("Write") ? Map.of("written", token) : Map.of("token", token));
  }

  private static Validation validate(String... log) {
    List<TraceState> steps = new ArrayList<>();
    for (String line : log) {
      steps.add(step(steps.size() + 1, line));
    }
    TlcRun spec = TlcRun.of(DIRECTORY.resolve("FencedLock.tla"), DIRECTORY.resolve("FencedLock.cfg"));
    return TraceValidator.load(spec, Set.of("Expire"), validator -> validator.validate(steps.iterator()));
  }

  @Test
  void log_validation_infers_a_lock_expiry_that_is_missing_from_the_log() {
    Validation found = validate("Acquire a 1", "Write a 1", "Acquire b 2", "Write b 2", "Release b 2");
    assertThat(found.rejection()).isEmpty();
    assertThat(found.unlogged()).containsExactly(Map.entry("Expire", 1L));
  }

  @Test
  void a_log_with_a_stale_write_is_rejected() {
    Validation found = validate("Acquire a 1", "Acquire b 2", "Write b 2", "Write a 1");
    assertThat(found.rejection().orElseThrow().text()).isEqualTo("""
        REJECTED  event 4, Write(c = a): no behaviour of the spec has it here

            event   a        b
            1       Acquire
            2                Acquire
            3                Write
        >>  4       Write

        The action needs, but does not have:

          held[c] >= written   (FencedLock.tla, line 36)
            held[c] = 1
            written = 2
        """);
  }
}
