package dev.rollcall.tools.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code rollcall report} on schedules and journals of the simulator. */
@Tag("slow")
class SimulationReportTest {
  @TempDir
  private Path folder;

  private CommandRun report(String... arguments) {
    List<String> all = new ArrayList<>(List.of("report", "--spec", "../../tla", "--out", folder.toString()));
    all.addAll(List.of(arguments));
    return CommandRun.of(all.toArray(String[]::new));
  }

  private String played(String... arguments) throws IOException {
    CommandRun run = report(arguments);
    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(run.out()).isEqualToIgnoringNewLines("Report: " + folder.resolve("traces.html"));
    return Files.readString(folder.resolve("traces.html"));
  }

  @Test
  void the_report_replays_a_failing_schedule_up_to_the_violation() throws IOException {
    Path schedule = Files.writeString(folder.resolve("slow.json"), """
        {"seed":4,"nodes":2,"votes":1,"probes":true,"lasts":"PT5M","entries":[
        {"at":"PT1M24.81S","action":"SlowStore","nodes":["n2"],"latency":"PT1.6S"}
        ]}
        """);
    assertThat(played(schedule.toString(), "--without", "SendHeartbeat.alive"))
        .contains("\"divergence\":\"FailedMeansLeaseOver: n2 has a live lease", "\"step\":\"SlowStore(p = n2)\"",
            "simulate --schedule " + schedule + " --without SendHeartbeat.alive");
    assertThat(played(schedule.toString())).doesNotContain("\"divergence\"");
  }

  @Test
  void the_report_replays_an_invalid_journal_up_to_the_rejected_event() throws IOException {
    Path journal = folder.resolve("journal.jsonl");
    CommandRun.of("simulate", "--seed", "4", "--journal", journal.toString());
    assertThat(played(journal.toString())).doesNotContain("\"divergence\"");
    List<String> events = new ArrayList<>(Files.readAllLines(journal));
    events.removeIf(event -> event.contains("\"DetectFailure\""));
    Files.write(journal, events);
    assertThat(played(journal.toString())).containsPattern("\"divergence\":\"REJECTED  event \\d+, MarkNodeFailed")
        .contains("Doomed(t)");
  }
}
