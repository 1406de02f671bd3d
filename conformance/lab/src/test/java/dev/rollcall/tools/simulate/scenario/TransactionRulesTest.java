package dev.rollcall.tools.simulate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.Builds;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.MemberBuild;
import dev.rollcall.tools.simulate.schedule.ScheduleGenerator;
import dev.rollcall.tools.simulate.schedule.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Shows that scenarios and schedules apply the rules on transactions to all code of a member. */
class TransactionRulesTest {
  private static final Keys KEYS = new Keys(Fleet.CLUSTER);

  /** Returns members whose reads in this method, and in all that it calls, add no conflict on keys of the range. */
  private static MemberBuild withoutConflicts(String method, KeyRange range) {
    class Dropping extends ForwardingTransaction {
      Dropping(Transaction transaction) {
        super(transaction);
      }

      @Override
      protected Bytes get(ReadView view, Bytes key) {
        boolean drops = range.contains(key) && StackWalker.getInstance()
            .walk(frames -> frames
                .anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName()).endsWith(method)));
        return super.get(drops ? delegate.snapshot() : view, key);
      }
    }
    return Builds.withTransactions(Dropping::new);
  }

  private static ScenarioFailure failureOf(String scenario, MemberBuild build) {
    return GuaranteeScenario.named(scenario).get(0).runVariants(build, 1).stream()
        .flatMap(run -> run.failure().stream()).findFirst().orElseThrow();
  }

  @Test
  void cleanup_may_not_delete_a_receipt_unless_a_rejoin_would_abort_it() {
    ScenarioFailure failure = failureOf("cleanup_removes_the_receipt_of_a_departed_node",
        withoutConflicts("Leftovers.remove", KEYS.nodes()));

    assertThat(failure.violated()).contains(Guarantee.ONLY_ACTIONS_WRITE);
    assertThat(failure.details()).containsPattern(
        "OnlyActionsWrite: n1 clears cluster/fleet/receipts/n2 .* The write is in remove \\(Leftovers.java:\\d+\\)");
  }

  @Test
  void cleanup_may_not_rely_on_a_read_without_a_conflict() {
    ScenarioFailure failure = failureOf("cleanup_removes_what_a_dead_leader_and_a_dead_candidate_leave",
        withoutConflicts("DepartedHosts.forget", KEYS.nodes()));

    assertThat(failure.violated()).contains(Guarantee.READS_HAVE_CONFLICTS);
    assertThat(failure.details()).contains("n1 reads cluster/fleet/nodes/n2", "(DepartedHosts.java:");
  }

  @Test
  void a_poll_does_not_excuse_the_reads_of_the_vote_that_shares_its_transaction() {
    ScenarioFailure failure = failureOf("missed_heartbeats_are_detected_as_a_failure",
        withoutConflicts("FailureDetection.poll", KEYS.heartbeats()));

    assertThat(failure.details()).startsWith("ReadsHaveConflicts: ").contains("reads cluster/fleet/heartbeats/");
  }

  @Test
  void an_action_of_a_whole_member_may_not_read_advice() {
    class ReadsEviction extends ForwardingTransaction {
      ReadsEviction(Transaction transaction) {
        super(transaction);
      }

      @Override
      public void addReadConflict(Bytes key) {
        super.addReadConflict(key);
        get(KEYS.eviction(NodeId.of("n1")));
      }
    }

    assertThat(failureOf("missed_heartbeats_are_detected_as_a_failure", Builds.withTransactions(ReadsEviction::new))
        .violated()).contains(Guarantee.ACTIONS_READ_NO_ADVICE);
  }

  @Test
  void the_rules_also_judge_schedules() {
    Simulation simulation = new Simulation(
        new ScheduleGenerator(2, Duration.ofSeconds(5), ScheduleGenerator.RATES).generate(1),
        withoutConflicts("Attempt.hasIncarnation", KEYS.nodes()), false);

    assertThat(simulation.run().broken()).contains("ReadsHaveConflicts");
  }
}
