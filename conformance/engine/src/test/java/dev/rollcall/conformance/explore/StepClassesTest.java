package dev.rollcall.conformance.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.explore.compare.LateResolutionCheck;
import dev.rollcall.conformance.explore.compare.StepClasses;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares classes of steps with the check of every pair, on a system of a few registers. */
class StepClassesTest {
  private static final ActionInstance COMMIT = new ActionInstance("Commit", Map.of());
  private static final List<ActionInstance> STEPS = Stream.of("Commit", "Watch", "Flag", "Stamp")
      .map(action -> new ActionInstance(action, Map.of())).toList();
  // The registers. The first three are inputs that no step writes.
  private static final int UNREAD = 0;
  private static final int RARE = 1;
  private static final int ARMED = 2;
  private static final int DATA = 3;
  private static final int FLAG = 4;
  private static final int WAITING = 5;
  private static final int SEEN = 6;
  private static final int TOKEN = 7;

  /** Each flaw shows only in the last states, after the same steps have passed in others. */
  enum Flaw {
    NONE, READS_A_NEW_CELL, MINDS_THE_OTHER_STEP, MINDS_IT_IF_NOT_APPLIED, WAITS_VISIBLY, REFUSES_MEANWHILE,
    LOSES_ITS_TOKEN, IS_UNDONE_ONCE_APPLIED, THROWS, HIDES_A_WRITE
  }

  private record Accessed(BitSet cells) implements Footprints.Footprint {
    @Override
    public int size() {
      return cells.cardinality();
    }
  }

  private static final class Registers implements ExplorableSystem, Footprints {
    private final Flaw flaw;
    private long[] cells = new long[TOKEN + 1];
    private List<Footprint> footprints = List.of();
    private long tokens = 1;

    Registers(Flaw flaw) {
      this.flaw = flaw;
    }

    private long get(int cell) {
      footprints.forEach(footprint -> footprint.cells().set(cell));
      return cells[cell];
    }

    private void set(int cell, long value) {
      get(cell);
      cells[cell] = value;
    }

    private boolean shows(Flaw wanted) {
      return flaw == wanted && get(ARMED) == 1;
    }

    @Override
    public StepResult perform(String action, Map<String, Value> params) {
      switch (action) {
        case "Commit" -> {
          set(DATA, get(DATA) + 1);
          set(TOKEN, ++tokens);
        }
        case "Watch" -> {
          if (shows(Flaw.REFUSES_MEANWHILE) && get(WAITING) == 1) {
            return StepResult.refused("BUSY");
          }
          set(SEEN, shows(Flaw.WAITS_VISIBLY) ? get(WAITING) * get(RARE) : 0);
        }
        case "Flag" -> set(FLAG, get(RARE));
        default -> {
          if (shows(Flaw.LOSES_ITS_TOKEN)) {
            set(TOKEN, ++tokens);
          } else if (shows(Flaw.IS_UNDONE_ONCE_APPLIED) && get(DATA) == 1) {
            set(TOKEN, 0);
          } else if (shows(Flaw.HIDES_A_WRITE)) {
            cells[SEEN] = 1 + cells[WAITING];
          }
        }
      }
      return StepResult.performed();
    }

    @Override
    public Optional<FaultedStep> performUnder(
        StoreFault fault, String action, Map<String, Value> params, Runnable meanwhile) {
      if (!action.equals("Commit")) {
        return Optional.empty();
      }
      boolean isApplied = fault.equals(StoreFault.UNKNOWN_COMMITTED);
      if (isApplied) {
        perform(action, params);
      }
      long token = isApplied ? tokens : ++tokens;
      set(WAITING, 1);
      meanwhile.run();
      set(WAITING, 0);
      if (shows(Flaw.THROWS)) {
        throw new IllegalStateException("injected failure");
      }
      boolean isWrong = (shows(Flaw.READS_A_NEW_CELL) && get(RARE) == 1)
          || (shows(isApplied ? Flaw.MINDS_THE_OTHER_STEP : Flaw.MINDS_IT_IF_NOT_APPLIED) && get(FLAG) == 1);
      if ((get(TOKEN) == token) == isWrong) {
        perform(action, params);
      }
      return Optional.of(new FaultedStep(StepResult.performed(), true));
    }

    @Override
    public boolean mayHappenMeanwhile(ActionInstance step, ActionInstance unsettled) {
      return !step.equals(unsettled);
    }

    @Override
    public StepResult repeat(ActionInstance step) {
      return perform(step.action(), step.params());
    }

