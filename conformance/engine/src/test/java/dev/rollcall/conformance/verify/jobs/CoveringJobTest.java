package dev.rollcall.conformance.verify.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CoveringJobTest {
  @Test
  void a_sample_of_the_exported_traces_still_covers_every_action_and_every_reason_for_refusing_a_step(
      @TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp);
    RunFiles run = new RunFiles(door.directory(), temp.resolve("traces"), temp.resolve("out"));
    CoveringJob job = new CoveringJob(run, OptionalInt.of(0), 1);
    Manifest.Model small = door.manifest().model("Small").orElseThrow();
    JobFindings.Covering sample = job.run(small, Door.factory(), seen -> {});
    assertThat(sample.written()).isPositive().isLessThan(sample.suite());
    assertThat(job.run(small, Door.factory(), seen -> {})).isEqualTo(sample);
    ActionCoverage shown = new ActionCoverage();
    try (Stream<Path> files = Files.list(run.coveringDir("Small"))) {
      for (Path file : files.toList()) {
        new Replayer(Door.factory()).replay(TraceSource.file(file), shown);
        assertThat(file).content().contains(small.specHash(door.directory()));
      }
    }
    assertThat(shown.counts()).containsOnlyKeys("Acquire", "Release");
    assertThat(shown.refusals().missing(Door.factory().refusalReasons())).isEmpty();
  }
}
