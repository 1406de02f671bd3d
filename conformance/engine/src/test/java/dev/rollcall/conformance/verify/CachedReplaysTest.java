package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes each input of a cached replay, except the code, which {@code CacheKeysTest} changes. */
class CachedReplaysTest extends DoorVerification {
  private static final String SUITE = "witnesses of door";

  @BeforeEach
  void shortenTheRun() throws IOException {
    keepOneSpecMutant();
  }

  private Verdict verifyOn(String store, Door.Flaw... flaws) throws Exception {
    Implementation code = new Implementation(Door.factory(), List.of(NO_FREE),
        List.of(new OtherStore(store, "", Optional.of(Door.factory(flaws)), 1, "replay")));
    return new Verification(options("out", 1), new Systems(Map.of("door", code)), (stage, jobs) -> Progress.NONE,
        problem -> {}).cachingReplaysOn("Memory", "Disk").run();
  }

  @Test
  void an_edited_trace_is_replayed_again() throws IOException {
    verify(CORRECT);
    Path trace = temp.resolve("traces/SomeoneComesOut.itf.json");
    Files.writeString(trace, Files.readString(trace).replace("\"action\": \"Release\"", "\"action\": \"Acquire\""));

    Verdict verdict = verify(CORRECT);

    assertThat(verdict.kept()).contains("walks Wander").doesNotContain(SUITE);
    assertThat(verdict.problems().get(0)).contains("suite '" + SUITE + "' diverges");
  }

  @Test
  @Tag("slow")
  void a_pass_does_not_count_for_another_store() throws Exception {
    verifyOn("Memory");
    assertThat(verifyOn("Memory").kept()).contains("Memory " + SUITE, "Memory covering Small");
    assertThat(verifyOn("Disk", Door.Flaw.STUCK).problems()).hasSize(2);
  }

  @Test
  @Tag("slow")
  void a_pass_does_not_count_for_another_system() {
    verify(CORRECT);
    door.replacing("models.json", "\"system\": \"door\"", "\"system\": \"gate\"");
    assertThat(verify(new Systems(Map.of("gate", CORRECT)), options("out", 1)).kept()).doesNotContain("walks Wander");
  }

  @Test
  @Tag("slow")
  void a_divergence_is_not_cached() throws Exception {
    verifyOn("Memory", Door.Flaw.STUCK);
    assertThat(verifyOn("Memory", Door.Flaw.STUCK).problems()).hasSize(2);
  }

  @Test
  @Tag("slow")
  void replays_on_a_store_that_was_not_declared_cacheable_always_run() throws Exception {
    verifyOn("Remote");
    assertThat(verifyOn("Remote").kept()).contains(SUITE).noneMatch(name -> name.contains("Remote"));
  }
}
