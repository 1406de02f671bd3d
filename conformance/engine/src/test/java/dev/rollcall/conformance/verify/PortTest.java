package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.verify.plan.Port;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: the port is a shell script")
@Tag("slow")
class PortTest extends DoorVerification {
  private static final String OPTIONAL = "EachWasInside";
  private static final String ANSWER = "echo '{\"state\":{},\"snapshots\":true}'";

  private ChildProcess start(String script) throws IOException {
    ChildProcess.Options model =
        ChildProcess.Options.forModel(door.small().runIn(door.directory())).withTimeout(Duration.ofMinutes(2));
    return ChildProcess.factory(List.of("sh", "-c", script), model);
  }

  private static Systems asPort(ChildProcess program) {
    Port.Contract contract = new Port.Contract(Set.of(), List.of(), Set.of(OPTIONAL), Map.of(), false);
    return new Systems(
        Map.of("door", new Implementation(new Port("port", program, contract, command -> command), List.of())));
  }

  private Plan plan(String script) throws IOException {
    try (ChildProcess program = start(script)) {
      return Plan.choose(options("out", 1), asPort(program), List.of("door"));
    }
  }

  @Test
  void a_port_replays_the_traces_that_have_a_cached_pass() throws IOException {
    verify(CORRECT);
    String stuck = "{\"state\":{\"holder\":{\"#set\":[]},\"uses\":{\"#map\":[[\"c1\",0],[\"c2\",0]]}}}";
    try (ChildProcess program = start("while read r; do echo '" + stuck + "'; done")) {
      assertOnlyProblem(verify(asPort(program), options("out", 1, true, false)), "suite 'witnesses of door' diverge");
    }
  }

  @Test
  void only_an_optional_witness_is_reported_as_not_run_if_the_port_fails_on_its_reset() throws IOException {
    Plan plan = plan("read r; " + ANSWER);

    assertThat(plan.scope().selected().witnesses()).map(Manifest.Witness::name).containsExactly("SomeoneComesOut");
    assertThat(plan.notPlanned()).map(Verdict.NotRun::name).contains("witness " + OPTIONAL);
  }

  @Test
  void an_optional_witness_runs_if_the_port_answers_its_reset() throws IOException {
    Plan plan = plan("while read r; do " + ANSWER + "; done");

    assertThat(plan.scope().selected().witnesses()).map(Manifest.Witness::name).contains(OPTIONAL);
    assertThat(plan.notPlanned()).map(Verdict.NotRun::name).doesNotContain("witness " + OPTIONAL);
  }
}
