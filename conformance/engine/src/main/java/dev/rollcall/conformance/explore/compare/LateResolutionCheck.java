package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.FaultCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Takes a step with an unknown commit outcome, runs a step of another process, and only then resolves the outcome. The
 * result must equal a serial execution of both steps: the pending step first if its commit was applied, otherwise last.
 * Exploration checks those serial executions against the spec separately. Not thread-safe.
 */
public final class LateResolutionCheck {
  private final ExplorableSystem system;
  private final StepCheck check;
  private final FaultCounts counts;

  // The current state's snapshot, and its enabled and disabled steps.
  private Object from;
  private List<ActionInstance> taken = List.of();
  private List<ActionInstance> disabled = List.of();
  /** The fault-free execution of each enabled step, computed lazily. */
  private FirstStep[] firsts = {};

  /** The most recent interleaved step of another process. The report names this step if an exception is thrown. */
  private ActionInstance latest;

  public LateResolutionCheck(ExplorableSystem system, StepCheck check, FaultCounts counts) {
    this.system = system;
    this.check = check;
    this.counts = counts;
  }

  private record SystemState(Map<String, Value> vars, Object hidden) {}

  /** The result of the other process's step, and the system's state after both steps. */
  private record PairResult(StepResult other, SystemState then) {}

  /** The result of a fault-free step. Also caches the result of each step that follows it, computed on demand. */
  private record FirstStep(StepResult result, Object snapshot, SystemState then, PairResult[] followed) {}

  /** Sets the next state to check. Takes its snapshot, its enabled steps and its disabled steps. */
  public void begin(Object from, List<ActionInstance> taken, List<ActionInstance> disabled) {
    this.from = from;
    this.taken = taken;
    this.disabled = disabled;
    this.firsts = new FirstStep[taken.size()];
  }

  /**
   * Runs the given enabled step with an unknown commit outcome. Before the outcome is resolved, tries each step of the
   * other processes.
   */
  public Optional<Mismatch> check(int step) {
    // If the commit was not applied, the store is unchanged and disabled steps stay disabled, so only the enabled steps
    // need to be interleaved.
    return resolveLate(StoreFault.UNKNOWN_NOT_COMMITTED, step, taken.size())
        .or(() -> resolveLate(StoreFault.UNKNOWN_COMMITTED, step, taken.size() + disabled.size()));
  }

  private Optional<Mismatch> resolveLate(StoreFault fault, int step, int count) {
    List<Integer> others = IntStream.range(0, count)
        .filter(other -> system.mayHappenMeanwhile(instance(other), taken.get(step))).boxed().toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> alone = new ArrayList<>();
    Optional<Mismatch> together = resolveAfter(others, alone, step, fault);
    if (together.filter(mismatch -> mismatch.kind() != Kind.CRASHED).isPresent()) {
      return together;
    }
    for (int other : alone) {
      Optional<Mismatch> mismatch = resolveAfter(List.of(other), new ArrayList<>(), step, fault);
      if (mismatch.isPresent()) {
        return mismatch;
      }
    }
    return together;
  }

  private ActionInstance instance(int index) {
    return index < taken.size() ? taken.get(index) : disabled.get(index - taken.size());
  }

  /**
   * Takes a step with an unknown commit outcome, runs steps of other processes, and then resolves the outcome. Most of
   * those steps change nothing, so they are checked in one batch. If a batched step does change the state, it is rolled
   * back and must be checked individually.
   *
   * @param alone receives the steps to check individually: the rolled-back steps, or the whole batch if an exception
   *     occurs
   */
  private Optional<Mismatch> resolveAfter(List<Integer> others, List<Integer> alone, int step, StoreFault fault) {
    try {
      List<StepResult> results = unsettled(fault, step, others, alone);
      SystemState then = results.isEmpty() ? null : state();
      for (int i = 0; i < results.size(); i++) {
        latest = instance(others.get(i));
        if (results.get(i) != null) {
          counts.count(taken.get(step).action(), fault.kind());
          PairResult seen = new PairResult(results.get(i), then);
          PairResult expected = serialResult(fault, step, others.get(i));
          if (!seen.equals(expected)) {
            return mismatch(fault, step, others.get(i), seen, expected);
          }
        }
      }
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      Optional<Mismatch> crash =
          StepCheck.crashed(e).map(mismatch -> check.withContext(mismatch.withNote(describe(fault, latest))));
      if (others.size() == 1) {
        return serialCrash(fault, step, others.get(0)).or(() -> crash);
      }
      alone.clear();
      alone.addAll(others);
      return crash;
    }
  }

