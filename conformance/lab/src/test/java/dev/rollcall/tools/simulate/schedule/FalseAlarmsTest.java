package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs schedules in which correct members do something that resembles a violation. */
@Tag("slow")
class FalseAlarmsTest {
  @ParameterizedTest
  @ValueSource(strings = {
      "write-in-flight", "lock-refused-by-closing-member", "start-after-kill", "epoch-ends-behind-overdue-start",
      "lease-returns-during-close", "probe-fails-during-commit"})
  void the_checks_accept_correct_members(String name) throws IOException {
    assertThat(run(name, MemberActions.STANDARD).violations()).isEmpty();
  }

  @Test
  void a_close_that_hangs_while_the_lease_returns_does_not_excuse_a_release_before_the_drain_timeout()
      throws IOException {
    MemberBuild impatient = assembly -> MemberActions.STANDARD.start(Builds.with(assembly, "settings",
        assembly.settings().withDrainTimeout(assembly.settings().drainTimeout().minusSeconds(2))));

    assertThat(run("lease-returns-during-close", impatient).broken()).containsOnly("WorksOnlyWhilePlaced");
  }

  private static SimulationResult run(String name, MemberBuild build) throws IOException {
    Path file = Path.of("src/test/resources/false-alarms", name + ".json");
    return new Simulation(ScheduleFile.read(file.toString(), Files.readString(file)), build, false).run();
  }
}
