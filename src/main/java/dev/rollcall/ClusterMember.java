package dev.rollcall;

import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A member of a cluster. It runs by itself: it joins, renews its lease, watches other members, follows the view, is
 * elected and resigns. Every step is a step of the specified protocol. Thread-safe.
 *
 * <pre>{@code
 * try (ClusterMember member = ClusterMember.builder("orders", NodeId.of("n1"), store).start()) {
 *   member.join().join();
 *   if (member.isPrimary()) { ... }
 *   member.leave().join();
 * }
 * }</pre>
 *
 * <p>A member has one thread for the steps of the protocol, which wait for the store, and one for timers. It starts
 * other threads when it has work for them. docs/concepts/guarantees.md says which code runs on which thread, may block, and may
 * call the member.
 *
 * <p>The member survives outages of the store, pauses of its process, suspended machines, and steps of unknown outcome.
 * Unless a method says otherwise, it answers from the member's own clocks and memory, without the store. A process may
 * pause right after an answer. So put writes that only the primary may do behind {@link #fence}.
 *
 * <p>A member that is closed without leaving looks dead to the others: they fail its node after the failure timeout.
 * {@link Builder#leaveOnClose} makes it leave.
 */
public interface ClusterMember extends AutoCloseable {

  /**
   * Returns a builder of a member.
   *
   * @param cluster name of the cluster: 1 to 128 letters, digits, {@code . _ : -}
   * @param node the id of this process, unique in the cluster and kept across restarts
   * @param store shared by all members; not closed with the member
   */
  static Builder builder(String cluster, NodeId node, Store store) {
    return new MemberBuilder(cluster, node, store);
  }

  /**
   * Joins the cluster, and stays a member until {@link #leave}. A member that was failed joins again, unless the
   * settings say otherwise. If the member is leaving, it first leaves and then joins.
   *
   * <p>The join waits while there is no quorum, while the store cannot be reached, while another process runs as this
   * node, and while the node is delayed because it failed repeatedly. {@link #health} says which.
   *
   * @return completes with the first view that contains this node. Completes exceptionally with {@link
   *     CancellationException} if the member is closed or leaves first; with {@link IllegalStateException} if the
   *     member is failed or superseded first and does not join again; with {@link
   *     dev.rollcall.UnsupportedFormatException} or {@link dev.rollcall.DamagedValueException} if the member cannot
   *     read the cluster's data: the message names the key, and the member has given up joining. A member that joins
   *     again after it was failed keeps trying instead. The future completes where the listener is called, so waiting
   *     for it in a listener throws {@link IllegalStateException} at once
   */
  CompletableFuture<MembershipView> join();

  /**
   * Resigns, drains and leaves. This waits while the store cannot be reached, and while a key that it needs is damaged;
   * {@link #health} says which. It gives up the elections that it leads, but stands for them again if it joins again.
   *
   * @return completes when the node is no longer a member; at once if it is not a member. Completes exceptionally with
   *     {@link CancellationException} if the member is closed first. Waiting for it in a listener or in the job of an
   *     election throws, as with {@link #join}
   */
  CompletableFuture<Void> leave();

  /**
   * Gives up the office of primary, and stays a member. Another member takes the office if one can. This one does not
   * stand for it again for the time of a lease. If this member is not primary, nothing changes: it may still be
   * elected.
   *
   * @return completes when this member is no longer primary; at once if it is not. Completes exceptionally with {@link
   *     CancellationException} if the member is closed first. Waiting for it in a listener throws, as with {@link
   *     #join}
   */
  default CompletableFuture<Void> resign() {
    throw new UnsupportedOperationException("this member cannot resign");
  }

  /** Returns the name of the cluster. */
  String cluster();

  NodeId node();

  /** Returns the settings that all members share. */
  MembershipConfig config();

  /**
   * Returns the state of this node's record, as last known to this member. It is {@link NodeState#FAILED} once the
   * member was closed without leaving or its thread has died, because the others will fail the node.
   */
  NodeState state();

  /** Returns the view that this member last adopted; {@link MembershipView#NONE} if it is not a member. */
  MembershipView view();

  /**
   * Reads the records of all members from the store: addresses, tags, leases. Runs on the calling thread.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   * @throws dev.rollcall.DamagedValueException if a value in the store cannot be read
   */
  SortedMap<NodeId, NodeDetails> details();

  /**
   * Reads the record of one node from the store; empty if it has none. Runs on the calling thread.
   *
   * @throws dev.rollcall.store.StoreUnavailableException if the store cannot be reached
   * @throws dev.rollcall.DamagedValueException if a value in the store cannot be read
   */
  Optional<NodeDetails> details(NodeId node);

  /** Returns the primary, as last known to this member; empty if there was none, or if this is not a member. */
  Optional<PrimaryInfo> primary();

  /** Returns whether this member is primary now: it was elected, has not resigned, and its lease holds. */
  boolean isPrimary();

  /**
   * Returns a fence for the writes of the primary. Checked in the transaction that writes, it holds whatever happens in
   * between. Empty if {@link #isPrimary} is false.
   */
  Optional<Fence> fence();

  /** Returns how long the lease still holds; zero if it is over. */
  Duration leaseLeft();

  /** Returns the actors of this member. */
  Actors actors();

  /**
   * Returns the election of a leader for one job, see {@link Election}. The same object for the same name.
   *
   * @param name 1 to 128 letters, digits, {@code . _ : -}
   * @throws IllegalArgumentException if the name does not have that form
   */
  default Election election(String name) {
    throw new UnsupportedOperationException("this member cannot stand for elections");
  }

  /** Returns the names of the elections that this member leads now, in ascending order. Does not read the store. */
  default List<String> ledElections() {
    return List.of();
  }

  /**
   * Returns a lock that is exclusive among the threads of all members, see {@link ClusterLock}. All objects for one
   * name are the same lock.
   *
   * @param name 1 to 123 letters, digits, {@code . _ : -}
   * @throws IllegalArgumentException if the name does not have that form
   */
  default ClusterLock lock(String name) {
    throw new UnsupportedOperationException("this member has no locks");
  }

  /** Returns the health of this member, for a health endpoint. */
  MemberHealth health();

  /**
   * Stops at once, in any state and without leaving: the others will fail this node. From now on this member is neither
   * primary nor host of actors. With {@link Builder#leaveOnClose}, the member leaves first. Without, it first resigns
   * from its elections, so that others can lead them.
   *
   * <p>Tells the listeners the end of all that they were told to have begun: {@code deactivated} for each actor, {@code
   * leaseLost} and {@code primaryLost}. They hear nothing afterwards. Then completes all open futures of the member
   * exceptionally.
   *
   * <p>Waits for the resignations, for the member's thread, and until the listeners were told, each for at most the
   * time of one step. An interrupt does not shorten the wait; the thread stays interrupted. If a listener calls this
   * method, the listeners are told after that call. An election whose callback or job has not returned by then, such as
   * that of the caller, is handed over when it has, with one try. Closing again does nothing.
   */
  @Override
  void close();

  /** Collects the settings of a member and starts it. Not thread-safe. */
  interface Builder {
    /**
     * Sets where peers find this node, for example {@code host:port}; empty by default. The protocol does not read it.
     */
    Builder address(String address);

    /**
     * Adds a tag that others can read, see {@link ClusterMember#details}. It replaces an earlier tag of the same name.
     * The node's record has it from the next join on. Do not call a tag {@code rollcall}: the record states there which
     * votes and drift the node has, and other nodes could no longer check them.
     *
     * @throws IllegalArgumentException if the name or value is null, or all tags together take more than {@link
     *     Tags#MAX_BYTES}
     */
    Builder tag(String name, String value);

    /** Sets the settings that all members of the cluster share; {@link MembershipConfig#DEFAULT} by default. */
    Builder config(MembershipConfig config);

    /** Sets the intervals of this member; {@link MemberSettings#of} the shared settings by default. */
    Builder settings(MemberSettings settings);

    Builder listener(MembershipListener listener);

    /**
     * Sets who hears which actors run here. Without a listener, actors are moved here only while no other member takes
     * them, and then stay, see {@link #hostsActors}.
     */
    Builder actorListener(ActorListener listener);

    /**
     * Sets what opens a worker for each actor, which is then open while the actor runs here under a valid lease. Up to
     * 16 threads of the member open workers, and up to 64 others close them, unless there is an {@link #actorExecutor}.
     * A factory takes the place of an {@link #actorListener}: with both, {@link #start} throws {@link
     * IllegalStateException}.
     *
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder actorFactory(ActorFactory factory) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot open workers for actors");
    }

    /**
     * Sets whether this member takes actors; by default, whether it has an {@link #actorListener} or an {@link
     * #actorFactory}. A member that takes none cannot activate any either.
     *
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder hostsActors(boolean hosts) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot choose whether to host actors");
    }

    /**
     * Sets where this member moves actors, while it is primary and when it leaves, and where it places them on request;
     * by default at the members with the fewest actors.
     */
    Builder placement(PlacementStrategy placement);

    /**
     * Sets whether this member gives actors to members that have fewer, as its {@link #placement} strategy says: by
     * default only with the strategies of this library. Actors begin to move when no member has come or gone for two
     * leases, and each member moves at most a sixteenth of its actors, and at most 100, ten times in a lease. Actors
     * that were {@linkplain Actors#activate activated} here stay.
     *
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder rebalance(boolean moves) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot choose whether to move actors");
    }

    /**
     * Sets how this member finds out which peers it reaches. By default it sends no probes, and every peer that is not
     * silent counts as reached. Closed with the member.
     */
    Builder probes(PeerProbes probes);

    /**
     * Sets the receiver of this member's metrics; none by default. {@code dev.rollcall.metrics} has meters for
     * Micrometer.
     */
    Builder metrics(MemberMetrics metrics);

    /**
     * Sets the executor that calls the listener and completes futures, one task at a time; by default a thread of the
     * member. Any thread may call the executor. It must not block, and must not run the task on the calling thread. The
     * member runs a task that the executor refuses on threads of its own, and submits a task that it loses again. Both
     * show in the member's health.
     */
    Builder executor(Executor executor);

    /**
     * Sets the executor that calls the {@link #actorListener}, for different actors at the same time and for each actor
     * in order. By default these calls come one at a time, in order with those of the other listener, so slow ones
     * delay all that follow. The rules of {@link #executor} apply, but the calls may block. With an {@link
     * #actorFactory}, it opens and closes the workers, so opens that occupy all its threads delay the closes.
     *
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder actorExecutor(Executor executor) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot call an actor listener elsewhere");
    }

    /**
     * Sets the executor for the application's requests, which wait for the store, and for the placement strategy when
     * it serves one; by default a few threads of the member. Elections and hand-overs do not use it. The rules of
     * {@link #executor} apply.
     */
    Builder workers(Executor workers);

    /**
     * Makes this member's steps write events to the journal in the store; off by default. See docs/operating/inspecting.md.
     *
     * @param retention how long an event is kept at least, as far as wall clocks agree
     * @throws IllegalArgumentException if it is shorter than a millisecond or longer than 10,000 days
     */
    Builder journal(Duration retention);

    /**
     * Sets what to drain when the member leaves. The supplier is called where the listener is, under the same rules.
     * The member leaves when the stage has completed, normally or not, or after {@link MemberSettings#drainTimeout}.
     */
    Builder drain(Supplier<CompletionStage<?>> drain);

    /**
     * Makes {@link ClusterMember#close} leave first, as {@link ClusterMember#leave} does, so that the others need not
     * fail this node. By default, or with zero, it does not leave. If a listener calls {@code close}, that call returns
     * at once, and the member leaves and closes afterwards. docs/guides/shutdown.md says how to choose the time.
     *
     * @param atMost after this time, the member is closed although it has not left
     * @throws IllegalArgumentException if the time is negative
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder leaveOnClose(Duration atMost) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot leave on close");
    }

    /**
     * Sets whether starting this member warms up the JVM; true by default. Once in a process, a background thread then
     * runs hand-overs between two members in memory for a few seconds, so that the first real one runs compiled code.
     *
     * @throws UnsupportedOperationException if this builder does not come from {@link ClusterMember#builder}, and
     *     cannot
     */
    default Builder warmUp(boolean warmsUp) {
      throw new UnsupportedOperationException(getClass().getName() + " cannot choose whether to warm up");
    }

    /**
     * Sets the monotonic clock, in nanoseconds; {@link System#nanoTime} by default. Any thread may call it; it must not
     * block.
     */
    Builder clock(LongSupplier clock);

    /**
     * Sets the wall clock; the system's by default. The lease ends as soon as this clock or the monotonic one shows
     * that it is over. Otherwise only people read its times. Any thread may call it; it must not block.
     */
    Builder wallClock(InstantSource wallClock);

    /**
     * Starts the member's thread. The member does nothing before {@link ClusterMember#join}.
     *
     * @throws IllegalArgumentException if the settings do not fit each other
     * @throws RuntimeException any exception of {@link MemberMetrics#started}
     */
    ClusterMember start();
  }
}
