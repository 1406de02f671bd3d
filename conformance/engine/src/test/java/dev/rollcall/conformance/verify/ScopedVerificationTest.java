package dev.rollcall.conformance.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Claims;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Pin;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Summary;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.report.VerdictSchema;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a verification that is limited to some systems or models. The system "gate" extends the system "door". */
class ScopedVerificationTest extends DoorVerification {
  private Implementation gate = CORRECT;

  /** A stage whose note names the share that ran. */
  private record Stage(String share) implements SimulationStage {
    @Override
    public String name() {
      return "shared";
    }

    @Override
    public Stage shareOf(Set<String> systems) {
      return new Stage(systems.toString());
    }

    @Override
    public Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) {
      return new Result(new Verdict.SimulationRow(name(), true, 1, 1, 0, share), Optional.empty());
    }
  }

  @BeforeEach
  void addTheGate() throws IOException {
    keepOneSpecMutant();
    door.with("Gate.tla", "---- MODULE Gate ----", "EXTENDS Door", "====")
        .with("Wide.cfg", Files.readString(door.file("Small.cfg")))
        .replacing("models.json", "\"models\": [", """
            "models": [{"name": "Wide", "system": "gate", "module": "Gate", "set": "quick", "mutants": true,
              "distinct": 21, "transitions": 24, "depth": 9},""")
        .replacing("models.json", "\"walks\": [", """
            "walks": [{"name": "Stroll", "module": "Gate", "cfg": "Wide.cfg", "set": "quick", "count": 1,
              "length": 4},""");
  }

  private Verification only(String... names) {
    return new Verification(options("out", 1), new Systems(Map.of("door", CORRECT, "gate", gate)),
        (stage, jobs) -> Progress.NONE, problem -> {}).limitedTo(List.of(names));
  }

  @Test
  @Tag("slow")
  void a_system_gets_every_kind_of_check_and_is_not_failed_by_another() throws Exception {
    gate = new Implementation(Door.factory(Door.Flaw.NO_FREE), List.of(NO_FREE));

    Verdict verdict = only("door").run();

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.models()).extracting(Verdict.ModelRow::name).containsExactly("Small");
    assertThat(verdict.explorations()).extracting(Verdict.ExplorationRow::name).containsExactly("Small");
    assertThat(verdict.walks()).extracting(Verdict.WalkRow::name).containsExactly("Wander");
    assertThat(verdict.witnesses()).hasSize(2);
    assertThat(verdict.specMutants()).hasSize(1);
    assertThat(verdict.productionMutants()).hasSize(1);
    assertThat(only("gate").run().answer().kind()).isEqualTo("implementation");
    assertThat(only("Wide").run().answer().kind()).isEqualTo("implementation");
  }

  @Test
  void a_system_brings_the_one_that_checks_its_assumption_and_a_model_only_names_it() throws Exception {
    gate = new Implementation(new ExplorableSystem.Factory() {
      @Override
      public ExplorableSystem start(TraceHeader header, TraceState first) {
        return CORRECT.factory().start(header, first);
      }

      @Override
      public Set<String> variables() {
        return CORRECT.factory().variables();
      }

      @Override
      public Map<String, String> assumptions() {
        return Map.of("door", "doors lock");
      }
    }, CORRECT.mutants());
    Verdict.NotRun assumed = new Verdict.NotRun("door", "this verdict assumes that doors lock");

    Verdict verdict = only("gate").run();

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.explorations()).extracting(Verdict.ExplorationRow::name).containsOnly("Wide", "Small");
    assertThat(verdict.scope().names()).containsExactly("gate");
    assertThat(verdict.notRun()).doesNotContain(assumed);
    assertThat(only("Wide").run().notRun()).contains(assumed);
  }

  @Test
  @Tag("slow")
  void the_verdict_names_its_scope_and_what_it_left_out() throws Exception {
    Verdict verdict = only("Wide").run();
    ByteArrayOutputStream console = new ByteArrayOutputStream();
    new Summary(verdict, new PrintStream(console, true, UTF_8)).printBrief(List.of());
    verdict.write(temp.resolve("verdict.json"));

    assertThat(console.toString(UTF_8))
        .contains("\nVERIFIED (quick, only Wide) in ", "Left out: gate (other checks), door.");
    assertThat(temp.resolve("junit.xml")).content().contains("rollcall quick, only Wide")
        .containsPattern("name=\"door\"[^>]*><skipped");
    assertThat(VerdictSchema.errors(verdict)).isEmpty();
  }

  @Test
  void a_system_must_kill_all_of_its_mutants_but_a_single_model_need_not() throws Exception {
    gate = new Implementation(Door.factory(), List.of(NO_FREE, mutant("Acquire.same")));

    assertOnlyProblem(only("gate").run(), "Acquire.same was not killed");
    Verdict model = only("Wide").run();
    assertThat(model.problems()).isEmpty();
    assertThat(model.productionMutants()).extracting(Verdict.MutantRow::name).containsExactly("Acquire.free");
  }

  @Test
  @Tag("slow")
  void a_part_and_the_whole_share_cached_jobs_but_not_a_simulation() throws Exception {
    clearCache();
    Verdict part = only("door").simulating(new Stage("all")).run();
    Verdict whole = only().simulating(new Stage("all")).run();

    assertThat(whole.kept()).contains("Small", "Small with faults and mutants").doesNotContain("Wide");
    assertThat(whole.scope()).isEqualTo(Verdict.ScopeRow.ALL);
    assertThat(part.simulations()).extracting(Verdict.SimulationRow::note).containsExactly("[door]");
    assertThat(whole.simulations()).extracting(Verdict.SimulationRow::note).containsExactly("all");
    assertThat(only("Small").simulating(new Stage("all")).run().simulations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void accepting_a_part_records_nothing_for_the_rest() throws Exception {
    assertThat(only().accept().problems()).isEmpty();
    Pin pin = door.small().pin();
    Claims claims = Claims.read(door.directory()).get("Small");
    door.replacing("Door.tla", "Cardinality(holder) <= 1", "Cardinality(holder) < 2");
    assertThat(only("gate").run().answer().kind()).isEqualTo("changed");

    assertThat(only("gate").accept().answer().text()).contains("Accepted.", "This applies only to gate.");

    assertThat(door.small().pin()).isEqualTo(pin);
    assertThat(Claims.read(door.directory())).containsEntry("Small", claims);
    assertThat(StoredCounterexamples.read(door.directory()).of("Acquire.free")).isPresent();
    assertThat(Definitions.changed(door.directory())).hasSize(1);
    assertThat(only("gate").run().problems()).isEmpty();
    assertThat(only().run().answer().text()).contains("changed INVARIANT MutualExclusion, in Small");
  }

  @Test
  void a_name_that_selects_no_model_of_the_set_is_refused() {
    door.replacing("models.json", "\"Gate\", \"set\": \"quick\"", "\"Gate\", \"set\": \"full\"");

    for (String name : List.of("Wide", "gate", "window")) {
      assertThatIllegalArgumentException().isThrownBy(() -> only("door", name).run())
          .withMessage("the quick set has no system or model named " + name + "; it has [door, Small]");
    }
  }
}
