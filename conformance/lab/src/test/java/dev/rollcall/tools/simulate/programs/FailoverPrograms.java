package dev.rollcall.tools.simulate.programs;

import dev.rollcall.ActorId;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Layer;
import dev.rollcall.runtime.Environments;
import dev.rollcall.store.KeyRange;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Those {@link SimulatedPrograms} in which some keys or the probes fail. Most also lose their primary. */
final class FailoverPrograms {
  private FailoverPrograms() {}

  /** Three members require 30 shards. The storage server with their placements goes down, and then the primary. */
  static String placementsUnreadable(SimulatedPrograms programs) {
    Fleet fleet = programs.fleet();
    List<ActorId> shards = IntStream.range(0, 30).mapToObj(i -> ActorId.of("shard" + i)).toList();
    List<FleetMember> all = Stream.generate(
        () -> programs.join(builder -> builder.requiredActors(shards).actorFactory((shard, fence) -> () -> {})))
        .limit(3).toList();
    fleet.time().pass(fleet.config().leaseDuration().multipliedBy(2));
    KeyRange placements = fleet.keys().range(Kinds.PLACEMENT, Layer.ACTORS);
    all.forEach(member -> member.storeFaults().makeUnreadable(List.of(placements), true));
    fleet.time().pass(fleet.config().leaseDuration().multipliedBy(3));
    fleet.primary().orElseThrow().crash();
    return successor(fleet);
  }

  /** Reads of the arrivals fail at once while heartbeats work. A member without actors reads them too. */
  static String arrivalsUnreadable(SimulatedPrograms programs) {
    Fleet fleet = programs.fleet();
    FleetMember member = programs.join(builder -> builder.actorFactory((shard, fence) -> () -> {}));
    member.storeFaults().makeUnreadable(List.of(fleet.keys().range(Kinds.ARRIVAL, Layer.ACTORS)), false);
    long before = member.store().transactions();
    fleet.time().pass(Duration.ofMinutes(1));
    return member.store().transactions() - before > 600 ? "floods the store" : "backs off";
  }

  /** The probes start a thread in {@code become}, which fails after a rejoin. Two rejoin, and the primary leaves. */
  static String probesStartedTwice(SimulatedPrograms programs) {
    Fleet fleet = programs.fleet();
    fleet.network().enableProbes();
    List<FleetMember> all = Stream.generate(() -> programs.joinWith(assembly -> Builds.with(assembly, "environment",
        Environments.withCode(assembly.environment(), code -> code.withProbes(new StartingOnce(code.probes()))))))
        .limit(3).toList();
    for (FleetMember member : all.subList(1, 3)) {
      programs.await(member.leave());
      programs.await(member.rejoin());
    }
    programs.await(all.get(0).leave());
    return successor(fleet);
  }

  private static final class StartingOnce implements PeerProbes {
    private final PeerProbes probes;
    private boolean hasStarted;

    StartingOnce(PeerProbes probes) {
      this.probes = probes;
    }

    @Override
    public void become(long incarnation) {
      if (incarnation > 0 && hasStarted) {
        throw new IllegalThreadStateException();
      }
      hasStarted |= incarnation > 0;
    }

    @Override
    public void probe(Map<NodeId, String> peers) {
      probes.probe(peers);
    }

    @Override
    public Optional<Boolean> answered(NodeId peer) {
      return probes.answered(peer);
    }

    @Override
    public void close() {
      probes.close();
    }
  }

  private static String successor(Fleet fleet) {
    return fleet.passUntil(() -> fleet.primary().isPresent(), fleet.config().leaseDuration().multipliedBy(12))
        .isPresent() ? "a new primary" : "no primary";
  }
}
