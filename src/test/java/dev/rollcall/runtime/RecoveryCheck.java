package dev.rollcall.runtime;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberHealth;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks whether the members of a {@link Torture} have recovered. Each method describes an unmet condition, or returns
 * an empty string.
 */
final class RecoveryCheck {
  private final List<TortureMember> members;
  private final List<ActorId> actors;
  private final Store store;
  private final Keys keys;

  /** Creates the recovery checker. The given store must not inject faults. */
  RecoveryCheck(List<TortureMember> members, List<ActorId> actors, Store store, Keys keys) {
    this.members = members;
    this.actors = actors;
    this.store = store;
    this.keys = keys;
  }

  /** Checks that all members are Active in one view, one is primary, placed actors run, and no request is pending. */
  String missing() {
    Set<NodeId> nodes = members.stream().map(TortureMember::node).collect(Collectors.toSet());
    for (TortureMember member : members) {
      ClusterMember asked = member.member();
      boolean active = asked.state() == NodeState.ACTIVE && !asked.leaseLeft().isZero();
      if (!active || !Set.copyOf(asked.view().members()).equals(nodes)) {
        return member + " is Active in a view of " + nodes + ": " + asked.health() + " " + asked.view();
      }
    }
    List<TortureMember> primaries = members.stream().filter(member -> member.member().isPrimary()).toList();
    if (primaries.size() != 1) {
      return "one is primary, not " + primaries;
    }
    return open() + actors.stream().map(this::whereItIsMissing).collect(Collectors.joining());
  }

  private String whereItIsMissing(ActorId actor) {
    Set<ActorHost> runs = members.stream().flatMap(member -> member.member().actors().fence(actor).stream())
        .map(fence -> ((ActorFence) fence).host()).collect(Collectors.toSet());
    Set<ActorHost> placed = placement(actor).stream().collect(Collectors.toSet());
    return runs.equals(placed) ? "" : actor + " runs at " + placed + ", not at " + runs + "; ";
  }

  private Optional<ActorHost> placement(ActorId actor) {
    try (Transaction transaction = store.begin()) {
      return new Placements(transaction.snapshot(), keys).placement(actor).host();
    }
  }

  /** Checks that no member has a pending request. */
  String open() {
    return members.stream().filter(member -> !member.open().isEmpty())
        .map(member -> member + " answers " + member.open().values()).collect(Collectors.joining("; "));
  }

  /** Checks that the observer has the same view and primary as the members. */
  String unknownTo(ClusterObserver observer) {
    ClusterMember member = members.get(0).member();
    List<Object> known = List.of(member.view(), member.primary());
    List<Object> observed = List.of(observer.view(), observer.primary());
    return observer.isCurrent() && observer.complaint().isEmpty() && observed.equals(known) ? ""
        : "the observer knows " + known + ", not " + observed + " " + observer.complaint();
  }

  /** Checks that the member reports no health issue. */
  String complaints(TortureMember member) {
    MemberHealth health = member.member().health();
    return health.isHealthy() ? "" : member + " is healthy: " + health;
  }
}
