package dev.rollcall.runtime;

import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Election;
import dev.rollcall.MemberHealth;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeState;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.migration.ActorActions;
import dev.rollcall.migration.MigrationProgress;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ownership.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member without its thread. Each call of {@link #run} does the work that is due, and returns when to call again.
 * {@link ClusterMember} runs it in real time; simulations run thousands of members in simulated time.
 *
 * <p>One thread at a time may use it, except for methods that are documented as thread-safe.
 */
public final class MemberDriver implements AutoCloseable {
  private final MemberContext member;
  private final ViewSync viewSync;
  private final ActivationTask activationTask;
  private final MigrationTask migrationTask;
  private final MemberActors actors;
  private final ActorPolicy actorPolicy;
  private final ElectionTask electionTask;
  private final ElectionPolicy elections;
  private final PendingRequests requests;
  /** Settles a step with an unknown outcome, before any other task runs. */
  private final MemberTask settlement;
  private final List<ReliableExecutor> executors;
  /** In the order in which they run. */
  private final List<MemberTask> tasks;
  private final Deadline nextRun;
  private boolean isTerminal;
  private volatile boolean closed;

  /**
   * @param context the surroundings for its steps; its reachability is replaced by the probes of {@code environment}
   * @throws IllegalArgumentException if the settings do not fit those of the cluster
   */
  public MemberDriver(NodeContext context, Protocol protocol, MemberSettings settings, MemberEnvironment environment) {
    this(context, protocol, ActorActions.STANDARD, settings, environment);
  }

  /** As the other constructor, with the actions that the member performs on actors. */
  public MemberDriver(
      NodeContext context, Protocol protocol, ActorActions actorActions, MemberSettings settings,
      MemberEnvironment environment) {
    this(context, protocol, actorActions, settings, environment, LoggerFactory.getLogger(ClusterMember.class));
  }

  MemberDriver(NodeContext context, Protocol protocol, ActorActions actorActions, MemberSettings settings,
      MemberEnvironment environment, Logger log) {
    this.member = new MemberContext(
        context, protocol, actorActions, settings.checkedAgainst(context.config()), environment, log);
    // Elections first: when the lease expires, their jobs are interrupted first.
    this.electionTask = new ElectionTask(member);
    this.elections = electionTask.policy();
    this.actorPolicy = new ActorPolicy(member);
    this.activationTask = new ActivationTask(member, actorPolicy);
    this.actors = new MemberActors(member, actorPolicy, this::process, () -> closed);
    this.requests = new PendingRequests(member);
    this.viewSync = new ViewSync(member);
    FailureDetection detection = new FailureDetection(member, viewSync);
    this.migrationTask = new MigrationTask(member);
    this.settlement = new MemberTask(member) {
      @Override
      long run() {
        return member.steps.settle();
      }
    };
    PrimaryElection election = new PrimaryElection(member, viewSync);
    this.tasks = List.of(
        new HeartbeatTask(member, viewSync, List.of(detection, viewSync, activationTask, migrationTask, electionTask)),
        new RecoverTask(member, viewSync),
        new JoinTask(member, viewSync, requests),
        new ProbeTask(member),
        election.succession(),
        viewSync,
        election,
        detection,
        activationTask,
        migrationTask,
        new CleanupTask(member, elections::clear),
        electionTask,
        new BalanceTask(member, actorPolicy),
        new LeaveTask(member, viewSync, actorPolicy, elections),
        member.damage);
    this.executors = List.of(member.workers, member.actorTransactions, member.electionTransactions, member.actorThreads,
        member.electionThreads, member.callbacks);
    this.nextRun = member.clock.deadline();
  }

  /** Joins from the next run on. The future completes as the future of {@link ClusterMember#join} does. */
  public CompletableFuture<MembershipView> join() {
    member.outForGood = null;
    isTerminal = false;
    expectJoin();
    return requests.toJoin();
  }

  /** Lets campaigns wait again, because {@link #join} is about to be called. Thread-safe. */
  void expectJoin() {
    elections.setTerminal(null);
  }

  /** Leaves from the next run on. The future completes as the future of {@link ClusterMember#leave} does. */
  public CompletableFuture<Void> leave() {
    return requests.toLeave();
  }

  /** Resigns from the next run on. The future completes as the future of {@link ClusterMember#resign} does. */
  public CompletableFuture<Void> resign() {
    return requests.toResign();
  }

  /** Runs an action where the listener is called, after all events so far. */
  void then(Runnable action) {
    member.events.then("answer", action);
  }

  /**
   * Does all work that is due. Returns soon, unless the store is slow.
   *
   * @return after how many nanoseconds to call again, unless the member is woken earlier; {@link Long#MAX_VALUE} to
   *     call only when it is woken
   */
  public long run() {
    if (closed) {
      return Deadline.NEVER;
    }
    noticePause();
    long wait = runTasks();
    if (viewSync.isEvicted() && member.goal == MemberContext.Goal.MEMBER) {
      member.log.warn("evicted {} incarnation={}", member.logId(), member.process().incarnation());
      member.outForGood = RecoverTask.evicted(member.self);
      member.events.tell("evicted", MembershipListener::evicted);
      requests.toLeave();
      wait = 0;
    }
    if (!member.process().isRunning()) {
      // Before a leave is complete, the listener hears that this member knows no primary any more.
      viewSync.run();
    }
    if (requests.complete()) {
      wait = 0;
    }
    noticeTerminalState();
    wait = Math.min(wait, runTimers());
    if (wait == Deadline.NEVER) {
      nextRun.off();
    } else {
      nextRun.in(Duration.ofNanos(wait));
    }
    return wait;
  }

  /**
   * Notices the expiry of the lease, and fires the timers of actors and elections. {@link #run} does so too, but may wait
   * for the store; this never does. Thread-safe.
   *
   * @return as {@link #run}
   */
  public long runTimers() {
    return closed ? Deadline.NEVER : member.owner.runTimers();
  }

  private void noticeTerminalState() {
    Complaint why = member.outForGood;
    if (why != null && !isTerminal) {
      isTerminal = true;
      elections.setTerminal(why);
    }
  }

  private void publishLease() {
    member.owner.publish(member.process().incarnation(), member.steps.lease(),
        member.goal == MemberContext.Goal.MEMBER);
  }

  private void noticePause() {
    if (nextRun.isDue()) {
      Duration late = nextRun.past();
      // If this run fails, the next one must not report the same pause again.
      nextRun.off();
      if (member.selfCheck.woke(late)) {
        member.log.warn("paused {} for={}", member.logId(), late);
        member.metrics.paused(late);
      }
    }
  }

  private long runTasks() {
    publishLease();
    long wait = Deadline.NEVER;
    for (ReliableExecutor executor : executors) {
      wait = Math.min(wait, executor.run());
    }
    for (MemberTask task : tasks) {
      if (!member.steps.isSettled()) {
        wait = Math.min(wait, settlement.runGuarded());
      }
      if (!member.steps.isSettled()) {
        return wait;
      }
      if (member.steps.isStoreReachable() || !task.waitsForHeartbeat()) {
        wait = Math.min(wait, task.runGuarded());
      }
      publishLease();
    }
    return wait;
  }

  /** Makes the member claim nothing from now on, although it continues until it is closed. Thread-safe. */
  void claimNothing() {
    closed = true;
    member.owner.close();
  }

  /** Stops forever. The member then claims nothing, and the node's record stays unchanged. */
  @Override
  public void close() {
    // Unless they were resigned, its elections pass with the lease, as if the process had died.
    elections.end();
    claimNothing();
    viewSync.close();
    activationTask.close();
    electionTask.close();
    requests.close();
    member.events.end();
    whenAllIsTold(member.futures::close);
    executors.forEach(ReliableExecutor::close);
    member.metrics.closed();
  }

  /** Reads from the store, on the calling thread. Thread-safe. */
  <T> T read(Function<Registry, T> read) {
    return member.read(read);
  }

  /** Returns the open futures of the application. Thread-safe. */
  OpenFutures futures() {
    return member.futures;
  }

  /**
   * Tells the listeners that everything is over, after all pending calls, and then completes all open futures.
   * Thread-safe, because the member's thread may wait for the store.
   *
   * @return opens when that is done
   */
  CountDownLatch tellEnd() {
    CountDownLatch told = new CountDownLatch(1);
    member.events.end();
    whenAllIsTold(() -> {
      member.futures.close();
      told.countDown();
    });
    return told;
  }

  private void whenAllIsTold(Runnable action) {
    CompletableFuture.allOf(whenStopped(actorPolicy.table()), whenStopped(elections.table()))
        .thenRun(() -> member.events.then("closed", action));
  }

  private CompletableFuture<Void> whenStopped(Table table) {
    return member.owner.decide(() -> table.when(() -> table.working() == 0));
  }

  /**
   * Has others lead the elections that this member leads, before it is closed. Thread-safe.
   *
   * @return opens when that is done
   */
  CountDownLatch resignElections() {
    CountDownLatch resigned = new CountDownLatch(1);
    elections.close().thenRun(resigned::countDown);
    return resigned;
  }

  /** Returns whether the calling thread is in a call to a listener. Thread-safe. */
  boolean isInCallback() {
    return member.events.isTelling() || actorPolicy.calls().isCaller() || elections.calls().ofCaller().isPresent();
  }

  /** Returns whether the calling thread is in a call to a listener, or in a job, which delays later calls. Thread-safe. */
  boolean isTelling() {
    return isInCallback() || elections.jobs().ofCaller().isPresent();
  }

  /** Returns what the process knows and may claim now. Thread-safe. */
  public ProcessState process() {
    return closed ? ProcessState.NEW : member.steps.shown();
  }

  /** Returns the state of the node's record, as last known to the member. Thread-safe. */
  public NodeState state() {
    return member.state;
  }

  /**
   * Returns the primary, as last read by the member; empty if there was none, or if this is not a member. Thread-safe.
   */
  public Optional<PrimaryInfo> primary() {
    return viewSync.primary();
  }

  /** Returns the result of the latest batch of moved actors; empty if the member is not primary. Thread-safe. */
  Optional<MigrationProgress> migration() {
    return migrationTask.progress();
  }

  /** Returns the actors of the member. Thread-safe. */
  public Actors actors() {
    return actors;
  }

  /** Returns the election with this name. Thread-safe. */
  public Election election(String name) {
    return elections.election(name);
  }

  /** Returns the health of the member. Thread-safe. */
  public MemberHealth health() {
    NodeState state = member.state;
    Duration left = Duration.ofNanos(process().lease().leftNanos(member.node.reading()));
    Optional<Complaint> trouble = member.steps.complaint();
    boolean settled = member.steps.isSettled();
    List<Complaint> complaints = new ArrayList<>();
    Stream.of(Optional.ofNullable(member.outForGood), trouble, member.events.complaint())
        .forEach(complaint -> complaint.ifPresent(complaints::add));
    Stream.concat(actors.complaints(), elections.complaints()).forEach(complaints::add);
    if (!settled) {
      complaints.add(new Complaint(Code.STEP_UNSETTLED, "it is not known whether the latest step took effect"));
    }
    if (state.isAlive() && left.isZero()) {
      complaints.add(new Complaint(Code.LEASE_OVER, "the lease is over"));
    }
    Stream.concat(executors.stream(), tasks.stream())
        // Two watches of the store may fail for the same reason.
        .flatMap(MemberTask::complaints).distinct().forEach(complaints::add);
    complaints.sort(Comparator.comparing(Complaint::code));
    return new MemberHealth(state, left, trouble.isEmpty(), settled, complaints);
  }
}
