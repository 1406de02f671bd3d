package dev.rollcall.tools.simulate.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs schedules in which correct members do something that resembles a violation. */
@Tag("slow")
class FalseAlarmsTest {
  @ParameterizedTest
  @ValueSource(strings = {
      "write-in-flight", "lock-refused-by-closing-member", "start-after-kill", "epoch-ends-behind-overdue-start"})
  void the_checks_accept_correct_members(String name) throws IOException {
    Path file = Path.of("src/test/resources/false-alarms", name + ".json");
    Schedule schedule = ScheduleFile.read(file.toString(), Files.readString(file));

    assertThat(new Simulation(schedule, MemberActions.STANDARD, false).run().violations()).isEmpty();
  }
}
