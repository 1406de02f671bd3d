package dev.rollcall.conformance.explore;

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
final class LateSettlementCheck {
  private final ExplorableSystem system;
  private final StepCheck check;
  private final FaultCounts counts;

  // The current state's snapshot, and its enabled and disabled steps.
  private Object from;
  private List<ActionInstance> taken = List.of();
  private List<ActionInstance> disabled = List.of();
  /** The fault-free execution of each enabled step, computed lazily. */
  private First[] firsts = {};

  /** The most recent step of another process, which is named in the report of a crash. */
  private ActionInstance latest;

  LateSettlementCheck(ExplorableSystem system, StepCheck check, FaultCounts counts) {
    this.system = system;
    this.check = check;
    this.counts = counts;
  }

  private record SystemState(Map<String, Value> vars, Object hidden) {}

  /** The result of the other process's step, and the system's state after both steps. */
  private record Seen(StepResult other, SystemState then) {}

  /** A fault-free execution of a step, with the lazily computed result of each step that may follow it. */
  private record First(StepResult result, Object snapshot, SystemState then, Seen[] followed) {}

  /** Moves to a new state, given its snapshot and the steps that the spec enables and disables in it. */
  void begin(Object from, List<ActionInstance> taken, List<ActionInstance> disabled) {
    this.from = from;
    this.taken = taken;
    this.disabled = disabled;
    this.firsts = new First[taken.size()];
  }

  /** Tries each step of other processes while the outcome of the enabled step with this index is unresolved. */
  Optional<Mismatch> check(int step) {
    // If the commit was not applied, the store is unchanged, so disabled steps are still refused and can be skipped.
    return settleLate(StoreFault.UNKNOWN_NOT_COMMITTED, step, taken.size())
        .or(() -> settleLate(StoreFault.UNKNOWN_COMMITTED, step, taken.size() + disabled.size()));
  }

  private Optional<Mismatch> settleLate(StoreFault fault, int step, int count) {
    List<Integer> others = IntStream.range(0, count)
        .filter(other -> system.mayHappenMeanwhile(instance(other), taken.get(step))).boxed().toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<Integer> alone = new ArrayList<>();
    Optional<Mismatch> together = settleAfter(others, alone, step, fault);
    if (together.filter(mismatch -> mismatch.kind() != Kind.CRASHED).isPresent()) {
      return together;
    }
    for (int other : alone) {
      Optional<Mismatch> mismatch = settleAfter(List.of(other), new ArrayList<>(), step, fault);
      if (mismatch.isPresent()) {
        return mismatch;
      }
    }
    return together;
  }

  private ActionInstance instance(int place) {
    return place < taken.size() ? taken.get(place) : disabled.get(place - taken.size());
  }

  /**
   * Takes a step, runs the other steps, and then resolves the first. Most other steps change nothing, so they are
   * checked in one batch. In a batch of several, a step that changes the state is undone.
   *
   * @param alone receives the steps to check individually: those that were undone, or all after a crash
   */
  private Optional<Mismatch> settleAfter(List<Integer> others, List<Integer> alone, int step, StoreFault fault) {
    try {
      List<StepResult> results = unsettled(fault, step, others, alone);
      SystemState then = results.isEmpty() ? null : state();
      for (int i = 0; i < results.size(); i++) {
        latest = instance(others.get(i));
        if (results.get(i) != null) {
          counts.count(taken.get(step).action(), fault.kind());
          Seen seen = new Seen(results.get(i), then);
          Seen expected = oneAfterTheOther(fault, step, others.get(i));
          if (!seen.equals(expected)) {
            return different(fault, step, others.get(i), seen, expected);
          }
        }
      }
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      if (others.size() > 1) {
        alone.clear();
        alone.addAll(others);
      }
      return StepCheck.crashed(e).map(mismatch -> mismatch.withNote(said(fault, latest)));
    }
  }

  /** Runs the other steps while one is unresolved. Returns their results, with null for each undone step. */
  private List<StepResult> unsettled(StoreFault fault, int step, List<Integer> others, List<Integer> alone) {
    List<StepResult> results = new ArrayList<>();
    latest = instance(others.get(0));
    system.restore(from);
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

  private Seen oneAfterTheOther(StoreFault fault, int step, int other) {
    return fault.equals(StoreFault.UNKNOWN_COMMITTED)
        ? followed(step, other)
        : new Seen(first(other).result(), followed(other, step).then());
  }

  private First first(int step) {
    if (firsts[step] == null) {
      system.restore(from);
      StepResult result = perform(taken.get(step));
      firsts[step] =
          new First(result, system.snapshot(), state(), new Seen[taken.size() + disabled.size()]);
    }
    return firsts[step];
  }

  private Seen followed(int step, int next) {
    First first = first(step);
    if (first.followed()[next] == null) {
      system.restore(first.snapshot());
      StepResult result = perform(instance(next));
      first.followed()[next] =
          new Seen(result, first.snapshot().equals(system.snapshot()) ? first.then() : state());
    }
    return first.followed()[next];
  }

  private StepResult perform(ActionInstance step) {
    return system.perform(step.action(), step.params());
  }

  private SystemState state() {
    return new SystemState(system.project(), system.hiddenState());
  }

  /** Repeats a failing interleaving, so that the differences can be read from the system for the report. */
  private Optional<Mismatch> different(StoreFault fault, int step, int other, Seen seen, Seen expected) {
    ActionInstance meanwhile = instance(other);
    unsettled(fault, step, List.of(other), new ArrayList<>());
    Mismatch mismatch = new Mismatch(Kind.NOT_ONE_EXECUTION, check.seen(expected.then().vars(), ""))
        .withNote(said(fault, meanwhile));
    if (!seen.other().equals(expected.other())) {
      mismatch = mismatch.withNote(
          meanwhile.step() + " was " + seen.other() + ", but " + expected.other() + " in a serial execution");
    }
    Object hiddenSeen = seen.then().hidden();
    Object hiddenExpected = expected.then().hidden();
    return Optional.of(hiddenSeen.equals(hiddenExpected) ? mismatch : mismatch.withNote(
        FaultCheck.hiddenStates("serial execution", hiddenExpected, "resolved late", hiddenSeen)));
  }

  private static String said(StoreFault fault, ActionInstance other) {
    return "Injected failure: " + fault + ", and " + other.step() + " ran before the outcome was resolved.";
  }
}
