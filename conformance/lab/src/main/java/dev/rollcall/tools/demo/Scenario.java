package dev.rollcall.tools.demo;

import dev.rollcall.ActorId;
import dev.rollcall.NodeState;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The demo's script: a sequence of faults, each with an explanatory caption. Not thread-safe. */
final class Scenario {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofSeconds(4);

  private final Fleet fleet;
  private final TimelineView view;
  private final List<String> missed = new ArrayList<>();

  Scenario(Fleet fleet, TimelineView view) {
    this.fleet = fleet;
    this.view = view;
  }

  /** Plays the script, and returns the expected events that did not occur. */
  List<String> play() {
    membersJoin();
    primaryDies();
    primaryIsPaused();
    storeIsUnavailable();
    networkSplits();
    primaryLeaves();
    return List.copyOf(missed);
  }

  private void membersJoin() {
    view.say("Five members start. The first becomes primary, and the others join after a peer has probed them.");
    fleet.members().forEach(FleetMember::start);
    expect("all are members", this::allAreMembers);
    view.say("Each member gets an actor: a task that must run on only one node at a time.");
    IntStream.rangeClosed(1, fleet.members().size()).forEach(i -> fleet.members().get(i - 1).api().actors()
        .activate(ActorId.of("cart-" + i)));
    view.pass(PAUSE);
  }

  private void primaryDies() {
    FleetMember first = primary();
    first.crash();
    view.say(first.node() + ", the primary, is killed. The others see only that its heartbeats stop. They wait "
        + "until its lease must have expired, even with clock drift. Then a member that reaches a majority may "
        + "mark it as failed.");
    expect("another primary is elected", () -> isAnotherPrimary(first));
    expect("its actor runs elsewhere", () -> runs(5));
    view.say("The others elected " + primary().node() + " for the next term, marked " + first.node() + " as failed, "
        + "and moved its actor. " + first.node() + " rejoins as a new incarnation, so it cannot be mistaken for the "
        + "old process.");
    first.start();
    expect("it is a member again", this::allAreMembers);
    view.pass(PAUSE);
  }

  private void primaryIsPaused() {
    FleetMember second = primary();
    second.pause();
    view.say(second.node() + ", the new primary, is paused, as if by a long garbage collection. When it resumes, it "
        + "will still believe that it is primary.");
    expect("another primary is elected", () -> isAnotherPrimary(second));
    expect("its actors run elsewhere", () -> runs(5));
    view.say("There is a new primary. " + second.node() + " still believes that it is primary, but its lease has "
        + "expired (o), so it holds no role. The store would fence its writes, because they carry the old term.");
    view.pass(PAUSE);
    second.resume();
    expect("it is a member again", this::allAreMembers);
    view.pass(PAUSE);
  }

  private void storeIsUnavailable() {
    view.say("The store becomes unavailable to all members. No lease can be renewed, so soon there is no acting "
        + "primary and no running actor. The cluster is unavailable, but safe.");
    fleet.members().forEach(FleetMember::cut);
    view.pass(Duration.ofSeconds(20));
    fleet.members().forEach(FleetMember::heal);
    view.say("The store is back after 20 s. No member is marked as failed, because the outage does not count towards "
        + "the failure timeout. The view is unchanged, and all members resume.");
    expect("all act again", () -> allAreMembers() && fleet.primary().isPresent() && runs(5));
    view.pass(PAUSE);
  }

  private void networkSplits() {
    FleetMember third = primary();
    FleetMember peer = fleet.members().stream().filter(member -> member != third).findFirst().orElseThrow();
    fleet.members().stream().filter(member -> member != third && member != peer).forEach(member -> {
      fleet.network().partition(member, third);
      fleet.network().partition(member, peer);
    });
    view.say("The network is partitioned: " + third.node() + ", the primary, and " + peer.node() + " are cut off "
        + "from the other three. All reach the store, so none is suspected. But a primary must reach at least half "
        + "of the members.");
    expect("the larger side has the primary",
        () -> isAnotherPrimary(third) && !primary().node().equals(peer.node()));
    view.say(third.node() + " stepped down, and the majority elected " + primary().node() + ". No member was "
        + "removed, and the view is unchanged.");
    view.pass(PAUSE);
    fleet.members().forEach(one -> fleet.members().forEach(other -> fleet.network().heal(one, other)));
    view.pass(PAUSE);
  }

  private void primaryLeaves() {
    FleetMember fourth = primary();
    view.say(fourth.node() + " leaves gracefully for maintenance. It resigns and stops its actors, so the others "
        + "need not wait for a timeout.");
    fourth.leave();
    expect("another primary is elected", () -> isAnotherPrimary(fourth));
    expect("its actors run elsewhere", () -> runs(5) && !isHost(fourth));
    view.pass(PAUSE);
  }

  private void expect(String what, BooleanSupplier condition) {
    if (!view.until(condition, TIMEOUT)) {
      missed.add(what);
      view.say("Expected within a minute, but not observed: " + what + ".");
    }
  }

  private FleetMember primary() {
    return fleet.primary().orElse(fleet.members().get(0));
  }

  private boolean isAnotherPrimary(FleetMember former) {
    return fleet.members().stream().anyMatch(member -> member != former && member.isPrimary());
  }

  private boolean allAreMembers() {
    long number = fleet.members().get(0).process().view().number();
    return fleet.members().stream().allMatch(member -> member.isRunning()
        && member.api().state() == NodeState.ACTIVE && member.process().view().size() == fleet.members().size()
        && member.process().view().number() == number);
  }

  private boolean runs(int actors) {
    return fleet.members().stream().mapToInt(member -> member.actors().size()).sum() == actors;
  }

  private static boolean isHost(FleetMember member) {
    return !member.api().actors().running().isEmpty();
  }
}
