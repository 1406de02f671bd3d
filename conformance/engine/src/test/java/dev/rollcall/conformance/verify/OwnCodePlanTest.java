package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnCodePlanTest {
  private static final InstrumentedSystem.Factory RECORDING = new InstrumentedSystem.Factory() {
    @Override
    public Set<String> variables() {
      return Door.factory().variables();
    }

    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      throw new AssertionError("planning starts no system");
    }
  };

  @ParameterizedTest
  @CsvSource(textBlock = """
      # set,    states, has footprints, tries pairs, not run
      QUICK,    5000,   false,          false,       most store failures
      QUICK,    5000,   true,           true,        most pairs of steps after unknown outcomes
      QUICK,    5000,   true,           false,       ''
      QUICK,    21,     false,          true,        ''
      STANDARD, 5000,   false,          true,        ''
      """)
  void the_plan_names_what_a_sample_leaves_out(ModelSet set, int states, boolean hasFootprints, boolean triesPairs,
      String notRun, @TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp).replacing("models.json", "\"distinct\": 21", "\"distinct\": " + states)
        .replacing("models.json", "\"covering\": true", "\"covering\": " + triesPairs);
    VerifyOptions options = new VerifyOptions(
        door.directory(), temp.resolve("traces"), temp.resolve("out"), set, 1, 1, "rollcall", false, true);
    Implementation implementation = new Implementation(hasFootprints ? RECORDING : Door.factory(), List.of());

    Plan plan = Plan.choose(options, new Systems(Map.of("door", implementation)), List.of());

    assertThat(plan.notPlanned().stream().map(Verdict.NotRun::name).collect(Collectors.joining(", ")))
        .isEqualTo(notRun);
  }

  @ParameterizedTest
  @CsvSource({
      "false, New Large Small Huge Medium",
      "true,  New Small Medium Large Huge"})
  void a_new_model_is_explored_first_and_after_an_edit_the_smallest_follow(
      boolean isEdited, String order, @TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp).replacing("models.json", "\"models\": [", """
        "models": [
          {"name": "Medium", "module": "Door", "cfg": "Small.cfg", "distinct": 50, "transitions": 50},
          {"name": "Huge", "module": "Door", "cfg": "Small.cfg", "distinct": 900, "transitions": 900},
          {"name": "Large", "module": "Door", "cfg": "Small.cfg", "set": "quick", "distinct": 70, "transitions": 70},
          {"name": "New", "module": "Door", "cfg": "Small.cfg"},""");
    Definitions.write(door.directory());
    if (isEdited) {
      door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    }
    VerifyOptions options = new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"),
        ModelSet.STANDARD, 1, 1, "rollcall", false, true);
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));

    assertThat(Plan.choose(options, systems, List.of()).exploredModels()).map(Manifest.Model::name)
        .containsExactly(order.split(" ", -1));
  }
}
