package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The application's code that a member invokes. Immutable; as thread-safe as its components.
 *
 * @param actorFactory opens the workers of actors; without one, actors run without workers
 * @param probes determines which peers are reachable, without the store
 * @param placement chooses hosts for actors
 * @param drain the drain hook; the member leaves however its stage completes
 */
public record ApplicationCode(
    MembershipListener listener, Optional<ActorFactory> actorFactory, MemberMetrics metrics, PeerProbes probes,
    PlacementStrategy placement, Supplier<CompletionStage<?>> drain) {
  /** Returns what a member invokes if the application supplies nothing. */
  public static ApplicationCode defaults() {
    return new ApplicationCode(MembershipListener.SILENT, Optional.empty(), MemberMetrics.NONE, PeerProbes.NONE,
        new LeastLoaded(), () -> CompletableFuture.completedFuture(null));
  }

  public ApplicationCode withListener(MembershipListener listener) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }

  public ApplicationCode withActorFactory(Optional<ActorFactory> actorFactory) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }

  public ApplicationCode withMetrics(MemberMetrics metrics) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }

  public ApplicationCode withProbes(PeerProbes probes) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }

  public ApplicationCode withPlacement(PlacementStrategy placement) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }

  public ApplicationCode withDrain(Supplier<CompletionStage<?>> drain) {
    return new ApplicationCode(listener, actorFactory, metrics, probes, placement, drain);
  }
}
