package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.NO_SPLIT_BRAIN;

import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.RequestedAction;
import dev.rollcall.store.KeyRange;
import dev.rollcall.tools.simulate.cluster.ActionRequest;
import dev.rollcall.tools.simulate.scenario.StepDelay.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * In the specification, a step takes no time. Here, each action of membership is under way from just before its lease
 * expires until another member has voted against it; see {@link StepDelay}. Once the step has ended, its member either
 * goes on or is cut off, so that no later step corrects what it believes. The usual rules judge the run.
 */
final class SlowStepScenarios extends ClusterScript {
  /** Members must poll, retry and clean up within {@link StepDelay#LAST_PART_OF_LEASE}. */
  static final MemberSettings EAGER =
      ScenarioRun.SETTINGS.withPollInterval(Duration.ofMillis(750)).withForgetAfter(Duration.ofSeconds(1));

  private final List<ScriptedMember> all = new ArrayList<>();
  private final List<ScriptedMember> others = new ArrayList<>();
  private Case tested;
  private ScriptedMember subject;
  private StepDelay delay;
  private String latestAttempt = "it never tried the step";
  private boolean hasStepEnded;

  record Case(ProtocolAction action, Kind kind, boolean isCutOff) {
    @Override
    public String toString() {
      return "the commit of " + action.name() + " " + kind + ", and then its member "
          + (isCutOff ? "is cut off" : "goes on");
    }
  }

  /** Returns each action of the protocol with each delay that it can have, and with both continuations. */
  static List<Case> cases(Protocol protocol) {
    return protocol.actions().stream()
        .flatMap(action -> Stream.of(Kind.values()).filter(kind -> isPossible(action, kind))
            .flatMap(kind -> Stream.of(new Case(action, kind, false), new Case(action, kind, true))))
        .toList();
  }

  private static boolean isPossible(ProtocolAction action, Kind kind) {
    return switch (action.name()) {
      // A process takes these only while it has no lease, and they earn none.
      case "NodeRecover", "TakeOver" -> false;
      // Its commit earns the first lease. Until that is applied, there is no node to vote against.
      case "NodeJoin" -> kind == Kind.UNKNOWN_APPLIED;
      // These renew the lease, so a reply that is held until a vote has timed out, and the outcome is unknown.
      case "NodeJoinComplete", "SendHeartbeat" -> kind != Kind.REPLY_HELD;
      // Once it is applied, there is no node to vote against.
      case "NodeLeaveComplete" -> kind == Kind.HELD || kind == Kind.UNKNOWN_NOT_APPLIED;
      // It writes nothing, so its outcome is always known.
      case "SyncViews" -> kind == Kind.HELD;
      default -> true;
    };
  }

  @Checks(NO_SPLIT_BRAIN)
  void a_step_is_safe_if_its_lease_expires_while_it_is_under_way() {
    tested = oneOf(cases(run().fleet().build(NodeId.of("n1")).protocol()).toArray(Case[]::new));
    run().log("* the case: " + tested);
    String action = tested.action.name();

    trigger(action);
    if (!run().passUntil(delay::hasBegun, RECOVERY.multipliedBy(2))) {
      run().stop(ScenarioFailure.missedSituation(now(), subject + " did not commit " + action + " just before its "
          + "lease expired",
          latestAttempt + ". Cause the step in SlowStepScenarios.trigger. If it cannot commit under "
              + "a valid lease, exclude it in SlowStepScenarios.isPossible"));
    }
    await(hasVoteAgainst(subject), FAILOVER.plus(POLL));
    expect(not(subject.hasLease()).and(not(hasEnded(action))));
    delay.end();
    await(hasEnded(action));
    others.forEach(ScriptedMember::heal);

    pass(LEASE);
    await(primaryAmong(tested.isCutOff ? others : all), RECOVERY);
  }

  /**
   * Starts the members, and makes one of them want to take the action. A request needs an entry only if n1, the primary
   * of three Active members, would refuse it.
   */
  private void trigger(String action) {
    if (action.equals("PrimaryStepDown")) {
      run().fleet().network().enableProbes();
    }
    ScriptedMember n1 = joined(start());
    ScriptedMember n2 = joined(start());
    ScriptedMember n3 = joined(start());
    delayStepOf(switch (action) {
      case "NodeJoin", "NodeJoinComplete" -> start();
      case "ElectPrimary" -> n2;
      default -> n1;
    });
    switch (action) {
      case "SendHeartbeat" -> {}
      case "NodeJoin", "NodeJoinComplete" -> subject.join();
      case "NodeLeave", "NodeLeaveComplete" -> subject.leave();
      case "DetectFailure", "MarkNodeFailed", "NodeForget" -> n3.crash();
      case "ElectPrimary" -> n1.crash();
      case "PrimaryStepDown" -> partition(List.of(n1), List.of(n2, n3));
      case "SyncViews" -> {
        // It cannot get a conflict, so its cause must wait instead.
        delay.awaitEndOfLease();
        joinAndLeave(1);
      }
      default -> {
        if (tested.action instanceof RequestedAction) {
          run().log("* " + subject + " requests " + action);
          subject.process()
              .request(new ActionRequest(action, Optional.of(n2.node()).filter(_ -> tested.action.hasTarget())));
        }
      }
    }
  }

  private void delayStepOf(ScriptedMember member) {
    subject = member;
    all.stream().filter(other -> other != member).forEach(others::add);
    delay = new StepDelay(tested.action, tested.kind, subject, others);
  }

  private ScriptedMember start() {
    ScriptedMember started = run().start(run().fleet().add(MembershipConfig.DEFAULT, EAGER), WorkKind.WORKER,
        (member, builder) -> builder.metrics(new MemberMetrics() {
          @Override
          public void step(String action, String result, Duration took) {
            onStep(member, action, result);
          }
        }));
    all.add(started);
    return started;
  }

  private void onStep(ScriptedMember member, String action, String result) {
    if (member != subject || !action.equals(tested.action.name())) {
      return;
    }
    latestAttempt = "its latest attempt ended as " + result;
    if (delay.hasBegun() && !hasStepEnded && !result.equals("unknown")) {
      hasStepEnded = true;
      run().log("  " + subject + " ends " + action + ": " + result);
      if (tested.isCutOff) {
        subject.cut();
      }
    }
  }

  private Condition hasEnded(String action) {
    return new Condition(subject + " has ended " + action, () -> hasStepEnded);
  }

  /** Looks at the keys, because the code under test decides which votes count. */
  private Condition hasVoteAgainst(ScriptedMember member) {
    KeyRange votes = run().fleet().keys().suspicions(member.node());
    return new Condition("the store has a vote against " + member,
        () -> !run().fleet().store().snapshot().getRange(votes).isEmpty());
  }
}
