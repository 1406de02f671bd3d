package dev.rollcall.migration;

import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.MarkNodeFailed;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.memory.MemorySnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A {@link SteppedCluster} whose processes host actors. */
final class ActorCluster {
  static final ActorId A = ActorId.of("a");
  static final ActorId B = ActorId.of("b");
  static final ActorId C = ActorId.of("c");

  final SteppedCluster cluster;

  private final Set<TestProcess> gone = new HashSet<>();

  ActorCluster() {
    this(Journal.OFF);
  }

  ActorCluster(Journal journal) {
    cluster = new SteppedCluster(journal);
  }

  /** Creates an Active member. The first member becomes primary. */
  SteppedHost member(String id) {
    TestProcess process = cluster.process(id);
    joins(process);
    return new SteppedHost(this, process);
  }

  void joins(TestProcess process) {
    gone.remove(process);
    process.does(new NodeJoin());
    if (process.recordState() == NodeState.JOINING) {
      process.does(new NodeJoinComplete());
    }
  }

  /** Stops the heartbeats of {@code silent}, and makes the other given node mark it as failed. */
  void fails(SteppedHost silent, SteppedHost by) {
    gone.add(silent.process);
    cluster.fallsSilent(gone.toArray(TestProcess[]::new));
    by.process.does(new DetectFailure(), silent.process);
    by.process.does(new MarkNodeFailed(), silent.process);
  }

  ClockReading reading() {
    return cluster.reading();
  }

  Keys keys() {
    return cluster.keys;
  }

  MemorySnapshot contents() {
    return cluster.contents();
  }

  Placements placements() {
    return new Placements(cluster.contents(), cluster.keys);
  }

  PlacementRecord placement(ActorId actor) {
    return placements().placement(actor);
  }

  List<ActorId> arrivals(SteppedHost host) {
    return placements().arrivals(host.actorHost(), null, 0);
  }

  /** Asserts that each host's actor index, load counter and list of incoming actors match the placements. */
  void assertConsistent() {
    Consistency.check(cluster.contents(), cluster.keys);
  }
}
