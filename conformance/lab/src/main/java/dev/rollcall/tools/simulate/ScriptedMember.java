package dev.rollcall.tools.simulate;

import static dev.rollcall.tools.simulate.WorkKind.JOB;
import static dev.rollcall.tools.simulate.WorkKind.LEADER;
import static dev.rollcall.tools.simulate.WorkKind.LISTENER;
import static dev.rollcall.tools.simulate.WorkKind.LOCK;
import static dev.rollcall.tools.simulate.WorkKind.PARALLEL_LISTENER;
import static dev.rollcall.tools.simulate.WorkKind.SERVICE;
import static dev.rollcall.tools.simulate.WorkKind.WORKER;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.MembershipView;
import dev.rollcall.Placement;
import dev.rollcall.runtime.MemberBuilder;
import dev.rollcall.runtime.dispatch.Events;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.observer.RunningObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The application of a {@link ScriptedProcess}: it makes the script's calls, and reports its work to
 * {@link WorkChecks}. Not thread-safe.
 */
final class ScriptedMember extends ScriptedProcess {
  private final WorkKind kind;
  private final WorkChecks works;
  private final List<CheckedListener> listeners = new ArrayList<>();
  private final List<ClusterObserver> observers = new ArrayList<>();
  private final List<LockCaller> lockCallers = new ArrayList<>();
  private final Set<String> listenedElections = new HashSet<>();
  private final List<Call<Long>> campaigns = new ArrayList<>();
  private long overlapNanos = Long.MAX_VALUE;
  private long closedNanos = Long.MAX_VALUE;
  private boolean isLeaving;

  /** @param kind how the member hosts actors, and what {@link #request} asks for by default */
  ScriptedMember(ScenarioRun run, FleetMember machine, WorkKind kind) {
    super(run, machine);
    this.kind = kind;
    this.works = run.works();
  }

  void start(Consumer<MemberBuilder> options) {
    listeners.add(CheckedListener.ofMember(this));
    launch(builder -> {
      builder.listener(listeners.get(0)).executor(task -> process().inBackground(task))
          .tag("zone", "zone-of-" + this).rebalance(false);
      hostActors(builder);
      options.accept(builder);
    });
  }

  private void hostActors(MemberBuilder builder) {
    if (kind == WORKER) {
      builder.actorFactory((actor, fence) -> {
        works.start(this, WORKER, actor.value(), fence.token(), Optional.of(fence));
        return () -> works.stop(this, actor.value(), fence.token());
      });
      return;
    }
    builder.actorListener(new ActorListener() {
      @Override
      public void activated(ActorId actor, long epoch) {
        works.start(ScriptedMember.this, LISTENER, actor.value(), epoch, api().actors().fence(actor));
      }

      @Override
      public void deactivated(ActorId actor, long epoch) {
        works.stop(ScriptedMember.this, actor.value(), epoch);
      }
    });
    if (kind == PARALLEL_LISTENER) {
      builder.actorExecutor(task -> process().inBackground(task));
    }
  }

  void take(String... names) {
    for (String name : names) {
      take(kind, name);
    }
  }

  /** Requests the name, and waits until its start callback has begun. */
  void take(WorkKind as, String name) {
    request(as, name);
    run().await(works(name), Script.SOON);
  }

  void request(String... names) {
    for (String name : names) {
      request(kind, name);
    }
  }

  /** Activates an actor, enters an election, or waits for a lock. */
  void request(WorkKind as, String name) {
    works.declare(name, as);
    switch (as) {
      case LISTENER, PARALLEL_LISTENER, WORKER -> activate(name);
      case LEADER -> campaign(name);
      case JOB -> {
        announce("whileLeading(" + name + ")");
        api().election(name).whileLeading(() -> {
          AutoCloseable work = open(JOB, name);
          awaitInterrupt();
          work.close();
        });
      }
      case SERVICE -> {
        announce("openWhileLeading(" + name + ")");
        api().election(name).openWhileLeading(() -> open(SERVICE, name));
      }
      case LOCK -> lock(name).acquire(Duration.ofHours(1));
    }
  }

