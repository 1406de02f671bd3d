package dev.rollcall.tools.timing;

import dev.rollcall.protocol.DetectFailure;
import dev.rollcall.protocol.Observer;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.Targets;
import java.util.function.Function;

/**
 * The time-dependent parts of the implementation, each of which a mutant may replace. Immutable.
 *
 * @param readsWallClock false to freeze the processes' wall clocks
 */
record TimingRules(
    SendHeartbeat heartbeat, DetectFailure vote, Function<Targets, Observer> observer, boolean readsWallClock) {

  static final TimingRules STANDARD = new TimingRules(new SendHeartbeat(), new DetectFailure(), Observer::new, true);

  TimingRules with(SendHeartbeat other) {
    return new TimingRules(other, vote, observer, readsWallClock);
  }

  TimingRules with(DetectFailure other) {
    return new TimingRules(heartbeat, other, observer, readsWallClock);
  }

  TimingRules with(Function<Targets, Observer> other) {
    return new TimingRules(heartbeat, vote, other, readsWallClock);
  }

  TimingRules withoutWallClock() {
    return new TimingRules(heartbeat, vote, observer, false);
  }
}
