package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ActorId;
import dev.rollcall.ActorWorker;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.Fence;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import dev.rollcall.tools.history.LockHistory;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Simulates the application code on each process of a simulated cluster: makes random API calls, injects faults into
 * callbacks, and records the history that the applications observe. Not thread-safe.
 */
public final class FleetApplications {
  /** Few actors, elections and locks, so that random API calls contend. {@link FleetElections} has other elections. */
  private static final List<Name> ACTORS = List.of(Name.actor("actor1"), Name.actor("actor2"));
  private static final List<Name> ELECTIONS = List.of(Name.election("service1"), Name.election("service2"));
  private static final List<Method> ON_ACTORS = List.of(Method.ACTIVATE, Method.ACTIVATE, Method.DEACTIVATE,
      Method.PLACE, Method.MOVE, Method.LOCATE);
  private static final List<Method> ON_ELECTIONS =
      List.of(Method.CAMPAIGN, Method.SERVE, Method.RESIGN, Method.LEADER);
  /** Matches the actors and elections that applications and witnesses use. */
  public static final Pattern NAMES = Pattern.compile("\\b(a|actor|batch|service)\\d+\\b");
  private static final List<String> LOCKS = List.of("a", "a", "a", "b");
  /** The longest time for which a lock is held. It exceeds the default lease. */
  private static final long MAX_HOLD_NANOS = Duration.ofSeconds(30).toNanos();
  /** Timers are exact to a millisecond, and a store call that blocks takes far longer than this. */
  private static final long MAX_LOSS_DELAY_NANOS = Duration.ofMillis(10).toNanos();
  private static final long RENEWAL_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int BATCH = 12;
  private static final long MAX_GAP_NANOS = Duration.ofSeconds(2).toNanos();
  /**
   * The minimum interval between API calls made from callbacks. Such calls trigger more callbacks, so without a limit
   * virtual time might never advance.
   */
  private static final long REENTRY_INTERVAL_NANOS = Duration.ofMillis(10).toNanos();

  private final Fleet fleet;
  private final SplittableRandom random;
  private final History history;
  private final LockHistory locks;
  private final Map<NodeId, CallbackFaults> faults = new HashMap<>();
  /** One wake-up action for each sleeping callback. */
  private final Set<Runnable> sleepers = new LinkedHashSet<>();
  private final Map<LockHistory.Request, SimulatedProcess> holders = new LinkedHashMap<>();
  private final Map<LockHistory.Request, Long> silentSince = new HashMap<>();
  private final Set<Worker> workers = new LinkedHashSet<>();
  private Consumer<ApiCall> onCall = call -> {};
  private long nextReentryNanos;
  private long nextRenewalNanos;
  private boolean isHealed;

  /** A call that an application has made, such as "n1 calls activate(actor1)". */
  public record ApiCall(Duration at, String text) {}

  /** The active faults of one node's callbacks. Each has either a rate or a delay. */
  private record CallbackFaults(Map<InjectedFault, Double> rates, Map<InjectedFault, Duration> delays) {
    static final CallbackFaults NONE = new CallbackFaults(Map.of(), Map.of());
  }

  FleetApplications(Fleet fleet, long seed) {
    this.fleet = fleet;
    this.random = new SplittableRandom(seed).split();
    this.history = fleet.history();
    this.locks = new LockHistory(history, fleet.store()::snapshot, fleet.keys(), line -> {});
    fleet.afterEachRun(this::renewWrites);
    fleet.afterEachRun(locks::checkHolders);
    fleet.afterEachRun(this::checkLosses);
    fleet.afterEachCommit((member, change) -> history.sampleChanges());
  }

