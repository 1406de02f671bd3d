package dev.rollcall.tools.stress;

import dev.rollcall.MembershipListener;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.simulate.cluster.CloseCallers.Caller;
import dev.rollcall.tools.stress.StressMember.ActorStyle;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;

/** What one member's callbacks do after they are recorded: block, throw, call the member or close it. Thread-safe. */
final class HostileCallbacks implements Application.CallbackBody {
  private static final Duration MAX_WORK = Duration.ofMillis(20);
  private static final Duration MAX_WAIT = Duration.ofMillis(200);
  private static final Map<String, Trouble> COUNTED_EVENTS =
      Map.of("superseded", Trouble.SUPERSEDED, "suspected", Trouble.SUSPECTED, "failed", Trouble.FAILED, "leaseLost",
          Trouble.LEASE_LOST, "leaseRegained", Trouble.LEASE_REGAINED, "primaryElected", Trouble.ELECTED);

  private final StressCluster cluster;
  private final Chaos chaos;
  private final StressMember process;
  private final ActorStyle style;
  /** Held during each callback that the member must invoke one at a time. */
  private final ReentrantLock serial = new ReentrantLock();

  HostileCallbacks(StressCluster cluster, StressMember process, ActorStyle style) {
    this.cluster = cluster;
    this.chaos = cluster.chaos();
    this.process = process;
    this.style = style;
  }

  MembershipListener listener() {
    Class<MembershipListener> type = MembershipListener.class;
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
      if (method.getDeclaringClass() == Object.class) {
        return method.invoke(this, args);
      }
      requireSerial(method.getName(), () -> duringEvent(method.getName()));
      return null;
    }));
  }

  @Override
  public void during(Application application, Name name, boolean isStart) {
    if (name.equals(StressCluster.STEADY)) {
      duringSteadyJob(isStart);
    } else if (name.isElection()) {
      chaos.count(isStart ? Trouble.LEAD_GAINED : Trouble.LEAD_LOST);
      duringWork(name, isStart ? Caller.GAINED : Caller.LOST, Trouble.LEADER_BLOCKS, Trouble.LEADER_THROWS);
    } else {
      duringActor(name, isStart);
    }
  }

  /** Runs a callback that must not overlap another. The history does not record when a membership callback ends. */
  void requireSerial(String callback, Runnable body) {
    if (serial.isHeldByCurrentThread() || !serial.tryLock()) {
      cluster.violated(Guarantee.CALLBACKS_ARE_SERIAL, process + " invokes " + callback + " during another callback");
      return;
    }
    try {
      body.run();
    } finally {
      serial.unlock();
    }
  }

  private void duringEvent(String event) {
    cluster.history().require(!event.equals("missed"), Guarantee.CHANGES_ARE_DELIVERED_ONCE,
        () -> process + " misses events, although its listener never blocks for long");
    Optional.ofNullable(COUNTED_EVENTS.get(event)).ifPresent(chaos::count);
    chaos.mayBlock(Trouble.LISTENER_BLOCKS, 0.03);
    mayCallMember();
    process.mayCloseFrom(Caller.LISTENER, 0.002);
    chaos.mayThrow(Trouble.LISTENER_THROWS, 0.1);
  }

  private void duringSteadyJob(boolean isStart) {
    process.mayCloseFrom(Caller.JOB, 0.05);
    if (isStart) {
      chaos.mayThrow(Trouble.JOB_THROWS, 0.3);
    } else {
      chaos.mayBlock(Trouble.JOB_OUTLASTS_TERM, 0.5);
    }
  }

  private void duringActor(Name actor, boolean isStart) {
    chaos.count(style);
    chaos.count(isStart ? Trouble.ACTIVATED : Trouble.DEACTIVATED);
    mayCallMember();
    duringWork(actor, isStart ? Caller.OPEN : Caller.CLOSE, Trouble.ACTOR_BLOCKS, Trouble.ACTOR_THROWS);
  }

  private void duringWork(Name name, Caller caller, Trouble blocking, Trouble throwing) {
    if (chaos.happens(0.01)) {
      process.closeFrom(caller);
    } else if (!cluster.shape().hasDefaultTimeouts() && chaos.injects(Trouble.WORK_OUTLASTS_DRAIN, 0.01)) {
      Chaos.sleep(cluster.shape().drainTimeout().multipliedBy(2));
    } else if (chaos.injects(Trouble.CALLBACK_AWAITS_REQUEST, 0.15)) {
      await(process.call(chaos.nextBoolean() ? name : chaos.pick(cluster.shape().actors())));
    } else if (chaos.happens(0.3)) {
      chaos.sleepUpTo(MAX_WORK);
    }
    chaos.mayBlock(blocking, 0.03);
    chaos.mayThrow(throwing, 0.1);
  }

  private void await(Application.Request request) {
    try {
      process.application().await(request, MAX_WAIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void mayCallMember() {
    if (!chaos.injects(Trouble.CALLBACK_CALLS_MEMBER, 0.1)) {
      return;
    }
    try {
      switch (chaos.nextInt(8)) {
        case 0 -> process.api().health();
        case 1 -> process.api().details();
        case 2 -> process.api().details(process.node());
        case 3 -> process.call(Method.ACTIVATE, chaos.pick(cluster.shape().actors()));
        case 4 -> process.join();
        case 5 -> process.leave();
        default -> awaitJoin();
      }
    } catch (StoreUnavailableException e) {
      // Expected: details() reads the store.
    }
  }

  private void awaitJoin() {
    chaos.count(Trouble.CALLBACK_AWAITS_JOIN);
    try {
      process.join().get(1, TimeUnit.MINUTES);
    } catch (IllegalStateException | ExecutionException e) {
      // Expected: waiting in a callback is refused, or the join has failed or was cancelled.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException e) {
      cluster.violated(Guarantee.FUTURES_COMPLETE, "a callback of " + process + " waits forever for a join");
    }
  }
}
