package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.Event.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a history allows a member on real threads, whose samples have gaps, but not a simulated one. */
class InexactSourceTest extends HistoryFixture {
  private Source member(boolean isExact) {
    Source source = new Source(NodeId.of("n3"), 3, isExact);
    checker.accept(new Event.Happened(source, Fact.LEASE_VALID));
    return source;
  }

  @Test
  void an_actor_may_restart_after_an_expiry_that_no_sample_saw_only_if_lease_lost_follows() {
    Source source = member(false);
    start(source);
    callbacks(source, 1, Stage.STOPS, Stage.STOPPED, Stage.STARTS, Stage.STARTED);
    violatesAtRest(Guarantee.EPOCHS_RISE);

    checker.accept(new Event.Happened(source, Fact.LEASE_LOST));

    violatesAtRest();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_on_real_threads_may_an_answer_name_an_epoch_that_was_forgotten_unseen(boolean isExact) {
    Source source = member(isExact);
    placeAt(N1);
    vacate();

    checker.accept(new Event.Called(source, 1, Method.PLACE, name, stored, 0));
    checker.accept(new Event.Answered(source, 1, Outcome.GRANTED, N2.node(), 2, PlacementRecord.NONE, ""));

    assertThat(checker.violations().containsKey(Guarantee.FUTURES_TELL_THE_TRUTH)).isEqualTo(isExact);
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "false, true, true", "true, false, true", "true, true, true"})
  void only_on_real_threads_may_an_actor_have_been_starting_unseen_when_a_leave_ran_over(
      boolean isExact, boolean hasCalledJoin, boolean isViolation) {
    Source source = member(isExact);
    checker.accept(new Event.Happened(source, Fact.ASKED_TO_LEAVE));
    checker.accept(new Event.Happened(source, Fact.LEAVE_OVERDUE));
    if (hasCalledJoin) {
      checker.accept(new Event.Happened(source, Fact.ASKED_TO_JOIN));
    }

    start(source);
    vacate();

    assertThat(checker.violations().containsKey(Guarantee.WORKS_ONLY_WHILE_PLACED)).isEqualTo(isViolation);
  }
}
