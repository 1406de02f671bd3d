package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict.MutantRow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeMutantsTest {
  @TempDir
  private Path temp;

  private static List<MutantRow> run(DoorSpec door, Door.Flaw... unmutated) throws IOException, InterruptedException {
    Implementation implementation = new Implementation(Door.factory(unmutated),
        List.of(DoorVerification.NO_FREE, DoorVerification.mutant("Acquire.same", unmutated)));
    return CodeMutants.run(door.directory(), "door", implementation, List.of(), 1, Progress.NONE);
  }

  @Test
  void state_space_exploration_alone_kills_a_faulty_mutant_but_not_an_equivalent_one()
      throws IOException, InterruptedException {
    List<MutantRow> rows = run(DoorSpec.in(temp));
    assertThat(rows).extracting(MutantRow::killed).containsExactly(true, false);
    assertThat(rows.get(0).by()).endsWith(" in Small");
    assertThat(rows.get(1).by()).contains("survived", "[Small]", "may be too small");
  }

  @Test
  void mutants_do_not_count_as_killed_in_a_model_where_the_unmutated_code_also_fails()
      throws IOException, InterruptedException {
    assertThat(run(DoorSpec.in(temp), Door.Flaw.TOO_STRICT)).noneMatch(MutantRow::killed)
        .allMatch(row -> row.by().contains("Small (fails without the mutation"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void exploration_stops_at_the_last_kill(boolean isEdited) throws IOException, InterruptedException {
    DoorSpec door = DoorSpec.in(temp);
    if (isEdited) {
      door.replacing("Door.tla", "uses[c] < MaxUses", "MaxUses > uses[c]");
    }
    // This door throws only in states beyond the kill.
    assertThat(killWith(door, Door.Flaw.THROWS).killed()).isTrue();
  }

  @Test
  void a_kill_does_not_count_if_the_unmutated_code_diverges_before_it() throws IOException, InterruptedException {
    assertThat(killWith(DoorSpec.in(temp), Door.Flaw.STUCK).by()).contains("fails without the mutation");
  }

  private static MutantRow killWith(DoorSpec door, Door.Flaw unmutated) throws IOException, InterruptedException {
    Implementation implementation = new Implementation(Door.factory(unmutated), List.of(DoorVerification.NO_FREE));
    return CodeMutants.run(door.directory(), "door", implementation, List.of(), 1, Progress.NONE).get(0);
  }

  @Test
  void a_spec_that_does_not_parse_is_not_reported_as_a_surviving_mutant() {
    DoorSpec door = DoorSpec.in(temp).replacing("Door.tla", "Init ==", "Init = =");
    assertThatThrownBy(() -> run(door)).isInstanceOf(BadSpecException.class);
  }
}
