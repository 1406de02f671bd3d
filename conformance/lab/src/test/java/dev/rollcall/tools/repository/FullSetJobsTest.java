package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.verify.VerifyOptions;
import dev.rollcall.tools.simulate.MembersStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the parallel jobs of the nightly workflow together do all that {@code verify --full} does. */
class FullSetJobsTest {
  private static final Path ROOT = Path.of("../..");
  private static final Path SPEC = ROOT.resolve("tla");
  private static final Manifest MANIFEST = Manifest.read(SPEC);

  private static final List<Job> JOBS = new ArrayList<>();

  @TempDir
  Path out;

  private record Job(boolean isFull, Scope scope) {}

  @BeforeAll
  static void readJobs() throws IOException {
    String workflow = Files.readString(ROOT.resolve(".github/workflows/nightly.yml"));
    String script = Files.readString(ROOT.resolve(".ci/run"));
    for (String step : groups(groups(workflow, "^  full:\n((?:    .*\n)+)").get(0), "^ +- \\{step: ([a-z-]+)")) {
      String command = groups(script, "^step_" + step + "\\(\\) \\{\n[^}]*^  verify (.*)").get(0);
      List<String> names = Stream.of(command.split(" ")).filter(word -> !word.startsWith("--")).toList();
      JOBS.add(new Job(command.contains("--full"), Scope.of(names, MANIFEST, SPEC)));
    }
  }

  /** Returns the first group of each match. */
  private static List<String> groups(String text, String regex) {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static Stream<Scope> parts() {
    return JOBS.stream().filter(Job::isFull).map(Job::scope);
  }

  /** Coverage and killed mutants are required only of a system that is selected as a whole. */
  @Test
  void each_system_is_named_by_exactly_one_job() {
    assertThat(parts()).flatMap(Scope::names).containsExactlyInAnyOrderElementsOf(MANIFEST.systems());
  }

  @Test
  void each_entry_of_the_manifest_is_in_some_job() {
    assertThat(parts().flatMap(part -> part.selected().entries())).containsAll(MANIFEST.entries().toList());
  }

  @Test
  void some_job_runs_all_schedules_and_scenarios_of_whole_members() {
    MembersStage whole = new MembersStage();

    assertThat(parts().map(part -> planned(whole.shareOf(Set.copyOf(part.wholeSystems()))))).contains(planned(whole));
  }

  @Test
  void some_job_has_no_scope_and_so_checks_the_theorems_of_modules_that_no_system_loads() {
    assertThat(JOBS).anyMatch(job -> job.scope().isAll());
  }

  /** Returns the size of a stage in the full set, without running it. */
  private int planned(MembersStage stage) {
    VerifyOptions options = new VerifyOptions(SPEC, out, out, ModelSet.FULL, 1, 1, "rollcall", false, true);
    AtomicInteger size = new AtomicInteger();
    assertThatThrownBy(() -> stage.run(options, List.of(), jobs -> {
      size.set(jobs);
      throw new CancellationException();
    })).isInstanceOf(CancellationException.class);
    return size.get();
  }
}
