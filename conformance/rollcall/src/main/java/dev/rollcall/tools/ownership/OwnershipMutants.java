package dev.rollcall.tools.ownership;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.Variant;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.runtime.ownership.Condition;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.Machine.Effect;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import dev.rollcall.tools.ownership.MachineState.Variable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Mutants of the ownership state machine, generated from its transitions. There are four kinds: a transition lacks a
 * guard (such as {@code Release.idle}); a transition fails to update a variable ({@code Begin.keeps-told}); event
 * handling skips a transition that should follow automatically ({@code Step.skips-Mark}); or event handling omits a
 * side effect ({@code Step.drops-Interrupt}).
 */
public final class OwnershipMutants {
  private static final MachineRules.Call TAKE = MachineRules.STANDARD.take();
  private static final MachineRules.Call STEP = MachineRules.STANDARD.step();
  private static final Map<OwnershipAction, Set<Variable>> WRITES = writes();

  private OwnershipMutants() {}

  public static List<Implementation.Mutant> all() {
    List<Implementation.Mutant> mutants = new ArrayList<>();
    WRITES.forEach((transition, variables) -> {
      transition.guards().forEach(guard -> mutants.add(without(transition, guard)));
      variables.forEach(variable -> mutants.add(keeping(transition, variable)));
    });
    StepContract.AUTOMATIC.forEach(automatic -> mutants.add(skipping(automatic)));
    Stream.of(Effect.values()).forEach(effect -> mutants.add(dropping(effect)));
    return mutants;
  }

  /** Maps each transition to the variables that it can change in a reachable state. */
  private static Map<OwnershipAction, Set<Variable>> writes() {
    Map<OwnershipAction, Set<Variable>> writes = new EnumMap<>(OwnershipAction.class);
    Stream.of(OwnershipAction.values()).forEach(transition -> writes.put(transition, EnumSet.noneOf(Variable.class)));
    Deque<MachineState> open =
        new ArrayDeque<>(Stream.of(MemberStatus.Kind.values()).map(MachineState::initial).toList());
    Set<MachineState> seen = new HashSet<>(open);
    while (!open.isEmpty()) {
      MachineState state = open.remove();
      writes.forEach((transition, written) -> state.take(transition, 1).map(MachineState::after).ifPresent(after -> {
        for (Variable variable : Variable.ALL) {
          if (variable.differs(state, after)) {
            written.add(variable);
          }
        }
        if (seen.add(after)) {
          open.add(after);
        }
      }));
    }
    return writes;
  }

  private static Implementation.Mutant without(OwnershipAction transition, Condition guard) {
    List<Condition> others = transition.guards().stream().filter(other -> other != guard).toList();
    return ofTransition(transition, guard.name().toLowerCase(Locale.ROOT).replace('_', '-'), Check.REFUSAL,
        (state, same, epoch) -> state.take(transition, others, epoch));
  }

  private static Implementation.Mutant keeping(OwnershipAction transition, Variable variable) {
    return ofTransition(transition, "keeps-" + variable.inSpec(), Check.TRANSITION,
        (state, same, epoch) -> state.take(transition, epoch).map(step -> {
          MachineState after = MachineState.after(step).with(variable, state);
          return new Machine.Step(after.status(), after.entry(), step.effects());
        }));
  }

  private static Implementation.Mutant ofTransition(
      OwnershipAction transition, String mistake, Check check, MachineRules.Call wrong) {
    String action = OwnershipAdapter.action(transition);
    MachineRules.Call take = (state, asked, epoch) -> (asked == transition ? wrong : TAKE).on(state, asked, epoch);
    return mutant(action + "." + mistake, new MachineRules(take, STEP), Set.of(action), check);
  }

  private static Implementation.Mutant skipping(OwnershipAction skipped) {
    List<OwnershipAction> others = StepContract.AUTOMATIC.stream().filter(other -> other != skipped).toList();
    return ofStep("skips-" + OwnershipAdapter.action(skipped),
        (state, event, epoch) -> state.take(event, epoch).map(step -> followedBy(others, step)));
  }

  private static Machine.Step followedBy(List<OwnershipAction> automatic, Machine.Step step) {
    for (OwnershipAction transition : automatic) {
      Optional<Machine.Step> next = MachineState.after(step).take(transition, 0);
      if (next.isPresent()) {
        return followedBy(automatic, new Machine.Step(next.get().status(), next.get().entry(),
            Stream.concat(step.effects().stream(), next.get().effects().stream()).toList()));
      }
    }
    return step;
  }

  private static Implementation.Mutant dropping(Effect dropped) {
    return ofStep("drops-" + OwnershipAdapter.action(dropped),
        (state, event, epoch) -> STEP.on(state, event, epoch).map(step -> new Machine.Step(
            step.status(), step.entry(), step.effects().stream().filter(effect -> effect != dropped).toList())));
  }

  /**
   * Creates a mutant of the event handler rather than of one transition. The handler is checked in every state that
   * exploration reaches. Lease renewal and expiry (Renew and Lapse) reach nearly every state, so only these two actions
   * are explored.
   */
  private static Implementation.Mutant ofStep(String mistake, MachineRules.Call wrong) {
    return mutant("Step." + mistake, new MachineRules(TAKE, wrong), Set.of("Renew", "Lapse"), Check.TRANSITION);
  }

  /**
   * Creates a mutant that state exploration must kill. It may survive replay, because the checked-in traces do not try
   * disabled steps or cover every transition.
   */
  private static Implementation.Mutant mutant(String name, MachineRules rules, Set<String> actions, Check check) {
    return new Implementation.Mutant(new Variant(name, new OwnershipFactory(rules), actions, Set.of(check)), false);
  }
}
