package dev.rollcall.tools.mutants;

import static dev.rollcall.tools.mutants.ProductionMutants.inOneAction;
import static dev.rollcall.tools.mutants.ProductionMutants.stale;
import static dev.rollcall.tools.mutants.ProductionMutants.withoutInFlight;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.migration.ActorAction;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.tools.migration.MigrationFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Mutants of the actions on actors and elections, including one for each removed guard. */
public final class MigrationMutants {
  private MigrationMutants() {}

  /** Returns the mutated actions, named like the matching specification mutants: {@code Action.guard}. */
  public static Map<String, ActorActions> actions() {
    Map<String, ActorActions> mutants = new LinkedHashMap<>();
    ProductionMutants.withoutEachGuard(ActorActions.STANDARD.all())
        .forEach((name, action) -> mutants.put(name, ActorActions.STANDARD.with(action)));
    return mutants;
  }

  /** Returns all mutants of the actor protocol. Each mutant lists the actions and checks that can kill it. */
  public static List<Implementation.Mutant> all() {
    List<Implementation.Mutant> mutants = new ArrayList<>();
    actions().forEach((name, actions) -> mutants.add(
        inOneAction(name, new MigrationFactory(actions), ActorActions.STANDARD.all())));
    mutants.add(stale("ActivateActor.stale-read", new MigrationFactory(), Check.REFUSAL));
    for (String action : List.of("DeactivateActor", "ReleaseActor", "HandOverActors")) {
      mutants.add(withoutInFlight(action + ".in-flight", new MigrationFactory()));
    }
    return mutants;
  }

  /** Returns the election-specific mutants. */
  public static List<Implementation.Mutant> ofElections() {
    ActorActions standard = ActorActions.OF_ELECTIONS;
    List<Implementation.Mutant> mutants = new ArrayList<>();
    ProductionMutants.withoutEachGuard(List.<ActorAction>of(standard.action(TakeDueActor.class)))
        .forEach((name, action) -> mutants.add(
            inOneAction(name, new MigrationFactory(standard.with(action)), standard.all())));
    // In this mutant, a leader whose lease expired and was renewed still considers itself the leader.
    mutants.add(new Implementation.Mutant("ElectionsFollow.returns", new MigrationFactory(
        Protocol.standard().with(new SendHeartbeat() {
          @Override
          protected ProcessState confirmed(ProcessState before, ProcessState after, ClockReading now) {
            ProcessState state = super.confirmed(before, after, now);
            return new ProcessState(state.incarnation(), state.view(), state.believesPrimary(), state.primaryTerm(),
                state.lease(), state.heartbeat(), state.history(), before.lapses());
          }
        }), standard, Journal.OFF), Set.of("SendHeartbeat"), Check.TRANSITION, Check.REFUSAL));
    mutants.add(stale("ActivateActor.stale-refusal", new MigrationFactory(standard), Check.TRANSITION));
    mutants.add(withoutInFlight("DeactivateActor.leads-in-flight", new MigrationFactory(standard)));
    return mutants;
  }
}
