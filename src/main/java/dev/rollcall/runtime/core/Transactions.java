package dev.rollcall.runtime.core;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.Fence;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.ActorAttempt;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.migration.HandOverActors;
import dev.rollcall.migration.Limits;
import dev.rollcall.migration.ReleaseActor;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.ownership.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Performs the transactions that the ownership machine asks for. Thread-safe; its methods wait for the store. */
public final class Transactions {
  /** Before the guard of the lease, so that a member without one still learns that the name is not placed at it. */
  private static final Guard<ActorAttempt> PLACED_HERE =
      new Guard<>("here", Refusal.NOT_PLACED_HERE, attempt -> attempt.placement().isAt(attempt.host()));

  private final MemberContext member;
  private final NodeContext node;
  private final ActorActions actions;
  private final ActivateActor adopt;

  /** @param node the surroundings of the actions, with the keys of the actors or of the elections */
  public Transactions(MemberContext member, NodeContext node, ActorActions actions) {
    this.member = member;
    this.node = node;
    this.actions = actions;
    ActivateActor activate = actions.action(ActivateActor.class);
    List<Guard<? super ActorAttempt>> guards = new ArrayList<>(activate.guards());
    guards.add(Math.max(0, guards.indexOf(Guards.LEASE)), PLACED_HERE);
    this.adopt = GuardedAction.withGuards(activate, guards);
  }

  /** Performs any transaction but a move. Never throws. */
  public Table.Result perform(Table.Try attempt) {
    ActorId name = attempt.name();
    long epoch = attempt.entry().held();
    return guarded(attempt, process -> switch (attempt.entry().txn()) {
      case ACQUIRE -> acquire(process, name);
      case ADOPT -> adopt.perform(node, process, name);
      case VACATE -> actions.action(DeactivateActor.class).perform(node, process, name, epoch);
      case ABANDON -> actions.action(ReleaseActor.class).perform(node, process, name, epoch);
      case MOVE, NONE -> throw new IllegalArgumentException(attempt.entry().txn() + " is not performed alone");
    });
  }

  /** Moves the actors of several tries of one incarnation, all or none. Never throws. */
  public Table.Result move(Table.Try first, Map<ActorId, NodeId> moves, Limits limits) {
    return guarded(first, process -> limits.on(actions.action(HandOverActors.class)).perform(node, process, moves));
  }

  /** Only an election is taken from a holder that is gone; the primary moves an actor. */
  private ActorOutcome acquire(ProcessState process, ActorId name) {
    ActorOutcome outcome = actions.action(ActivateActor.class).perform(node, process, name);
    return areOfElections() && outcome.equals(new ActorOutcome.Refused(Refusal.PLACED_ELSEWHERE))
        ? actions.action(TakeDueActor.class).perform(node, process, name) : outcome;
  }

  private boolean areOfElections() {
    return node.keys().actors().areOfElections();
  }

  private Table.Result guarded(Table.Try attempt, Function<ProcessState, ActorOutcome> transaction) {
    ProcessState process = member.steps.shown();
    if (process.incarnation() != attempt.incarnation()) {
      return new Table.Result(new ActorOutcome.Refused(Refusal.NOT_IN_THIS_STATE), null);
    }
    try {
      return new Table.Result(transaction.apply(process), null);
    } catch (DamagedValueException e) {
      member.damage.found(e);
      // Thrown by a read, so nothing was written.
      return new Table.Result(new ActorOutcome.Refused(Refusal.STORE_UNAVAILABLE), e);
    } catch (Throwable e) {
      String kind = areOfElections() ? "election" : "actor";
      member.failures.error(kind + " failed", " " + kind + "=" + attempt.name() + "; will retry", e);
      return new Table.Result(new ActorOutcome.OutcomeUnknown(Collections.emptySortedMap()), e);
    }
  }

  /** Returns the fence of a name that runs here now. Reads nothing from the store. */
  public Optional<Fence> fence(Table table, ActorId name) {
    return table.held(name).map(
        held -> new ActorFence(node.keys(), name, new ActorHost(member.self, held.incarnation()), held.epoch()));
  }
}