  /** A timer cannot notice an expiry while its process is stopped. */
  private void checkLosses() {
    long now = fleet.time().nowNanos();
    holders.forEach((request, process) -> {
      if (!process.lease().isValid() && !process.isEnded() && request.isHeld()) {
        fleet.violated(Guarantee.RUNS_ONLY_WHILE_PLACED, request + " is held without a lease");
      }
      if (!request.isLostSilently() || process.isEnded() || process.member().isStopped()) {
        silentSince.remove(request);
      } else if (now - silentSince.computeIfAbsent(request, _ -> now) > MAX_LOSS_DELAY_NANOS) {
        fleet.violated(Guarantee.LOSS_IS_TOLD, request + " is not held, but lost() has not completed");
      }
    });
  }

  private void renewWrites() {
    if (fleet.time().nowNanos() >= nextRenewalNanos) {
      nextRenewalNanos = fleet.time().nowNanos() + RENEWAL_NANOS;
      history.renewWrites();
    }
  }

  /** Returns a listener that injects callback faults into lease events. */
  MembershipListener leaseListener(SimulatedProcess process) {
    return new MembershipListener() {
      @Override
      public void leaseLost() {
        inCallback(process, pick(ACTORS), false);
      }

      @Override
      public void leaseRegained() {
        inCallback(process, pick(ACTORS), false);
      }
    };
  }

  /**
   * Records that a member was closed. Sometimes closes it a second time and then calls its API, as a real application
   * might.
   */
  void closed(SimulatedProcess process) {
    process.application().closed();
    if (process.isEnded() && random.nextInt(4) == 0) {
      process.api().close();
      process.inBackground(() -> callAny(process, pick(random.nextBoolean() ? ACTORS : ELECTIONS)));
    }
  }

  /** Creates the application of a new process. */
  Application start(FleetMember member, SimulatedProcess process) {
    return new Application(history, member.node(), true, (application, name, isStart) -> {
      process.closeCallers().inCallback(name, isStart);
      if (!process.closeCallers().hasOwnThread(name)) {
        inCallback(process, name, isStart && !name.isElection());
      }
    });
  }

  /** Starts a fault that delays the callbacks of the node: SLOW_CALLBACKS, HANG_STARTS or HANG_DRAINS. */
  public void delay(FleetMember member, InjectedFault fault, Duration time) {
    faultsToChange(member).delays.put(fault, time);
  }

  /** Starts injecting the fault into the given fraction of the node's callbacks or workers. */
  public void inject(FleetMember member, InjectedFault fault, double rate) {
    faultsToChange(member).rates.put(fault, rate);
    if (fault == InjectedFault.FAIL_WORKERS) {
      workers.stream().filter(worker -> worker.process == member.simulated()).toList().forEach(Worker::maybeFail);
    }
  }

  private CallbackFaults faultsToChange(FleetMember member) {
    return faults.computeIfAbsent(member.node(),
        _ -> new CallbackFaults(new EnumMap<>(InjectedFault.class), new EnumMap<>(InjectedFault.class)));
  }

  public boolean hasFaults(FleetMember member) {
    return faults.containsKey(member.node());
  }

  /** Ends the node's callback faults. A callback that is already sleeping is not woken. */
  public void heal(FleetMember member) {
    faults.remove(member.node());
  }

  /** Ends all callback faults, stops making calls, and releases all held locks. */
  public void healAll() {
    isHealed = true;
    faults.clear();
    List.copyOf(sleepers).forEach(Runnable::run);
    locks.open().stream().filter(LockHistory.Request::isGranted).forEach(LockHistory.Request::end);
  }

  /** Registers a listener for the random calls, which a schedule does not list. */
  public void onCall(Consumer<ApiCall> listener) {
    onCall = onCall.andThen(listener);
  }

  private void announce(SimulatedProcess process, String call) {
    fleet.expectNewWork();
    onCall.accept(new ApiCall(fleet.time().now(), process.member().node() + " " + call));
  }

