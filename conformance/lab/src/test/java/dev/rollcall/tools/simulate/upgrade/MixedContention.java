package dev.rollcall.tools.simulate.upgrade;

import static dev.rollcall.tools.simulate.cluster.Fleets.awaitRecovery;

import dev.rollcall.Election;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.FleetMember;
import dev.rollcall.tools.simulate.cluster.Fleets;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Four members contend for a lock or election. Two of them run the previous release. Not thread-safe. */
final class MixedContention {
  private static final String NAME = "shared";
  private static final Duration HOLD = Duration.ofMillis(20);

  final Fleet fleet;
  /** Every acquisition of the lock or leadership so far, oldest first. */
  final List<Grant> grants = new ArrayList<>();
  final List<String> violations = new ArrayList<>();
  private final boolean isLock;
  private Grant holder;

  record Grant(FleetMember member, long term, Runnable release) {}

  MixedContention(PreviousBuild previous, boolean isLock, Duration roundTrip) {
    this.isLock = isLock;
    this.fleet = Fleets.checked(MembershipConfig.DEFAULT, false, 1);
    for (MemberBuild build : List.of(previous, previous, MemberActions.STANDARD, MemberActions.STANDARD)) {
      fleet.useBuilds((node, time) -> build);
      fleet.add().start();
    }
    awaitRecovery(fleet);
    fleet.latency(new Latency(roundTrip, Duration.ZERO));
  }

  String buildOf(Grant grant) {
    return fleet.members().indexOf(grant.member) < 2 ? "old" : "new";
  }

  /** Makes the member acquire and release the lock or leadership in a loop. */
  void contend(FleetMember member) {
    request(member, () -> release(HOLD, () -> contend(member)));
  }

  void request(FleetMember member, Runnable onGrant) {
    after(Duration.ZERO, member, () -> acquire(member).whenComplete((grant, failure) -> {
      if (failure != null || holder != null) {
        violations.add(member.node() + (failure != null ? " got " + failure : " is granted beside " + holder));
        return;
      }
      holder = grant;
      grants.add(grant);
      onGrant.run();
    }));
  }

  private CompletableFuture<Grant> acquire(FleetMember member) {
    if (isLock) {
      return member.api().lock(NAME).acquireAsync().thenApply(held -> new Grant(member, held.term(), held::close));
    }
    Election election = member.api().election(NAME);
    return election.campaign().thenApply(term -> new Grant(member, term, election::resign));
  }

  void release(Duration delay, Runnable then) {
    Grant released = holder;
    after(delay, released.member, () -> {
      holder = null;
      released.release.run();
      then.run();
    });
  }

  private void after(Duration delay, FleetMember member, Runnable call) {
    fleet.time().at(fleet.time().nowNanos() + delay.toNanos(), () -> member.request(call));
  }
}
