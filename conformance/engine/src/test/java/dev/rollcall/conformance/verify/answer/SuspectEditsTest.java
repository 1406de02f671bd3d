package dev.rollcall.conformance.verify.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Counterexamples;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests traces of one step, Acquire, after an edit of both actions, their helpers, two properties and a module. */
class SuspectEditsTest {
  private static final TraceHeader HEADER = TraceHeader.of("Door", "Small", "TLC", List.of());

  @TempDir
  private Path root;
  private DoorSpec door;

  @BeforeEach
  void editTheSpec() throws IOException {
    door = DoorSpec.in(root);
    Definitions.write(door.directory());
    door.replacing("Door.tla", "Acquire(c) ==\n  /\\ holder = {}", """
        Nobody == {}
        IsInside(c) == c \\in holder
        Acquire(c) ==
          /\\ holder = Nobody""")
        .replacing("Door.tla", "/\\ c \\in holder\n  /\\ holder' = {}", "/\\ IsInside(c)\n  /\\ holder' = Nobody")
        .replacing("Door.tla", "(holder) <= 1", "(holder) < 1").replacing("Door.tla", "<= MaxUses", "< MaxUses")
        .with("Other.tla", "---- MODULE Other ----", "Unloaded == 1", "====");
  }

  private List<String> suspects(TraceHeader header) throws IOException {
    Trace trace = new Trace(header, List.of(new TraceState(0, TraceState.INIT, Map.of(), Map.of()),
        new TraceState(1, "Acquire", Map.of(), Map.of())));
    return Definitions.changed(door.directory()).stream()
        .filter(new SuspectEdits(door.directory(), door.manifest(), door.small()).ofTrace(trace)).map(Change::name)
        .toList();
  }

  @Test
  void a_violation_of_safety_depends_on_its_steps_and_its_property() throws IOException {
    assertThat(suspects(HEADER.withNote("violates", "MutualExclusion")))
        .containsExactly("Nobody", "Acquire", "MutualExclusion");
  }

  @Test
  void a_divergence_also_depends_on_the_step_that_was_tried() throws IOException {
    TraceHeader diverged = HEADER.withNote("divergence", "at step 1");
    assertThat(suspects(diverged)).containsExactly("Nobody", "Acquire");
    assertThat(suspects(diverged.withNote("tried", "Release(c = c2)")))
        .containsExactly("Nobody", "IsInside", "Acquire", "Release");
  }

  @Test
  void a_deadlock_or_an_infinite_counterexample_may_be_due_to_an_action_that_is_not_taken() throws IOException {
    assertThat(suspects(HEADER.withNote("violates", "deadlock"))).contains("Release").doesNotContain("Unloaded");
    assertThat(suspects(HEADER.withNote("violates", "UsesNeverFall").withNote(Counterexamples.ENDING, "it stutters")))
        .contains("Release");
  }
}