  /** Returns the exception that the two steps throw without the failure, which is then not its cause. */
  private Optional<Mismatch> serialCrash(StoreFault fault, int step, int other) {
    try {
      serialResult(fault, step, other);
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      List<Integer> order = fault.equals(StoreFault.UNKNOWN_COMMITTED) ? List.of(step, other) : List.of(other, step);
      return StepCheck.crashed(e).map(mismatch -> check.withContext(mismatch.withNote("This happens in "
          + instance(order.get(1)).step() + ", if it follows " + instance(order.get(0)).step() + ".")));
    }
  }

  /**
   * Runs steps of other processes while one step's commit outcome is unknown. Returns their results, with null for each
   * step that changed the state and was rolled back.
   */
  private List<StepResult> unsettled(StoreFault fault, int step, List<Integer> others, List<Integer> alone) {
    List<StepResult> results = new ArrayList<>();
    latest = instance(others.get(0));
    system.restore(from);
    check.beginFaultIn(from);
    system.performUnder(fault, taken.get(step).action(), taken.get(step).params(), () -> {
      Object unsettled = system.snapshot();
      for (int other : others) {
        latest = instance(other);
        StepResult result = perform(latest);
        boolean stays = others.size() == 1 || unsettled.equals(system.snapshot());
        results.add(stays ? result : null);
        if (!stays) {
          alone.add(other);
          system.restore(unsettled);
        }
      }
    });
    return results;
  }

  private PairResult serialResult(StoreFault fault, int step, int other) {
    return fault.equals(StoreFault.UNKNOWN_COMMITTED)
        ? followed(step, other)
        : new PairResult(first(other).result(), followed(other, step).then());
  }

  private FirstStep first(int step) {
    if (firsts[step] == null) {
      system.restore(from);
      StepResult result = perform(taken.get(step));
      firsts[step] =
          new FirstStep(result, system.snapshot(), state(), new PairResult[taken.size() + disabled.size()]);
    }
    return firsts[step];
  }

  private PairResult followed(int step, int next) {
    FirstStep first = first(step);
    if (first.followed()[next] == null) {
      system.restore(first.snapshot());
      StepResult result = perform(instance(next));
      first.followed()[next] =
          new PairResult(result, first.snapshot().equals(system.snapshot()) ? first.then() : state());
    }
    return first.followed()[next];
  }

  private StepResult perform(ActionInstance step) {
    return system.perform(step.action(), step.params());
  }

  private SystemState state() {
    return new SystemState(system.project(), system.hiddenState());
  }

  /** Reruns a failing interleaving, so that the report can show the system's resulting state. */
  private Optional<Mismatch> mismatch(StoreFault fault, int step, int other, PairResult seen, PairResult expected) {
    ActionInstance meanwhile = instance(other);
    unsettled(fault, step, List.of(other), new ArrayList<>());
    Mismatch mismatch = new Mismatch(Kind.NOT_ONE_EXECUTION, check.seen(expected.then().vars(), ""))
        .withNote(describe(fault, meanwhile));
    if (!seen.other().equals(expected.other())) {
      mismatch = mismatch.withNote(
          meanwhile.step() + " was " + seen.other() + ", but " + expected.other() + " in a serial execution");
    }
    Object hiddenSeen = seen.then().hidden();
    Object hiddenExpected = expected.then().hidden();
    return Optional.of(hiddenSeen.equals(hiddenExpected) ? mismatch : mismatch.withNote(
        FaultCheck.hiddenStates("serial execution", hiddenExpected, "resolved late", hiddenSeen)));
  }

  private static String describe(StoreFault fault, ActionInstance other) {
    return "Injected failure: " + fault + ", and " + other.step() + " ran before the outcome was resolved.";
  }
}
