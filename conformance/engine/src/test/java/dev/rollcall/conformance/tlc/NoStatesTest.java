package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no kind of run passes without a state, except the check of a module of assumptions. */
class NoStatesTest {
  private static final String SEATS = """
      CONSTANT Max
      ASSUME Max < 9
      VARIABLE sold
      Spec == sold \\in 1..Max /\\ [][sold' = 3]_sold
      Many == sold > 5
      Some == sold > 2
      """;
  private static final String ALGORITHM = "(* --algorithm Draft variables sold = 0; begin skip; end algorithm; *)";
  private static final String CONSTRAINED = "SPECIFICATION Spec CONSTANT Max = 2 CONSTRAINT Many";

  @TempDir
  private Path temp;

  private TlcRun run(String module, String body, String config) throws IOException {
    Files.writeString(temp.resolve(module + ".tla"), GeneratedModule.text(module, "Naturals", body));
    return TlcRun.of(temp, module, Files.writeString(temp.resolve("Model.cfg"), config)).withWorkers(1);
  }

  private static Outcome walk(TlcRun run) {
    return Tlc.walk(run, new WalkOptions(1, 2, 2)).outcome();
  }

  @ParameterizedTest
  @ValueSource(strings = {"SPECIFICATION Spec CONSTANT Max = 0", CONSTRAINED})
  void a_search_and_a_walk_are_refused_without_an_initial_state(String config) throws IOException {
    TlcRun run = run("Seats", SEATS, config);
    Outcome.SpecError error = Specs.error(Tlc.check(run));
    assertThat(error.message()).startsWith("no initial state")
        .endsWith(config.equals(CONSTRAINED) ? "the CONSTRAINT Many" : "the constants");
    assertThat(error.file()).contains("Model.cfg");
    assertThat(walk(run)).isEqualTo(error);
  }

  @Test
  @Tag("slow")
  void a_distributed_search_is_refused_without_an_initial_state() throws IOException {
    assertThat(Specs.error(TlcCluster.check(run("Seats", SEATS, CONSTRAINED))).message()).contains("no initial state");
  }

  @Test
  void a_walk_that_enters_the_constraints_passes() throws IOException {
    assertThat(walk(run("Seats", SEATS, CONSTRAINED.replace("Many", "Some")))).isEqualTo(new Outcome.Passed());
  }

  @Test
  void untranslated_pluscal_is_refused_despite_an_assumption_and_in_an_extended_module() throws IOException {
    TlcRun draft = run("Draft", "ASSUME 2 + 2 = 4\n" + ALGORITHM, "");
    Files.writeString(temp.resolve("MC.tla"), GeneratedModule.text("MC", "Draft", ""));
    assertThat(Specs.error(Tlc.check(draft)).message()).contains("Draft.tla", "not translated", "pcal.trans");
    assertThat(Specs.error(Tlc.check(TlcRun.of(temp, "MC", draft.configFile()))).message()).contains("not translated");
  }

  @Test
  void a_module_without_variables_passes_only_if_it_has_an_assumption() throws IOException {
    assertThat(Tlc.check(run("Sums", "ASSUME 2 + 2 = 4", "")).passed()).isTrue();
    assertThat(Specs.error(Tlc.check(run("Sums", "Four == 2 + 2", ""))).message()).contains("or an ASSUME");
  }
}
