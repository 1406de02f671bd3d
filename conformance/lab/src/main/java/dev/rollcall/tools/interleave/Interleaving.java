package dev.rollcall.tools.interleave;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ApplicationCode;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.runtime.MemberOptions;
import dev.rollcall.runtime.dispatch.MemberExecutors;
import dev.rollcall.runtime.dispatch.Purpose;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.timing.Backoff;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.CommittedLease;
import dev.rollcall.tools.history.Event;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.History;
import dev.rollcall.tools.history.Host;
import dev.rollcall.tools.history.LockHistory;
import dev.rollcall.tools.history.MembershipRequests;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.interleave.Chooser.Point;
import dev.rollcall.tools.interleave.Chooser.Point.Kind;
import dev.rollcall.tools.interleave.Scheduler.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One run of two real members that share an actor, election or lock. A {@link Chooser} selects the calls and faults.
 * The members then run until they are quiescent, and their history is checked. Single-use; not thread-safe.
 */
final class Interleaving {
  private static final MembershipConfig CONFIG = MembershipConfig.DEFAULT;
  /** The drain timeout is shorter than the lease, so that a drain can time out while the lease is valid. */
  private static final MemberSettings SETTINGS = MemberSettings.of(CONFIG).withDrainTimeout(Duration.ofSeconds(4));
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Duration QUIESCENCE_TIMEOUT = Duration.ofMinutes(3);
  private static final int MAX_TRIES = 2;
  /**
   * The index of the initial state with a free lock. In the next two initial states, n1 and n2 respectively hold the
   * lock while the other node waits.
   */
  private static final int FREE_LOCK = 6;
  private static final String LOOP = "member's thread";
  private static final String TIMER = "timer";
  private static final Keys KEYS = new Keys("interleave");
  private static final List<String> CALLBACK_FAULTS = List.of("throws", "waits for the latest future");

  private final MemoryStore store = new MemoryStore(MemorySnapshot.EMPTY, () -> 0);
  private final SplittableRandom jitter = new SplittableRandom(1);
  private final List<String> lines = new ArrayList<>();
  private final Chooser chooser;
  private final MemberFactory factory;
  private final boolean isLogging;
  private final Scheduler scheduler;
  private final History history;
  private final LockHistory locks;
  private boolean isOver;

  /** Prepares a run. Logging is optional, because it slows the search. */
  Interleaving(Chooser chooser, MemberFactory factory, boolean isLogging) {
    this.chooser = chooser;
    this.factory = factory;
    this.isLogging = isLogging;
    this.history = new History(store, KEYS, this::logEvent);
    this.locks = new LockHistory(history, store::snapshot, KEYS, line -> log(() -> "  " + line));
    this.scheduler = new Scheduler(chooser, this::log, history::sample);
  }

  /** Omits the events that would double a counterexample. A violation that they cause names them itself. */
  private void logEvent(Event event) {
    if (!(event instanceof Event.Notified || event instanceof Event.FencesTried)) {
      log(() -> "  " + event);
    }
  }

  private void log(Supplier<String> line) {
    if (isLogging) {
      lines.add(String.format(Locale.ROOT, "%7.2f  %s", scheduler.nanos() / 1e9, line.get()));
    }
  }

  /** Returns the log of events and non-default choices (marked with a star), or an empty list if logging is off. */
  List<String> lines() {
    return lines;
  }

  /** Executes the run, and returns a description of each violated property. */
  Map<Guarantee, String> run() {
    int setup = chooser.choose(new Point(Kind.SETUP, 0, 0, FREE_LOCK + 2));
    boolean hasActorExecutor = setup >= 2;
    Name name = setup < 4 ? Name.actor("actor") : Name.election("election");
    Member first = new Member(NodeId.of("n1"), hasActorExecutor);
    Member second = new Member(NodeId.of("n2"), hasActorExecutor);
    for (Member member : List.of(first, second)) {
      member.join();
      scheduler.pass(SETTINGS.electionSlot(), task -> false);
    }
    lines.clear();
    log(() -> "* n1 and n2 have joined"
        + (hasActorExecutor && !name.isElection() ? ", with executors for actors" : ""));
    if (setup < FREE_LOCK) {
      prepare(name, setup % 2 != 0, first, second);
      offerCalls(name, first, second);
    } else {
      if (setup > FREE_LOCK) {
        for (Member member : setup == FREE_LOCK + 1 ? List.of(first, second) : List.of(second, first)) {
          member.requestLock(false);
          scheduler.pass(Backoff.longestFor(CONFIG.leaseDuration()), task -> false);
        }
      }
      first.offerLock();
      second.offerLock();
    }
    scheduler.offerCall("n1 leaves", () -> first.request(first::leave));
    scheduler.offerCall("n1 joins", () -> first.request(first::join));
    scheduler.offerCall("n1 closes", () -> first.request(first::close));
    offerDelays(first.node);
    scheduler.explore();
    log(() -> "* all faults end");
    isOver = true;
    locks.open().stream().filter(LockHistory.Request::isGranted).forEach(LockHistory.Request::end);
    return quiesce();
  }

