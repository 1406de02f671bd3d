package dev.rollcall.conformance.verify.answer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.report.Git;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DefinitionEditsTest {
  private static final List<String> ONLY_NEW_TEXT = List.of(
      "MutualExclusion (Door.tla, line 30), whose accepted text was not found in Git:",
      "  + MutualExclusion == Cardinality(holder) <= 3");

  @TempDir
  private Path root;
  private DoorSpec door;

  @BeforeEach
  void acceptTheSpec() throws IOException {
    door = DoorSpec.in(root);
    Definitions.write(door.directory());
  }

  private void commit() throws InterruptedException {
    assertThat(Git.output(root, "init")).isPresent();
    assertThat(Git.output(root, "add", ".")).isPresent();
    assertThat(Git.output(root, "-c", "user.name=a", "-c", "user.email=a@example.org", "-c", "commit.gpgsign=false",
        "commit", "--message=Edit")).isPresent();
  }

  private List<String> edits() throws IOException {
    return new DefinitionEdits(door.directory()).describe(Definitions.changed(door.directory()), door.manifest());
  }

  @Test
  void the_edited_lines_are_shown_with_properties_first_even_after_a_commit() throws Exception {
    commit();
    door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 2").replacing("Door.tla", "< MaxUses", "< 1 \\* Once.")
        .replacing("Door.tla", "BothAreInside", "Full");
    List<String> expected = """
        MutualExclusion (Door.tla, line 30):
          - MutualExclusion == Cardinality(holder) <= 1
          + MutualExclusion == Cardinality(holder) <= 2
        Acquire (Door.tla, line 16):
          -   /\\ uses[c] < MaxUses
          +   /\\ uses[c] < 1
        BothAreInside (removed):
          - BothAreInside == holder = Clients
        Full (new, Door.tla, line 37):
          + Full == holder = Clients
        """.lines().toList();
    assertThat(edits()).isEqualTo(expected);
    commit();
    assertThat(edits()).isEqualTo(expected);
  }

  @Test
  void a_text_that_a_merge_has_lost_is_shown_before_and_after_its_commit() throws Exception {
    commit();
    assertThat(Git.output(root, "branch", "ours")).isPresent();
    assertThat(Git.output(root, "checkout", "-b", "theirs")).isPresent();
    Definitions.write(door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 2").directory());
    commit();
    assertThat(Git.output(root, "checkout", "ours")).isPresent();
    door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 3");
    commit();
    assertThat(Git.output(root, "-c", "user.name=a", "-c", "user.email=a@example.org", "merge", "theirs")).isEmpty();
    assertThat(Git.output(door.directory(), "checkout", "--ours", "Door.tla")).isPresent();
    String lost = "  - MutualExclusion == Cardinality(holder) <= 2";
    assertThat(edits()).contains(lost);
    commit();
    assertThat(edits()).contains(lost);
  }

  @Test
  void a_line_between_two_edits_is_not_shown() throws Exception {
    commit();
    door.replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c]", "  /\\ uses[c]")
        .replacing("Door.tla", "@ + 1]", "@ + 1]\n  /\\ TRUE");
    assertThat(edits()).containsExactly("Acquire (Door.tla, line 16):", "  -   /\\ holder = {}", "  +   /\\ TRUE");
  }

  @Test
  void a_committed_text_that_is_not_the_accepted_one_is_not_shown() throws Exception {
    commit();
    Definitions.write(door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 2").directory());
    door.replacing("Door.tla", "(holder) <= 2", "(holder) <= 3");
    assertThat(edits()).isEqualTo(ONLY_NEW_TEXT);
  }

  @Test
  void an_edit_of_unchanged_alone_is_told_from_a_decision() throws Exception {
    commit();
    door.replacing("Door.tla", "UNCHANGED uses", "UNCHANGED <<uses,\n    bell>>")
        .replacing("Door.tla", "@ + 1]", "@ + 1]\n  /\\ UNCHANGED bell")
        .replacing("Door.tla", "<<holder, uses>>", "<<holder, uses, bell>>");
    assertThat(adaptations()).containsExactly("Acquire", "Release");
    door.replacing("Door.tla", "holder' = {}\n  /\\ UNCHANGED", "UNCHANGED holder\n  /\\ UNCHANGED");
    assertThat(adaptations()).containsExactly("Acquire");
  }

  private List<String> adaptations() throws IOException {
    return Definitions.changed(door.directory()).stream()
        .filter(new DefinitionEdits(door.directory())::changesOnlyUnchanged).map(Definitions.Change::name).toList();
  }

  @Test
  void a_claim_repeats_no_text_that_the_edited_lines_show() throws Exception {
    String before = "Few == uses # <<>>\nMax  == 2";
    String after = "Few == holder = {}\nMax  == 3\nNew == TRUE";
    Definitions.write(door.replacing("Door.tla", "Next ==", before + "\nNext ==").directory());
    door.replacing("Door.tla", before, after);
    String claims = "changed CONSTANT Limit (Max == 2 -> Max == 3); changed CONSTANT MaxUses (2 -> 3); "
        + "changed CONSTRAINT Few (uses # <<>> -> holder = {}); new CONSTRAINT New (TRUE), in Small";
    assertThat(shortened(claims)).as("without Git, only the claim has the old text")
        .isEqualTo(claims.replace(" (TRUE)", ""));

    door.replacing("Door.tla", after, before);
    commit();
    door.replacing("Door.tla", before, after);
    assertThat(shortened(claims)).isEqualTo("changed CONSTANT Limit; changed CONSTANT MaxUses (2 -> 3); "
        + "changed CONSTRAINT Few; new CONSTRAINT New, in Small");
  }

  private String shortened(String claims) throws IOException {
    return new DefinitionEdits(door.directory()).withoutTextOf(Definitions.changed(door.directory()), claims);
  }

  @Test
  void outside_a_repository_only_the_new_text_is_shown() throws IOException {
    door.replacing("Door.tla", "(holder) <= 1", "(holder) <= 3");
    assertThat(edits()).isEqualTo(ONLY_NEW_TEXT);
  }
}