  /** Schedules lock requests at random processes. Some use {@code tryAcquire}, and some are cancelled. */
  public void contend(int requests) {
    List<FleetMember> running = fleet.members().stream().filter(FleetMember::isRunning).toList();
    for (int left = requests; left > 0; left--) {
      SimulatedProcess process = pick(running).simulated();
      afterRandomDelay(process, () -> {
        if (!isHealed) {
          String lock = pick(LOCKS);
          LockHistory.Request request = requestLock(process, lock, random.nextInt(4) == 0, granted -> {
            holders.put(granted, process);
            afterRandomDelay(process, () -> {
              holders.remove(granted);
              end(process, lock, granted);
            });
          });
          if (process.member().stays() && process.storedState() == NodeState.ACTIVE) {
            checkRefusal(process, request, false);
          }
          if (random.nextInt(3) == 0) {
            afterRandomDelay(process, () -> end(process, lock, request));
          }
        }
      });
    }
  }

  /**
   * Runs the task after a random delay. The delays span four orders of magnitude, so that tasks race both with store
   * round trips and with lease expiries.
   */
  private void afterRandomDelay(SimulatedProcess process, Runnable task) {
    long delay = isHealed ? 0 : random.nextLong(MAX_HOLD_NANOS >> random.nextInt(14));
    fleet.time().at(fleet.time().nowNanos() + delay, () -> process.inBackground(task));
  }

  public int openLockRequests() {
    return locks.open().size();
  }

  /**
   * Makes random API calls on a process. After each call, there is a 50% chance that the next follows immediately on
   * the same actor or election.
   */
  public void call(SimulatedProcess process, int count) {
    Name name = pick(random.nextBoolean() ? ACTORS : ELECTIONS);
    for (int left = count; left > 0 && !isHealed && !process.isEnded(); left--) {
      callAny(process, name);
      if (random.nextBoolean()) {
        int later = left - 1;
        fleet.time().at(fleet.time().nowNanos() + random.nextLong(MAX_GAP_NANOS),
            () -> process.inBackground(() -> call(process, later)));
        return;
      }
    }
  }

  private void callAny(SimulatedProcess process, Name name) {
    Application application = process.application();
    switch (random.nextInt(16)) {
      case 0, 1 -> application.latest().ifPresent(request -> {
        announce(process, "cancels " + apiName(request.method()) + "(" + request.name() + ")");
        request.future().cancel(false);
      });
      case 2 -> {
        announce(process, "calls listen(" + ELECTIONS.get(0) + ")");
        application.listen(ELECTIONS.get(0));
      }
      case 3 -> read(process.api(), name);
      case 4 -> {
        // Place enough actors to trigger batching and rebalancing.
        for (int more = random.nextInt(16) == 0 ? BATCH : 0; more > 0; more--) {
          request(process, Method.PLACE, Name.actor("batch" + more), application.node());
        }
      }
      default -> request(process, pick(name.isElection() ? ON_ELECTIONS : ON_ACTORS), name,
          pick(fleet.members()).node());
    }
  }

  private void request(SimulatedProcess process, Method drawn, Name name, NodeId target) {
    Method method = drawn == Method.ACTIVATE && process.activatesWithoutFactory() ? Method.PLACE : drawn;
    announce(process, "calls " + apiName(method) + "(" + name + (method == Method.MOVE ? ", " + target : "") + ")");
    process.application().call(method, name, target);
  }

