package dev.rollcall.tools.timing;

import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.detector.HeartbeatHistory;
import dev.rollcall.detector.HeartbeatSample;
import dev.rollcall.protocol.ClockReading;
import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Lease;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.Targets;
import dev.rollcall.protocol.schema.NodeRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Implementation mutants that each break one timing rule. Except for {@link #HARMLESS}, each matches a specification
 * mutant of the same name that TLC kills.
 */
public final class TimingMutants {
  /**
   * The mutant that polls heartbeats without holding a lease. It diverges from the specification but violates no
   * property; see {@link Observer}.
   */
  static final String HARMLESS = "BeginPoll.lease";

  private TimingMutants() {}

  /** Returns all mutants, in the order of the corresponding definitions in the specification. */
  public static List<Implementation.Mutant> all() {
    TimingRules standard = TimingRules.STANDARD;
    return List.of(
        mutant("Pass.suspended", standard.withoutWallClock(), "BeginPoll", "CheckLease", "ReceiveReply"),
        waiting("Drifted.drift", (lease, config) -> config.withMaxDrift(0).silenceAfter(lease)),
        waiting("Timeout.margin", (lease, config) -> config.silenceAfter(lease).minus(MembershipConfig.MARGIN)),
        waiting("Timeout.target", (lease, config) -> config.silenceAfter(config.leaseDuration())),
        mutant("ReceiveReply.began", standard.with(new SendHeartbeat() {
          @Override
          protected ProcessState confirmed(ProcessState before, ProcessState after, ClockReading now) {
            ProcessState state = super.confirmed(before, after, now);
            return new ProcessState(state.incarnation(), state.view(), state.believesPrimary(), state.primaryTerm(),
                Lease.from(now, state.lease().duration()), state.heartbeat(), state.history(), state.lapses());
          }
        }), "ReceiveReply"),
        mutant("ReceiveReply.watch", standard.with(new SendHeartbeat() {
          @Override
          protected ProcessState confirmed(ProcessState before, ProcessState after, ClockReading now) {
            return after;
          }
        }), "ReceiveReply"),
        polling("EndPoll.first", targets -> new Observer(targets) {
          @Override
          protected HeartbeatHistory recordPoll(
              HeartbeatHistory history, long began, long ended, Duration gap, Map<NodeId, HeartbeatSample> seen) {
            return super.recordPoll(history, began, began, gap, seen);
          }
        }),
        polling("EndPoll.again", targets -> new Observer(targets) {
          @Override
          protected HeartbeatHistory recordPoll(
              HeartbeatHistory history, long began, long ended, Duration gap, Map<NodeId, HeartbeatSample> seen) {
            return super.recordPoll(history, ended, ended, gap, seen);
          }
        }),
        mutant("CheckLease.lease", standard.with(GuardedAction.without(new DetectFailure(), "lease")), "CheckLease"),
        mutant(HARMLESS, standard.with(targets -> new Observer(targets) {
          @Override
          protected boolean mayMonitor(ProcessState process, ClockReading now) {
            return true;
          }
        }), "BeginPoll"),
        mutant("Vote.silent", standard.with(GuardedAction.without(new DetectFailure(), "silent")), "Vote"));
  }

  /**
   * Creates a mutant whose internal state is also checked. A wrong timeout shows in the internal state before it
   * affects the specification's variables.
   */
  private static Implementation.Mutant mutant(String name, TimingRules rules, String... actions) {
    return new Implementation.Mutant(name, new TimingFactory(rules), Set.of(actions),
        Check.TRANSITION, Check.REFUSAL, Check.HIDDEN_STATE);
  }

  private static Implementation.Mutant polling(String name, Function<Targets, Observer> observer) {
    return mutant(name, TimingRules.STANDARD.with(observer), "BeginPoll", "ReadHeartbeat", "EndPoll");
  }

  /**
   * Creates a mutant with a wrong failure detection timeout.
   *
   * @param timeout computes the timeout from the monitored node's lease duration
   */
  private static Implementation.Mutant waiting(String name, BiFunction<Duration, MembershipConfig, Duration> timeout) {
    return polling(name, targets -> new Observer(targets) {
      @Override
      protected Duration timeout(NodeRecord record, MembershipConfig config) {
        return timeout.apply(record.leaseDuration().orElseThrow(), config);
      }
    });
  }
}
