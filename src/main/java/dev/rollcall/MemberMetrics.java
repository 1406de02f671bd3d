package dev.rollcall;

import java.time.Duration;

/**
 * Receives what a member does, to count and time it. Unless a method says otherwise, the member calls it on its own
 * thread, and the heartbeat waits for it: it must not block. It may call methods of the member that do not wait.
 * Exceptions are logged and do no harm.
 */
public interface MemberMetrics {
  /** Ignores everything. */
  MemberMetrics NONE = new MemberMetrics() {
    @Override
    public boolean isThreadSafe() {
      return true;
    }
  };

  /**
   * The member was built and is about to run. Called on the thread that starts the member; an exception goes to the
   * caller of {@code start()}.
   */
  default void started(ClusterMember member) {}

  /** The member was closed. */
  default void closed() {}

  /**
   * The member tried an action once. Other threads take the steps on actors and elections, so these are reported a
   * little later, unless {@link #isThreadSafe} is true. At most 65,536 wait for the member's thread; more are dropped.
   *
   * @param action its name in the specification
   * @param result {@code performed}, {@code unknown}, or the reason for the refusal in lower case
   * @param took from before the transaction until after it
   */
  default void step(String action, String result, Duration took) {}

  /**
   * An event was passed on to a listener. The name is the name of the listener's method. Called on any thread of the
   * member.
   */
  default void event(String name) {}

  /**
   * The member moved actors to other hosts. Called as {@link #step} is. A move with an unknown outcome is not reported.
   *
   * @param action {@code HandOverActors} for its own actors, {@code MigrateActors} for those that it moved as primary
   */
  default void moved(String action, int actors) {}

  /** The start of an actor threw. Called on any thread of the member. */
  default void startFailed(ActorId actor) {}

  /** The member began a term as the leader of an election. Called on any thread of the member. */
  default void elected(String election) {}

  /** A job or the start of a service threw, so the member gives up its term. Called on any thread of the member. */
  default void jobFailed(String election) {}

  /**
   * Returns whether {@link #step} and {@link #moved} may be called on any thread, and on several at once. Called once,
   * on the thread that starts the member.
   */
  default boolean isThreadSafe() {
    return false;
  }

  /** The member ran this much later than planned: its process or the machine paused. */
  default void paused(Duration late) {}
}
