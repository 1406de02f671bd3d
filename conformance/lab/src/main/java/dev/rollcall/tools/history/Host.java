package dev.rollcall.tools.history;

import dev.rollcall.Actors;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * An {@link Application}'s interface to its member, which may be simulated or run on real threads.
 *
 * @param clock the member's monotonic clock
 */
public record Host(
    Actors actors, Function<String, Election> elections, LongSupplier clock, LeaseSource lease, Duration drainTimeout) {

  /**
   * Keeps a strong reference to each election. Members reference unused elections weakly, so garbage collection could
   * otherwise make a run nondeterministic.
   */
  public Host {
    Function<String, Election> lookUp = elections;
    @SuppressWarnings("ModifiedButNotUsed") // It only keeps the elections reachable.
    Map<String, Election> retained = new ConcurrentHashMap<>();
    elections = name -> {
      Election election = lookUp.apply(name);
      retained.put(name, election);
      return election;
    };
  }

  /** Creates a host whose member reports the time left on its lease, in nanoseconds. */
  public Host(Actors actors, Function<String, Election> elections, LongSupplier clock, LongSupplier leaseLeft,
      Duration drainTimeout) {
    this(actors, elections, clock, new LeaseSource.Reported(clock, leaseLeft), drainTimeout);
  }

  Election election(Name name) {
    return elections.apply(name.id().value());
  }

  /** Returns the member's fencing token (the epoch) for the actor or election, or 0 if it has none. */
  long runs(Name name) {
    return fence(name).map(Fence::token).orElse(0L);
  }

  Optional<Fence> fence(Name name) {
    return name.isElection() ? election(name).fence() : actors.fence(name.id());
  }
}
