package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Property.CALLBACKS_ALTERNATE;
import static dev.rollcall.tools.history.Property.EPOCHS_RISE;
import static dev.rollcall.tools.history.Property.EVERY_EXPIRY_IS_REPORTED;
import static dev.rollcall.tools.history.Property.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Property.FUTURES_TELL_THE_TRUTH;
import static dev.rollcall.tools.history.Property.LAST_REQUEST_WINS;
import static dev.rollcall.tools.history.Property.NOTHING_LEFT_BEHIND;
import static dev.rollcall.tools.history.Property.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.history.Property.RUNS_ONLY_WHILE_PLACED;
import static dev.rollcall.tools.history.Property.STARTS_ONLY_UNDER_LEASE;
import static dev.rollcall.tools.history.Property.WORKS_ONLY_WHILE_PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Answered;
import dev.rollcall.tools.history.Event.Called;
import dev.rollcall.tools.history.Event.Drained;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Happened;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Seen;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.Event.Stage;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule of the history checker, and each exception to a rule, with hand-written histories. */
class HistoryCheckerTest {
  private static final Source N1 = new Source(NodeId.of("n1"), 1, true, true);
  private static final Source N2 = new Source(NodeId.of("n2"), 2, true, true);

  private final HistoryChecker checker = new HistoryChecker();
  private Name name = Name.actor("a");
  private PlacementRecord stored = PlacementRecord.NONE;
  private int calls;

  @BeforeEach
  void both_have_a_lease() {
    happens(Fact.LEASE_VALID);
    checker.accept(new Happened(N2, Fact.LEASE_VALID));
  }

  private void happens(Fact... facts) {
    Stream.of(facts).forEach(fact -> checker.accept(new Happened(N1, fact)));
  }

  private void placeAt(Source source) {
    stored = stored.placedAt(new ActorHost(source.node(), 2));
  }

  private void see(Source source, long runs) {
    checker.accept(new Seen(source, name, stored, runs));
  }

  private void callbacks(Source source, long epoch, Stage... stages) {
    Stream.of(stages).forEach(stage -> checker.accept(new Event.Callback(source, name, 0, stage, epoch, stored)));
  }

  private void start(Source source) {
    placeAt(source);
    see(source, stored.epoch());
    callbacks(source, stored.epoch(), Stage.STARTS, Stage.STARTED);
  }

  private void stop() {
    see(N1, 0);
    callbacks(N1, stored.epoch(), Stage.STOPS, Stage.STOPPED);
  }

  private void vacate() {
    stored = stored.vacated();
    see(N1, 0);
  }

  private void call(Method method, long runs) {
    checker.accept(new Called(N1, ++calls, method, name, stored, runs));
  }

  private void answer(Outcome outcome, long epoch) {
    checker.accept(new Answered(N1, calls, outcome, N1.node(), epoch, stored, ""));
  }

  private void activate() {
    call(Method.ACTIVATE, 0);
    start(N1);
    answer(Outcome.GRANTED, stored.epoch());
  }

  private void lead() {
    name = Name.election("e");
    call(Method.CAMPAIGN, 0);
    start(N1);
    answer(Outcome.GRANTED, 1);
  }

  private void violatesAtOnce(Property... properties) {
    assertThat(checker.violations().keySet()).containsExactlyInAnyOrder(properties);
  }

  private void violatesAtRest(Property... properties) {
    violatesAtOnce();
    assertThat(checker.violationsAtRest().keySet()).containsExactlyInAnyOrder(properties);
  }

