package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.MemberHealth;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeDetails;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.Placement;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Checks that the queries of each member equal the store, once all faults have ended. A member may lag behind, so a
 * thread of its process repeats them until all agree. A member that is closed, or needs a restart, is not asked.
 * Not thread-safe.
 */
public final class QueryCheck {
  /** The health issues that describe the member's link to the store, and so must end with its faults. */
  private static final Set<Complaint.Code> OF_THE_LINK = EnumSet.of(Complaint.Code.STORE_UNREACHABLE,
      Complaint.Code.STEP_FAILED, Complaint.Code.STEP_UNSETTLED, Complaint.Code.LEASE_OVER, Complaint.Code.PAUSED,
      Complaint.Code.HEARTBEAT_LATE, Complaint.Code.STORE_SLOW, Complaint.Code.KEYS_UNREADABLE,
      Complaint.Code.WATCH_FAILED);
  /** Enough for the queries that read the store, and for the work that they may have to wait for. */
  private static final int ROUND_TRIPS = 60;

  private final Fleet fleet;
  private final FleetMember member;
  private final SimulatedProcess process;
  private final ClusterMember api;
  /** The latest wrong answer; empty once all have been right. */
  private Optional<String> wrong;

  /** Ends a round of queries at its first wrong answer. */
  private static final class WrongAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    WrongAnswerException(String text) {
      super(text, null, false, false);
    }
  }

  private QueryCheck(FleetMember member) {
    this.fleet = member.fleet();
    this.member = member;
    this.process = member.simulated();
    this.api = process.api();
    this.wrong = Optional.of("a query of " + member.node() + " does not return");
  }

  /**
   * Asks the members, and describes an answer that stays wrong.
   *
   * @param passUntil lets virtual time pass until the condition holds, but at most for the given time
   */
  public static Optional<String> findWrongAnswer(List<FleetMember> members,
      BiConsumer<BooleanSupplier, Duration> passUntil) {
    List<QueryCheck> checks = members.stream().filter(FleetMember::isRunning).map(QueryCheck::new).toList();
    checks.forEach(check -> check.process.threads().start("queries", check::askUntilRight));
    passUntil.accept(() -> checks.stream().allMatch(check -> check.wrong.isEmpty()),
        checks.stream().map(QueryCheck::maxLag).max(Duration::compareTo).orElse(Duration.ZERO));
    return checks.stream().flatMap(check -> check.wrong.stream()).findFirst();
  }

  /** A member notices a lost watch at its next refresh, and its health issues outlast their cause. */
  private Duration maxLag() {
    return member.settings().refreshInterval().plus(member.settings().recoveryBound(member.config(), 1))
        .plus(member.latency().roundTrip().plus(member.latency().readVersion()).multipliedBy(ROUND_TRIPS));
  }

  private void askUntilRight() {
    try {
      for (wrong = ask(); wrong.isPresent(); wrong = ask()) {
        process.threads().sleep(member.settings().pollInterval());
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("nothing interrupts this thread", e);
    }
  }

  private Optional<String> ask() {
    if (process.isEnded() || process.isAskedToClose() || api.health().needsRestart()) {
      return Optional.empty();
    }
    try {
      askMembership();
      askHealth();
      askActors();
      askElections();
      if (isLinkFastEnough()) {
        askAboutTheLink();
        askThroughTheStore();
      }
      return Optional.empty();
    } catch (WrongAnswerException e) {
      return Optional.of(e.getMessage());
    } catch (RuntimeException e) {
      return Optional.of("a query of " + member.node() + " fails with " + e);
    }
  }

  private void askMembership() {
    Registry stored = fleet.registry();
    NodeState state = process.storedState();
    Optional<PrimaryInfo> primary = stored.primary().info().filter(_ -> state.isAlive());
    Optional<Long> ownTerm = primary.filter(info -> self().equals(new ActorHost(info.node(), info.incarnation())))
        .map(PrimaryInfo::term);
    expect("state()", api.state(), state);
    expect("view()", api.view(), state.isMember() ? stored.view() : MembershipView.NONE);
    expect("primary()", api.primary(), primary);
    expect("isPrimary()", api.isPrimary(), ownTerm.isPresent());
    expect("fence()", api.fence().map(Fence::token), ownTerm);
    expect("leaseLeft().isPositive()", api.leaseLeft().isPositive(), state.isAlive());
  }

  private void askHealth() {
    MemberHealth health = api.health();
    NodeState state = process.storedState();
    expect("health().state()", health.state(), state);
    expect("health().leaseLeft().isPositive()", health.leaseLeft().isPositive(), state.isAlive());
    expect("health().storeReachable()", health.storeReachable(), true);
    expect("health().settled()", health.settled(), true);
  }

  private void askAboutTheLink() {
    MemberHealth health = api.health();
    expect("health().storeThrottled()", health.storeThrottled(), false);
    expect("health().complaints()",
        health.complaints().stream().filter(issue -> OF_THE_LINK.contains(issue.code())).toList(), List.of());
  }

  /** Latency does not end with the faults. A link beyond the manual's limit causes health issues and timeouts. */
  private boolean isLinkFastEnough() {
    return member.latency().readVersion().isZero()
        && member.latency().roundTrip().compareTo(longestRoundTrip(member.config())) <= 0;
  }

  /** The limit that {@code docs/deploying.md} states. */
  public static Duration longestRoundTrip(MembershipConfig config) {
    return config.leaseDuration().dividedBy(12);
  }

  private void askActors() {
    Actors actors = api.actors();
    SortedMap<ActorId, Long> own = new TreeMap<>();
    placements(fleet.keys()).forEach((actor, placement) -> {
      Optional<Long> epoch = ownEpoch(placement);
      epoch.ifPresent(known -> own.put(actor, known));
      expect("actors().runs(" + actor + ")", actors.runs(actor), epoch.isPresent());
      expect("actors().fence(" + actor + ")", actors.fence(actor).map(Fence::token), epoch);
    });
    expect("actors().running()", actors.running(), own);
    expect("actors().count()", actors.count(), own.size());
  }

  private void askElections() {
    SortedMap<ActorId, PlacementRecord> elections = elections();
    elections.forEach((name, placement) -> {
      Election election = api.election(name.value());
      Optional<Long> term = ownEpoch(placement);
      expect("election(" + name + ").isLeader()", election.isLeader(), term.isPresent());
      expect("election(" + name + ").fence()", election.fence().map(Fence::token), term);
    });
    expect("ledElections()", api.ledElections(),
        elections.keySet().stream().filter(name -> ownEpoch(elections.get(name)).isPresent()).map(ActorId::value)
            .toList());
  }

  /** These queries take round trips, so only the first actor and the first election are looked up. */
  private void askThroughTheStore() {
    fleet.expectNewWork();
    expect("details()", api.details(), detailsOfMembers());
    expect("details(" + member.node() + ")", api.details(member.node()),
        Optional.ofNullable(fleet.registry().record(member.node())).map(NodeRecord::details));
    placements(fleet.keys()).keySet().stream().findFirst().ifPresent(actor -> expect("actors().locate(" + actor + ")",
        await(api.actors().locate(actor)), placements(fleet.keys()).get(actor).placement()));
    elections().keySet().stream().findFirst().ifPresent(name -> expect("election(" + name + ").leader()",
        await(api.election(name.value()).leader()).map(leader -> new Placement(
            new ActorHost(leader.member().node(), leader.member().incarnation()), leader.term())),
        elections().get(name).placement().filter(stored -> fleet.registry().isActive(stored.host()))));
  }

  private <T> T await(CompletableFuture<T> answer) {
    process.threads().join(answer);
    return answer.join();
  }

  private SortedMap<NodeId, NodeDetails> detailsOfMembers() {
    Registry stored = fleet.registry();
    SortedMap<NodeId, NodeDetails> details = new TreeMap<>();
    stored.view().members().forEach(node -> details.put(node, stored.existingRecord(node).details()));
    return details;
  }

  private SortedMap<ActorId, PlacementRecord> placements(Keys layer) {
    return new Placements(fleet.store().snapshot(), layer).all();
  }

  private SortedMap<ActorId, PlacementRecord> elections() {
    SortedMap<ActorId, PlacementRecord> elections = new TreeMap<>(placements(fleet.keys().elections()));
    elections.keySet().removeIf(id -> new Name(true, id).isLock());
    return elections;
  }

  private Optional<Long> ownEpoch(PlacementRecord placement) {
    return placement.isAt(self()) && process.storedState().isMember() ? Optional.of(placement.epoch())
        : Optional.empty();
  }

  private ActorHost self() {
    return new ActorHost(member.node(), process.lease().incarnation());
  }

  private void expect(String query, Object answer, Object stored) {
    if (!answer.equals(stored)) {
      throw new WrongAnswerException(
          "at rest, " + query + " of " + member.node() + " is " + answer + ", but should be " + stored);
    }
  }
}
