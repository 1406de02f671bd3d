package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TlcDump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that TLC's error in a generated configuration names the file and the line that the user wrote. */
class ConfigOriginsTest {
  @TempDir
  private Path temp;
  private DoorSpec door;

  @BeforeEach
  void deriveTheModel() throws IOException {
    door = DoorSpec.in(temp);
    Files.createDirectory(door.file("configs"));
    door.with("configs/door.cfgs", "CONFIG Shared EXTENDS Small", "  CONSTANTS MaxUses = 1", "",
        "CONFIG Last EXTENDS Shared", "  CONSTANTS Clients = {c1}", "  WITHOUT UsesAreLimited",
        "  INVARIANT UsesAreLimited")
        .replacing("models.json", "\"cfg\": \"Small.cfg\", \"set\": \"quick\", \"workers\"",
            "\"cfg\": \"Last.cfg\", \"set\": \"quick\", \"workers\"");
  }

  private String error() {
    return describe(ModelCheck.run(door.directory(), door.small(), progress -> {}));
  }

  private static String describe(ModelCheck.Result checked) {
    assertThat(checked.result().outcome()).isInstanceOf(Outcome.SpecError.class);
    return ModelCheck.describe(checked.result().outcome());
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "configs/door.cfgs; INVARIANT UsesAreLimited; INVARIANT Typo; 7",
      "configs/door.cfgs; MaxUses = 1; MaxUses <- Typo; 2",
      "configs/door.cfgs; Clients = {c1}; Clients = {c1} = 3; 5",
      "Small.cfg; UsesNeverFall; Typo; 9"})
  void an_error_names_the_part_that_has_the_entry(String file, String right, String wrong, int line) {
    door.replacing(file, right, wrong);
    assertThat(error()).startsWith(file + ", line " + line + ": ").doesNotContain("Last.cfg", "at line");
  }

  @Test
  void a_misspelt_property_gets_no_advice_on_expressions() {
    door.replacing("configs/door.cfgs", "INVARIANT UsesAreLimited", "INVARIANT Typo");
    assertThat(error()).contains("Typo").doesNotContain("If you wrote an expression");
  }

  @Test
  void a_refusal_names_the_part_that_has_the_entry() {
    door.replacing("configs/door.cfgs", "INVARIANT UsesAreLimited", "PROPERTY UsesAreLimited");
    assertThat(error()).startsWith("configs/door.cfgs, line 7: ").contains("state predicate under PROPERTY");
  }

  @Test
  void a_constraint_that_leaves_no_fair_behaviour_is_reported_at_its_line() {
    door.replacing("Door.tla", "Next ==", "Unused == holder = {}\nEnds == <>(holder # {})\nNext ==")
        .replacing("Door.tla", "[][Next]_vars", "[][Next]_vars /\\ WF_vars(Next)")
        .replacing("configs/door.cfgs", "INVARIANT UsesAreLimited", "CONSTRAINT Unused\n  PROPERTY Ends");
    assertThat(error()).startsWith("configs/door.cfgs, line 7: ").contains("no fair behaviour");
  }

  @Test
  void a_missing_constant_is_reported_at_the_head_of_the_configuration() {
    door.replacing("configs/door.cfgs", "WITHOUT UsesAreLimited", "WITHOUT MaxUses");
    assertThat(error()).startsWith("configs/door.cfgs, line 4: ").contains("MaxUses");
  }

  @Test
  void an_inherited_property_is_reported_at_the_line_that_asks_for_it() {
    door.with("Other.tla", "---- MODULE Other ----", "THEOREM Spec => []Foreign", "====")
        .replacing("Small.cfg", "CONSTANTS", "\\* INHERITS THEOREMS OF Other\nCONSTANTS");
    assertThat(error()).startsWith("Small.cfg, line 2: ").contains("Foreign");
  }

  @Test
  void an_empty_configuration_is_reported_at_its_head() {
    door.with("configs/door.cfgs", "CONFIG Last");
    assertThat(error()).startsWith("configs/door.cfgs, line 1: the configuration is empty");
  }

  @Test
  void the_search_for_a_witness_names_the_part_that_has_the_entry() {
    door.replacing("configs/door.cfgs", "MaxUses = 1", "MaxUses <- Typo");
    Manifest.Witness witness =
        new Manifest.Witness("EachWasInside", "door", "Door", "Last.cfg", Manifest.Kind.state, 4, "", null);
    assertThat(new Witnesses(door.directory(), temp.resolve("work")).find(witness).problems()).singleElement()
        .asString().startsWith("configs/door.cfgs, line 2: ");
  }

  @Test
  void advice_on_an_untaken_action_names_the_block() {
    door.replacing("configs/door.cfgs", "MaxUses = 1", "MaxUses = 0");
    TlcRun run = door.small().runIn(door.directory());
    assertThat(UntakenActions.describe(List.of("Release"), run, Tlc.check(run), "the class", actions -> "exempt it"))
        .singleElement().asString().contains("Check the guards and " + lastBlock());
  }

  @Test
  void a_dump_that_does_not_fit_names_the_block() {
    TlcDump dump = new TlcDump("dump.json", new TlcDump.State(1, Map.of()), List.of(), false);
    assertThatThrownBy(() -> DumpResolver.resolve(dump, door.small().runIn(door.directory()), Set.of()))
        .hasMessageContaining("was read with Door.tla and " + lastBlock());
  }

  private String lastBlock() {
    return "CONFIG Last in " + door.file("configs/door.cfgs") + ", line 4";
  }

  @Test
  void an_error_keeps_its_place_if_tlc_skips_proved_properties() throws IOException {
    door.replacing("configs/door.cfgs", "MaxUses = 1", "MaxUses <- Typo");
    assertThat(describe(ModelCheck.run(door.directory(), door.small(), progress -> {}, Set.of("MutualExclusion"),
        temp.resolve("work")))).startsWith("configs/door.cfgs, line 2: ");
  }
}
