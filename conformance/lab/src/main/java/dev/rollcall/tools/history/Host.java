package dev.rollcall.tools.history;

import dev.rollcall.Actors;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * What an {@link Application} uses of its member, which may have threads or not.
 *
 * @param clock the member's monotonic clock
 * @param leaseLeft in nanoseconds
 */
public record Host(
    Actors actors, Function<String, Election> elections, LongSupplier clock, LongSupplier leaseLeft,
    Duration drainTimeout) {

  Election election(Name name) {
    return elections.apply(name.id().value());
  }

  /** Returns the epoch of the member's fence; 0 if it has none. */
  long runs(Name name) {
    return (name.isElection() ? election(name).fence() : actors.fence(name.id())).map(Fence::token).orElse(0L);
  }
}
