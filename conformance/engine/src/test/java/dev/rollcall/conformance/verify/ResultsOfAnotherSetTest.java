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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests cache reuse between quick and standard verification runs. A standard run includes all quick checks. It also
 * runs long step sequences without restoring the implementation from snapshots.
 */
@Tag("slow")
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
  void a_quick_verification_reuses_the_cached_results_of_a_standard_verification() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.STANDARD)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.QUICK)).contains(JOB);
  }

  @Test
  void a_standard_verification_does_not_reuse_the_less_thorough_cached_exploration_of_a_quick_one() throws Exception {
    DoorSpec door = DoorSpec.in(temp);
    assertThat(cachedJobs(door, ModelSet.QUICK)).isEmpty();
    assertThat(cachedJobs(door, ModelSet.STANDARD)).contains("Small").doesNotContain(JOB);
  }
}
