package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterObserver;
import dev.rollcall.MemberInfo;
import dev.rollcall.MembershipListener;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.Platform;
import dev.rollcall.runtime.observer.RunningObserver;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A {@link ClusterObserver} in a simulated process, which shares that process's pauses and store faults. It is used
 * like a router, which keeps looking up actors and leaders. Not thread-safe.
 */
public final class SimulatedObserver {
  private static final List<Name> NAMES = List.of(Name.actor("actor1"), Name.election("service1"));
  private static final long INTERVAL_NANOS = Duration.ofSeconds(7).toNanos();

  private final Fleet fleet;
  private final SimulatedProcess process;
  private final RunningObserver observer;

  SimulatedObserver(Fleet fleet, SimulatedProcess process, Platform platform) {
    this.fleet = fleet;
    this.process = process;
    MachineClock clock = process.member().clock();
    // Lookups run inline, because a caller waits for a background lookup in real time.
    this.observer = new RunningObserver(process.checkedStore(), fleet.keys(), MembershipListener.SILENT,
        platform.supervisor(), process.newLoop(() -> {}), Runnable::run, clock::nanos, clock, platform.random());
    process.inBackground(() -> {
      observer.start(() -> {});
      route();
    });
  }

  ClusterObserver api() {
    return observer;
  }

  private void route() {
    if (!process.isEnded()) {
      try {
        NAMES.forEach(this::lookUp);
      } catch (StoreUnavailableException e) {
        // Nothing is cached yet, so the router tries again later.
      }
      fleet.time().at(fleet.time().nowNanos() + INTERVAL_NANOS, () -> process.inBackground(this::route));
    }
  }

  private void lookUp(Name name) {
    ActorId id = name.id();
    if (name.isElection()) {
      observer.leader(id.value()).ifPresent(found -> check(name, found.member(), found.term()));
    } else {
      observer.locate(id).ifPresent(found -> check(name, found.host(), found.epoch()));
    }
  }

  /** An answer may be stale, but an epoch that is still current must be at the host that the store names. */
  private void check(Name name, MemberInfo host, long epoch) {
    PlacementRecord stored = name.read(fleet.store().snapshot(), fleet.keys());
    if (epoch == stored.epoch() && stored.host().filter(at -> !at.node().equals(host.node())).isPresent()) {
      fleet.violated(Guarantee.OBSERVER_LOCATES_AS_STORED,
          name + " is reported at " + host.node() + " in epoch " + epoch + ", but the store has " + stored);
    }
  }

  /** Describes how the observer lags behind the store, or returns empty if it is up to date. */
  public Optional<String> lag() {
    Registry stored = fleet.registry();
    return observer.isCurrent() && observer.view().equals(stored.view())
        && observer.members().keySet().equals(stored.view().members())
        && observer.primary().equals(stored.primary().info()) ? Optional.empty()
            : Optional.of("the observer at " + process.member().node() + " has " + observer.view() + " and "
                + observer.primary() + ", but the store has " + stored.view() + " and " + stored.primary().info());
  }

  public void close() {
    observer.close();
  }
}