  @Test
  void activating_and_deactivating_an_actor_violates_no_property() {
    activate();
    violatesAtRest();
    call(Method.DEACTIVATE, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    violatesAtRest();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEASE_LOST", "ASKED_TO_LEAVE", "ASKED_TO_CLOSE"})
  void neither_a_report_of_the_member_nor_a_request_excuses_an_early_release(Fact fact) {
    start(N1);
    happens(fact);
    vacate();
    violatesAtOnce(Property.WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_member_may_not_leave_while_its_work_runs() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEASE_RETURNED);
    violatesAtOnce(Property.WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_member_may_leave_its_work_behind_after_the_drain_timeout() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE, Fact.LEASE_RETURNED);
    start(N2);
    violatesAtOnce();
  }

  @Test
  void a_member_may_not_report_ownership_without_a_lease() {
    start(N1);
    happens(Fact.LEASE_EXPIRED);
    see(N1, 1);
    violatesAtOnce(Property.RUNS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_member_that_stays_may_not_refuse_a_campaign() {
    name = Name.election("e");
    call(Method.CAMPAIGN, 0);
    answer(Outcome.REFUSED, 0);
    violatesAtOnce(Property.FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void an_actor_factory_may_restart_a_worker_in_the_same_epoch_after_a_lease_expiry() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED);
    happens(Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    callbacks(N1, 1, Stage.STARTS, Stage.STARTED);
    violatesAtRest();
  }

  @Test
  void restarting_an_actor_worker_in_the_same_epoch_without_a_lease_expiry_is_a_violation() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS);
    violatesAtOnce(Property.EPOCHS_RISE);
  }

  @Test
  void restarting_a_listener_based_actor_in_the_same_epoch_is_a_violation_even_after_a_lease_expiry() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST, Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS);
    violatesAtOnce(Property.EPOCHS_RISE);
  }

  @Test
  void an_actor_worker_that_keeps_running_after_a_lease_expiry_is_a_violation() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST, Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    violatesAtRest(Property.STOPS_WITH_LEASE);
  }

  @Test
  void starting_at_a_new_host_before_the_old_stop_callback_returns_is_a_violation() {
    start(N1);
    callbacks(N1, 1, Stage.STOPS);
    start(N2);
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void an_actor_may_run_on_two_hosts_at_once_if_the_lease_of_the_old_host_has_expired() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    start(N2);
    violatesAtOnce();
  }

  @Test
  void an_actor_may_run_on_two_hosts_at_once_if_the_drain_of_the_old_host_has_timed_out() {
    start(N1);
    checker.accept(new Drained(N1, name, 1));
    start(N2);
    violatesAtOnce();
  }

