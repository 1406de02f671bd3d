package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.ReportPage.Guarantee;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.RunPage;
import dev.rollcall.conformance.verify.plan.WitnessFiles;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {
  @TempDir
  private Path folder;

  /** The report assumes that each property of a model is also asserted on the implementation, in every state. */
  @Test
  void every_guarantee_that_a_model_checks_is_also_asserted_on_the_implementation() throws IOException {
    Manifest manifest = Manifest.read(Path.of("../../tla"));
    for (Guarantee guarantee : ReportCommand.GUARANTEES) {
      Set<String> systems = new TreeSet<>();
      for (Manifest.Model model : manifest.models()) {
        if (model.config(Path.of("../../tla")).properties().contains(guarantee.property())) {
          systems.add(model.system());
        }
      }
      assertThat(systems).as(guarantee.property()).isNotEmpty();
      for (String name : systems) {
        Trace trace = RunPage.read(new WitnessFiles(Path.of("../traces")).file(
            manifest.witnesses().stream().filter(witness -> witness.system().equals(name)).findFirst().orElseThrow()));
        try (var system = Production.systems().of(name).factory().start(trace.header(), trace.states().get(0))) {
          assertThat(((ClosedSystem) system).properties()).as(name).contains(guarantee.property());
        }
      }
    }
  }

  @Test
  void the_report_command_fails_without_a_previous_verification() {
    CommandRun run = CommandRun.into(folder, "report --spec ../../tla");
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(run.err()).isEqualToIgnoringNewLines(
        "error: there is no verdict in " + folder + "; run scripts/verify first");
  }
}
