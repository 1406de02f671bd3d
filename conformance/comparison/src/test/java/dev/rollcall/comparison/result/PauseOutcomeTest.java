package dev.rollcall.comparison.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.comparison.candidate.Event;
import dev.rollcall.comparison.candidate.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PauseOutcomeTest {
  private static final long RESUMED = 100;

  /** The old leader set the counters to 1 and was paused. The new leader has since set them to 3. */
  private final List<Event> events = new ArrayList<>(List.of(new Event("old", Kind.LEADER, 0, 1),
      new Event("old", Kind.FENCED_WRITE, 1, 2), new Event("old", Kind.UNFENCED_WRITE, 1, 2),
      new Event("new", Kind.LEADER, 0, 50), new Event("new", Kind.FENCED_WRITE, 3, 51),
      new Event("new", Kind.UNFENCED_WRITE, 3, 51)));

  private PauseOutcome outcome(Event... more) {
    events.addAll(List.of(more));
    return PauseOutcome.of(events, "old", RESUMED);
  }

  private static Event answer(String candidate, Kind kind, long nanos) {
    return new Event(candidate, kind, 0, nanos);
  }

  @Test
  void a_paused_leader_that_resumes_as_a_follower_does_not_count_as_a_second_leader() {
    assertThat(outcome(answer("old", Kind.FOLLOWER, 101))).isEqualTo(new PauseOutcome(false, 0, 0));
  }

  @Test
  void leadership_overlaps_if_the_old_leader_claims_it_even_once_after_its_pause() {
    assertThat(outcome(answer("old", Kind.LEADER, 101), answer("old", Kind.FOLLOWER, 102)).overlapped()).isTrue();
  }

  @Test
  void an_old_leader_that_is_elected_again_is_not_a_second_leader_even_if_events_arrive_out_of_order() {
    assertThat(outcome(answer("old", Kind.FOLLOWER, 101), answer("old", Kind.LEADER, 120),
        answer("new", Kind.FOLLOWER, 110)).overlapped()).isFalse();
  }

  @Test
  void a_write_made_before_the_pause_but_reported_after_it_is_not_stale() {
    assertThat(outcome(answer("old", Kind.FOLLOWER, 101), new Event("old", Kind.FENCED_WRITE, 2, 102)).staleFenced())
        .isZero();
  }

  @Test
  void stale_fenced_and_unfenced_writes_are_counted_separately() {
    assertThat(outcome(answer("old", Kind.FOLLOWER, 101), new Event("old", Kind.UNFENCED_WRITE, 4, 102),
        new Event("old", Kind.UNFENCED_WRITE, 5, 103), new Event("old", Kind.FENCED_WRITE, 4, 104),
        new Event("new", Kind.UNFENCED_WRITE, 6, 105))).isEqualTo(new PauseOutcome(false, 1, 2));
  }

  @Test
  void a_trial_is_rejected_if_the_leader_reports_nothing_after_the_pause() {
    assertThatIllegalArgumentException().isThrownBy(this::outcome).withMessageContaining("did not check");
  }

  @Test
  void a_pause_trial_is_rejected_if_no_new_leader_has_written() {
    events.removeIf(event -> event.isFrom("new"));
    assertThatIllegalArgumentException().isThrownBy(() -> outcome(answer("old", Kind.FOLLOWER, 101)))
        .withMessageContaining("no successor");
  }
}