  @Test
  void what_a_killed_process_does_counts_only_once_its_member_is_closed() {
    happens(Fact.HAS_FACTORY, Fact.LEASE_BROKEN);
    start(N1);
    checker.accept(new Event.Closing(N1, name, CloseReason.HANDOVER, stored));
    start(N2);
    violatesAtOnce();
    happens(Fact.CLOSED);
    name = Name.actor("b");
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE, RUNS_ONLY_WHILE_PLACED, STARTS_ONLY_UNDER_LEASE);
  }

  @ParameterizedTest
  @CsvSource({"true, true, false", "false, true, true", "true, false, true"})
  void an_activation_may_never_start_only_if_its_epoch_ends_and_an_overdue_callback_held_it_up(
      boolean isHeldUp, boolean ends, boolean isViolation) {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS);
    checker.accept(new Drained(N1, name, 1));
    vacate();
    callbacks(N1, 1, Stage.STARTED, Stage.STOPS);
    if (!isHeldUp) {
      callbacks(N1, 1, Stage.STOPPED);
    }
    call(Method.ACTIVATE, 0);
    placeAt(N1);
    see(N1, 0);
    answer(Outcome.GRANTED, 2);
    if (ends) {
      vacate();
    }
    if (isHeldUp) {
      callbacks(N1, 1, Stage.STOPPED);
    }
    assertThat(checker.violationsAtRest().containsKey(FUTURES_TELL_THE_TRUTH)).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_late_callback_of_a_later_epoch_does_not_excuse_an_activation_that_never_starts(boolean isStartTimeout) {
    call(Method.ACTIVATE, 0);
    placeAt(N1);
    answer(Outcome.GRANTED, 1);
    vacate();
    placeAt(N1);
    callbacks(N1, 2, Stage.STARTS);
    timesOut(2, isStartTimeout);
    vacate();
    callbacks(N1, 2, Stage.STARTED, Stage.STOPS, Stage.STOPPED);
    assertThat(checker.violationsAtRest()).containsKey(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_late_callback_that_returns_before_the_placement_does_not_excuse_an_activation_that_never_starts(
      boolean isStartTimeout) {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS);
    timesOut(1, isStartTimeout);
    vacate();
    call(Method.ACTIVATE, 0);
    callbacks(N1, 1, Stage.STARTED, Stage.STOPS, Stage.STOPPED);
    placeAt(N1);
    answer(Outcome.GRANTED, 2);
    vacate();
    assertThat(checker.violationsAtRest()).containsKey(FUTURES_TELL_THE_TRUTH);
  }

  private void timesOut(long epoch, boolean isStartTimeout) {
    checker.accept(isStartTimeout ? new Event.StartGivenUp(N1, name, epoch) : new Drained(N1, name, epoch));
  }

  @Test
  void an_actor_may_not_outlive_its_placement_if_the_lease_expiry_or_drain_timeout_preceded_its_start() {
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    placeAt(N1);
    checker.accept(new Drained(N1, name, 1));
    start(N1);
    vacate();
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void it_is_a_violation_if_a_member_returns_a_fence_for_an_old_epoch_even_after_a_lease_expiry() {
    placeAt(N1);
    happens(Fact.LEASE_EXPIRED);
    placeAt(N2);
    see(N1, 1);
    violatesAtOnce(RUNS_ONLY_WHILE_PLACED);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEASE_EXPIRED", "LEASE_LOST"})
  void starting_an_actor_without_a_valid_lease_is_a_violation(Fact end) {
    happens(end);
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS);
    violatesAtOnce(STARTS_ONLY_UNDER_LEASE);
  }

  @Test
  void starting_an_actor_twice_without_a_stop_is_a_violation() {
    start(N1);
    callbacks(N1, 1, Stage.STARTS);
    violatesAtOnce(CALLBACKS_ALTERNATE, EPOCHS_RISE);
  }

  @Test
  void a_stop_callback_after_a_failed_start_is_a_violation() {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS, Stage.FAILED, Stage.STOPS);
    violatesAtOnce(CALLBACKS_ALTERNATE);
  }

  @Test
  void a_timed_out_start_callback_may_outlast_the_placement_but_must_be_followed_by_a_stop_callback() {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS);
    checker.accept(new Event.StartGivenUp(N1, name, 1));
    start(N2);
    callbacks(N1, 1, Stage.STARTED);
    violatesAtRest(CALLBACKS_ALTERNATE);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED);
    violatesAtRest();
  }

  @ParameterizedTest
  @CsvSource({"HANDOVER, LOST", "HANDOVER, FAILED", "LOST, HANDOVER", "LOST, FAILED", "FAILED, HANDOVER",
      "FAILED, LOST"})
  void closing_an_actor_worker_with_a_reason_other_than_the_actual_cause_is_a_violation(CloseReason cause,
      CloseReason reported) {
    start(N1);
    if (cause == CloseReason.LOST) {
      happens(Fact.LEASE_EXPIRED);
    } else if (cause == CloseReason.FAILED) {
      checker.accept(new Event.WorkerFailed(N1, name));
    }
    checker.accept(new Event.Closing(N1, name, reported, stored));
    violatesAtOnce(Property.CLOSE_REASON_IS_TRUE);
  }

  @Test
  void a_missing_stop_callback_is_a_violation() {
    start(N1);
    happens(Fact.LEASE_BROKEN);
    vacate();
    violatesAtRest(CALLBACKS_ALTERNATE);
  }

  @Test
  void restarting_an_actor_in_the_same_epoch_is_a_violation() {
    start(N1);
    stop();
    callbacks(N1, 1, Stage.STARTS);
    violatesAtOnce(EPOCHS_RISE);
  }

  @Test
  void starting_an_actor_after_the_member_has_closed_is_a_violation() {
    happens(Fact.CLOSED);
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACTIVATE", "PLACE", "MOVE", "LOCATE", "CAMPAIGN", "LEADER"})
  void an_api_call_that_returns_the_wrong_host_for_an_actor_is_a_violation(Method method) {
    call(method, 0);
    placeAt(N2);
    answer(Outcome.GRANTED, 1);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEACTIVATE", "RESIGN", "LOCATE", "LEADER"})
  void it_is_a_violation_if_an_api_call_returns_no_host_for_a_placed_actor(Method method) {
    start(N1);
    call(method, 1);
    answer(Outcome.GRANTED, 0);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_resignation_may_succeed_without_a_commit_only_after_a_graceful_leave_has_timed_out() {
    lead();
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE);
    call(Method.RESIGN, 0);
    answer(Outcome.GRANTED, 0);
    violatesAtOnce();

    happens(Fact.JOINED, Fact.ASKED_TO_LEAVE);
    call(Method.RESIGN, 0);
    answer(Outcome.GRANTED, 0);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_future_that_fails_with_an_undocumented_exception_is_a_violation() {
    call(Method.ACTIVATE, 0);
    answer(Outcome.UNDOCUMENTED, 0);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void it_is_a_violation_if_a_member_resigns_and_its_next_campaign_returns_the_old_term() {
    lead();
    call(Method.RESIGN, 1);
    call(Method.CAMPAIGN, 0);
    answer(Outcome.GRANTED, 1);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void it_is_a_violation_if_an_actor_gets_a_host_after_its_only_activation_request_was_refused() {
    call(Method.ACTIVATE, 0);
    answer(Outcome.REFUSED, 0);
    start(N2);
    violatesAtRest(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void it_is_a_violation_if_activate_succeeds_but_the_actor_never_starts_on_the_calling_member() {
    call(Method.ACTIVATE, 0);
    placeAt(N1);
    answer(Outcome.GRANTED, 1);
    happens(Fact.ASKED_TO_LEAVE);
    start(N2);
    violatesAtRest(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_placed_actor_that_does_not_run_is_a_violation() {
    placeAt(N1);
    see(N1, 0);
    violatesAtRest(NOTHING_LEFT_BEHIND);
  }

  @Test
  void a_deactivated_actor_that_restarts_is_a_violation() {
    activate();
    call(Method.DEACTIVATE, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    start(N1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void it_is_a_violation_if_an_explicitly_activated_actor_moves_without_a_request_or_a_fault() {
    activate();
    stop();
    start(N2);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void an_election_that_stays_vacant_despite_a_candidate_is_a_violation() {
    lead();
    violatesAtRest();
    stop();
    vacate();
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void a_member_that_leads_after_resigning_is_a_violation() {
    lead();
    call(Method.RESIGN, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    start(N1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void it_is_a_violation_if_a_leader_never_starts_its_registered_service() {
    lead();
    call(Method.SERVE, 1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void a_future_that_never_completes_is_a_violation() {
    call(Method.LOCATE, 0);
    violatesAtRest(FUTURES_COMPLETE);
  }

  @Test
  void an_unreported_lease_expiry_is_a_violation_even_if_the_lease_is_renewed() {
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    violatesAtRest(EVERY_EXPIRY_IS_REPORTED);
    happens(Fact.LEASE_LOST, Fact.LEASE_REGAINED);
    violatesAtRest();
  }

  @Test
  void reporting_a_lease_as_regained_without_reporting_its_loss_is_a_violation() {
    happens(Fact.LEASE_REGAINED);
    violatesAtOnce(EVERY_EXPIRY_IS_REPORTED);
  }
}
