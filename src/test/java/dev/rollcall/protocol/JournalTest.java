package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Refusal;
import dev.rollcall.protocol.OutcomeTest.Case;
import dev.rollcall.protocol.OutcomeTest.Ready;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.JournalEvent;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.scripted.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the journal holds one event per committed transaction and causes no conflicts. */
class JournalTest {
  private static final Journal JOURNAL = Journal.keeping(Duration.ofDays(1));

  private static List<JournalEvent> eventsOfLast(Ready ready, int before) {
    List<JournalEvent> events = TestJournal.events(ready.cluster());
    return events.subList(before, events.size());
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void a_journal_event_records_the_action_name_and_the_acting_node_and_the_target_node(Case each) {
    Ready ready = each.ready(JOURNAL);
    int before = TestJournal.size(ready.cluster());
    ProcessState actor = ready.process().state;
    StepOutcome outcome = ready.perform(Fault.NONE);
    List<JournalEvent> events = eventsOfLast(ready, before);
    assertThat(events).hasSize(1);
    JournalEvent event = events.get(0);
    assertThat(event.action()).isEqualTo(ready.action().name());
    assertThat(event.node()).isEqualTo(ready.process().id);
    assertThat(event.incarnationBefore()).isEqualTo(actor.incarnation());
    assertThat(event.incarnation()).isEqualTo(outcome.process().incarnation());
    assertThat(event.target()).isEqualTo(Optional.ofNullable(ready.target()).map(t -> t.id));
    assertThat(event.millis()).isEqualTo(Duration.ofNanos(ready.cluster().nanos).toMillis());
  }

  @Test
  void event_timestamps_come_from_the_wall_clock() {
    SteppedCluster cluster = new SteppedCluster(JOURNAL);
    TestProcess n1 = cluster.member("n1");
    cluster.isSuspendedFor(Duration.ofDays(1));
    n1.does(new SendHeartbeat());
    List<JournalEvent> events = TestJournal.events(cluster);
    assertThat(events.getLast().millis()).isEqualTo(cluster.wallTime().toEpochMilli());
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void the_shared_state_is_rebuilt_from_the_journal_alone(Case each) {
    Ready ready = each.ready(JOURNAL);
    ready.perform(Fault.NONE);
    SteppedCluster cluster = ready.cluster();
    assertThat(TestJournal.rebuilt(TestJournal.events(cluster), cluster.keys))
        .isEqualTo(TestJournal.contents(cluster.contents(), cluster.keys)).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void after_unknown_commit_outcomes_the_journal_has_one_event_for_each_attempt_that_committed(Case each) {
    assertEvents(each, 1, Fault.UNKNOWN_NOT_COMMITTED);
    assertEvents(each, each.ready().action().isRepeatable() ? 2 : 1, Fault.UNKNOWN_COMMITTED);
    assertEvents(each, each.ready().action().isRepeatable() ? 2 : 1,
        Fault.UNKNOWN_NOT_COMMITTED, Fault.UNKNOWN_COMMITTED, Fault.unavailableAt(1));
  }

  private static void assertEvents(Case each, int expected, Fault... faults) {
    Ready ready = each.ready(JOURNAL);
    int before = TestJournal.size(ready.cluster());
    StepOutcome outcome = ready.perform(faults[0]);
    for (int i = 1; outcome instanceof StepOutcome.OutcomeUnknown unknown; i++) {
      ready.process().withFault(i < faults.length ? faults[i] : Fault.NONE);
      outcome = ready.action().settle(ready.process().context,
          ready.target() == null ? null : ready.target().id, unknown, new Settlement(), cause -> {});
    }
    assertThat(outcome).isInstanceOf(StepOutcome.Performed.class);
    SteppedCluster cluster = ready.cluster();
    assertThat(eventsOfLast(ready, before)).hasSize(expected)
        .allSatisfy(event -> assertThat(event.action()).isEqualTo(ready.action().name()));
    assertThat(TestJournal.rebuilt(TestJournal.events(cluster), cluster.keys))
        .isEqualTo(TestJournal.contents(cluster.contents(), cluster.keys));
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void an_action_that_does_not_commit_writes_no_journal_event(Case each) {
    Ready conflicting = each.ready(JOURNAL);
    MemorySnapshot contents = conflicting.cluster().contents();
    assertThat(conflicting.perform(Fault.CONFLICT)).isInstanceOf(StepOutcome.Refused.class);
    assertThat(conflicting.cluster().contents()).isEqualTo(contents);
    for (int call = 0;; call++) {
      Ready ready = each.ready(JOURNAL);
      MemorySnapshot before = ready.cluster().contents();
      if (ready.perform(Fault.unavailableAt(call)) instanceof StepOutcome.Performed) {
        assertThat(call).isGreaterThan(5);
        return;
      }
      assertThat(ready.cluster().contents()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @EnumSource(Case.class)
  void journal_appends_cause_no_conflicts(Case each) {
    Ready ready = each.ready(Journal.keeping(Duration.ofMillis(1)));
    TestProcess other = ready.cluster().member("n0");
    ready.cluster().advance(Duration.ofMillis(2));
    assertThat(TestJournal.size(ready.cluster())).isGreaterThanOrEqualTo(2);
    ready.process().during(() -> other.does(new SendHeartbeat())).does(ready.action(), ready.target());
    // Both transactions removed the same expired events, and each appended one.
    assertThat(TestJournal.size(ready.cluster())).isEqualTo(2);
  }

  @Test
  void protocol_steps_that_write_nothing_add_no_journal_event() {
    SteppedCluster cluster = new SteppedCluster(JOURNAL);
    TestProcess n1 = cluster.member("n1");
    int before = TestJournal.size(cluster);
    n1.does(new SyncViews());
    cluster.process("n1").does(new NodeRecover());
    n1.isRefused(new ElectPrimary(), Refusal.PRIMARY_EXISTS);
    cluster.advance(cluster.config.leaseDuration());
    n1.withFault(Fault.UNAVAILABLE).does(new PrimaryStepDown());
    assertThat(TestJournal.size(cluster)).isEqualTo(before);
  }

  @Test
  void a_disabled_journal_writes_no_events() {
    SteppedCluster cluster = new SteppedCluster();
    cluster.member("n1").does(new SendHeartbeat());
    assertThat(TestJournal.size(cluster)).isZero();
  }
}
