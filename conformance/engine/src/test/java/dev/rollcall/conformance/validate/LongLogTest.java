package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the validator's memory stays bounded on a log in which no value occurs twice. */
@Tag("slow")
class LongLogTest {
  private static final String SPEC = """
      ---- MODULE Tickets ----
      EXTENDS Naturals
      VARIABLE last
      Init == last = [n |-> 5000]
      Take(n) == last' = [n |-> n]
      Next == \\E n \\in {last.n + 1} : Take(n)
      ====
      """;
  private static final int EVENTS = 12_000;

  @Test
  void the_states_and_action_labels_of_early_events_in_a_long_log_are_garbage_collected(@TempDir Path directory)
      throws IOException {
    TlcRun run = TlcRun.of(Files.writeString(directory.resolve("Tickets.tla"), SPEC),
        Files.writeString(directory.resolve("Tickets.cfg"), "INIT Init NEXT Next"));
    Tlc.evaluate(run, spec -> {
      SuccessorCache cache = new SuccessorCache(spec);
      List<WeakReference<Object>> early = new ArrayList<>();
      StateHandle state = spec.initialStates().get(0);
      for (int i = 0; i < EVENTS; i++) {
        ActionLabel take = spec.actions(state).get(0);
        state = cache.of(state, take).get(0).to();
        if (i == 1) {
          Value last = state.values().get("last");
          Stream.of(take, state, last, last.parts().iterator().next()).map(WeakReference<Object>::new)
              .forEach(early::add);
        }
      }
      ManagementFactory.getMemoryMXBean().gc();
      assertThat(early).hasSize(4).allSatisfy(reference -> assertThat(reference.get()).isNull());
      assertThat(cache.of(state, spec.actions(state).get(0)).get(0).to().values().get("last"))
          .isEqualTo(Value.recOf(Map.of("n", Value.of(5001 + EVENTS))));
      return true;
    });
  }
}
