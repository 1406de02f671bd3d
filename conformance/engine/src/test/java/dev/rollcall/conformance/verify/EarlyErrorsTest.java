package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.jobs.BrokenEntries;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that what needs no search is reported before the searches, and stops a fail-fast run. */
class EarlyErrorsTest extends DoorVerification {
  private static final String MUTANT = "mutants/Acquire.limit.mutant";

  /** The stages and the problems, in the order in which they were announced. */
  private final List<String> events = new ArrayList<>();

  @BeforeEach
  void acceptTheSpec() throws IOException {
    replaceTheLimitWith("TRUE");
    Definitions.write(door.directory());
  }

  private void replaceTheLimitWith(String formula) {
    door.with(MUTANT, "What: w", "In: Acquire", "Replace: /\\ uses[c] < MaxUses", "With: /\\ " + formula);
  }

  private void useInTheWalk(String module, String cfg) {
    String fields = "\"module\": \"%s\", \"cfg\": \"%s\", \"set\": \"quick\", \"count\"";
    door.replacing("models.json", fields.formatted("Door", "Small.cfg"), fields.formatted(module, cfg));
  }

  private Verification verification(boolean failFast) {
    return new Verification(options("out", 1, failFast, false), new Systems(Map.of("door", CORRECT)), (stage, jobs) -> {
      events.add(stage);
      return Progress.NONE;
    }, events::add);
  }

  private void assertStopsAt(String... parts) throws Exception {
    Verdict verdict = verification(true).run();
    assertOnlyProblem(verdict, parts);
    assertThat(events).containsOnly("specification", verdict.problems().get(0));
  }

  @Test
  void a_mutant_that_does_not_parse_is_blamed_for_it() throws Exception {
    replaceTheLimitWith("(TRUE");
    assertStopsAt("spec mutant Acquire.limit", MUTANT + ": ", "the mutated text in ", "Acquire.limit/Door.tla: line ",
        "syntax error");
  }

  private void moveTheMutantTo(String set) {
    door.replacing("models.json", "\"quick\", \"violates\": \"UsesAreLimited\"",
        "\"" + set + "\", \"violates\": \"UsesAreLimited\"");
  }

  @ParameterizedTest
  @CsvSource({"standard, Typo, Typo", "full, (TRUE, syntax error"})
  void an_edited_mutant_of_a_larger_set_is_loaded_and_not_accepted(String set, String formula, String problem)
      throws Exception {
    moveTheMutantTo(set);
    replaceTheLimitWith(formula);
    String accepted = Files.readString(door.file(Definitions.FILE));
    assertStopsAt("spec mutant Acquire.limit", MUTANT, problem);
    assertOnlyProblem(verification(true).accept(), MUTANT, problem);
    assertThat(door.file(Definitions.FILE)).hasContent(accepted);
  }

  @Test
  @Tag("slow")
  void a_mutant_of_a_larger_set_is_loaded_only_once_after_an_edit() throws Exception {
    moveTheMutantTo("standard");
    Path copy = options("out", 1).files().workDir().resolve("mutants/Acquire.limit/Door.tla");
    assertThat(verification(true).run().problems()).isEmpty();
    assertThat(copy).doesNotExist();

    replaceTheLimitWith("uses[c] < MaxUses + 1");
    assertThat(verification(true).run().problems()).isEmpty();
    assertThat(copy).content().contains("MaxUses + 1");

    Files.delete(copy);
    assertThat(verification(true).accept().problems()).isEmpty();
    assertThat(copy).doesNotExist();
    assertThat(Definitions.edited(door.manifest().mutants(), door.directory())).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_mutant_that_names_a_removed_definition_stops_the_run() throws Exception {
    replaceTheLimitWith("~BothAreInside");
    Definitions.write(door.directory());
    door.replacing("Door.tla", "BothAreInside == holder = Clients\n", "");
    assertStopsAt("spec mutant Acquire.limit", "BothAreInside");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      mutants/Acquire.limit.mutant | < MaxUses        | < 3    | is not a line of Acquire
      models.json                  | "UsesAreLimited" | "Init" | Small.cfg does not check Init
      """)
  void a_mutant_that_does_not_fit_stops_the_run(String file, String old, String now, String problem)
      throws Exception {
    door.replacing(file, old, now);
    assertStopsAt("spec mutant Acquire.limit", problem);
  }

  @Test
  @Tag("slow")
  void a_witness_without_a_definition_stops_the_run() throws Exception {
    door.replacing("models.json", "\"witnesses\": [", """
        "witnesses": [{"name": "Gone", "module": "Door", "cfg": "Small.cfg", "kind": "state", "depth": 1},""")
        .with(EvidenceList.FILE);
    assertStopsAt("witness Gone: ", "Define it in Door.tla");
  }

  @ParameterizedTest
  @CsvSource({"UsesAreLimited, Misspelt, Misspelt", "MaxUses = 2, '', MaxUses", "MaxUses = 2, MaxUses <- Two, Two"})
  @Tag("slow")
  void a_configuration_that_does_not_fit_its_module_stops_the_run(String old, String now, String name)
      throws Exception {
    clearCache();
    door.with("Bad.cfg", Files.readString(door.file("Small.cfg")).replace(old, now));
    useInTheWalk("Door", "Bad.cfg");
    assertStopsAt("walk Wander: ", name);
  }

  @Test
  @Tag("slow")
  void a_syntax_error_in_a_module_that_only_a_later_stage_loads_stops_the_run() throws Exception {
    clearCache();
    door.with("Wide.tla", "---- MODULE Wide ----", "EXTENDS Door", "Open == (", "====");
    useInTheWalk("Wide", "Small.cfg");
    assertThatThrownBy(verification(true)::run).isInstanceOf(BadSpecException.class).hasMessageContaining("Wide.tla");
    assertThat(events).containsOnly("specification");
  }

  @Test
  void a_missing_trace_stops_the_run() throws Exception {
    Files.delete(temp.resolve("traces/EachWasInside.itf.json"));
    assertStopsAt("EachWasInside.itf.json is missing");
  }

  @Test
  void an_exemption_of_an_unknown_action_stops_the_run() throws Exception {
    door.replacing("models.json", "\"models\":", """
        "exemptions": [{"name": "Knock", "system": "door", "from": "members", "reason": "Nobody knocks."}],
        "models":""");
    assertStopsAt("Knock", "nothing of that name needs that evidence");
  }

  @Test
  void damaged_claims_are_refused_before_any_stage() {
    door.with(Claims.FILE, "[");
    assertThatThrownBy(verification(false)::run).isInstanceOf(BadManifestException.class)
        .hasMessageContaining(Claims.FILE);
    assertThat(events).isEmpty();
  }

  @Test
  @Tag("slow")
  void a_run_that_continues_reports_each_error_first_and_once() throws Exception {
    replaceTheLimitWith("(TRUE");
    Files.delete(temp.resolve("traces/EachWasInside.itf.json"));
    Verdict verdict = verification(false).run();
    assertThat(verdict.problems()).hasSize(2);
    assertThat(verdict.models()).hasSize(1);
    assertThat(events.stream().filter(event -> !event.equals("specification")).limit(2))
        .containsExactlyElementsOf(verdict.problems());
  }

  @Test
  void no_entry_of_the_accepted_specification_of_rollcall_is_loaded_twice() throws IOException {
    Path specDir = Path.of("../../tla");
    BrokenEntries entries =
        new BrokenEntries(new RunFiles(specDir, temp, temp), new SpecEdits(specDir, List.of(), Set.of()));
    assertThat(entries.suspects(Manifest.read(specDir).entries().toList())).isEmpty();
  }
}
