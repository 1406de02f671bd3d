package dev.rollcall.tools.locks;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import dev.rollcall.runtime.election.LockMachine;
import dev.rollcall.runtime.election.LockMachine.Effect;
import dev.rollcall.tools.harness.TraceConstants;
import dev.rollcall.tools.membership.SpecAdapter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Maps {@code Locks.tla} to a {@link LockMachine}. The TLA+ variables {@code pc}, {@code told} and {@code fences} are
 * derived from the effects that the machine emits; {@code claim} and {@code stopped} model the machine's environment. A
 * state is restored by replaying the steps that led to it. Not thread-safe.
 */
final class LockAdapter extends SpecAdapter {
  private static final VariableMap.Names NAMES = new VariableMap.Names(
      List.of("pc", "queue", "trying", "asked", "holder", "told", "candidate", "claim", "fences", "stopped"));
  private static final List<String> ENVIRONMENT = List.of("Elected", "Lose", "Vacate", "Stop", "Resume");
  private static final Set<String> THREAD_ACTIONS = Set.of("Request", "Try", "Withdraw", "Close");
  private static final Value IDLE = Value.of("idle");
  private static final Value WAITING = Value.of("waiting");
  private static final Value HOLDING = Value.of("holding");

  private final List<Value> threads;
  private LockRun run;

  /** @param mutated replacements for standard actions, matched by name */
  record LockFactory(List<LockAction> mutated) implements ExplorableSystem.Factory {
    @Override
    public Set<String> variables() {
      return Set.copyOf(NAMES.list());
    }

    @Override
    public String adviceOnVariables() {
      return "Give each variable a name and a value in LockAdapter";
    }

    @Override
    public Optional<String> javaClassOf(String action) {
      return Optional.of(LockMachine.class.getName() + ", at " + action);
    }

    @Override
    public ExplorableSystem start(TraceHeader header, TraceState first) {
      return new LockAdapter(mutated, new TraceConstants(header.constants()).names("Threads"));
    }
  }

  private record LockStep(LockAction action, Value thread) {}

  private record Snapshot(List<LockStep> steps, VariableMap variables, Object hidden,
      List<InvariantViolation> violations) {}

  LockAdapter(List<LockAction> mutated, List<String> threads) {
    this.threads = threads.stream().map(Value::of).toList();
    this.run = new LockRun(this.threads);
    Map<String, LockAction> actions = new LinkedHashMap<>();
    ENVIRONMENT.forEach(name -> actions.put(name, LockAction.of(name, (machine, _) -> true)));
    Stream.concat(LockAction.ALL.stream(), mutated.stream()).forEach(action -> actions.put(action.name(), action));
    actions.forEach((name, used) -> {
      if (ENVIRONMENT.contains(name)) {
        environment(name, () -> run.allows(name), () -> take(used, null));
      } else if (THREAD_ACTIONS.contains(name)) {
        action(name, Parameter.of("t", "threads", this.threads, Value::toString), thread -> take(used, thread));
      } else {
        action(name, () -> take(used, null));
      }
    });
  }

  /** The state of the lock machine and its environment, with the steps that led to it. */
  private static final class LockRun {
    final List<LockStep> steps = new ArrayList<>();
    final List<Map.Entry<Value, Effect>> emitted = new ArrayList<>();
    final LockMachine<Value> machine = new LockMachine<>((thread, effect) -> emitted.add(Map.entry(thread, effect)));
    final List<InvariantViolation> violations = new ArrayList<>();
    final Map<Value, Value> pc = new HashMap<>();
    final Set<Value> fences = new HashSet<>();
    String claim = "free";
    boolean told;
    boolean stopped;

    LockRun(List<Value> threads) {
      threads.forEach(thread -> pc.put(thread, IDLE));
    }

    /** Returns whether the model's environment may currently invoke this action on the lock state machine. */
    boolean allows(String action) {
      return switch (action) {
        case "Request", "Try" -> !stopped;
        // Grant normally requires the member to hold the cluster-wide lock. To test the state machine's guards, also
        // try Grant in every state where they must refuse it.
        case "Grant" -> claim.equals("held") || machine.holder().isPresent() || machine.queue().isEmpty();
        case "Elected" -> claim.equals("free") && machine.isCandidate() && machine.holder().isEmpty();
        case "Lose" -> claim.equals("held");
        case "Vacate" -> claim.equals("ending");
        case "Resume" -> stopped;
        default -> true;
      };
    }

    boolean take(LockStep step) {
      LockAction action = step.action();
      boolean isTaken = action.call().test(machine, step.thread());
      emitted.forEach(each -> action.delivered().apply(each.getValue())
          .forEach(effect -> deliver(action, each.getKey(), effect)));
      emitted.clear();
      if (!isTaken) {
        return false;
      }
      steps.add(step);
      switch (action.name()) {
        case "Request", "Try" -> pc.put(step.thread(), WAITING);
        case "Elected" -> claim = "held";
        case "Lose" -> endTerm();
        case "Vacate" -> {
          claim = "free";
          fences.clear();
        }
        case "Stop" -> stopped = true;
        case "Resume" -> stopped = false;
        default -> {}
      }
      if (!machine.isCandidate()) {
        endTerm();
      }
      return true;
    }

    void deliver(LockAction action, Value thread, Effect effect) {
      Value expected = effect == Effect.LOST || effect == Effect.CLOSED ? HOLDING : WAITING;
      if (!action.effects().contains(effect) || !expected.equals(pc.get(thread)) || (effect == Effect.LOST && told)) {
        violations.add(new InvariantViolation("EffectsMatchTheAction", action.name() + " emitted " + effect + " for "
            + thread + ", which was " + pc.get(thread) + "; it may emit " + action.effects() + ", once per request"));
      }
      pc.put(thread, effect == Effect.GRANTED || effect == Effect.LOST ? HOLDING : IDLE);
      switch (effect) {
        case GRANTED -> fences.add(thread);
        case LOST -> told = true;
        case CLOSED -> {
          told = false;
          endTerm();
        }
        default -> {}
      }
    }

    void endTerm() {
      claim = claim.equals("held") ? "ending" : claim;
    }
  }

  private StepResult take(LockAction action, Value thread) {
    return !run.allows(action.name()) ? StepResult.refused("ENVIRONMENT")
        : run.take(new LockStep(action, thread)) ? StepResult.performed() : StepResult.refused("MACHINE");
  }

  @Override
  public VariableMap project() {
    LockMachine<Value> machine = run.machine;
    return new VariableMap(NAMES, new Value[] {Value.funOf(run.pc), Value.seqOf(List.copyOf(machine.queue())),
        Value.setOf(machine.trying()), Value.setOf(machine.asked()), machine.holder().orElse(Value.of("Nobody")),
        Value.of(run.told), Value.of(machine.isCandidate()), Value.of(run.claim), Value.setOf(run.fences),
        Value.of(run.stopped)});
  }

  @Override
  public List<InvariantViolation> violatedInvariants() {
    return List.copyOf(run.violations);
  }

  @Override
  public Object hiddenState() {
    return Map.of("isLost", run.machine.isLost());
  }

  @Override
  public Object snapshot() {
    return new Snapshot(List.copyOf(run.steps), project(), hiddenState(), violatedInvariants());
  }

  @Override
  public void restore(Object snapshot) {
    run = new LockRun(threads);
    ((Snapshot) snapshot).steps().forEach(run::take);
  }
}
