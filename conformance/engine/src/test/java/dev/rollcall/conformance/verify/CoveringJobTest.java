package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoveringJobTest {
  @Test
  void a_sample_of_the_exported_traces_still_covers_every_action_and_every_reason_for_refusing_a_step(
      @TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp);
    VerifyOptions options = new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"),
        ModelSet.QUICK, 1, 1, "rollcall", false, false, false);
    Manifest.Model small = door.manifest().model("Small").orElseThrow();
    JobFindings.Covering sample = new CoveringJob(options, 0).run(small, Door.factory(), seen -> {});
    assertThat(sample.written()).isPositive().isLessThan(sample.suite());
    assertThat(new CoveringJob(options, 0).run(small, Door.factory(), seen -> {})).isEqualTo(sample);
    ActionCoverage shown = new ActionCoverage();
    try (Stream<Path> files = Files.list(options.coveringDir("Small"))) {
      for (Path file : files.toList()) {
        new Replayer(Door.factory()).replay(TraceSource.file(file), shown);
      }
    }
    assertThat(shown.counts()).containsOnlyKeys("Acquire", "Release");
    assertThat(shown.refusals().missing(Door.factory().refusalReasons())).isEmpty();
  }
}
