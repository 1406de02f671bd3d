package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MembershipListener;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.TortureLog.Trouble;
import dev.rollcall.store.StoreUnavailableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Application code for one member that randomly throws, blocks, calls back into the member and drops tasks. Each
 * callback is first checked by {@link EventOrder}. Thread-safe.
 */
final class HostileCode {
  /** The message of every injected exception. */
  static final String MESSAGE = "hostile code";

  private static final int BLOCKED_MILLIS = 1_200;

  /** The callbacks that each torture run must trigger, with the counter for each. */
  private static final Map<String, Trouble> COUNTED_CALLBACKS = Map.of("superseded", Trouble.SUPERSEDED, "activated",
      Trouble.ACTIVATED, "deactivated", Trouble.DEACTIVATED, "suspected", Trouble.SUSPECTED, "failed", Trouble.FAILED,
      "leaseLost", Trouble.LEASE_LOST, "leaseRegained", Trouble.LEASE_REGAINED, "primaryElected", Trouble.ELECTED);

  private final NodeId node;
  private final Random random;
  private final TortureLog log;
  private final BooleanSupplier calm;
  private final Executor threads;
  private final ScheduledExecutorService later;
  private final boolean hasActorExecutor;
  private final EventOrder order;
  /** Checks actor callbacks, which are not ordered with other events if they have their own executor. */
  private final EventOrder orderOfActors;
  /** One id per running callback: the actor id on the actor executor, and the node id otherwise. */
  private final Set<Object> inside = ConcurrentHashMap.newKeySet();
  private volatile TortureMember member;

  HostileCode(NodeId node, Random random, TortureLog log, BooleanSupplier calm, Executor threads,
      ScheduledExecutorService later) {
    this.node = node;
    this.random = random;
    this.log = log;
    this.calm = calm;
    this.threads = threads;
    this.later = later;
    this.hasActorExecutor = random.nextBoolean();
    this.order = new EventOrder(node, log::violation);
    this.orderOfActors = hasActorExecutor ? new EventOrder(node, log::violation) : order;
  }

  /** Installs the callbacks in the builder, and a random subset of the faulty executors. */
  ClusterMember.Builder addTo(ClusterMember.Builder builder) {
    Object listener = Proxy.newProxyInstance(MembershipListener.class.getClassLoader(),
        new Class<?>[] {MembershipListener.class, ActorListener.class}, listener());
    builder.listener((MembershipListener) listener).actorListener((ActorListener) listener)
        .metrics(metrics()).placement(this::choose).drain(this::drain);
    if (random.nextBoolean()) {
      builder.executor(this::execute);
    }
    if (hasActorExecutor) {
      builder.actorExecutor(this::execute);
    }
    return random.nextBoolean() ? builder.workers(this::execute) : builder;
  }

  /** Sets the member that the callbacks call back into. */
  void serves(TortureMember served) {
    member = served;
  }

  private boolean happens(double probability) {
    return !calm.getAsBoolean() && random.nextDouble() < probability;
  }

  void mayFail(double probability, Trouble trouble) {
    if (happens(probability)) {
      fail(trouble);
    }
  }

  void mayBlock(double probability, Trouble trouble) {
    if (happens(probability)) {
      block(trouble);
    }
  }

  private void fail(Trouble trouble) {
    log.count(trouble);
    if (random.nextBoolean()) {
      throw new IllegalArgumentException(MESSAGE);
    }
    throw new AssertionError(MESSAGE);
  }