  private void prepare(Name name, boolean isHeld, Member first, Member second) {
    if (name.isElection()) {
      first.application.listen(name);
      second.application.listen(name);
      scheduler.pass(SETTINGS.electionSlot(), task -> false);
    }
    if (isHeld) {
      first.application.call(name.isElection() ? Method.SERVE : Method.ACTIVATE, name, second.node);
      scheduler.pass(Backoff.longestFor(CONFIG.leaseDuration()), task -> false);
      second.application.call(name.isElection() ? Method.CAMPAIGN : Method.LOCATE, name, first.node);
      scheduler.pass(Backoff.longestFor(CONFIG.leaseDuration()), task -> false);
    }
  }

  private void offerCalls(Name name, Member first, Member second) {
    if (name.isElection()) {
      first.offer(name, second, Method.CAMPAIGN, Method.RESIGN, Method.SERVE);
      second.offer(name, first, Method.CAMPAIGN, Method.RESIGN);
      scheduler.offerCall("n1 adds a listener", () -> first.application.listen(name));
    } else {
      first.offer(name, second, Method.ACTIVATE, Method.DEACTIVATE, Method.PLACE, Method.MOVE);
      second.offer(name, first, Method.ACTIVATE, Method.MOVE);
    }
    scheduler.offerCall("n1 cancels its latest future",
        () -> first.application.latest().ifPresent(request -> request.future().cancel(false)));
  }

  private void offerDelays(NodeId node) {
    Duration drain = SETTINGS.drainTimeout().plusSeconds(1);
    Duration lease = CONFIG.leaseDuration().plusSeconds(1);
    Predicate<Task> isOwn = task -> task.node().equals(node);
    Predicate<Task> isTimer = task -> task.thread().equals(TIMER);
    scheduler.offerDelay("everything else runs for a second", Duration.ofSeconds(1), task -> false);
    scheduler.offerDelay("the executors of n1 stall for longer than the drain timeout", drain,
        isOwn.and(isTimer.negate()).and(task -> !task.thread().equals(LOOP)));
    scheduler.offerDelay("the thread of n1 stalls for longer than the lease", lease,
        isOwn.and(task -> task.thread().equals(LOOP)));
    scheduler.offerDelay("n1 pauses for longer than the lease", lease, isOwn);
    scheduler.offerDelay("n1 pauses until it is failed", CONFIG.failureTimeout().plus(lease), isOwn);
  }

  /**
   * Runs the cluster until two consecutive liveness checks pass. The interval between checks exceeds any retry backoff.
   * On a safety violation or a timeout, stops and returns the violations.
   */
  private Map<Guarantee, String> quiesce() {
    boolean wasQuiescent = history.violationsAtRest().isEmpty();
    for (long left = QUIESCENCE_TIMEOUT.dividedBy(STEP); left > 0 && history.violations().isEmpty(); left--) {
      scheduler.pass(STEP, task -> false);
      boolean isQuiescent = history.violationsAtRest().isEmpty();
      if (wasQuiescent && isQuiescent) {
        return Map.of();
      }
      wasQuiescent = isQuiescent;
    }
    return history.violations().isEmpty() ? history.violationsAtRest() : history.violations();
  }

  private final class Member {
    private final NodeId node;
    private final Application application;
    private final MemberDriver driver;
    private final Scheduler.Loop loop;
    /** The application requests that arrived while the member's thread was busy. */
    private final Queue<Runnable> requests = new ArrayDeque<>();
    private final MembershipRequests membership;
    private boolean isClosed;

