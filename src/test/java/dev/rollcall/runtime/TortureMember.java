package dev.rollcall.runtime;

import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.StoreUnavailableException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** One process of a {@link Torture}: a member with its store link, clocks and pending requests. Thread-safe. */
final class TortureMember {
  private final int number;
  private final ClusterMember member;
  private final HookedLink link;
  private final DriftingClock clock;
  private final TortureLog log;
  private final TortureElections elections;
  private final Map<CompletableFuture<?>, String> open = new ConcurrentHashMap<>();
  private boolean paused;
  private volatile boolean vanishing;
  private volatile boolean closed;

  /** Creates a process whose {@code number} is unique within the run. */
  TortureMember(int number, ClusterMember member, HookedLink link, DriftingClock clock, HostileCode code,
      TortureLog log) {
    this.number = number;
    this.member = member;
    this.link = link;
    this.clock = clock;
    this.log = log;
    this.elections = new TortureElections(this, code, log);
  }

  ClusterMember member() {
    return member;
  }

  NodeId node() {
    return member.node();
  }

  HookedLink link() {
    return link;
  }

  DriftingClock clock() {
    return clock;
  }

  TortureElections elections() {
    return elections;
  }

  boolean isClosed() {
    return closed;
  }

  /** Returns whether the process is permanently cut off from the store. */
  boolean isVanishing() {
    return vanishing;
  }

  /** Heals the store link, unless the process is permanently cut off. */
  void reconnect() {
    if (!vanishing) {
      link.heal();
    }
  }

  /** Ends the temporary faults of this process: a cut link, a pause and clock drift. */
  void heal() {
    reconnect();
    resume();
    clock.run(1, 1);
  }

  void vanish() {
    vanishing = true;
    link.cut();
  }

  boolean isOut() {
    return member.state() == NodeState.LEFT && open.isEmpty();
  }

  /** Tracks a request that the member must eventually complete. */
  void track(String what, CompletableFuture<?> future) {
    track(what, future, TortureMember::isExpected);
  }

  /** Tracks a request to change an actor's placement. Such a request is allowed to fail with an unknown outcome. */
  void trackActorChange(String what, CompletableFuture<?> future) {
    track(what, future, failure -> isExpected(failure) || failure instanceof OutcomeUnknownException);
  }

  /** Tracks a placement request, which may also fail because the strategy threw or returned null. */
  void trackPlacement(String what, CompletableFuture<?> future) {
    track(what, future, failure -> isExpected(failure) || failure instanceof OutcomeUnknownException
        || HostileCode.MESSAGE.equals(failure.getMessage()) || failure instanceof NullPointerException);
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity on purpose.
  private void track(String what, CompletableFuture<?> future, Predicate<Throwable> expected) {
    open.put(future, what);
    future.whenComplete((value, failure) -> {
      open.remove(future);
      if (failure != null && !expected.test(failure)) {
        log.violation(this + ": " + what + " ended with " + failure);
      }
    });
  }

  private static boolean isExpected(Throwable failure) {
    // The check for IllegalStateException also matches its subclass CancellationException.
    return failure instanceof IllegalStateException || failure instanceof StoreUnavailableException;
  }

  /** Returns the pending requests with their descriptions. */
  Map<CompletableFuture<?>, String> open() {
    return Map.copyOf(open);
  }

  /** Blocks each thread of the process at its next store call, until {@link #resume}. */
  synchronized void pause() {
    if (!paused) {
      paused = true;
      link.pause();
    }
  }

  synchronized void resume() {
    if (paused) {
      paused = false;
      link.resume();
    }
  }

  /** Closes the member, and records a violation for each request that is still pending. */
  void close() {
    closed = true;
    member.close();
    open.forEach((future, what) -> {
      if (!future.isDone()) {
        log.violation(this + ": " + what + " is not completed though it was closed");
      }
    });
  }

  @Override
  public String toString() {
    return member.node() + "/" + number;
  }
}
