package dev.rollcall.conformance.diff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.rollcall.conformance.diff.SpecDiff.IdleAction;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpecComparisonTest {
  @TempDir
  private Path temp;
  private DoorSpec before;
  private DoorSpec after;

  @BeforeEach
  void copyTheSpecTwice() throws IOException {
    before = DoorSpec.in(Files.createDirectory(temp.resolve("before")));
    after = DoorSpec.in(Files.createDirectory(temp.resolve("after")));
  }

  private SpecDiff compare() throws IOException {
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));
    return new SpecComparison(
        before.directory(), after.directory(), systems, temp.resolve("out"), "explore", Progress.NONE)
        .compare(after.manifest().models());
  }

  @Test
  void if_a_guard_is_removed_from_the_spec_then_the_report_shows_the_new_step_and_the_resulting_divergence()
      throws IOException {
    after.replacing("Door.tla", "  /\\ holder = {}\n  /\\ uses[c] < MaxUses", "  /\\ uses[c] < MaxUses");
    SpecDiff diff = compare();
    Path trace = temp.resolve("out/Acquire-after.itf.json");
    assertThat(diff.text()).startsWith("""
        changed action Acquire(c) (Door.tla)
          - guard  holder = {}

        Small          before  after
          states           21     25   +4
          transitions      24     50  +26
          depth             9      6   -3
          Acquire          12     30  +18
          Release          12     20   +8
          check: passes -> MutualExclusion is violated after 2 steps

        newly allowed: Acquire(c = c1) in Small
            uses[c1]: 1 -> 2
          after Acquire(c = c1)
        """);
    assertThat(diff.text()).contains("\n  trace: " + trace + "\n",
        "the implementation no longer matches Small:\n\nDIVERGED  at step 2, ", "explore Small");
    assertThat(trace).isRegularFile();
    assertThat(diff.changesBehaviour()).isTrue();
  }

  @Test
  void a_transition_that_two_disjuncts_allow_counts_once() throws IOException {
    after.replacing("Door.tla", "  /\\ uses[c] < MaxUses",
        "  /\\ uses[c] < MaxUses\n  /\\ uses[c] >= 0 \\/ uses[c] < 5");
    SpecDiff diff = compare();
    assertThat(diff.definitions()).isNotEmpty();
    assertThat(diff.changesBehaviour()).isFalse();
  }

  @Test
  @Tag("slow")
  void changing_the_effect_of_an_action_is_reported_as_one_removed_and_one_added_transition() throws IOException {
    after.replacing("Door.tla", "[uses EXCEPT ![c] = @ + 1]", "[uses EXCEPT ![c] = @ + 2]");
    assertThat(compare().steps()).extracting(SpecDiff.StepChange::allowed, step -> step.changes().get(1))
        .containsExactly(tuple("after", "uses[c1]: 0 -> 2"),
            tuple("before", "uses[c1]: 0 -> 1"));
  }

  @Test
  void an_equivalent_rewrite_of_a_guard_changes_no_behaviour() throws IOException {
    after.replacing("Door.tla", "  /\\ c \\in holder", "  /\\ IsInside(c)   \\* Nobody else can.")
        .replacing("Door.tla", "Release(c) ==", "IsInside(c) == holder = {c}\n\nRelease(c) ==");
    SpecDiff diff = compare();
    assertThat(diff.text()).isEqualTo("""
        added definition IsInside(c) (Door.tla)
        changed action Release(c) (Door.tla)
          - guard  c \\in holder
          + guard  IsInside(c)

        Small: all counts are unchanged

        No behaviour differs in 1 model.
        """);
    assertThat(diff.changesBehaviour()).isFalse();
  }

  @Test
  void a_model_that_only_the_new_spec_version_has_is_reported_as_not_compared() throws IOException {
    before.without("Small.cfg");
    assertThat(compare().text()).isEqualTo("""
        Small
          The earlier version lacks this model.

        No behaviour differs in 0 models; 1 could not be compared.
        """);
  }

  @Test
  @Tag("slow")
  void a_tlc_configuration_that_now_extends_a_base_counts_as_changed_only_if_its_constants_differ() throws IOException {
    Files.move(after.file("Small.cfg"), after.file("Base.cfg"));
    Files.createDirectory(after.file("configs"));
    after.with("configs/door.cfgs", "CONFIG Small EXTENDS Base");
    assertThat(compare().text()).contains("No behaviour differs in 1 model.");
    after.with("configs/door.cfgs", "CONFIG Small EXTENDS Base", "  CONSTANTS MaxUses = 1");
    assertThat(compare().changesBehaviour()).isTrue();
  }

  @Test
  void a_removed_model_is_reported() throws IOException {
    before.replacing("models.json", "\"name\": \"Small\"", "\"name\": \"Large\"");
    assertThat(compare().text()).isEqualTo("""
        Large
          The later version lacks this model.

        No behaviour differs in 1 model; 1 could not be compared.
        """);
  }

  @Test
  void changes_to_comments_and_layout_are_ignored() throws IOException {
    after.replacing("Door.tla", "  /\\ c \\in holder", "  \\* That one is inside.\n  /\\ c\n    \\in holder");
    assertThat(compare().text()).isEqualTo("No behaviour differs in 1 model.\n");
  }

  @Test
  void steps_are_not_compared_if_the_spec_versions_have_different_variables() throws IOException {
    after.replacing("Door.tla", "VARIABLES\n", "VARIABLES\n  mood,\n")
        .replacing("Door.tla", "vars == <<", "vars == <<mood, ")
        .replacing("Door.tla", "Init ==\n", "Init ==\n  /\\ mood = 0\n")
        .replacing("Door.tla", "  /\\ holder' = ", "  /\\ UNCHANGED mood\n  /\\ holder' = ");
    SpecDiff diff = compare();
    assertThat(diff.steps()).isEmpty();
    assertThat(diff.text()).contains("  variable + mood\n", "  Steps are not compared, as the variables differ.");
    assertThat(diff.changesBehaviour()).isTrue();
  }

  @Test
  @Tag("slow")
  void an_infinite_model_is_compared_up_to_the_state_limit() throws IOException {
    after.replacing("Door.tla", "  /\\ uses[c] < MaxUses\n", "");
    SpecDiff diff = compare();
    assertThat(diff.models()).singleElement().satisfies(
        model -> assertThat(model.note()).startsWith("Numbers are not compared: stopped, because it found far more"));
    assertThat(diff.steps()).singleElement().satisfies(step -> assertThat(step.trace()).hasSize(1 + 5));
  }

  @Test
  void a_spec_version_that_does_not_parse_is_reported_with_file_and_line() {
    before.replacing("Door.tla", "/\\ UNCHANGED uses", "/\\ UNCHANGED usse");
    assertThatThrownBy(this::compare).isInstanceOf(BadSpecException.class).hasMessageContaining("Door.tla, line 25");
  }

  private static String kick(String guard) {
    return "Kick(c) == " + guard + " /\\ holder' = {} /\\ UNCHANGED uses\n";
  }

  @Test
  void a_new_action_that_never_fires_makes_the_comparison_inconclusive() throws IOException {
    after.replacing("Door.tla", "Next == \\E c \\in Clients :",
        kick("uses[c] > MaxUses") + "Next == \\E c \\in Clients : Kick(c) \\/");
    assertThat(compare().text()).endsWith("""
        never fires: Kick(c) (Door.tla) in Small
          It is never enabled within the bounds of these models. Check its guards, or name a model that enables it.

        Inconclusive: the change affects 1 action that never fires in these models.
        """);
  }

  @Test
  void an_action_that_never_fires_is_reported_only_if_it_uses_a_changed_definition() throws IOException {
    for (DoorSpec door : List.of(before, after)) {
      door.replacing("Door.tla", "Next == \\E c \\in Clients :", "IsGreedy(c) == uses[c] > 7\n" + kick("IsGreedy(c)")
          + "Wait == holder = Clients /\\ UNCHANGED vars\nNext == \\E c \\in Clients : Kick(c) \\/ Wait \\/");
    }
    after.replacing("Door.tla", "> 7", "> 8");
    assertThat(compare().neverFire()).containsExactly(new IdleAction("Door", "Kick(c)", true, List.of("Small")));
  }

  @Test
  @Tag("slow")
  void the_report_of_actions_that_never_fire_includes_unused_actions_but_not_properties() throws IOException {
    after.replacing("Door.tla", "Next == ", kick("TRUE") + "Forgotten == holder' = {} /\\ UNCHANGED uses\n"
        + "Grows == uses' # uses\nLive == []<><<Grows>>_vars\nNext == (\\E c \\in {} : Kick(c)) \\/ ")
        .replacing("Door.tla", "SomeoneComesOut == ", "SomeoneComesOut == TRUE /\\ ");
    SpecDiff diff = compare();
    assertThat(diff.neverFire()).extracting(IdleAction::name, IdleAction::inNext)
        .containsExactly(tuple("Forgotten", false), tuple("Kick(c)", false));
    assertThat(diff.text()).contains("The next-state relation has no instance of it.");
  }

  @Test
  void a_changed_module_that_no_model_uses_is_reported() throws IOException {
    after.with("Gate.tla", "---- MODULE Gate ----", "====");
    assertThat(compare().text()).startsWith("changed, but used by none of these models: Gate.tla\n");
  }

  @Test
  void a_changed_substitution_of_an_instance_changes_behaviour() throws IOException {
    for (DoorSpec door : List.of(before, after)) {
      door.with("Limit.tla", "---- MODULE Limit ----", "CONSTANT N", "Value == N", "====")
          .replacing("Door.tla", "Init ==", "L == INSTANCE Limit WITH N <- 2\nInit ==")
          .replacing("Door.tla", "uses[c] < MaxUses", "uses[c] < L!Value");
    }
    after.replacing("Door.tla", "N <- 2", "N <- 1");
    assertThat(compare().changesBehaviour()).isTrue();
  }

  @Test
  void a_property_that_only_one_version_violates_is_a_difference() throws IOException {
    after.replacing("Door.tla", "uses[c] <= MaxUses", "uses[c] < MaxUses");
    assertThat(compare().text()).contains("  claim: changed INVARIANT UsesAreLimited\n",
        "  check: passes -> UsesAreLimited is violated after 3 steps\n", "Behaviour differs");
  }

  @Test
  @Tag("slow")
  void versions_with_different_fairness_are_not_called_equal_even_if_no_property_depends_on_it() throws IOException {
    before.replacing("Door.tla", "[][Next]_vars", "[][Next]_vars /\\ WF_vars(Next)");
    assertThat(compare().text()).contains("  claim: dropped fairness WF_vars(Next)\n", "1 could not be compared");
  }

  @Test
  void the_steps_of_a_liveness_model_are_compared_but_not_tried_on_the_implementation() throws IOException {
    for (DoorSpec version : List.of(before, after)) {
      version.with("models.json", """
          {"models": [{"name": "Small", "system": "door", "module": "Door", "set": "quick", "liveness": true}]}""");
      version.without("mutants/Acquire.free.mutant").without("mutants/Acquire.limit.mutant");
    }
    after.replacing("Door.tla", "uses[c] < MaxUses", "uses[c] < 1");
    assertThat(compare().text()).contains("no longer allowed: Acquire(").doesNotContain("the implementation");
  }

  @Test
  void only_the_later_version_is_refused_for_what_tlc_would_ignore() throws IOException {
    before.replacing("Door.tla", "<<holder, uses>>", "<<holder>>")
        .replacing("Small.cfg", "MaxUses = 2", "MaxUses = 2 MaxUse = 3");
    assertThat(compare().text()).contains("changed definition vars");
    after.replacing("Small.cfg", "MaxUses = 2", "MaxUses = 2 MaxUse = 3");
    assertThatThrownBy(this::compare).hasMessageContaining("value of MaxUse").hasMessageNotContaining("earlier");
  }
}