  private void block(Trouble trouble) {
    log.count(trouble);
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(BLOCKED_MILLIS)));
  }

  private InvocationHandler listener() {
    return (proxy, method, args) -> {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(this, args);
      }
      boolean isOfActor = method.getDeclaringClass() == ActorListener.class;
      Object about = isOfActor && hasActorExecutor ? args[0] : node;
      if (!inside.add(about)) {
        log.violation(node + " has overlapping callbacks; the second is " + method.getName());
      }
      try {
        onCallback(isOfActor ? orderOfActors : order, method, args);
      } finally {
        inside.remove(about);
      }
      return null;
    };
  }

  private void onCallback(EventOrder checker, Method method, Object[] args) throws Exception {
    log.event(node.value(), member + " " + method.getName() + " " + (args == null ? "" : Arrays.toString(args)));
    synchronized (order) {
      method.invoke(checker, args);
    }
    Trouble counter = COUNTED_CALLBACKS.get(method.getName());
    if (counter != null) {
      log.count(counter);
    }
    mayBlock(0.03, Trouble.LISTENER_BLOCKS);
    if (happens(0.1) && member != null) {
      callBack(member);
    }
    if (happens(0.1)) {
      if (method.getName().equals("activated")) {
        synchronized (order) {
          checker.threwAt((ActorId) args[0]);
        }
      }
      fail(Trouble.LISTENER_THROWS);
    }
  }

  private void callBack(TortureMember caller) throws Exception {
    log.count(Trouble.LISTENER_CALLS_BACK);
    ClusterMember called = caller.member();
    switch (random.nextInt(8)) {
      case 0 -> called.health().complaints();
      case 1 -> ask(called::details);
      case 2 -> ask(() -> called.details(node));
      case 3 -> caller.trackActorChange("activate", called.actors().activate(ActorId.of("actor1")));
      case 4 -> caller.track("join", called.join());
      case 5 -> caller.track("leave", called.leave());
      default -> waitFor(caller, called.join());
    }
  }

  private static void ask(Runnable call) {
    try {
      call.run();
    } catch (StoreUnavailableException e) {
      // Expected: the call reads the store, which may be unavailable.
    }
  }

  private void waitFor(TortureMember caller, CompletableFuture<?> joined) throws InterruptedException {
    log.count(Trouble.LISTENER_WAITS);
    caller.track("join", joined);
    try {
      joined.get(Await.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (IllegalStateException | ExecutionException e) {
      // Expected: waiting in a callback is refused, or the join has failed or was cancelled.
    } catch (TimeoutException e) {
      log.violation(node + ": its listener waits forever for a join");
    }
  }

  private CompletionStage<?> drain() {
    if (happens(0.3)) {
      log.count(Trouble.DRAIN_HANGS);
      return new CompletableFuture<>();
    }
    return happens(0.3) ? null : CompletableFuture.completedFuture(null);
  }

  private MemberMetrics metrics() {
    return new MemberMetrics() {
      @Override
      public void step(String action, String result, Duration took) {
        log.event(node.value(), member + " " + action + " " + result);
        failNowAndThen();
      }

      @Override
      public void event(String name) {
        failNowAndThen();
      }

      @Override
      public void paused(Duration late) {
        failNowAndThen();
      }

      @Override
      public void closed() {
        failNowAndThen();
      }

      private void failNowAndThen() {
        mayFail(0.02, Trouble.METRICS_THROW);
      }
    };
  }

  private Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
    if (happens(0.2)) {
      fail(Trouble.PLACEMENT_THROWS);
    } else if (happens(0.15)) {
      block(Trouble.PLACEMENT_BLOCKS);
    } else if (happens(0.2)) {
      log.count(Trouble.PLACEMENT_IS_NONSENSE);
      Map<ActorId, NodeId> nonsense = new HashMap<>();
      candidates.forEach(one -> nonsense.put(one.actor(), random.nextBoolean() ? NodeId.of("nobody") : null));
      return random.nextInt(3) == 0 ? null : nonsense;
    }
    PlacementStrategy sane = new LeastLoaded();
    return sane.choose(candidates, loads);
  }

  private void execute(Runnable task) {
    if (happens(0.03)) {
      log.count(Trouble.TASK_REFUSED);
      if (random.nextBoolean()) {
        throw new OutOfMemoryError("unable to create native thread: " + MESSAGE);
      }
      throw new RejectedExecutionException(MESSAGE);
    } else if (happens(0.03)) {
      log.count(Trouble.TASK_LOST);
    } else if (happens(0.03)) {
      log.count(Trouble.TASK_DELAYED);
      later.schedule(() -> threads.execute(task), random.nextInt(BLOCKED_MILLIS), TimeUnit.MILLISECONDS);
    } else if (happens(0.02)) {
      log.count(Trouble.TASK_DONE_BY_CALLER);
      task.run();
    } else {
      threads.execute(task);
    }
  }
}
