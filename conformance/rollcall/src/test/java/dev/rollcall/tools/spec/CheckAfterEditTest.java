package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code check} says about an edit of the specification. The model never takes the action Jam. */
class CheckAfterEditTest {
  private static final String NEXT = "Next == \\E c \\in Clients : ";

  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void acceptTheSpec() throws IOException {
    door = DoorSpec.in(temp).replacing("Door.tla", NEXT, """
        IsWorn(c) == uses[c] > 8
        Jam(c) == IsWorn(c) /\\ holder' = Clients /\\ UNCHANGED uses
        """ + NEXT + "Jam(c) \\/ ").replacing("models.json", "\"actions\": {", "\"actions\": {\"Jam\": 0, ");
    Definitions.write(door.directory());
  }

  private String check(int exit, String... options) {
    CommandRun done = CommandRun.of(Stream.concat(Stream.of("check", "Small", "--spec", door.directory().toString(),
        "--out", temp.resolve("out").toString()), Stream.of(options)).toArray(String[]::new));
    assertThat(done.exit()).as(done.out() + done.err()).isEqualTo(exit);
    return done.out();
  }

  private void define(String definition) {
    door.replacing("Door.tla", NEXT, definition + "\n" + NEXT);
  }

  @Test
  void a_new_action_that_is_never_taken_is_named_before_and_after_pinning() {
    define("Reset(c) == uses[c] = 9 /\\ uses' = [uses EXCEPT ![c] = 0] /\\ UNCHANGED holder");
    door.replacing("Door.tla", NEXT, NEXT + "Reset(c) \\/ ");
    String warning = "warning: Small never takes the new action Reset, so this result says nothing about it. "
        + "Check a model whose constants and bounds enable it, or correct the guards\n";

    assertThat(check(Rollcall.VERIFIED, "--pin")).containsSubsequence(warning, "pinned in");
    assertThat(check(Rollcall.VERIFIED)).endsWith(warning).containsOnlyOnce("warning");
  }

  @Test
  void an_action_counts_as_changed_with_a_definition_that_it_uses() {
    door.replacing("Door.tla", "uses[c] > 8", "uses[c] > 7");
    assertThat(check(Rollcall.VERIFIED)).contains("Small never takes the changed action Jam, so");
  }

  @Test
  void a_new_action_that_the_next_state_relation_lacks_is_named() {
    define("Reset(c) == uses' = [uses EXCEPT ![c] = 0] /\\ UNCHANGED holder");
    assertThat(check(Rollcall.VERIFIED))
        .containsSubsequence("never takes the new action Reset", "Add it to the next-state relation");
  }

  @Test
  void a_new_conjunct_beside_the_actions_is_not_reported_as_an_action() {
    define("NeverFalls(c) == uses'[c] >= uses[c]");
    door.replacing("Door.tla", "Release(c)\nSpec", "(Release(c) /\\ NeverFalls(c))\nSpec");
    assertThat(check(Rollcall.VERIFIED, "--pin")).doesNotContain("warning");
  }

  @Test
  void there_is_no_warning_unless_the_untaken_action_was_edited() {
    assertThat(check(Rollcall.VERIFIED)).contains("never taken").doesNotContain("warning");
    door.replacing("Door.tla", "@ + 1", "1 + @");
    assertThat(check(Rollcall.VERIFIED)).contains("never taken").doesNotContain("warning");
  }

  @Test
  void a_violated_property_is_given_with_its_file_and_line() {
    door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 0");
    assertThat(check(Rollcall.VIOLATION))
        .contains("is violated after 1 step\n     Violated property: MutualExclusion (Door.tla, line 32)\n");
  }

  @Test
  void a_search_that_ends_at_a_violation_does_not_show_that_an_action_is_never_taken() {
    door.replacing("Door.tla", "uses[c] > 8", "uses[c] > 7").replacing("Door.tla", "(holder) <= 1", "(holder) <= 0");
    assertThat(check(Rollcall.VIOLATION)).doesNotContain("warning");
  }
}
