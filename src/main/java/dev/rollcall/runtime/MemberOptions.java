package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.IntPredicate;

/**
 * The options of one member that are not {@linkplain dev.rollcall.MemberSettings settings}. Immutable.
 *
 * @param balances whether the member moves actors to less loaded members
 * @param requiredActors the actors that the member keeps placed
 * @param startTimeout how long the start of an actor may take; empty for no limit
 * @param strictHandlerOrder whether the queued handlers of different threads also run one at a time
 * @param joinAwaitsProbes whether a join waits for answers and for a peer's probe; empty if that was not set
 * @param triesAgain whether a request is retried after the given number of failed attempts
 * @param jitter supplies numbers from 0 (inclusive) to 1 (exclusive); thread-safe
 */
public record MemberOptions(
    boolean balances, List<ActorId> requiredActors, Optional<Duration> startTimeout, boolean strictHandlerOrder,
    Optional<Boolean> joinAwaitsProbes, IntPredicate triesAgain, DoubleSupplier jitter) {
  /** The maximum number of attempts of a request before its future fails. */
  private static final int MAX_ATTEMPTS = 10;

  public MemberOptions {
    requiredActors = List.copyOf(requiredActors);
  }

  /** Returns the library's defaults, but with constant jitter: randomness comes from a {@link Platform} or a seed. */
  public static MemberOptions defaults() {
    return new MemberOptions(
        true, List.of(), Optional.empty(), false, Optional.empty(), tries -> tries < MAX_ATTEMPTS, () -> 0.5);
  }

  public MemberOptions withBalances(boolean balances) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withRequiredActors(List<ActorId> requiredActors) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withStartTimeout(Optional<Duration> startTimeout) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withStrictHandlerOrder(boolean strictHandlerOrder) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withJoinAwaitsProbes(Optional<Boolean> joinAwaitsProbes) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withTriesAgain(IntPredicate triesAgain) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }

  public MemberOptions withJitter(DoubleSupplier jitter) {
    return new MemberOptions(
        balances, requiredActors, startTimeout, strictHandlerOrder, joinAwaitsProbes, triesAgain, jitter);
  }
}
