package dev.rollcall.tools.simulate.scenario;

import static dev.rollcall.tools.history.Guarantee.SETTINGS_TAKE_EFFECT;

import dev.rollcall.ActorHost;
import dev.rollcall.MemberSettings;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import java.time.Duration;

/** Lets the primary's cleanup find each kind of obsolete data, so that the rules on transactions see its removal. */
abstract class CleanupScenarios extends ClusterScript {
  private static final Duration RETENTION = Duration.ofSeconds(5);
  private static final MemberSettings FORGETFUL =
      ScenarioRun.SETTINGS.withForgetAfter(RETENTION).withRejoinDelay(Duration.ZERO);
  /** Enough for two removals in a row, each of which waits for the retention and for two polls. */
  static final Duration CLEANUP = RETENTION.plus(DETECTION.multipliedBy(2)).multipliedBy(2);

  final ScriptedMember forgetfulPrimary() {
    return member(FORGETFUL);
  }

  final Keys keys() {
    return run().fleet().keys();
  }

  final Condition isStored(KeyRange range) {
    return new Condition("the store has a key under " + Keys.describe(range.begin()),
        () -> !run().fleet().store().snapshot().getRange(range, 1, false).isEmpty());
  }

  static final class OfMembership extends CleanupScenarios {
    @Checks(SETTINGS_TAKE_EFFECT)
    void cleanup_removes_the_receipt_of_a_departed_node() {
      forgetfulPrimary();
      ScriptedMember n2 = member();
      Condition hasReceipt = isStored(KeyRange.single(keys().receipt(n2.node())));
      expect(hasReceipt);

      either(n2::leave, n2::crash);

      await(not(n2.isInView()), RECOVERY);
      await(not(hasReceipt), CLEANUP);
    }
  }

  static final class OfWork extends CleanupScenarios {
    @Checks(SETTINGS_TAKE_EFFECT)
    void cleanup_removes_what_a_dead_leader_and_a_dead_candidate_leave() {
      forgetfulPrimary();
      ScriptedMember n2 = member(WorkKind.LEADER);
      ScriptedMember n3 = member(WorkKind.LEADER);
      ActorKeys elections = keys().elections().actors();
      ActorHost leader = new ActorHost(n2.node(), n2.process().lease().incarnation());
      KeyRange countOfN2 = KeyRange.single(elections.host(leader));
      n2.take("x", "y");
      n3.request("x", "y");
      pass(SOON);
      n3.crash();
      n2.release("y");
      await(isStored(elections.waiters()).and(isStored(elections.wakeups())).and(isStored(countOfN2)));

      n2.crash();

      await(not(n2.isInView()), RECOVERY);
      await(not(isStored(elections.waiters())).and(not(isStored(elections.wakeups()))), CLEANUP);
      await(not(isStored(countOfN2)), CLEANUP);
    }
  }
}
