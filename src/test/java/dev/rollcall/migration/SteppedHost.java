package dev.rollcall.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeRecover;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A process in an {@link ActorCluster}. Tracks its actors' epochs, and asserts that refused actions write nothing. */
final class SteppedHost {
  final TestProcess process;
  final NodeId id;

  private final ActorCluster cluster;
  private final Map<ActorId, Long> epochs = new HashMap<>();

  SteppedHost(ActorCluster cluster, TestProcess process) {
    this.cluster = cluster;
    this.process = process;
    this.id = process.id;
  }

  ActorHost actorHost() {
    return new ActorHost(id, process.state.incarnation());
  }

  /** Injects a fault into this host's next transaction. */
  SteppedHost withFault(Fault fault) {
    process.withFault(fault);
    return this;
  }

  /** Runs the event between the reads and the commit of this host's next transaction. */
  SteppedHost during(Runnable event) {
    process.during(event);
    return this;
  }

  ActorOutcome triesToActivate(ActorId actor) {
    return triesToActivate(actor, process.context);
  }

  ActorOutcome triesToActivate(ActorId actor, NodeContext context) {
    ActorOutcome outcome = new ActivateActor().perform(context, process.state, actor);
    if (outcome instanceof ActorOutcome.Performed performed) {
      epochs.put(actor, performed.epoch(actor));
    }
    return outcome;
  }

  ActorOutcome triesToDeactivate(ActorId actor) {
    return new DeactivateActor().perform(process.context, process.state, actor, epoch(actor));
  }

  ActorOutcome triesToRelease(ActorId actor) {
    return new ReleaseActor().perform(process.context, process.state, actor, epoch(actor));
  }

  ActorOutcome triesToHandOver(Map<ActorId, NodeId> moves) {
    return new HandOverActors().perform(process.context, process.state, moves);
  }

  ActorOutcome triesToPlace(ActorId actor, SteppedHost at) {
    return new PlaceActor().perform(process.context, process.state, actor, at.id);
  }

  ActorOutcome triesToForget(ActorId... actors) {
    return new ForgetActors().perform(process.context, process.state, List.of(actors));
  }

  ActorOutcome triesToMigrate(Map<ActorId, NodeId> moves) {
    return new MigrateActors().perform(process.context, process.state, moves);
  }

  void activates(ActorId... actors) {
    for (ActorId actor : actors) {
      performed(triesToActivate(actor));
    }
  }

  void deactivates(ActorId actor) {
    performed(triesToDeactivate(actor));
  }

  void places(ActorId actor, SteppedHost at) {
    performed(triesToPlace(actor, at));
  }

  void releases(ActorId actor) {
    performed(triesToRelease(actor));
  }

  void forgets(ActorId... actors) {
    performed(triesToForget(actors));
  }

  void migrates(ActorId actor, SteppedHost to) {
    performed(triesToMigrate(Map.of(actor, to.id)));
  }

  private static void performed(ActorOutcome outcome) {
    assertThat(outcome).isInstanceOf(ActorOutcome.Performed.class);
  }

  void mayNotActivate(ActorId actor, Refusal reason) {
    refused(cluster.contents(), triesToActivate(actor), reason);
  }

  /** Attempts an activation and asserts that it conflicts. */
  void activationConflicts(ActorId actor) {
    assertThat(triesToActivate(actor)).isEqualTo(new ActorOutcome.Refused(Refusal.CONFLICT));
  }

  void mayNotDeactivate(ActorId actor, Refusal reason) {
    refused(cluster.contents(), triesToDeactivate(actor), reason);
  }

  void mayNotRelease(ActorId actor, Refusal reason) {
    refused(cluster.contents(), triesToRelease(actor), reason);
  }

  void mayNotHandOver(Map<ActorId, NodeId> moves, Refusal reason) {
    refused(cluster.contents(), triesToHandOver(moves), reason);
  }

  void mayNotPlace(ActorId actor, SteppedHost at, Refusal reason) {
    refused(cluster.contents(), triesToPlace(actor, at), reason);
  }

  void mayNotForget(Refusal reason, ActorId... actors) {
    refused(cluster.contents(), triesToForget(actors), reason);
  }

  void mayNotMigrate(ActorId actor, NodeId to, Refusal reason) {
    refused(cluster.contents(), triesToMigrate(Map.of(actor, to)), reason);
  }

  private void refused(MemorySnapshot before, ActorOutcome outcome, Refusal reason) {
    assertThat(outcome).isEqualTo(new ActorOutcome.Refused(reason));
    assertThat(cluster.contents()).isEqualTo(before);
  }

  /** Returns the epoch in which this host last activated the actor, or 0 if it never did. */
  long epoch(ActorId actor) {
    return epochs.getOrDefault(actor, 0L);
  }

  /** Returns whether the actor's host and epoch are unchanged since this host last activated it. */
  boolean holds(ActorId actor) {
    return cluster.placement(actor).isAt(actorHost()) && cluster.placement(actor).epoch() == epoch(actor);
  }

  void leaves() {
    process.does(new NodeLeave());
  }

  /** Recovers from being marked as failed, and rejoins with a new incarnation. */
  void recoversAndRejoins() {
    process.does(new NodeRecover());
    rejoins();
  }

  void rejoins() {
    cluster.joins(process);
    epochs.clear();
  }

  static Map<ActorId, NodeId> moves(SteppedHost to, ActorId... actors) {
    Map<ActorId, NodeId> moves = new TreeMap<>();
    for (ActorId actor : actors) {
      moves.put(actor, to.id);
    }
    return moves;
  }
}
