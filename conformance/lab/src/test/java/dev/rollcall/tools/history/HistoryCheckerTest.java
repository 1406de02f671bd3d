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
import org.junit.jupiter.params.provider.EnumSource;

/** Forged histories: each rule of the checker can fail, and each excuse holds. */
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
  void when_an_actor_is_activated_and_deactivated_then_all_properties_hold() {
    activate();
    violatesAtRest();
    call(Method.DEACTIVATE, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    violatesAtRest();
  }

  @Test
  void when_a_factory_reopens_a_worker_after_an_expiry_then_all_properties_hold() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED);
    happens(Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    callbacks(N1, 1, Stage.STARTS, Stage.STARTED);
    violatesAtRest();
  }

  @Test
  void when_a_factory_reopens_a_worker_without_an_expiry_then_epochs_do_not_rise() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS);
    violatesAtOnce(Property.EPOCHS_RISE);
  }

  @Test
  void when_a_listener_starts_again_after_an_expiry_then_epochs_do_not_rise() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST, Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    callbacks(N1, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS);
    violatesAtOnce(Property.EPOCHS_RISE);
  }

  @Test
  void when_a_worker_of_a_factory_outlasts_an_expiry_then_it_does_not_stop_with_the_lease() {
    happens(Fact.HAS_FACTORY);
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_LOST, Fact.LEASE_VALID, Fact.LEASE_REGAINED);
    violatesAtRest(Property.STOPS_WITH_LEASE);
  }

  @Test
  void when_another_host_starts_before_the_stop_callback_has_returned_then_work_is_not_placed() {
    start(N1);
    callbacks(N1, 1, Stage.STOPS);
    start(N2);
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void when_the_lease_has_expired_since_the_start_then_work_is_excused() {
    start(N1);
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    start(N2);
    violatesAtOnce();
  }

  @Test
  void when_the_drain_has_timed_out_then_work_is_excused() {
    start(N1);
    checker.accept(new Drained(N1, name, 1));
    start(N2);
    violatesAtOnce();
  }

  @Test
  void when_the_excuses_are_older_than_the_work_then_they_do_not_count() {
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    placeAt(N1);
    checker.accept(new Drained(N1, name, 1));
    start(N1);
    vacate();
    violatesAtOnce(WORKS_ONLY_WHILE_PLACED);
  }

  @Test
  void when_a_fence_shows_an_epoch_that_is_over_then_nothing_excuses_it() {
    placeAt(N1);
    happens(Fact.LEASE_EXPIRED);
    placeAt(N2);
    see(N1, 1);
    violatesAtOnce(RUNS_ONLY_WHILE_PLACED);
  }

  @ParameterizedTest
  @EnumSource(names = {"LEASE_EXPIRED", "LEASE_LOST"})
  void when_an_actor_starts_after_the_lease_has_ended_then_it_starts_without_one(Fact end) {
    happens(end);
    start(N1);
    violatesAtOnce(STARTS_ONLY_UNDER_LEASE);
  }

  @Test
  void when_an_actor_starts_twice_then_callbacks_do_not_alternate_and_epochs_do_not_rise() {
    start(N1);
    callbacks(N1, 1, Stage.STARTS);
    violatesAtOnce(CALLBACKS_ALTERNATE, EPOCHS_RISE);
  }

  @Test
  void when_a_failed_start_is_followed_by_a_stop_then_callbacks_do_not_alternate() {
    placeAt(N1);
    callbacks(N1, 1, Stage.STARTS, Stage.FAILED, Stage.STOPS);
    violatesAtOnce(CALLBACKS_ALTERNATE);
  }

  @Test
  void when_the_stop_callback_never_comes_then_callbacks_do_not_alternate() {
    start(N1);
    happens(Fact.LEASE_BROKEN);
    vacate();
    violatesAtRest(CALLBACKS_ALTERNATE);
  }

  @Test
  void when_an_actor_starts_again_in_the_same_epoch_then_epochs_do_not_rise() {
    start(N1);
    stop();
    callbacks(N1, 1, Stage.STARTS);
    violatesAtOnce(EPOCHS_RISE);
  }

  @Test
  void when_an_actor_starts_after_close_then_that_is_a_violation() {
    happens(Fact.CLOSED);
    start(N1);
    violatesAtOnce(NOTHING_STARTS_AFTER_CLOSE);
  }

  @ParameterizedTest
  @EnumSource(names = {"ACTIVATE", "PLACE", "MOVE", "LOCATE", "CAMPAIGN", "LEADER"})
  void when_a_future_names_a_host_that_the_store_does_not_then_it_lies(Method method) {
    call(method, 0);
    placeAt(N2);
    answer(Outcome.GRANTED, 1);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEACTIVATE", "RESIGN", "LOCATE", "LEADER"})
  void when_a_future_says_that_there_is_no_host_but_there_is_then_it_lies(Method method) {
    start(N1);
    call(method, 1);
    answer(Outcome.GRANTED, 0);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void when_a_leaving_leader_cannot_release_then_its_resignation_may_complete_only_after_the_drain_timeout() {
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
  void when_a_future_fails_with_an_undocumented_exception_then_it_lies() {
    call(Method.ACTIVATE, 0);
    answer(Outcome.UNDOCUMENTED, 0);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void when_a_campaign_wins_the_term_that_was_resigned_then_it_lies() {
    lead();
    call(Method.RESIGN, 1);
    call(Method.CAMPAIGN, 0);
    answer(Outcome.GRANTED, 1);
    violatesAtOnce(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void when_a_refused_activation_has_placed_the_actor_then_it_has_lied() {
    call(Method.ACTIVATE, 0);
    answer(Outcome.REFUSED, 0);
    start(N2);
    violatesAtRest(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void when_a_confirmed_activation_never_starts_then_it_has_lied() {
    call(Method.ACTIVATE, 0);
    placeAt(N1);
    answer(Outcome.GRANTED, 1);
    happens(Fact.ASKED_TO_LEAVE);
    start(N2);
    violatesAtRest(FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void when_a_placed_actor_does_not_run_then_it_is_left_behind() {
    placeAt(N1);
    see(N1, 0);
    violatesAtRest(NOTHING_LEFT_BEHIND);
  }

  @Test
  void when_a_deactivated_actor_comes_back_then_the_last_request_has_lost() {
    activate();
    call(Method.DEACTIVATE, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    start(N1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void when_an_activated_actor_moves_without_a_reason_then_the_last_request_has_lost() {
    activate();
    stop();
    start(N2);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void when_a_candidate_gives_up_a_vacant_election_then_the_last_request_has_lost() {
    lead();
    violatesAtRest();
    stop();
    vacate();
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void when_a_member_leads_after_its_resignation_then_the_last_request_has_lost() {
    lead();
    call(Method.RESIGN, 1);
    stop();
    vacate();
    answer(Outcome.GRANTED, 0);
    start(N1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void when_a_leader_does_not_open_its_service_then_the_last_request_has_lost() {
    lead();
    call(Method.SERVE, 1);
    violatesAtRest(LAST_REQUEST_WINS);
  }

  @Test
  void when_a_future_stays_open_then_futures_do_not_complete() {
    call(Method.LOCATE, 0);
    violatesAtRest(FUTURES_COMPLETE);
  }

  @Test
  void when_a_lease_is_renewed_after_its_expiry_in_silence_then_the_expiry_is_not_reported() {
    happens(Fact.LEASE_EXPIRED, Fact.LEASE_VALID);
    violatesAtRest(EVERY_EXPIRY_IS_REPORTED);
    happens(Fact.LEASE_LOST, Fact.LEASE_REGAINED);
    violatesAtRest();
  }

  @Test
  void when_a_lease_is_regained_that_was_not_lost_then_an_expiry_was_not_reported() {
    happens(Fact.LEASE_REGAINED);
    violatesAtOnce(EVERY_EXPIRY_IS_REPORTED);
  }
}