    @Override
    public long[] cells() {
      return cells.clone();
    }

    @Override
    public boolean holdsToken(int cell) {
      return cell == TOKEN;
    }

    @Override
    public Footprint newFootprint() {
      return new Accessed(new BitSet());
    }

    @Override
    public void recordInto(List<Footprint> targets) {
      footprints = targets;
    }

    @Override
    public Object snapshot() {
      return Arrays.stream(cells).boxed().toList();
    }

    @Override
    public void restore(Object snapshot) {
      cells = ((List<?>) snapshot).stream().mapToLong(Long.class::cast).toArray();
    }

    @Override
    public Object hiddenState() {
      return List.of();
    }

    @Override
    public Map<String, Value> project() {
      return Map.of("data", Value.of(cells[DATA]), "seen", Value.of(cells[SEEN]));
    }

    @Override
    public List<InvariantViolation> violatedInvariants() {
      return List.of();
    }
  }

  /** Returns a state for each combination of the inputs. Each has another token. */
  private static List<List<Long>> states() {
    return LongStream.range(0, 8)
        .mapToObj(i -> List.of((i >> UNREAD) & 1, (i >> RARE) & 1, (i >> ARMED) & 1, 0L, 0L, 0L, 0L, -1 - i)).toList();
  }

  @ParameterizedTest
  @EnumSource
  void classes_pass_exactly_the_states_in_which_every_pair_passes(Flaw flaw) {
    Registers system = new Registers(flaw);
    StepClasses classes = new StepClasses(system, system, new FaultCounts(), StepClasses.MAX_ENTRIES);
    LateResolutionCheck everyPair = new LateResolutionCheck(system, new StepCheck(system), new FaultCounts());
    List<Boolean> passed = new ArrayList<>();
    for (List<Long> state : states()) {
      everyPair.begin(state, STEPS, List.of());
      boolean passes = everyPair.check(0).isEmpty();
      assertThat(classes.resolveLate(state, STEPS, List.of()).get(0)).as("in %s", state).isEqualTo(passes);
      passed.add(passes);
    }
    assertThat(passed).startsWith(true).endsWith(flaw == Flaw.NONE);
  }

  @Test
  void equal_pairs_are_covered_without_running_until_the_table_is_full() {
    FaultCounts remembered = pairs(StepClasses.MAX_ENTRIES);
    FaultCounts forgotten = pairs(0);
    assertThat(List.of(remembered.covered(), forgotten.covered())).containsOnly(8L * 2 * 3);
    assertThat(forgotten.total()).as("one pair for each state and outcome").isEqualTo(8 * 2);
    assertThat(remembered.total()).as("twice for each outcome, since the footprint grows at first").isEqualTo(2 * 2);
  }

  private static FaultCounts pairs(int maxEntries) {
    FaultCounts counts = new FaultCounts();
    Registers system = new Registers(Flaw.NONE);
    StepClasses classes = new StepClasses(system, system, counts, maxEntries);
    states().forEach(state -> classes.resolveLate(state, STEPS, List.of()));
    return counts;
  }

  @Test
  void single_failures_run_again_where_an_input_is_new_or_the_step_ends_otherwise() {
    assertThat(statesWithSingleFailures(Flaw.NONE)).containsExactly(0, 1);
    assertThat(statesWithSingleFailures(Flaw.READS_A_NEW_CELL)).containsExactly(0, 1, 4, 5, 6, 7);
    assertThat(statesWithSingleFailures(Flaw.THROWS)).containsExactly(0, 1, 4, 5, 6, 7);
  }

  private static List<Integer> statesWithSingleFailures(Flaw flaw) {
    Registers system = new Registers(flaw);
    StepClasses classes = new StepClasses(system, system, new FaultCounts(), StepClasses.MAX_ENTRIES);
    List<Integer> run = new ArrayList<>();
    states().forEach(state -> classes.failOnce(COMMIT, state, () -> run.add(states().indexOf(state))));
    return run;
  }

  @Test
  void what_only_a_failed_execution_reads_is_an_input_too() {
    Registers system = new Registers(Flaw.NONE);
    StepClasses classes = new StepClasses(system, system, new FaultCounts(), StepClasses.MAX_ENTRIES);
    Set<Long> seen = new HashSet<>();
    states().forEach(state -> classes.failOnce(COMMIT, state, () -> seen.add(system.get(ARMED))));
    assertThat(seen).containsOnly(0L, 1L);
  }
}
