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
import dev.rollcall.migration.StepGroup;
import dev.rollcall.migration.TakeDueActor;
import dev.rollcall.protocol.Guard;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Guards;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.runtime.ownership.OwnershipTable;
import dev.rollcall.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the ownership state machine's transactions, which acquire, move and release actors and elections. Thread-safe;
 * {@link #perform} blocks on the store.
 */
public final class Transactions {
  /**
   * Requires the actor to be placed on this member. This guard runs before the lease check, so that even a member
   * without a lease finds out that it does not host the actor.
   */
  private static final Guard<ActorAttempt> PLACED_HERE =
      new Guard<>("here", Refusal.NOT_PLACED_HERE, attempt -> attempt.placement().isAt(attempt.host()));
  private static final OwnershipTable.Result OF_OTHER_INCARNATION =
      new OwnershipTable.Result(new ActorOutcome.Refused(Refusal.NOT_IN_THIS_STATE), null);

  private final MemberContext member;
  private final NodeContext node;
  private final ActorActions actions;
  private final ActivateActor adopt;

  /** @param node the node context, whose key space decides whether the transactions act on actors or elections */
  public Transactions(MemberContext member, NodeContext node, ActorActions actions) {
    this.member = member;
    this.node = node;
    this.actions = actions;
    ActivateActor activate = actions.action(ActivateActor.class);
    List<Guard<? super ActorAttempt>> guards = new ArrayList<>(activate.guards());
    guards.add(Math.max(0, guards.indexOf(Guards.LEASE)), PLACED_HERE);
    this.adopt = GuardedAction.withGuards(activate, guards);
  }

  /** Returns the protocol step for an acquisition or a release. Actor moves are not supported. */
  public StepGroup.Step step(OwnershipTable.TxnAttempt attempt) {
    Map<ActorId, NodeId> here = Map.of(attempt.name(), member.self);
    long epoch = attempt.entry().held();
    return switch (attempt.entry().txn()) {
      // Only elections are taken over from a dead holder. Actors are moved by the primary.
      case ACQUIRE -> new StepGroup.Step(actions.action(ActivateActor.class), here, 0,
          areOfElections() ? actions.action(TakeDueActor.class) : null, null);
      case ADOPT -> new StepGroup.Step(adopt, here, 0);
      case VACATE -> new StepGroup.Step(actions.action(DeactivateActor.class), here, epoch);
      case ABANDON -> new StepGroup.Step(actions.action(ReleaseActor.class), here, epoch);
      case MOVE, NONE -> throw new IllegalArgumentException(attempt.entry().txn() + " has no step without a target");
    };
  }

  public StepGroup.Step move(OwnershipTable.TxnAttempt attempt, NodeId target, Limits limits) {
    return new StepGroup.Step(limits.on(actions.action(HandOverActors.class)), Map.of(attempt.name(), target), 0);
  }

  private boolean areOfElections() {
    return node.keys().actors().areOfElections();
  }

  /** Runs the steps in one transaction and returns their results; empty if the batch must be split and retried. */
  public Optional<Map<OwnershipTable.TxnAttempt, OwnershipTable.Result>> perform(
      Store store, Map<OwnershipTable.TxnAttempt, StepGroup.Step> steps) {
    ProcessState process = member.steps.published();
    Map<OwnershipTable.TxnAttempt, OwnershipTable.Result> results = new LinkedHashMap<>();
    steps.keySet().forEach(attempt -> results.put(attempt, OF_OTHER_INCARNATION));
    List<OwnershipTable.TxnAttempt> current =
        steps.keySet().stream().filter(attempt -> attempt.incarnation() == process.incarnation()).toList();
    List<StepGroup.Result> performed =
        StepGroup.perform(node.withStore(store), process, current.stream().map(steps::get).toList()).orElse(null);
    if (performed == null) {
      return Optional.empty();
    }
    for (int i = 0; i < current.size(); i++) {
      Throwable thrown = performed.get(i).thrown();
      if (thrown instanceof DamagedValueException damaged) {
        member.damage.found(damaged);
      } else if (thrown != null && areOfElections()) {
        member.failures.error("election failed", " election=" + current.get(i).name() + "; will retry", thrown);
      } else if (thrown != null) {
        member.failures.error("actor failed", " actor=" + current.get(i).name() + "; will retry", thrown);
      }
      results.put(current.get(i), new OwnershipTable.Result(performed.get(i).outcome(), thrown));
    }
    return Optional.of(results);
  }

  /** Returns the fence of an actor or election that this member holds now. Reads nothing from the store. */
  public Optional<Fence> fence(OwnershipTable table, ActorId name) {
    return table.held(name).map(held -> fence(name, held));
  }

  /** Returns the fence for an actor or election that is held in the given epoch. Reads nothing from the store. */
  public ActorFence fence(ActorId name, OwnershipTable.Held held) {
    return new ActorFence(node.keys(), name, new ActorHost(member.self, held.incarnation()), held.epoch());
  }
}
