package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that return values are compared with the specification when all variables are observed. */
class ReturnedValuesTest {
  @TempDir
  private Path temp;

  /** A ticket dispenser under test, which hands out the tickets 1 and 2. */
  static class Tickets {
    private final TreeSet<Integer> free = new TreeSet<>(Set.of(1, 2));
    private final int offset;

    Tickets(int offset) {
      this.offset = offset;
    }

    int draw() {
      int ticket = free.last();
      free.remove(ticket);
      return ticket + (free.isEmpty() ? offset : 0);
    }

    Set<Integer> free() {
      return free;
    }
  }

  interface TicketsSpec {
    @SpecAction(chooses = "t", returns = "t", refusedBy = NoSuchElementException.class)
    int draw();

    @SpecVariable
    Set<Integer> free();
  }

  interface Misspelt extends TicketsSpec {
    @Override
    @SpecAction(chooses = "t", returns = "u", refusedBy = NoSuchElementException.class)
    int draw();
  }

  private Conformance tickets(Class<?> adapter, int offset) throws IOException {
    Path spec = Files.write(temp.resolve("Tickets.tla"), List.of("---- MODULE Tickets ----", "VARIABLE free",
        "Init == free = {1, 2}", "Draw(t) == t \\in free /\\ free' = free \\ {t}",
        "Next == \\E t \\in {1, 2} : Draw(t)", "===="));
    Path cfg = Files.writeString(temp.resolve("Tickets.cfg"), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
    return Conformance.of(spec, cfg, adapter, () -> new Tickets(offset));
  }

  @Test
  void a_class_conforms_if_it_chooses_an_action_parameter_itself_and_returns_the_chosen_value() throws IOException {
    assertThat(tickets(TicketsSpec.class, 0).check().walked().steps()).isEqualTo(2);
  }

  @Test
  void a_wrong_return_value_diverges_even_if_the_state_is_correct() {
    assertThatThrownBy(() -> tickets(TicketsSpec.class, 1).check()).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("at step 2", "returns a different value", "returned 2. The spec allows t = 1.");
  }

  @Test
  void an_adapter_is_rejected_if_it_maps_a_return_value_to_an_unknown_parameter_or_variable() {
    assertThatThrownBy(() -> tickets(Misspelt.class, 0).check()).isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining("returns u, which is neither");
  }

  @Test
  void trace_replay_checks_the_return_value_of_each_step_against_the_trace() {
    Trace trace = new Trace(TraceHeader.of("Tickets", "", "", List.of("free")),
        List.of(new TraceState(0, TraceState.INIT, Map.of(), free(1, 2)),
            new TraceState(1, "Draw", Map.of("t", Value.of(2)), free(1)),
            new TraceState(2, "Draw", Map.of("t", Value.of(1)), free())));

    assertThat(replay(trace, 0)).isEqualTo(new ReplayResult.Conforms(2));
    assertThat(replay(trace, 1)).isInstanceOfSatisfying(Diverged.class,
        diverged -> assertThat(diverged.kind()).isEqualTo(Kind.RETURN_DIFFERS));
  }

  private static Map<String, Value> free(long... tickets) {
    return Map.of("free", Value.setOf(Arrays.stream(tickets).<Value>mapToObj(Value::of).toList()));
  }

  private static ReplayResult replay(Trace trace, int offset) {
    return new Replayer(AnnotatedSystem.forReplay(TicketsSpec.class, () -> new Tickets(offset)))
        .replay(trace.stream("tickets"), new ActionCoverage());
  }
}
