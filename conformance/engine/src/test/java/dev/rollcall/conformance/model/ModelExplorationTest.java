package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ClosedExplorer;
import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.model.ModelExploration.KnownSpec;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelExplorationTest {
  /** Creates Door instances. Only the second one is faulty, so the fault appears only in the run without TLC. */
  private static final class BrokenOnce implements ExplorableSystem.Factory {
    private final Door.Flaw flaw;
    private final ExplorableSystem.Factory right = Door.factory();
    private final AtomicInteger made = new AtomicInteger();

    BrokenOnce(Door.Flaw flaw) {
      this.flaw = flaw;
    }

    @Override
    public Set<String> variables() {
      return right.variables();
    }

    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      return (made.incrementAndGet() == 2 ? Door.factory(flaw) : right).start(header, first);
    }

    @Override
    public Map<String, Set<String>> refusalReasons() {
      return right.refusalReasons();
    }
  }

  @TempDir
  private Path temp;

  private ModelExploration explore(ExplorableSystem.Factory factory) throws IOException {
    return explore(factory, ClosedExplorer.CHECKS);
  }

  private ModelExploration explore(ExplorableSystem.Factory factory, Set<Check> checks) throws IOException {
    DoorSpec door = DoorSpec.in(temp);
    Pins.write(door.directory(), ModelCheck.run(door.directory(), door.small(), shown -> {}));
    return ModelExploration.run(door.directory(), door.small(),
        KnownSpec.pinned(door.directory(), door.small(), factory), 1, factory,
        ExploreOptions.ALL.withChecks(checks), List.of(), shown -> {});
  }

  @Test
  void a_divergence_is_reported_even_if_it_cannot_be_reproduced() throws IOException {
    ModelExploration explored = explore(new BrokenOnce(Door.Flaw.THROWS));
    assertThat(explored.passed()).isFalse();
    assertThat(explored.exploration().divergence()).isPresent();
  }

  @Test
  void exploration_reports_differing_state_graph_digests_even_if_every_step_then_matches_tlc() throws IOException {
    ModelExploration explored = explore(new BrokenOnce(Door.Flaw.TOO_STRICT));
    assertThat(explored.exploration().divergence()).isEmpty();
    assertThat(explored.contradiction()).contains("a different state graph");
    assertThat(explored.passed()).isFalse();
  }

  @Test
  void exploration_misses_an_absent_guard_if_it_checks_only_enabled_steps() throws IOException {
    assertThat(explore(Door.factory(Door.Flaw.NO_LIMIT), Set.of(Check.TRANSITION)).passed()).isTrue();
  }

  @Test
  void a_correct_implementation_passes_exploration() throws IOException {
    assertThat(explore(Door.factory()).passed()).isTrue();
  }
}
