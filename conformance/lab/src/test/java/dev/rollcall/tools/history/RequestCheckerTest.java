package dev.rollcall.tools.history;

import static dev.rollcall.tools.history.Guarantee.FUTURES_COMPLETE;
import static dev.rollcall.tools.history.Guarantee.FUTURES_TELL_THE_TRUTH;
import static dev.rollcall.tools.history.Guarantee.LAST_REQUEST_WINS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Drained;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule for API calls and their futures, and each exception to a rule. */
class RequestCheckerTest extends HistoryFixture {
  @Test
  void a_member_that_stays_may_not_refuse_a_campaign() {
    name = Name.election("e");
    call(Method.CAMPAIGN, 0);
    answer(Outcome.REFUSED, 0);
    violatesAtOnce(Guarantee.FUTURES_TELL_THE_TRUTH);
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
    assertThat(violationsAtRest().containsKey(FUTURES_TELL_THE_TRUTH)).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_late_callback_excuses_a_missing_start_even_if_the_ended_placement_is_forgotten(boolean isStartTimeout) {
    activateBehindLateStart(isStartTimeout);
    placeAt(N1);
    see(N1, 0);
    answer(Outcome.GRANTED, 2);
    vacate();
    stored = PlacementRecord.NONE;
    see(N1, 0);
    callbacks(N1, 1, Stage.STARTED, Stage.STOPS, Stage.STOPPED);
    assertThat(violationsAtRest()).doesNotContainKey(FUTURES_TELL_THE_TRUTH);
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
    assertThat(violationsAtRest()).containsKey(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_late_callback_that_returns_before_the_placement_does_not_excuse_an_activation_that_never_starts(
      boolean isStartTimeout) {
    activateBehindLateStart(isStartTimeout);
    callbacks(N1, 1, Stage.STARTED, Stage.STOPS, Stage.STOPPED);
    placeAt(N1);
    answer(Outcome.GRANTED, 2);
    vacate();
    assertThat(violationsAtRest()).containsKey(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_a_hung_start_excuses_an_epoch_that_ends_after_the_late_worker_has_closed(boolean isStartTimeout) {
    activateBehindLateStart(isStartTimeout);
    placeAt(N1);
    answer(Outcome.GRANTED, 2);
    callbacks(N1, 1, Stage.STARTED, Stage.STOPS, Stage.STOPPED);
    vacate();
    placeAt(N2);
    see(N1, 0);
    assertThat(violationsAtRest().containsKey(FUTURES_TELL_THE_TRUTH)).isEqualTo(!isStartTimeout);
  }

  private void activateBehindLateStart(boolean isStartTimeout) {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS);
    timesOut(1, isStartTimeout);
    vacate();
    call(Method.ACTIVATE, 0);
  }

  private void timesOut(long epoch, boolean isStartTimeout) {
    checker.accept(isStartTimeout ? new Event.StartGivenUp(N1, name, epoch) : new Drained(N1, name, epoch));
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
  @EnumSource(names = {"ACTIVATE", "PLACE", "LOCATE"})
  void an_api_call_may_return_a_placement_that_the_store_has_forgotten_since(Method method) {
    call(method, 0);
    placeAndForget();
    answer(Outcome.GRANTED, 1);
    violatesAtOnce();
  }

  @ParameterizedTest
  @EnumSource(names = {"ACTIVATE", "PLACE", "LOCATE"})
  void it_is_a_violation_if_an_api_call_returns_a_later_epoch_than_the_forgotten_one(Method method) {
    call(method, 0);
    placeAndForget();
    answer(Outcome.GRANTED, 2);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACTIVATE", "PLACE", "LOCATE"})
  void it_is_a_violation_if_an_api_call_returns_an_older_epoch_than_one_forgotten_before_the_call(Method method) {
    placeAt(N1);
    vacate();
    placeAndForget();
    call(method, 0);
    answer(Outcome.GRANTED, 1);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  private void placeAndForget() {
    placeAt(N1);
    see(N1, 0);
    stored = PlacementRecord.NONE;
    see(N1, 0);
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
}
