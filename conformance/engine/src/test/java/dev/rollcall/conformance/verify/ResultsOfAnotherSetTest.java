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

/** Tests cache reuse between sets. The standard set runs all checks of the quick set, plus walks on live objects. */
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
  void the_quick_set_reuses_cached_results_of_the_standard_set() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.STANDARD)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.QUICK)).contains(JOB);
  }

  @Test
  void the_standard_set_does_not_reuse_the_weaker_exploration_of_the_quick_set() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.QUICK)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.STANDARD)).contains("Small").doesNotContain(JOB);
  }
}
