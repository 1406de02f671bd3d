package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.protocol.OutcomeTest.Case;
import dev.rollcall.protocol.OutcomeTest.Ready;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.scripted.Fault;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that resolving an unknown outcome has the effect of performing the action exactly once. */
class SettlementTest {
  private static final Settlement SETTLEMENT = new Settlement();

  private static NodeId target(Ready ready) {
    return ready.target() == null ? null : ready.target().id;
  }

  private static StepOutcome settle(Ready ready, StepOutcome unknown, Settlement settlement) {
    StepOutcome outcome = ready.action().settle(
        ready.process().context, target(ready), (StepOutcome.OutcomeUnknown) unknown, settlement, cause -> {});
    ready.process().state = outcome.process();
    return outcome;
  }

  /**
   * Returns the store's contents without commit receipts. For an idempotent action, also omits the node's heartbeat.
   */
  private static Map<Bytes, Bytes> contents(Ready ready) {
    Map<Bytes, Bytes> contents = new TreeMap<>();
    ready.cluster().contents().forEach(entry -> contents.put(entry.key(), entry.value()));
    contents.keySet().removeIf(key -> key.toString().contains("receipts"));
    if (ready.action().isRepeatable()) {
      contents.remove(ready.cluster().keys.heartbeat(ready.process().id));
    }
    return contents;
  }

  private static void assertOneExecution(Case each, Fault... faults) {
    Ready plain = each.ready();
    ProcessState once = plain.perform(Fault.NONE).process();
    Ready faulted = each.ready();
    StepOutcome outcome = faulted.perform(faults[0]);
    for (int i = 1; i < faults.length; i++) {
      faulted.process().withFault(faults[i]);
      outcome = settle(faulted, outcome, SETTLEMENT);
    }
    assertThat(outcome).isInstanceOf(StepOutcome.OutcomeUnknown.class);
    assertThat(settle(faulted, outcome, SETTLEMENT)).isEqualTo(new StepOutcome.Performed(once));
    assertThat(contents(faulted)).isEqualTo(contents(plain));
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void resolving_an_unknown_commit_outcome_does_not_repeat_an_action_that_committed(Case each) {
    assertOneExecution(each, Fault.UNKNOWN_COMMITTED);
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void resolving_an_unknown_commit_outcome_retries_an_action_that_did_not_commit(Case each) {
    assertOneExecution(each, Fault.UNKNOWN_NOT_COMMITTED);
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void an_action_is_applied_once_despite_repeated_unknown_outcomes(Case each) {
    assertOneExecution(each, Fault.UNKNOWN_NOT_COMMITTED, Fault.UNKNOWN_NOT_COMMITTED, Fault.UNKNOWN_COMMITTED);
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void an_outcome_stays_unknown_during_a_store_outage(Case each) {
    assertOneExecution(each, Fault.UNKNOWN_COMMITTED, Fault.unavailableAt(0), Fault.unavailableAt(1));
    assertOneExecution(each, Fault.UNKNOWN_NOT_COMMITTED, Fault.unavailableAt(0), Fault.unavailableAt(2));
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void a_conflict_while_resolving_an_unknown_outcome_changes_nothing(Case each) {
    Ready ready = each.ready();
    ProcessState before = ready.process().state;
    StepOutcome unknown = ready.perform(Fault.UNKNOWN_NOT_COMMITTED);
    Map<Bytes, Bytes> contents = contents(ready);
    ready.process().withFault(Fault.CONFLICT);
    assertThat(settle(ready, unknown, SETTLEMENT)).isEqualTo(new StepOutcome.Refused(Refusal.CONFLICT, before));
    assertThat(contents(ready)).isEqualTo(contents);
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void an_uncommitted_action_is_lost_if_outcome_resolution_wrongly_assumes_that_it_committed(Case each) {
    Ready ready = each.ready();
    Map<Bytes, Bytes> before = contents(ready);
    StepOutcome unknown = ready.perform(Fault.UNKNOWN_NOT_COMMITTED);
    StepOutcome outcome = settle(ready, unknown, new Settlement((attempt, receipt) -> true));
    assertThat(outcome).isInstanceOf(StepOutcome.Performed.class);
    if (!ready.action().isRepeatable()) {
      assertThat(contents(ready)).isEqualTo(before);
    }
  }

  @Test
  void retrying_a_committed_join_by_mistake_is_refused_because_the_node_record_exists() {
    Ready ready = Case.NODE_JOIN.ready();
    StepOutcome unknown = ready.perform(Fault.UNKNOWN_COMMITTED);
    assertThat(settle(ready, unknown, new Settlement((attempt, receipt) -> false)))
        .isEqualTo(new StepOutcome.Refused(Refusal.NOT_IN_THIS_STATE, ProcessState.NEW));
  }

  @Test
  void a_process_superseded_while_its_outcome_is_unknown_is_fenced() {
    SteppedCluster cluster = new SteppedCluster();
    cluster.member("n1");
    TestProcess old = cluster.member("n2");
    old.withFault(Fault.UNKNOWN_NOT_COMMITTED);
    StepOutcome unknown = old.tries(new NodeLeave());
    TestProcess successor = cluster.process("n2");
    cluster.fallsSilent(old);
    successor.does(new TakeOver());
    successor.does(new NodeRecover());
    successor.does(new NodeJoin());
    StepOutcome outcome = new NodeLeave().settle(
        old.context, null, (StepOutcome.OutcomeUnknown) unknown, SETTLEMENT, cause -> {});
    assertThat(outcome).isInstanceOf(StepOutcome.Refused.class)
        .extracting(refused -> ((StepOutcome.Refused) refused).reason()).isEqualTo(Refusal.FENCED);
  }

  @Test
  void view_syncs_and_heartbeats_do_not_generate_a_random_commit_token() {
    SteppedCluster cluster = new SteppedCluster();
    TestProcess member = cluster.member("n1");
    long tokens = cluster.tokens;
    member.does(new SyncViews());
    member.does(new SendHeartbeat());
    assertThat(cluster.tokens).isEqualTo(tokens);
  }
}
