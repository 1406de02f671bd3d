package dev.rollcall.tools.simulate.cluster;

import dev.rollcall.ClusterLock;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Name;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/**
 * Calls {@code close()} from each kind of code of one simulated process. It provokes the callback, job or grant in
 * which it then makes the call. The process exits once the member has stopped. Not thread-safe.
 */
public final class CloseCallers {
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration FOREVER = Duration.ofDays(1);

  private final SimulatedProcess process;
  private final Set<Caller> waiting = EnumSet.noneOf(Caller.class);

  /** The code that calls {@code close()}, other than an ordinary thread. */
  public enum Caller {
    /** The next callback of the membership listener. */
    LISTENER,
    /** The next {@code open} of a worker. */
    OPEN,
    /** The next {@code close} of a worker. */
    CLOSE,
    GAINED,
    LOST,
    JOB,
    /** A stage that depends on a future of the member. */
    STAGE,
    /** A thread that holds a lock from {@code acquire}. */
    HOLDER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  CloseCallers(SimulatedProcess process) {
    this.process = process;
  }

  /** Arranges the call, which does not happen if the member never runs that code. Requires a simulated application. */
  public void closeFrom(Caller caller) {
    if (waiting.add(caller)) {
      process.inBackground(() -> provoke(caller));
    }
  }

  /** Drops the calls that have not begun. */
  public void cancel() {
    waiting.clear();
  }

  private void provoke(Caller caller) {
    Application application = process.application();
    Name name = nameOf(caller);
    switch (caller) {
      case LISTENER -> {
        // Only other members and faults cause its events.
      }
      case OPEN, CLOSE -> {
        if (process.hostsActors()) {
          call(Method.ACTIVATE, name);
        }
      }
      case GAINED, LOST -> {
        application.listen(name);
        call(Method.CAMPAIGN, name);
      }
      case JOB -> application.runJob(name, this::awaitInterrupt);
      case STAGE -> process.api().actors().locate(name.id()).whenComplete((placement, failure) -> close(caller));
      case HOLDER -> process.threads().start("holder", () -> hold(name));
    }
  }

  /** Each node has its own names, so that no caller waits for another member. */
  private Name nameOf(Caller caller) {
    String name = process.member().node() + "-closes-in-" + caller;
    return switch (caller) {
      case GAINED, LOST, JOB -> Name.election(name);
      case HOLDER -> Name.lock(name);
      default -> Name.actor(name);
    };
  }

  private void call(Method method, Name name) {
    process.application().call(method, name, process.member().node());
  }

  private void awaitInterrupt() {
    try {
      process.threads().sleep(FOREVER);
    } catch (InterruptedException e) {
      // The term has ended.
    }
  }

  private void hold(Name lock) {
    try (ClusterLock.Held held = process.api().lock(lock.given()).acquire(LOCK_TIMEOUT)) {
      process.application().hold(lock, held).run();
    } catch (InterruptedException | TimeoutException | StoreUnavailableException | IllegalStateException e) {
      waiting.remove(Caller.HOLDER);
    }
  }

  /** Receives each event of the {@link Fleet.Listener}. Those of workers are not callbacks of the listener. */
  void inEvent(String event) {
    if (!event.equals("activated") && !event.equals("deactivated")) {
      close(Caller.LISTENER);
    }
  }

  /** Receives each start and stop callback of the application. */
  void inCallback(Name name, boolean isStart) {
    for (Caller caller : EnumSet.range(Caller.OPEN, Caller.HOLDER)) {
      boolean closesInStop = caller == Caller.CLOSE || caller == Caller.LOST;
      boolean isOfWorkers = caller == Caller.OPEN || caller == Caller.CLOSE;
      if (!waiting.contains(caller) || !(isOfWorkers ? !name.isElection() : name.equals(nameOf(caller)))) {
        continue;
      }
      if (isStart != closesInStop) {
        close(caller);
      } else if (isStart) {
        process.inBackground(() -> call(name.isElection() ? Method.RESIGN : Method.DEACTIVATE, name));
      }
    }
  }

  /** Returns whether the work is a job or a holder, whose start and stop are not callbacks of the member. */
  boolean hasOwnThread(Name name) {
    return name.isElection() && (name.equals(nameOf(Caller.JOB)) || name.equals(nameOf(Caller.HOLDER)));
  }

  private void close(Caller caller) {
    if (waiting.remove(caller) && !process.isEnded()) {
      process.member().fleet().countFault(InjectedFault.CLOSE_FROM);
      process.close();
      // Only the member itself may end a leave that goes on in the background.
      process.stopped().thenRun(() -> {
        if (!process.isEnded()) {
          process.member().close();
        }
      });
    }
  }
}
