package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Guarantee.CALLBACKS_ALTERNATE;
import static dev.rollcall.tools.history.Guarantee.EPOCHS_RISE;
import static dev.rollcall.tools.history.Guarantee.EVERY_EXPIRY_IS_REPORTED;
import static dev.rollcall.tools.history.Guarantee.NOTHING_LEFT_BEHIND;
import static dev.rollcall.tools.history.Guarantee.NOTHING_STARTS_AFTER_CLOSE;
import static dev.rollcall.tools.history.Guarantee.RUNS_ONLY_WHILE_PLACED;
import static dev.rollcall.tools.history.Guarantee.STARTS_ONLY_UNDER_LEASE;
import static dev.rollcall.tools.history.Guarantee.WORKS_ONLY_WHILE_PLACED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorWorker.CloseReason;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Drained;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Stage;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule for leases, placements and callbacks, and each exception to a rule. */
class HistoryCheckerTest extends HistoryFixture {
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
    violatesAtOnce(Guarantee.WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_member_may_not_leave_while_its_work_runs() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEASE_RETURNED);
    violatesAtOnce(Guarantee.WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_member_may_leave_its_work_behind_after_the_drain_timeout() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE, Fact.LEASE_RETURNED);
    start(N2);
    violatesAtOnce();
  }

  @Test
  void an_overdue_leave_excuses_work_that_was_starting() {
    name = Name.election("e");
    placeAt(N1);
    see(N1, 1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE);
    callbacks(N1, 1, Stage.STARTS, Stage.STARTED);
    vacate();
    violatesAtOnce();
  }

  @Test
  void an_overdue_leave_does_not_excuse_a_later_overlap() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE, Fact.ASKED_TO_JOIN);
    vacate();
    stop();
    violatesAtOnce();

    start(N1);
    vacate();
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_drain_that_began_late_also_excuses_a_lock_that_it_granted_before_it_ran_over() {
    start(N1);
    happens(Fact.ASKED_TO_LEAVE, Fact.LEAVE_OVERDUE);
    use(Name.lock("l"));
    start(N1);
    vacate();
    violatesAtOnce();
  }

  private void use(Name other) {
    name = other;
    stored = PlacementRecord.NONE;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void close_may_return_before_work_has_stopped_only_if_that_work_has_called_it(boolean isCaller) {
    start(N1);
    if (isCaller) {
      checker.accept(new Event.ClosesFromWork(N1, name));
    }
    happens(Fact.ASKED_TO_CLOSE, Fact.CLOSE_RETURNED_IN_TIME);
    assertThat(checker.violations().containsKey(Guarantee.CLOSE_WAITS_FOR_OTHER_WORK)).isEqualTo(!isCaller);
  }

  @Test
  void close_may_not_return_before_a_stopped_election_is_released() {
    lead();
    stop();
    happens(Fact.ASKED_TO_CLOSE, Fact.CLOSE_RETURNED_IN_TIME);
    violatesAtOnce(Guarantee.CLOSE_WAITS_FOR_OTHER_WORK);
  }

  @Test
  void nothing_may_start_while_the_leave_of_close_goes_on_in_the_background() {
    happens(Fact.ASKED_TO_CLOSE, Fact.CLOSE_RETURNED_IN_TIME);
    use(Name.lock("l"));
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_holder_in_close_gives_up_its_lock_only_after_the_other_work_has_stopped(boolean hasStopped) {
    start(N1);
    if (hasStopped) {
      stop();
    }
    use(Name.lock("l"));
    start(N1);
    checker.accept(new Event.ClosesFromWork(N1, name));
    vacate();
    assertThat(checker.violations().containsKey(WORKS_ONLY_WHILE_PLACED)).isEqualTo(!hasStopped);

    placeAt(N1);
    checker.accept(new Event.Callback(N1, name, 1, Stage.STARTS, stored.epoch(), stored));
    assertThat(checker.violations().containsKey(Guarantee.ONE_THREAD_HOLDS)).isEqualTo(!hasStopped);
  }

  @Test
  void a_member_may_not_report_ownership_without_a_lease() {
    start(N1);
    happens(Fact.LEASE_EXPIRED);
    see(N1, 1);
    violatesAtOnce(Guarantee.RUNS_ONLY_WHILE_PLACED);
  }

  @Test
  void an_actor_may_restart_in_the_same_epoch_after_a_lease_expiry() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED);
    happens(Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    callbacks(N1, 1, Stage.STARTS, Stage.STARTED);
    violatesAtRest();
  }

  @Test
  void restarting_an_actor_in_the_same_epoch_without_a_lease_expiry_is_a_violation() {
    start(N1);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS);
    violatesAtOnce(Guarantee.EPOCHS_RISE);
  }

  @Test
  void an_actor_that_keeps_running_after_a_lease_expiry_is_a_violation() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST, Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    violatesAtRest(Guarantee.STOPS_WITH_LEASE);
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
    happens(Fact.LEASE_BROKEN);
    start(N1);
    checker.accept(new Event.Closing(N1, name, CloseReason.HANDOVER, stored));
    start(N2);
    violatesAtOnce();
    happens(Fact.CLOSED);
    name = Name.actor("b");
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE, RUNS_ONLY_WHILE_PLACED, STARTS_ONLY_UNDER_LEASE);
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

  @Test
  void starting_an_actor_without_a_valid_lease_is_a_violation() {
    happens(Fact.LEASE_EXPIRED);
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
    violatesAtOnce(Guarantee.CLOSE_REASON_IS_TRUE);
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
  @CsvSource({"false, CLOSED", "true, CLOSE_IN_EFFECT"})
  void a_closing_leader_may_start_only_actors_and_only_until_it_has_closed(boolean isElection, Fact tooLate) {
    name = Name.election("reports");
    start(N1);
    happens(Fact.CLOSE_IN_EFFECT);
    name = Name.actor("early");
    start(N1);
    violatesAtOnce();

    happens(tooLate);
    name = isElection ? Name.election("late") : Name.actor("late");
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE);
  }

  @ParameterizedTest
  @CsvSource({"CAMPAIGN, true", "SERVE, true", "LEADER, false", "RESIGN, false"})
  void only_a_candidacy_lets_an_actor_start_during_close(Method method, boolean mayStart) {
    name = Name.election("reports");
    call(method, 0);
    happens(Fact.CLOSE_IN_EFFECT);
    name = Name.actor("late");
    start(N1);

    assertThat(checker.violations().keySet()).isEqualTo(mayStart ? Set.of() : Set.of(NOTHING_STARTS_AFTER_CLOSE));
  }

  @Test
  void a_placed_actor_that_does_not_run_is_a_violation() {
    placeAt(N1);
    see(N1, 0);
    violatesAtRest(NOTHING_LEFT_BEHIND);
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
    violatesAtOnce(Guarantee.LEASE_EVENTS_ALTERNATE);
  }

  @Test
  void an_expiry_excuses_nothing_once_the_work_was_seen_in_its_place_under_a_new_lease() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    checker.accept(new Event.Stored(N1, name, stored));
    vacate();
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @ParameterizedTest
  @CsvSource({"ASKED_TO_LEAVE, NOTHING_OPENS_AFTER_LEAVE", "CLOSE_IN_EFFECT, NOTHING_STARTS_AFTER_CLOSE"})
  void a_worker_may_not_open_in_a_member_that_stops(Fact stop, Guarantee violated) {
    happens(stop);
    start(N1);
    violatesAtOnce(violated);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void exactly_the_new_fence_must_pass_at_a_start(boolean isStale, boolean formerWrites) {
    checker.accept(new Event.FencesTried(N1, name, 2, isStale, formerWrites));
    violatesAtOnce(Guarantee.CLOSED_WORKERS_ARE_FENCED);
    checker.accept(new Event.FencesTried(N1, Name.lock("a"), 2, isStale, formerWrites));
    violatesAtOnce(Guarantee.CLOSED_WORKERS_ARE_FENCED, Guarantee.ONLY_THE_HOLDERS_FENCE_PASSES);
  }

  @Test
  void a_query_may_not_report_a_name_that_is_placed_elsewhere() {
    placeAt(N2);
    checker.accept(new Event.Claimed(N1, name, stored));
    violatesAtOnce(RUNS_ONLY_WHILE_PLACED);
  }

  @Test
  void a_lock_may_not_have_two_holders_in_one_member() {
    name = Name.lock("l");
    start(N1);
    checker.accept(new Event.Callback(N1, name, 7, Stage.STARTS, 1, stored));
    violatesAtOnce(Guarantee.ONE_THREAD_HOLDS);
  }

  @Test
  void no_job_may_start_in_a_term_that_has_begun_to_stop() {
    lead();
    stop();
    checker.accept(new Event.Callback(N1, name, 7, Stage.STARTS, 1, stored));
    violatesAtOnce(EPOCHS_RISE);
  }

  @Test
  void each_listener_of_a_leader_must_receive_gained() {
    lead();
    checker.accept(new Event.Subscribed(N1, name, 7));
    violatesAtRest(NOTHING_LEFT_BEHIND);
  }
}
