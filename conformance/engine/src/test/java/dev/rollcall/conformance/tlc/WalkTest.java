package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.Violated;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalkTest {
  private static final WalkOptions WALKS = new WalkOptions(42, 20, 15);

  @Test
  void the_same_seed_produces_the_same_random_traces() {
    WalkResult first = Tlc.walk(Specs.lock("Three"), WALKS);
    WalkResult second = Tlc.walk(Specs.lock("Three"), WALKS);
    assertThat(first.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(first.traces()).hasSize(20).isEqualTo(second.traces());
    assertThat(first.traces().toString()).isEqualTo(second.traces().toString());
    assertThat(first.traces()).flatMap(trace -> trace).extracting(TraceState::action).doesNotContain("Steal");
    WalkOptions other = new WalkOptions(43, 20, 15);
    assertThat(Tlc.walk(Specs.lock("Three"), other).traces()).isNotEqualTo(first.traces());
  }

  @Test
  void a_random_walk_ends_at_its_length_limit_or_when_no_action_is_enabled() {
    WalkResult result =
        Tlc.walk(Specs.lock("Passes"), new WalkOptions(1, 5, 100));
    assertThat(result.traces()).allSatisfy(trace -> assertThat(trace).hasSize(9));
    WalkResult shorter =
        Tlc.walk(Specs.lock("Passes"), new WalkOptions(1, 5, 3));
    assertThat(shorter.traces()).allSatisfy(trace -> assertThat(trace).hasSize(4));
  }

  @Test
  void a_random_walk_checks_invariants() {
    WalkResult result = Tlc.walk(Specs.lock("InvariantViolated"), WALKS);
    assertThat(result.outcome()).isInstanceOf(Violated.class);
    Violated violated = (Violated) result.outcome();
    assertThat(violated.property()).isEqualTo("NobodyTwice");
    assertThat(violated.counterexample().steps().get(0).params()).isEqualTo(Map.of());
  }

  @Test
  void a_function_on_an_empty_interval_is_the_empty_sequence(@TempDir Path temp)
      throws IOException {
    Files.writeString(temp.resolve("Empty.tla"), """
        ---- MODULE Empty ----
        EXTENDS Integers
        VARIABLE f
        Init == f = [i \\in 5..4 |-> i]
        Next == UNCHANGED f
        ====
        """);
    Path config = Files.writeString(temp.resolve("Empty.cfg"), "INIT Init\nNEXT Next\n");
    WalkResult result = Tlc.walk(TlcRun.of(temp, "Empty", config), new WalkOptions(1, 1, 0));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.traces().get(0).get(0).vars()).isEqualTo(Map.of("f", Value.seqOf()));
  }
}
