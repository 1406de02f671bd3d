package dev.rollcall;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * The election of a leader for one job, among the members that stand for it. At most one member leads at a time, under
 * its live lease. When it resigns, leaves or fails, another member that stands takes its place. A member may stand for
 * thousands of elections. Thread-safe.
 *
 * <pre>{@code
 * Election reports = member.election("reports");
 * reports.whileLeading(() -> {
 *   while (true) {
 *     reports.fence().ifPresent(writeReport);
 *     TimeUnit.MINUTES.sleep(1); // Throws when the lead is over.
 *   }
 * });
 * }</pre>
 *
 * <p>A member can lead once it has {@linkplain ClusterMember#join joined}. It stands until it resigns. If it loses the
 * lead because its lease was over, it stands again by itself, also after it had to join again. So does a member that
 * has left and joins again. A process may pause right after any answer. So put writes that only the leader may do
 * behind {@link #fence}.
 *
 * <p>Futures complete exceptionally with {@link CancellationException} if the member is closed first.
 */
public interface Election {

  String name();

  /**
   * Stands for this election, from now until {@link #resign}.
   *
   * @return completes with the term when this member leads; at once if it does. Cancel it to no longer stand, unless
   *     this member leads already, or has another reason to stand. If this member resigns first, it is cancelled.
   *     Completes exceptionally with {@link IllegalStateException} while the member is in a terminal state, see {@link
   *     MemberHealth#needsRestart}
   */
  CompletableFuture<Long> campaign();

  /** Returns whether this member leads now: it was elected, has not resigned, and its lease holds. */
  boolean isLeader();

  /**
   * Returns a fence for the writes of the leader. Checked in the transaction that writes, it holds whatever happens in
   * between. Empty if {@link #isLeader} is false.
   */
  Optional<Fence> fence();

  /**
   * Gives up the lead, if this member has it, and no longer stands. {@link #isLeader} is false when this method
   * returns. Another member is elected only after all listeners have returned from {@link ElectionListener#lost}, and
   * services have ended, or after the {@code drainTimeout}. These services are not started again; listeners stay.
   *
   * @return completes when this member no longer leads. A listener or a job of this election must not wait for it
   */
  CompletableFuture<Void> resign();

  /**
   * Reads the leader from the store. One that has just died is returned until another one leads, or its node is failed.
   *
   * @return completes with the leader; empty if no member leads. Completes exceptionally with {@link
   *     dev.rollcall.store.StoreUnavailableException} or {@link DamagedValueException} if the store cannot be read
   */
  CompletableFuture<Optional<LeaderInfo>> leader();

  /**
   * Tells the listener whenever this member gains or loses the lead. If it leads now, the listener hears that first.
   */
  void listen(ElectionListener listener);

  /**
   * Stands for this election, and runs a job on a thread of its own whenever this member leads. When the lead is over,
   * the thread is interrupted. If the member resigns or leaves, no other member is elected before the job has returned,
   * or until the {@code drainTimeout} is over. If the member was paused or cut off for longer than its lease, another
   * member may lead while the job still runs: only the {@link #fence} keeps the old one from writing.
   *
   * <p>A job that returns earlier is not run again until this member is elected again. If it throws, the member lets
   * others lead, and stands again after the time of a lease.
   */
  void whileLeading(Job job);

  /**
   * Stands for this election, and has a service open whenever this member leads; otherwise as {@link #whileLeading}.
   *
   * @param open opens the service, and returns soon; the service is closed when the lead is over
   */
  void openWhileLeading(Callable<? extends AutoCloseable> open);

  /** The work of a leader. */
  interface Job {
    /**
     * Does the work, until it is done or the thread is interrupted.
     *
     * @throws Exception an {@link InterruptedException} when the lead is over ends the job as a return does
     */
    void run() throws Exception;
  }
}