  /** A job or service is not given its term, so this takes it from the store. */
  private AutoCloseable open(WorkKind as, String name) {
    long term = works.placement(name).epoch();
    works.start(this, as, name, term, api().election(name).fence());
    return () -> works.stop(this, name, term);
  }

  /** The body of a further job, which is not tracked as work. Its callbacks are "NAME" and "NAME interrupted". */
  void job(String name) {
    callback(name);
    awaitInterrupt();
    callback(name + " interrupted");
  }

  private void awaitInterrupt() {
    try {
      threads().sleep(Duration.ofDays(1));
    } catch (InterruptedException e) {
      // The term has ended.
    }
  }

  /** Undoes {@link #request}. */
  void release(String name) {
    switch (works.kindOf(name)) {
      case LISTENER, PARALLEL_LISTENER, WORKER -> deactivate(name);
      case LEADER, JOB, SERVICE -> resign(name);
      case LOCK -> lockCallers.stream().filter(caller -> caller.isFor(name)).forEach(LockCaller::close);
    }
  }

  /** Moves an actor, or releases an election or lock for which the other member waits. */
  void handOver(String name, ScriptedMember to) {
    if (works.kindOf(name).isActor()) {
      move(name, to);
    } else {
      release(name);
    }
  }

  Call<Long> activate(String actor) {
    works.declare(actor, LISTENER);
    return call("activate(" + actor + ")", api -> api.actors().activate(ActorId.of(actor)));
  }

  Call<Placement> place(String actor) {
    works.declare(actor, LISTENER);
    return call("place(" + actor + ")", api -> api.actors().place(ActorId.of(actor)));
  }

  Call<Void> deactivate(String actor) {
    return call("deactivate(" + actor + ")", api -> api.actors().deactivate(ActorId.of(actor)));
  }

  Call<Placement> move(String actor, ScriptedMember to) {
    return call("move(" + actor + ", " + to + ")", api -> api.actors().move(ActorId.of(actor), to.node()));
  }

  Call<Long> campaign(String name) {
    works.declare(name, LEADER);
    Election election = api().election(name);
    if (listenedElections.add(name)) {
      election.listen(new ElectionListener() {
        @Override
        public void gained(long term) {
          works.start(ScriptedMember.this, LEADER, name, term, election.fence());
        }

        @Override
        public void lost(long term) {
          works.stop(ScriptedMember.this, name, term);
        }
      });
    }
    Call<Long> campaign = call("campaign(" + name + ")", api -> election.campaign());
    campaigns.add(campaign);
    return campaign;
  }

  /** Adds a listener that is not tracked as work. Its callbacks are "gained" and "lost". */
  void listen(String election) {
    announce("listen(" + election + ")");
    api().election(election).listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        callback("gained");
      }