    Member(NodeId node, boolean hasActorExecutor) {
      this.node = node;
      this.application = new Application(history, node, true, this::inCallback);
      this.loop = scheduler.loop(node, LOOP, this::runDriver);
      Scheduler.Loop timer = scheduler.loop(node, TIMER, this::runTimers);
      CommittedLease lease = new CommittedLease(KEYS, node, CONFIG.leaseDuration(), scheduler::nanos,
          () -> Instant.EPOCH.plusNanos(scheduler.nanos()));
      this.membership = new MembershipRequests(history, node, true, lease::incarnation, lease::isUnbroken);
      NodeContext context = new NodeContext(node, "", KEYS, lease.observe(new InterleavedStore(store, scheduler, node)),
          scheduler::nanos, lease.wallClock(), peer -> true, CONFIG,
          () -> new UUID(jitter.nextLong(), jitter.nextLong()), Journal.OFF);
      MembershipListener listener = application.listener(MembershipListener.SILENT);
      MemberExecutors executors = MemberExecutors.inline()
          .withCallbackExecutor(executor("listener's executor"))
          .withActorExecutor(hasActorExecutor ? Optional.of(executor("actors' executor")) : Optional.empty())
          .withWorkers(executor("worker")).withPool(this::executor).withSpare(executor("spare thread"))
          .withWake(loop::wake, timer::wake);
      this.driver = factory.start(context, SETTINGS, new MemberEnvironment(
          ApplicationCode.defaults().withListener(listener).withActorFactory(Optional.of(application::openWorker)),
          executors,
          MemberOptions.defaults().withTriesAgain(tries -> tries < MAX_TRIES).withJitter(jitter::nextDouble)));
      application.attach(new Host(driver.actors(), driver::election, scheduler::nanos, lease, SETTINGS.drainTimeout()));
    }

    private Executor executor(Purpose purpose) {
      return executor(switch (purpose) {
        case MOVES -> "thread for actors";
        case OPEN, OPEN_EXTRA -> "thread for opens";
        case CLOSE -> "thread for closes";
        case CAMPAIGNS, LOCKS -> "thread for elections";
        default -> "elections' executor";
      });
    }

    private Executor executor(String name) {
      return scheduler.executor(node, name);
    }

    private long runDriver() {
      while (!requests.isEmpty()) {
        requests.remove().run();
      }
      return driver.run();
    }

    private long runTimers() {
      return driver.runTimers();
    }

    void offer(Name name, Member other, Method... methods) {
      for (Method method : methods) {
        scheduler.offerCall(node + " calls " + method.name().toLowerCase(Locale.ROOT),
            () -> application.call(method, name, other.node));
      }
    }

    void offerLock() {
      scheduler.offerCall(node + " requests the lock", () -> requestLock(false));
      scheduler.offerCall(node + " tries the lock", () -> requestLock(true));
      scheduler.offerCall(node + " closes or cancels its oldest request", () -> locks.open().stream()
          .filter(request -> request.isOf(application)).findFirst().ifPresent(LockHistory.Request::end));
    }

    void requestLock(boolean onlyTries) {
      locks.request(application, driver.lock("a"), onlyTries, granted -> {
        if (isOver) {
          granted.end();
        }
      });
    }

    /** Runs the request now, or queues it if the member's thread is busy, because the driver is not thread-safe. */
    void request(Runnable request) {
      Runnable unlessClosed = () -> {
        if (!isClosed) {
          request.run();
        }
      };
      if (loop.isRunning() || !requests.isEmpty()) {
        requests.add(unlessClosed);
      } else {
        unlessClosed.run();
      }
      loop.wake();
    }

    void join() {
      application.join(() -> membership.join(driver::join));
      loop.wake();
    }

    void leave() {
      application.leave(() -> membership.leave(driver::leave));
    }

    void close() {
      isClosed = true;
      application.askedToClose();
      driver.close();
      application.closed();
    }

    private void inCallback(Application self, Name name, boolean isStart) {
      String where = isStart ? "start callback" : "stop callback";
      int fault = scheduler.interleave(node, where, CALLBACK_FAULTS);
      if (fault == 0) {
        throw new Application.Failure();
      } else if (fault == 1) {
        self.latest().ifPresent(request -> {
          for (int round = 0; round < 3 && !request.future().isDone(); round++) {
            self.beginToAwait(request, true);
            scheduler.pass(SETTINGS.electionSlot(), task -> false);
          }
        });
      }
    }
  }
}