  private static String apiName(Method method) {
    return method == Method.SERVE ? "openWhileLeading" : method.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Checks that isLeader() and runs() return true exactly when the member has a fencing token. The history checks do
   * not cover these getters, because the history records only tokens.
   */
  private void read(ClusterMember member, Name name) {
    Actors actors = member.actors();
    Election election = member.election(name.id().value());
    boolean agree = name.isElection()
        ? election.isLeader() == election.fence().isPresent() && election.name().equals(name.toString())
        : actors.runs(name.id()) == actors.fence(name.id()).isPresent() && actors.count() == actors.running().size();
    if (!agree) {
      fleet.violated(Guarantee.RUNS_ONLY_WHILE_PLACED,
          "the fence of " + name + " contradicts its member: " + member.health());
    }
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  /** Every callback leaves its interrupt flag set, as Java code does after catching an InterruptedException. */
  private void inCallback(SimulatedProcess process, Name name, boolean startsActor) {
    if (Thread.interrupted()) {
      fleet.violated(Guarantee.CALLBACKS_BEGIN_UNINTERRUPTED,
          "a callback of " + process.member().node() + " is interrupted");
    }
    try {
      injectFaults(process, name, startsActor);
    } finally {
      Thread.currentThread().interrupt();
    }
  }

  private void injectFaults(SimulatedProcess process, Name name, boolean startsActor) {
    Application application = process.application();
    CallbackFaults own = faults.getOrDefault(application.node(), CallbackFaults.NONE);
    if (fleet.time().nowNanos() >= nextReentryNanos && shouldInject(own, InjectedFault.REENTER_CALLBACKS)) {
      nextReentryNanos = fleet.time().nowNanos() + REENTRY_INTERVAL_NANOS;
      callAny(process, random.nextBoolean() ? name : pick(ACTORS));
      Application.Request request = application.latest().orElse(null);
      for (int rounds = random.nextInt(4); rounds > 0 && request != null && !request.future().isDone(); rounds--) {
        application.beginToAwait(request, random.nextInt(4) > 0);
        sleep(process, REENTRY_INTERVAL_NANOS);
      }
    }
    if (startsActor) {
      hang(process, own, InjectedFault.HANG_STARTS);
    }
    Duration slow = own.delays.get(InjectedFault.SLOW_CALLBACKS);
    if (slow != null) {
      fleet.countFault(InjectedFault.SLOW_CALLBACKS);
      sleep(process, random.nextLong(slow.toNanos()));
      // Query the member's health while the callback is still blocked, as a monitoring system might.
      process.api().health();
    }
    if (shouldInject(own, InjectedFault.FAIL_CALLBACKS)) {
      // Simulate a health check that arrives before the member has released the failed actor.
      process.inBackground(process.api()::health);
      throw new Application.Failure();
    }
  }

  private void hang(SimulatedProcess process, CallbackFaults active, InjectedFault fault) {
    Duration time = active.delays.get(fault);
    if (time != null) {
      fleet.countFault(fault);
      sleep(process, time.toNanos());
    }
  }

  /** Implements the actor factory of a process. */
  ActorWorker openWorker(SimulatedProcess process, ActorId actor, Fence fence, Runnable onClose) {
    // The history knows the application's calls, but a leave goes on after a new call of join().
    history.require(!process.api().health().leaving(), Guarantee.NOTHING_OPENS_AFTER_LEAVE,
        () -> process.member().node() + " opens " + actor + " while it reports that it is leaving");
    AutoCloseable work = process.application().openWorker(actor, fence);
    Worker worker = new Worker(process, new Name(false, actor), () -> {
      onClose.run();
      work.close();
    });
    workers.add(worker);
    worker.maybeFail();
    return worker;
  }

  /** Implements the application's drain hook for a graceful leave. The hook keeps making API calls for a while. */
  CompletableFuture<Void> drain(SimulatedProcess process) {
    // Expect the lock request to be refused only if the member is still leaving. This hook may run late, after the
    // drain has timed out or the application has asked to rejoin.
    if (process.storedState() == NodeState.LEAVING && process.member().isAskedToLeave()) {
      checkRefusal(process, requestLock(process), true);
    }
    call(process, 2);
    hang(process, faults.getOrDefault(process.member().node(), CallbackFaults.NONE), InjectedFault.HANG_DRAINS);
    CompletableFuture<Void> drained = new CompletableFuture<>();
    fleet.time().at(fleet.time().nowNanos() + (isHealed ? 0 : random.nextLong(MAX_GAP_NANOS)),
        () -> process.inBackground(() -> drained.complete(null)));
    return drained;
  }

  private LockHistory.Request requestLock(SimulatedProcess process) {
    String lock = pick(LOCKS);
    return requestLock(process, lock, false, granted -> end(process, lock, granted));
  }

  private LockHistory.Request requestLock(
      SimulatedProcess process, String lock, boolean onlyTries, Consumer<LockHistory.Request> onGrant) {
    announce(process, "calls lock(" + lock + (onlyTries ? ").tryAcquire()" : ").acquireAsync()"));
    return locks.request(process.application(), process.api().lock(lock), onlyTries, onGrant);
  }

  private void end(SimulatedProcess process, String lock, LockHistory.Request request) {
    announce(process, (request.isGranted() ? "closes the lock " : "cancels a request for the lock ") + lock);
    request.end();
  }

  /** Records a violation if the lock request is refused unexpectedly, or if an expected refusal is not immediate. */
  private void checkRefusal(SimulatedProcess process, LockHistory.Request request, boolean expectsRefusal) {
    fleet.time().at(fleet.time().nowNanos() + 1, () -> {
      boolean isWrong = expectsRefusal ? !request.isRefused() : request.isRefused() && !process.isAskedToClose();
      if (isWrong && !process.isEnded() && !process.member().isStopped()) {
        fleet.violated(Guarantee.LOCKS_FOLLOW_LIFECYCLE,
            request + (expectsRefusal ? " is not refused during the drain" : " is refused by a member that stays"));
      }
    });
  }

  /** An actor's worker that may fail after it has started. During a handover, it waits for a lock before it closes. */
  private final class Worker implements ActorWorker {
    private final SimulatedProcess process;
    private final Name name;
    private final AutoCloseable work;
    private final CompletableFuture<Void> completion = new CompletableFuture<>();

    Worker(SimulatedProcess process, Name name, AutoCloseable work) {
      this.process = process;
      this.name = name;
      this.work = work;
    }

    void maybeFail() {
      if (shouldInject(faults.getOrDefault(process.member().node(), CallbackFaults.NONE), InjectedFault.FAIL_WORKERS)) {
        if (random.nextInt(4) == 0 && !process.member().isStopped()) {
          fail();
        } else {
          afterRandomDelay(process, this::fail);
        }
      }
    }

    /** Fails the worker, even if it is already closed. The member must ignore the failure of a closed worker. */
    private void fail() {
      if (!isHealed) {
        if (workers.remove(this)) {
          process.application().workerFailed(name);
        }
        completion.completeExceptionally(new Application.Failure());
      }
    }

    @Override
    public CompletionStage<?> completion() {
      return completion;
    }

    @Override
    public void close(CloseReason reason) throws Exception {
      workers.remove(this);
      process.application().closing(name, reason);
      if (reason == CloseReason.HANDOVER && !isHealed) {
        long began = fleet.time().nowNanos();
        LockHistory.Request request = requestLock(process);
        sleep(process, 1);
        if (request.isRefused() && fleet.time().nowNanos() == began + 1) {
          // All pending lock requests fail when the member begins to leave, so retry. The retry must not be refused.
          request = requestLock(process);
          checkRefusal(process, request, false);
        }
        for (long nanos = REENTRY_INTERVAL_NANOS; nanos < MAX_GAP_NANOS && locks.open().contains(request); nanos *= 2) {
          sleep(process, nanos);
        }
        request.end();
      }
      work.close();
    }
  }

  private boolean shouldInject(CallbackFaults active, InjectedFault fault) {
    Double rate = active.rates.get(fault);
    boolean shouldInject = rate != null && !isHealed && random.nextDouble() < rate;
    if (shouldInject) {
      fleet.countFault(fault);
    }
    return shouldInject;
  }

  private void sleep(SimulatedProcess process, long nanos) {
    Semaphore self = new Semaphore(0);
    Runnable wake = new Runnable() {
      @Override
      public void run() {
        if (sleepers.remove(this)) {
          fleet.time().wake(self, fleet.time().nowNanos());
        }
      }
    };
    sleepers.add(wake);
    fleet.time().at(fleet.time().nowNanos() + (isHealed ? 0 : nanos), wake);
    fleet.time().sleep(self);
    process.store().awaitResumption();
  }
}
