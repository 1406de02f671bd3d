package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.GraphDigest;
import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with how many threads a verification explores a model. */
class ExplorationWorkersTest {
  /** Counts the systems that it starts. An exploration starts one for each of its threads. */
  private static final class CountingFactory implements ExplorableSystem.Factory {
    private final ExplorableSystem.Factory doors = Door.factory();
    private final AtomicInteger started = new AtomicInteger();

    @Override
    public Set<String> variables() {
      return doors.variables();
    }

    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      started.incrementAndGet();
      return doors.start(header, first);
    }
  }

  @TempDir
  private Path temp;
  private DoorSpec door;
  private GraphDigest digest;

  @BeforeEach
  void checkTheModel() {
    door = DoorSpec.in(temp);
    digest = GraphDigest.parse(ModelCheck.run(door.directory(), door.small(), shown -> {}).pin().digest());
  }

  private JobFindings.Explored explore(ExplorableSystem.Factory factory, ModelSet set, int threads) throws IOException {
    VerifyOptions options = new VerifyOptions(door.directory(), temp.resolve("traces"), temp.resolve("out"), set, 1,
        threads, "rollcall", false, false);
    Systems systems = new Systems(Map.of("door", new Implementation(factory, List.of())));
    return new Explorations(Plan.choose(options, systems, List.of())).explore(door.small(), Optional.of(digest),
        ExploreOptions.ALL.withChecks(ClosedExplorer.CHECKS), false, shown -> {});
  }

  @ParameterizedTest
  @CsvSource({"FULL, 4, 2", "FULL, 2, 1", "STANDARD, 4, 0"})
  void a_full_run_adds_threads_for_the_workers_of_a_model_up_to_its_own_limit(ModelSet set, int limit, int added)
      throws IOException {
    CountingFactory ofOne = new CountingFactory();
    JobFindings.Explored withOne = explore(ofOne, set, limit);
    door.replacing("models.json", "\"workers\": 1", "\"workers\": 3");
    CountingFactory ofThree = new CountingFactory();
    JobFindings.Explored withThree = explore(ofThree, set, limit);

    assertThat(ofThree.started).hasValue(ofOne.started.get() + added);
    assertThat(withThree.problems()).isEmpty();
    assertThat(withThree.row()).isEqualTo(withOne.row());
  }
}
