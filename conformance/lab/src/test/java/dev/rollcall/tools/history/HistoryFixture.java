package dev.rollcall.tools.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.tools.history.Event.Answered;
import dev.rollcall.tools.history.Event.Called;
import dev.rollcall.tools.history.Event.Fact;
import dev.rollcall.tools.history.Event.Happened;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Event.Outcome;
import dev.rollcall.tools.history.Event.Seen;
import dev.rollcall.tools.history.Event.Source;
import dev.rollcall.tools.history.Event.Stage;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Lets a test write a history event by event, and assert what the checker finds in it. */
abstract class HistoryFixture {
  static final Source N1 = new Source(NodeId.of("n1"), 1, true);
  static final Source N2 = new Source(NodeId.of("n2"), 2, true);

  final HistoryChecker checker = new HistoryChecker();
  Name name = Name.actor("a");
  PlacementRecord stored = PlacementRecord.NONE;
  private int calls;

  @BeforeEach
  void both_have_a_lease() {
    happens(Fact.LEASE_VALID);
    checker.accept(new Happened(N2, Fact.LEASE_VALID));
  }

  void happens(Fact... facts) {
    Stream.of(facts).forEach(fact -> checker.accept(new Happened(N1, fact)));
  }

  void placeAt(Source source) {
    stored = stored.placedAt(new ActorHost(source.node(), 2));
  }

  void see(Source source, long runs) {
    checker.accept(new Seen(source, name, stored, runs));
  }

  void callbacks(Source source, long epoch, Stage... stages) {
    Stream.of(stages).forEach(stage -> checker.accept(new Event.Callback(source, name, 0, stage, epoch, stored)));
  }

  void start(Source source) {
    placeAt(source);
    see(source, stored.epoch());
    callbacks(source, stored.epoch(), Stage.STARTS, Stage.STARTED);
  }

  void stop() {
    see(N1, 0);
    callbacks(N1, stored.epoch(), Stage.STOPS, Stage.STOPPED);
  }

  void vacate() {
    stored = stored.vacated();
    see(N1, 0);
  }

  void call(Method method, long runs) {
    checker.accept(new Called(N1, ++calls, method, name, stored, runs));
  }

  void answer(Outcome outcome, long epoch) {
    checker.accept(new Answered(N1, calls, outcome, N1.node(), epoch, stored, ""));
  }

  void activate() {
    call(Method.ACTIVATE, 0);
    start(N1);
    answer(Outcome.GRANTED, stored.epoch());
  }

  void lead() {
    name = Name.election("e");
    call(Method.CAMPAIGN, 0);
    start(N1);
    answer(Outcome.GRANTED, 1);
  }

  Map<Guarantee, String> violationsAtRest() {
    return checker.violationsAtRest(Optional.empty());
  }

  void violatesAtOnce(Guarantee... properties) {
    assertThat(checker.violations().keySet()).containsExactlyInAnyOrder(properties);
  }

  void violatesAtRest(Guarantee... properties) {
    violatesAtOnce();
    assertThat(violationsAtRest().keySet()).containsExactlyInAnyOrder(properties);
  }
}
