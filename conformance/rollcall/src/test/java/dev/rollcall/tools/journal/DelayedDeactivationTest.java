package dev.rollcall.tools.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.Refusal;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.DeactivateActor;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.NodeLeaveComplete;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Versionstamp;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.operate.JournalSnapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests journal validation when a leader's later steps overtake its delayed resignation. */
class DelayedDeactivationTest {
  private static final ActorId ELECTION = ActorId.of("e");

  private final MemoryStore store = new MemoryStore();
  private final Keys keys = new Keys("c");
  private long nanos;
  private final NodeContext context = new NodeContext(NodeId.of("n1"), "localhost:0", keys, store, () -> nanos,
      () -> Instant.EPOCH.plusNanos(nanos), peer -> true, MembershipConfig.DEFAULT, UUID::randomUUID,
      TraceJournals.JOURNAL);
  private ProcessState process = ProcessState.NEW;

  @Test
  void a_delayed_resignation_is_refused_once_its_node_is_leaving_and_the_journal_stays_valid() {
    assertThat(resignAfter(new NodeLeave(), new DeactivateActor()))
        .isEqualTo(new ActorOutcome.Refused(Refusal.NOT_PLACED_HERE));
    does(new NodeLeaveComplete());
    assertThat(validate().rejection()).isEmpty();
  }

  @Test
  void validation_rejects_a_journal_in_which_a_leader_resigns_after_it_began_to_leave_the_cluster() {
    assertThat(resignAfter(new NodeLeave(), GuardedAction.without(new DeactivateActor(), "placed")))
        .isInstanceOf(ActorOutcome.Performed.class);
    assertThat(validate().rejection().orElseThrow()).contains("DeactivateActor", "hosted[p][a] = epoch[a]");
  }

  @Test
  void a_delayed_resignation_takes_effect_after_a_lease_renewal_and_the_journal_stays_valid() {
    assertThat(resignAfter(new SendHeartbeat(), new DeactivateActor())).isInstanceOf(ActorOutcome.Performed.class);
    assertThat(lead()).isEqualTo(2);
    assertThat(validate().rejection()).isEmpty();
  }

  /** Delays a leader's resignation. Meanwhile, the lease expires and the leader takes the given step. */
  private ActorOutcome resignAfter(ProtocolAction step, DeactivateActor deactivate) {
    does(new NodeJoin());
    long term = lead();
    ProcessState resigning = process;
    nanos += context.config().leaseDuration().toNanos();
    assertThat(process.lease().isLive(context.reading())).isFalse();
    does(step);
    return deactivate.perform(context.forElections(), resigning, ELECTION, term);
  }

  private long lead() {
    ActorOutcome outcome = new ActivateActor().perform(context.forElections(), process, ELECTION);
    return ((ActorOutcome.Performed) outcome).epoch(ELECTION);
  }

  private void does(ProtocolAction action) {
    StepOutcome outcome = action.perform(context, process, null);
    assertThat(outcome).as(action.name()).isInstanceOf(StepOutcome.Performed.class);
    process = outcome.process();
  }

  private JournalValidator.Result validate() {
    return JournalValidator.validate(Path.of("../../tla"), Set.of(), 1, JournalSnapshot.EMPTY,
        new LiveJournal(store, keys, Versionstamp.NONE, () -> false));
  }
}
