package dev.rollcall.conformance.verify.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.report.Git;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which guards explain the last step of a counterexample after an edit. */
@Tag("slow")
class ChangedGuardsTest {
  private static final String FREE = "  /\\ holder = {}\n  /\\ uses[c] <";
  private static final String BRANCHES = """
        /\\ IF uses[c] < 9
           THEN /\\ c \\notin holder
                /\\ holder' = holder \\cup {c}
                /\\ IsFree
           ELSE holder' = holder \\cup {c}\
      """;

  @TempDir
  private Path root;
  private DoorSpec door;

  private void accept(String guard) throws IOException {
    door = DoorSpec.in(root).replacing("Door.tla", FREE, guard + "\n  /\\ uses[c] <")
        .replacing("Door.tla", "vars ==", "IsFree == holder = {}\nvars ==");
    Definitions.write(door.directory());
  }

  private void acceptInGit(String guard) throws IOException, InterruptedException {
    accept(guard);
    assertThat(Git.output(root, "init")).isPresent();
    assertThat(Git.output(root, "add", ".")).isPresent();
  }

  private List<String> changedGuards(String old, String edited) throws IOException {
    door.replacing("Door.tla", old, edited);
    CheckResult result = Tlc.check(door.small().runIn(door.directory()));
    Outcome.Violated violated = (Outcome.Violated) result.outcome();
    Trace trace = new Trace(door.small().header(result.spec()).withNote("violates", violated.property()),
        violated.counterexample().steps());
    return DivergenceCause.guardLines("Guard",
        ChangedGuards.ofLastStep(trace, door.directory(), door.manifest(), Definitions.changed(door.directory())));
  }

  @Test
  void only_the_edited_guard_is_shown_with_the_values_of_its_true_part() throws Exception {
    acceptInGit("  /\\ IsFree");
    assertThat(changedGuards("/\\ IsFree", "/\\ IsFree \\/ uses[c] = 0"))
        .containsExactly("Guard: IsFree \\/ uses[c] = 0 (Door.tla, line 18)", "    uses[c] = 0");
  }

  @Test
  void a_guard_is_shown_if_a_definition_that_it_uses_was_edited() throws Exception {
    acceptInGit("  /\\ IsFree");
    assertThat(changedGuards("IsFree == holder = {}", "IsFree == holder # Clients"))
        .containsExactly("Guard: IsFree (Door.tla, line 18)", "    holder = {c1}");
  }

  @Test
  void a_guard_that_has_lost_its_last_line_is_shown() throws Exception {
    acceptInGit("  /\\ \\/ /\\ c \\notin holder\n        /\\ IsFree");
    assertThat(changedGuards("\n        /\\ IsFree", "")).contains("    holder = {c1}")
        .filteredOn(line -> line.startsWith("Guard")).singleElement().asString().contains("c \\notin holder");
  }

  @Test
  void only_the_disjunct_that_takes_the_step_is_shown() throws Exception {
    acceptInGit("  /\\ IsFree");
    assertThat(changedGuards("  /\\ holder' = {}\n", """
          /\\ \\/ /\\ holder # {}
                /\\ holder' = {}
             \\/ /\\ uses[c] = 1
                /\\ holder' = Clients
        """)).containsExactly("Guard: uses[c] = 1 (Door.tla, line 27)", "    uses[c] = 1");
  }

  @Test
  void the_first_guard_of_a_branch_does_not_count_as_edited_with_the_next() throws Exception {
    acceptInGit(BRANCHES);
    assertThat(changedGuards("/\\ IsFree", "/\\ holder # Clients")).filteredOn(line -> line.startsWith("Guard"))
        .containsExactly("Guard: holder # Clients (Door.tla, line 21)");
  }

  @Test
  void an_edited_condition_is_shown_as_the_branch_needs_it() throws Exception {
    acceptInGit(BRANCHES);
    assertThat(changedGuards("IF uses[c] < 9", "IF uses[c] > 0"))
        .containsExactly("Guard: ~(uses[c] > 0) (Door.tla, line 18)", "    uses[c] = 0");
  }

  @Test
  void an_edit_of_an_effect_shows_no_guard() throws Exception {
    acceptInGit("  /\\ IsFree");
    assertThat(changedGuards("@ + 1", "@ + 3")).isEmpty();
  }

  @Test
  void without_the_accepted_text_all_guards_of_the_edited_action_are_shown() throws IOException {
    accept("  /\\ IsFree");
    assertThat(changedGuards("/\\ IsFree", "/\\ c \\notin holder")).filteredOn(line -> line.startsWith("Guard"))
        .containsExactly("Guard: c \\notin holder (Door.tla, line 18)", "Guard: uses[c] < MaxUses (Door.tla, line 19)");
  }
}