      @Override
      public void lost(long term) {
        callback("lost");
      }
    });
  }

  Call<Void> resign(String election) {
    return call("resign(" + election + ")", api -> api.election(election).resign());
  }

  /** Returns a new thread for one request of the lock. */
  LockCaller lock(String name) {
    works.declare(name, LOCK);
    LockCaller caller = new LockCaller(this, name, lockCallers.size() + 1);
    lockCallers.add(caller);
    return caller;
  }

  Call<MembershipView> join() {
    isLeaving = false;
    return call("join()", ClusterMember::join);
  }

  Call<Void> leave() {
    isLeaving = true;
    return call("leave()", ClusterMember::leave);
  }

  /** Calls {@code close()} on a new thread. The process keeps running. */
  Call<Void> close() {
    return onThread("close()", () -> {
      closeHere();
      return null;
    });
  }

  /** Calls {@code close()} in the current callback or job. */
  void closeHere() {
    closedNanos = Math.min(closedNanos, nowNanos());
    process().close();
  }

  /** Makes a call that does not block. Its future must have completed by the end of the run. */
  <T> Call<T> call(String text, Function<ClusterMember, CompletableFuture<T>> request) {
    announce(text);
    Call<T> call = new Call<>(this, text, request.apply(api()));
    run().calls().add(call);
    return call;
  }

  /** Makes a blocking call on a new thread. */
  <T> Call<T> onThread(String text, Callable<T> code) {
    CompletableFuture<T> result = new CompletableFuture<>();
    threads().start(text, () -> {
      try {
        result.complete(code.call());
      } catch (Exception e) {
        result.completeExceptionally(e);
      }
    });
    return call(text, api -> result);
  }

  private void announce(String call) {
    run().log("* " + this + " calls " + call);
  }

  /** Opens an observer in this process. The names of its callbacks begin with "observer: ". */
  ClusterObserver openObserver() {
    CheckedListener listener = CheckedListener.ofObserver(this);
    MachineClock clock = machine().clock();
    RunningObserver observer = new RunningObserver(process().store(), run().fleet().keys(), listener,
        new Supervisor(failure -> {}), process().newLoop(() -> {}), Runnable::run, clock::nanos, clock, () -> 0.5);
    listeners.add(listener);
    observers.add(observer);
    run().await(onThread("ClusterObserver.open()", () -> observer.start(() -> {})).succeeds(), Script.SOON);
    return observer;
  }

  /** Blocks the listener thread, and queues so many completions of futures that the next event is dropped. */
  void fillListenerQueue() {
    block("start blocker");
    take(LISTENER, "blocker");
    announce("join() " + Events.MAX_PENDING + " times");
    for (int i = 0; i < Events.MAX_PENDING; i++) {
      api().join();
    }
  }

  /** Occupies every thread that starts terms and completes {@code acquireAsync()}, in callbacks named "open". */
  void blockElectionThreads() {
    block("open");
    for (int i = 0; i < Purpose.ELECTIONS.quota(); i++) {
      api().election("other" + i).openWhileLeading(() -> {
        callback("open");
        return () -> {};
      });
    }
    run().await(saw(Purpose.ELECTIONS.quota(), "open"), Script.SOON);
  }

  /** Grants one of the documented exceptions: after this time, the member may release names whose work still runs. */
  void mayOverlapAfter(Duration time) {
    overlapNanos = nowNanos() + time.toNanos();
  }

  /** The work has started here, and its stop callback has not returned. */
  Condition works(String name) {
    return new Condition(this + " works on " + name, () -> works.isWorking(this, name));
  }

  /** The store assigns the name to this member. */
  Condition owns(String name) {
    return new Condition("the store assigns " + name + " to " + this, () -> works.isOwner(this, name));
  }

  /** Some query of the member's API says that it owns the name. */
  Condition reports(String name) {
    return new Condition(this + " reports that it owns " + name, () -> isReporting(name));
  }

  boolean isReporting(String name) {
    return switch (works.kindOf(name)) {
      case LISTENER, PARALLEL_LISTENER, WORKER ->
          api().actors().runs(ActorId.of(name)) || api().actors().fence(ActorId.of(name)).isPresent();
      case LEADER, JOB, SERVICE -> api().election(name).isLeader() || api().election(name).fence().isPresent();
      case LOCK -> lockCallers.stream().anyMatch(caller -> caller.isFor(name) && caller.reportsHeld());
    };
  }

  /** Ends all faults, and everything for which a call could wait forever. */
  void finish() {
    heal();
    unblockAll();
    lockCallers.forEach(LockCaller::close);
    campaigns.stream().filter(campaign -> isLive() && !campaign.isDone().holds()).forEach(Call::cancel);
  }

  @Override
  void crash() {
    super.crash();
    lockCallers.forEach(LockCaller::close);
    observers.forEach(ClusterObserver::close);
  }

  boolean mayOverlap() {
    return nowNanos() >= overlapNanos;
  }

  /** A start that was decided just before {@code close()} may still reach its thread in the same instant. */
  boolean wasClosedEarlier() {
    return nowNanos() > closedNanos;
  }

  boolean isLeaving() {
    return isLeaving;
  }

  WorkKind kind() {
    return kind;
  }

  List<CheckedListener> listeners() {
    return listeners;
  }

  private long nowNanos() {
    return run().fleet().time().nowNanos();
  }
}
