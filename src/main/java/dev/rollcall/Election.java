package dev.rollcall;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * A named leader election among the members that campaign in it. At most one member leads at a time, and only while its
 * lease is valid. When the leader resigns, leaves or fails, another candidate takes over. A member can campaign in
 * thousands of elections, whose names are separate from those of actors. Thread-safe.
 *
 * <pre>{@code
 * Election reports = member.election("reports");
 * reports.whileLeading(() -> {
 *   while (true) {
 *     reports.fence().ifPresent(writeReport);
 *     TimeUnit.MINUTES.sleep(1); // Interrupted when the term ends.
 *   }
 * });
 * }</pre>
 *
 * <p>A member can be elected once it has {@linkplain ClusterMember#join joined}, and remains a candidate until it
 * resigns. It re-enters the election automatically after its lease has expired, and after it has rejoined following a
 * failure or a graceful leave. A process can pause immediately after any check, so protect writes that only the leader
 * may perform with {@link #fence}.
 *
 * <p>Candidates are elected in the order in which their requests reach the store. But if a member crashes while it
 * holds several elections or locks, its elections are spread over the candidates, regardless of who has waited longest.
 *
 * <p>Futures complete exceptionally with {@link CancellationException} if the member is closed first. See
 * {@code docs/elections-and-locks.md} for examples.
 */
public interface Election {

  /** Returns the name of this election. */
  String name();

  /**
   * Makes this member a candidate until {@link #resign} is called. Cancelling the returned future withdraws the
   * candidacy, unless this member has already been elected or has another pending campaign, a job or a service in this
   * election. A timeout of {@code get} does not withdraw it.
   *
   * @return a future that completes with the term when this member becomes leader, or immediately if it is the leader.
   *     It is cancelled if this member resigns first, and fails with {@link IllegalStateException} if the member is in
   *     a {@linkplain MemberHealth#needsRestart terminal state}
   */
  CompletableFuture<Long> campaign();

  /** Returns whether this member is currently the leader: it was elected, has not resigned, and its lease is valid. */
  boolean isLeader();

  /**
   * Returns a fence for the leader's writes, or an empty result if {@link #isLeader} is false. A transaction that
   * checks the fence commits only if this member's term is still current, however long the process pauses.
   */
  Optional<Fence> fence();

  /**
   * Gives up leadership, if this member has it, and withdraws its candidacy. {@link #isLeader} is false when this
   * method returns. Another member is elected only after all listeners have returned from {@link ElectionListener#lost}
   * and all jobs and services have ended, or after {@code drainTimeout}. Jobs and services are unregistered; listeners
   * remain registered until they are {@linkplain #removeListener removed}.
   *
   * @return a future that completes when this member is no longer the leader. Waiting for it in a listener or job of
   *     this election throws {@link IllegalStateException}
   */
  CompletableFuture<Void> resign();

  /**
   * Reads the current leader from the store. A leader that has crashed is still returned until a successor is elected
   * or its node is marked as failed.
   *
   * @return a future that completes with the leader, or with an empty result if there is none. It fails with
   *     {@link dev.rollcall.store.StoreUnavailableException} or {@link DamagedValueException} if the store cannot be
   *     read
   */
  CompletableFuture<Optional<LeaderInfo>> leader();

  /**
   * Registers a listener that is invoked whenever this member gains or loses leadership. If this member is already the
   * leader, {@link ElectionListener#gained} is invoked first. Registering a listener does not start a campaign.
   */
  void listen(ElectionListener listener);

  /**
   * Undoes one call of {@link #listen}, or does nothing if the listener is not registered. Returns at once: the removal
   * takes effect after the callbacks that are already queued. A listener that has had {@link ElectionListener#gained}
   * for the current term first gets {@link ElectionListener#lost}. The member does not resign.
   *
   * <p>The member keeps an election in memory for as long as it has a listener or is a candidate.
   */
  void removeListener(ElectionListener listener);

  /**
   * Campaigns in this election and runs the job on a dedicated thread whenever this member is the leader. The thread is
   * interrupted when the term ends. If the member resigns or leaves, no successor is elected until the job has returned
   * or {@code drainTimeout} has elapsed. If the member is paused or partitioned for longer than its lease, a successor
   * may be elected while the job is still running; only the {@link #fence} then stops the job's writes.
   *
   * <p>Store calls ignore interrupts. A job that blocks only in them must loop on {@link #isLeader}, or it delays a
   * leave or a resignation for all of {@code drainTimeout}.
   *
   * <p>A job that returns during a term is not run again until this member is re-elected. To hand over instead, call
   * {@link #resign} in the job, without waiting for its future. If the job throws, the member gives up leadership and
   * re-enters the election after one lease duration.
   */
  void whileLeading(Job job);

  /**
   * Campaigns in this election and keeps a service open whenever this member is the leader. Handover and failures are
   * treated as in {@link #whileLeading}.
   *
   * @param open opens the service and must return promptly; the service is closed when the term ends
   */
  void openWhileLeading(Callable<? extends AutoCloseable> open);

  /** The work that a leader performs during its term. */
  interface Job {
    /**
     * Performs the work until it is finished or the thread is interrupted.
     *
     * @throws Exception if the job fails; an {@link InterruptedException} after the term has ended counts as a normal
     *     return
     */
    void run() throws Exception;
  }
}
