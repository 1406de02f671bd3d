package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests temporal properties in a model whose constraint excludes steps. */
class ConstrainedLivenessTest {
  @TempDir
  private Path temp;

  /** Retries until a try succeeds, and may then count on. */
  private static void write(Path directory, int successfulTry) throws IOException {
    Files.writeString(directory.resolve("Retries.tla"), GeneratedModule.text("Retries", "Naturals", """
        VARIABLES tries, done
        Retry == ~done /\\ tries' = tries + 1 /\\ done' = (tries' = %s)
        Repeat == done /\\ tries' = tries + 1 /\\ UNCHANGED done
        Spec == tries = 0 /\\ done = FALSE /\\ [][Retry \\/ Repeat]_<<tries, done>> /\\ WF_tries(Retry)
        Bound == tries < 4
        Short == tries' < 4
        Finishes == <>done
        Unfinished == []~done
        """.formatted(successfulTry)));
  }

  private TlcRun model(int successfulTry, String config) throws IOException {
    write(temp, successfulTry);
    return TlcRun.of(temp, "Retries", Files.writeString(temp.resolve("Retries.cfg"), "SPECIFICATION Spec\n" + config));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CONSTRAINT Bound", "ACTION_CONSTRAINT Short"})
  void a_constraint_that_leaves_no_fair_behaviour_is_refused(String constraint) throws IOException {
    SpecError error = Specs.error(Tlc.check(model(9, constraint + "\nPROPERTY Finishes")));
    assertThat(error.message()).contains("no fair behaviour", constraint.substring(constraint.indexOf(' ')), "guards");
    assertThat(error.file()).contains("Retries.cfg");
    assertThat(error.line()).isEqualTo(2);
  }

  @Test
  void a_constraint_that_leaves_a_fair_behaviour_is_a_bound_that_the_result_names() throws IOException {
    List<TlcMessage> delivered = new ArrayList<>();
    CheckResult result = Tlc.check(model(2, "CONSTRAINT Bound PROPERTY Finishes").withMessages(delivered::add));
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.warnings()).singleElement().asString().contains("liveness holds only within", "Bound");
    assertThat(delivered).isEqualTo(result.messages());
  }

  @Test
  void the_search_for_a_fair_behaviour_uses_the_overlay(@TempDir Path overlay) throws IOException {
    write(overlay, 9);
    assertThat(Specs.error(Tlc.check(model(2, "CONSTRAINT Bound PROPERTY Finishes").withOverlay(overlay))).message())
        .contains("no fair behaviour");
  }

  @Test
  void a_constraint_is_neither_refused_nor_named_unless_it_restricts_a_liveness_check() throws IOException {
    Path config = Files.writeString(temp.resolve("Lock.cfg"),
        Files.readString(Specs.lock("TemporalPasses").configFile()) + "CONSTRAINT TypeOK");
    for (TlcRun run : List.of(model(9, "CONSTRAINT Bound PROPERTY Unfinished"),
        Specs.lock("TemporalPasses").withConfigFile(config))) {
      CheckResult result = Tlc.check(run);
      assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
      assertThat(result.warnings()).isEmpty();
    }
  }

  @Test
  void a_run_along_a_route_is_not_refused() throws IOException {
    TlcRun run = model(9, "CONSTRAINT Bound PROPERTY Finishes").along(List.of("Retry", "Retry", "Retry", "Retry"));
    CheckResult result = Tlc.check(run);
    assertThat(result.outcome()).isEqualTo(new Outcome.Passed());
    assertThat(result.stats().distinct()).isEqualTo(4);
  }
}
