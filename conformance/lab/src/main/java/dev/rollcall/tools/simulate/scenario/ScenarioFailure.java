package dev.rollcall.tools.simulate.scenario;

import dev.rollcall.text.Durations;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Why a run of a scenario failed. Only a rule's own check reports that rule as violated. A failure of the script names
 * no rule, because it can arise in any step, including the setup.
 *
 * @param at the virtual time of the failure
 * @param violated the rule whose check failed; empty if the script failed
 * @param what the start of the headline, which the scenario and seed follow
 * @param subject the end of the headline: the condition or the exception; may be empty
 * @param details what was observed at the time of the failure
 */
public record ScenarioFailure(Duration at, Optional<Guarantee> violated, String what, String subject, String details) {
  static ScenarioFailure violation(Duration at, Guarantee rule, String why) {
    return new ScenarioFailure(at, Optional.of(rule), rule + " is violated by whole members", "", rule + ": " + why);
  }

  static ScenarioFailure missedDeadline(Duration at, Condition awaited, Duration within) {
    return new ScenarioFailure(at, Optional.empty(), "A deadline was missed",
        "waited " + Durations.text(within) + " for \"" + awaited.text() + '"',
        "the deadline passes" + awaited.describeActuals());
  }

  /** A generated case would test nothing, because the members never got into its situation. */
  static ScenarioFailure missedSituation(Duration at, String situation, String remedy) {
    return new ScenarioFailure(at, Optional.empty(), "A case was not reached", situation, remedy);
  }

  static ScenarioFailure tooEarly(Duration at, Condition awaited, Duration earliest) {
    return new ScenarioFailure(at, Optional.empty(), "A reaction came too early",
        '"' + awaited.text() + "\" held at " + VirtualTime.seconds(at) + " s, but must not hold before "
            + VirtualTime.seconds(earliest) + " s",
        "the condition already holds" + awaited.describeActuals());
  }

  /** @param end until when the condition must hold */
  static ScenarioFailure failedExpectation(Duration at, Condition expected, Duration end) {
    String span = end.compareTo(at) > 0 ? ", but must hold until " + VirtualTime.seconds(end) + " s" : "";
    return new ScenarioFailure(at, Optional.empty(), "An expectation failed", '"' + expected.text() + '"',
        "the expectation fails" + span + expected.describeActuals());
  }

  /**
   * @param usual when the event occurs if the hook succeeds
   * @param actual empty if the event has not occurred
   */
  static ScenarioFailure delayedByHook(
      Duration at, String failure, String event, Duration usual, Duration due, Optional<Duration> actual) {
    return new ScenarioFailure(at, Optional.empty(), "A failed hook caused a delay", failure,
        '"' + event + "\" " + actual.map(time -> "occurred at " + millis(time)).orElse("has not occurred")
            + ". It occurs at " + millis(usual) + " if the hook succeeds"
            + (due.equals(usual) ? "" : ", and the hang may delay it until " + millis(due)));
  }

  private static String millis(Duration time) {
    return Durations.text(time.truncatedTo(ChronoUnit.MILLIS));
  }

  /** @param thrower the script or another thread */
  static ScenarioFailure exception(Duration at, String thrower, Throwable thrown) {
    return new ScenarioFailure(at, Optional.empty(), "An exception was thrown", thrown.getClass().getSimpleName(),
        thrower + " throws " + thrown);
  }
}
