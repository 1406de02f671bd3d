package dev.rollcall;

import java.time.Duration;

/**
 * Receives a member's activity, for counters and timers.
 *
 * <p>An implementation <b>must be thread-safe, and must not block</b>. Its methods are invoked concurrently: on the
 * member's thread, which also sends heartbeats, on the threads that run transactions and callbacks, and on the
 * application's threads. They may call non-blocking methods of the member. Exceptions are logged and otherwise ignored.
 */
public interface MemberMetrics {
  /** An implementation that records nothing. */
  MemberMetrics NONE = new MemberMetrics() {};

  /**
   * Invoked when the member has been built and is about to run, on the thread that calls {@code start()}. An exception
   * propagates to that caller.
   */
  default void started(ClusterMember member) {}

  /**
   * Invoked on the member's thread when the member has been closed. It first waits up to the step timeout until earlier
   * activity has been reported. The events that closing causes, and steps that were in flight, may follow.
   */
  default void closed() {}

  /**
   * Invoked after each attempt of an action. A step of membership is reported on the member's thread. A step on actors,
   * elections or locks is reported on the thread that ran its transaction, and its result waits for this method.
   *
   * @param action the name of the action in the specification
   * @param result {@code performed}, {@code unknown}, or the reason for the refusal in lower case
   * @param took the duration of the attempt, including its transaction
   */
  default void step(String action, String result, Duration took) {}

  /**
   * Invoked for each listener event, on any of the member's threads. An event that stops the application's work can be
   * counted after its callback. Other callbacks and futures wait for their counts, but only for a limited time: 50 ms
   * or a second, depending on the thread. A count that is queued behind a slow log line delays them by at most 50 ms.
   *
   * @param name the name of the listener method, or {@code activated} or {@code deactivated} for an actor
   */
  default void event(String name) {}

  /**
   * Invoked when the member has moved actors to other hosts, on the same threads as {@link #step}. Moves with an
   * unknown outcome are not reported.
   *
   * @param action {@code HandOverActors} for its own actors, {@code MigrateActors} for those that it moved as primary
   */
  default void moved(String action, int actors) {}

  /** Invoked when an actor's start has thrown or timed out, or its worker has failed, on any thread. */
  default void startFailed(ActorId actor) {}

  /** Invoked when the member becomes the leader of an election, on any of the member's threads. */
  default void elected(String election) {}

  /**
   * Invoked when the member gives up a term because a job, the start of a service or {@link ElectionListener#gained}
   * threw, on any of its threads.
   */
  default void jobFailed(String election) {}

  /**
   * Invoked when the wait for a lock ends, on any thread.
   *
   * @param result {@code acquired}; {@code abandoned} after a timeout, an interrupt or a cancellation; {@code busy} or
   *     {@code unavailable} for {@link ClusterLock#tryAcquire}; or {@code refused}
   */
  default void lockRequested(String lock, String result, Duration waited) {}

  /** Invoked when a holder closes its lock, on the thread that closes it. */
  default void lockReleased(String lock, Duration held) {}

  /**
   * Invoked on the member's thread when it ran later than scheduled by the given time, because its process or machine
   * paused.
   */
  default void paused(Duration late) {}
}
