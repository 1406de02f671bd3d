package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.report.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a covering model, the standard set checks all that the quick set does, and walks on live objects. */
class ResultsOfAnotherSetTest {
  private static final String JOB = "Small with faults and mutants";

  @TempDir
  private Path temp;

  private List<String> cachedJobs(DoorSpec door, ModelSet set) throws IOException, InterruptedException {
    VerifyOptions options = new VerifyOptions(door.directory(), Files.createDirectories(temp.resolve("traces")),
        temp.resolve("out"), set, 1, 1, "rollcall", false, false);
    Systems systems = new Systems(Map.of("door", new Implementation(Door.factory(), List.of())));
    return new Verification(options, systems, (stage, jobs) -> Progress.NONE, problem -> {}).run().kept();
  }

  @Test
  void when_the_standard_set_has_run_then_the_quick_set_uses_its_result() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.STANDARD)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.QUICK)).contains(JOB);
  }

  @Test
  void when_the_quick_set_has_run_then_the_standard_set_still_walks_on_live_objects() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.QUICK)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.STANDARD)).contains("Small").doesNotContain(JOB);
  }
}
