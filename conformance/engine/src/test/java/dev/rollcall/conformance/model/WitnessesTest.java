package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WitnessesTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void copyTheSpec() {
    door = DoorSpec.in(temp);
  }

  private Witnesses.Result find(String name, Manifest.Kind kind, int depth) {
    Manifest.Witness witness =
        new Manifest.Witness(name, "door", "Door", "Small.cfg", kind, depth, "A story.", Map.of());
    return new Witnesses(door.directory(), temp.resolve("work")).find(witness);
  }

  @Test
  void the_witness_search_finds_the_shortest_trace_that_reaches_a_state_predicate() {
    Witnesses.Result found = find("EachWasInside", Manifest.Kind.state, 4);
    assertThat(found.problems()).isEmpty();
    assertThat(found.trace().orElseThrow().states()).extracting(TraceState::step)
        .containsExactly("Init", "Acquire(c = c1)", "Release(c = c1)", "Acquire(c = c2)");
  }

  @Test
  void if_an_action_defines_a_witness_then_its_trace_ends_with_that_action() {
    Witnesses.Result found = find("SomeoneComesOut", Manifest.Kind.step, 3);
    assertThat(found.passed()).isTrue();
    assertThat(found.trace().orElseThrow().states()).extracting(TraceState::step)
        .containsExactly("Init", "Acquire(c = c1)", "Release(c = c1)");
  }

  @Test
  void a_witness_trace_records_its_model_constants_and_enabled_steps() {
    var trace = find("SomeoneComesOut", Manifest.Kind.step, 3).trace().orElseThrow();
    assertThat(trace.header().module()).isEqualTo("Door");
    assertThat(trace.header().model()).isEqualTo("SomeoneComesOut");
    assertThat(trace.header().vars()).containsExactly("holder", "uses");
    assertThat(trace.header().constants()).containsEntry("MaxUses", Value.of(2))
        .containsEntry("Clients", Value.setOf(Value.of("c1"), Value.of("c2")));
    assertThat(trace.states()).extracting(s -> String.join(" ", s.enabled().orElseThrow())).containsExactly(
        "Acquire(c = c1) Acquire(c = c2)", "Release(c = c1)", "Acquire(c = c1) Acquire(c = c2)");
  }

  @Test
  void the_witness_search_reports_an_unexpected_trace_length_but_still_returns_the_trace() {
    Witnesses.Result found = find("EachWasInside", Manifest.Kind.state, 5);
    assertThat(found.problems()).containsExactly("reached in 4 states, the manifest says 5");
    assertThat(found.trace()).isPresent();
  }

  @Test
  void a_failed_assert_does_not_reach_a_witness() {
    door.replacing("Door.tla", "FiniteSets", "FiniteSets, TLC")
        .replacing("Door.tla", "/\\ holder' = {}\n  /\\ UNCHANGED", "/\\ Assert(FALSE, \"stuck\")\n  /\\ UNCHANGED");
    Witnesses.Result found = find("EachWasInside", Manifest.Kind.state, 2);
    assertThat(found.trace()).isEmpty();
    assertThat(found.problems()).singleElement().asString().startsWith("Assert \"stuck\"").endsWith("after 1 step");

    door.replacing("Door.tla", "Init ==\n", "Init ==\n  /\\ Assert(FALSE, \"early\")\n");
    assertThat(find("EachWasInside", Manifest.Kind.state, 2).problems()).singleElement().asString()
        .endsWith("before an initial state is found");
  }

  @Test
  void an_unreachable_witness_is_reported() {
    Witnesses.Result found = find("BothAreInside", Manifest.Kind.state, 3);
    assertThat(found.passed()).isFalse();
    assertThat(found.trace()).isEmpty();
    assertThat(found.problems()).containsExactly("not reachable: TLC explored all 21 states");
  }

  @Test
  void an_undefined_witness_is_reported_by_name() {
    assertThat(find("NobodyKnows", Manifest.Kind.state, 3).problems()).singleElement().asString()
        .contains("NobodyKnows");
  }

  @Test
  void the_witness_search_reports_a_false_assume_statement_as_a_problem_and_returns_no_trace() {
    door.replacing("Door.tla", "Init ==", "ASSUME Small == MaxUses < 2\nInit ==");
    Witnesses.Result found = find("EachWasInside", Manifest.Kind.state, 4);
    assertThat(found.trace()).isEmpty();
    assertThat(found.problems()).singleElement().asString().contains("Door", "is false");
  }

  @Test
  void a_stored_witness_trace_is_reused_while_valid_and_otherwise_replaced_by_a_new_search() {
    Witnesses.Result searched = find("EachWasInside", Manifest.Kind.state, 4);
    Witnesses witnesses = new Witnesses(door.directory(), temp.resolve("work"));
    Witnesses.Result followed = witnesses.follow(searched.witness(), searched.trace().orElseThrow());
    assertThat(followed.trace()).isEqualTo(searched.trace());
    assertThat(followed.result().stats().distinct()).isEqualTo(4).isLessThan(searched.result().stats().distinct());

    door.replacing("Door.tla", "Release(c)", "Leave(c)");
    assertThat(witnesses.follow(searched.witness(), searched.trace().orElseThrow()).trace().orElseThrow().states())
        .extracting(TraceState::step).contains("Leave(c = c1)");

    door.replacing("Door.tla", "uses[c] = 1", "uses[c] = 7");
    assertThat(witnesses.follow(searched.witness(), searched.trace().orElseThrow()).problems())
        .containsExactly("not reachable: TLC explored all 21 states");
  }
}
