package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.Fence;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.tools.history.Guarantee;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Tracks the elections of a simulated cluster, and checks their invariants after each run of a member's event loop. A
 * restarted node campaigns again, as a real application would. Not thread-safe.
 */
public final class FleetElections {
  private final Fleet fleet;
  private final Map<FleetMember, Set<ActorId>> candidacies = new HashMap<>();
  private final Map<ClusterMember, Set<ActorId>> subscriptions = new HashMap<>();
  /** For each election, the processes that have received {@code gained} but not yet {@code lost}. */
  private final Map<ActorId, Map<ClusterMember, FleetMember>> services = new TreeMap<>();

  FleetElections(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Makes a node campaign in the election, now and after each restart. */
  public void campaign(FleetMember member, ActorId election) {
    if (candidacies.isEmpty()) {
      fleet.afterEachRun(this::check);
    }
    candidacies.computeIfAbsent(member, _ -> new TreeSet<>()).add(election);
    if (member.isRunning()) {
      member.request(() -> enterElection(member, election));
    }
  }

  public void resign(FleetMember member, ActorId election) {
    of(member).remove(election);
    if (member.isRunning()) {
      member.request(() -> member.api().election(election.value()).resign());
    }
  }

  private Set<ActorId> of(FleetMember member) {
    return candidacies.getOrDefault(member, new HashSet<>());
  }

  void started(FleetMember member) {
    of(member).forEach(election -> enterElection(member, election));
  }

  private void enterElection(FleetMember member, ActorId id) {
    ClusterMember process = member.api();
    Election election = process.election(id.value());
    if (subscriptions.computeIfAbsent(process, _ -> new HashSet<>()).add(id)) {
      election.listen(new ElectionListener() {
        @Override
        public void gained(long term) {
          onGained(id, process, member);
        }

        @Override
        public void lost(long term) {
          services.get(id).remove(process);
        }
      });
    }
    election.campaign();
  }

  private void onGained(ActorId election, ClusterMember process, FleetMember member) {
    Map<ClusterMember, FleetMember> running = services.computeIfAbsent(election, _ -> new HashMap<>());
    running.forEach((other, at) -> require(other != at.api() || !at.simulated().lease().isValid(),
        Guarantee.SERVICES_DO_NOT_OVERLAP, () -> member.node() + " begins to lead " + election + " while " + at.node()
            + " still works for it under a live lease"));
    running.put(process, member);
  }

  private void check() {
    Placements placements = new Placements(fleet.store().snapshot(), fleet.keys().elections());
    Map<ActorId, FleetMember> leaders = new HashMap<>();
    for (FleetMember member : fleet.members()) {
      for (ActorId election : member.isRunning() ? subscriptions.getOrDefault(member.api(), Set.of())
          : Set.<ActorId>of()) {
        Election asked = member.api().election(election.value());
        Optional<Fence> fence = asked.fence();
        if (fence.isPresent() || asked.isLeader()) {
          FleetMember other = leaders.put(election, member);
          require(other == null, Guarantee.SINGLE_LEADER,
              () -> member.node() + " and " + other.node() + " both lead " + election + " under live leases");
          long term = fence.map(Fence::token).orElse(0L);
          PlacementRecord stored = placements.placement(election);
          require(stored.epoch() == term
              && stored.isAt(new ActorHost(member.node(), member.process().incarnation())), Guarantee.LEADS_AS_STORED,
              () -> member.node() + " leads " + election + " in term " + term + ", but the store has "
                  + stored);
        }
      }
    }
  }

  private void require(boolean holds, Guarantee guarantee, Supplier<String> otherwise) {
    fleet.history().require(holds, guarantee, otherwise);
  }

  /** Returns the fence of each election that the process leads. */
  public Map<ActorId, Fence> fences(FleetMember member) {
    Map<ActorId, Fence> fences = new TreeMap<>();
    ClusterMember process = member.api();
    List.copyOf(of(member)).forEach(election -> process.election(election.value()).fence()
        .ifPresent(fence -> fences.put(election, fence)));
    return fences;
  }

  /** Describes the elections that have a candidate but no leader, or returns empty if there are none. */
  public Optional<String> recoveryBlocker() {
    Set<ActorId> vacant = new TreeSet<>();
    candidacies.forEach((member, elections) -> {
      if (member.isRunning() && !member.isAskedToLeave() && fleet.member(member.node()) == member) {
        vacant.addAll(elections);
      }
    });
    vacant.removeIf(election -> candidacies.keySet().stream()
        .anyMatch(member -> member.isRunning() && member.api().election(election.value()).isLeader()));
    return vacant.isEmpty() ? Optional.empty() : Optional.of("nobody leads " + vacant);
  }
}
