package dev.rollcall.tools.bench;

import dev.rollcall.MembershipListener;
import dev.rollcall.NodeState;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.runtime.observer.ObserverDriver;
import dev.rollcall.store.Store;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.bench.StoreTraffic.Counts;
import dev.rollcall.tools.simulate.cluster.Fleet;
import dev.rollcall.tools.simulate.cluster.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Counts the store traffic that observers of an idle cluster cause, in virtual time. */
public final class IdleObservers {
  private static final int MEMBERS = 10;

  private IdleObservers() {}

  /** The result of a run. {@code calm} is the total store traffic of all observers while the cluster was idle. */
  public record Result(int observers, double seconds, Counts calm) {
    /** Returns the transactions per observer and second. */
    public double transactions() {
      return calm.transactions() / seconds / observers;
    }

    /** Returns the keys read per observer and second. */
    public double keysRead() {
      return calm.keysRead() / seconds / observers;
    }
  }

  public static Result measure(int observers, Duration time, long seed) {
    MemoryStore store = Fleet.newStore();
    Fleet fleet = new Fleet(store, way -> way, Scale.CONFIG, Scale.SETTINGS, Fleet.Listener.SILENT, seed);
    fleet.network().disableProbes();
    for (int i = 0; i < MEMBERS; i++) {
      fleet.add().start();
    }
    fleet.passUntil(() -> fleet.members().stream().allMatch(member -> member.api().state() == NodeState.ACTIVE),
        Scale.CONFIG.failureTimeout());
    StoreTraffic traffic = new StoreTraffic();
    SplittableRandom random = new SplittableRandom(seed);
    List<Observer> all = new ArrayList<>();
    for (int i = 0; i < observers; i++) {
      all.add(new Observer(fleet.time(), traffic.on(store), random.split()));
    }
    fleet.time().pass(Scale.CONFIG.leaseDuration());
    Counts calm = traffic.during(() -> fleet.time().pass(time));
    if (!all.stream().allMatch(observer -> observer.driver.isCurrent())) {
      throw new IllegalStateException("an observer is out of date although the cluster is idle");
    }
    return new Result(observers, time.toNanos() / 1e9, calm);
  }

  /** Runs an observer's driver at the virtual times that the driver requests. */
  private static final class Observer {
    private final VirtualTime time;
    private final ObserverDriver driver;
    private long generation;

    Observer(VirtualTime time, Store store, SplittableRandom random) {
      this.time = time;
      this.driver = new ObserverDriver(store, new Keys(Fleet.CLUSTER), MembershipListener.SILENT, time::nowNanos,
          () -> Instant.EPOCH.plus(time.now()), random::nextDouble, () -> runAt(this.time.nowNanos()),
          new Supervisor(failure -> {}));
      runAt(time.nowNanos());
    }

    private void runAt(long nanos) {
      long scheduled = ++generation;
      time.at(nanos, () -> {
        if (scheduled == generation) {
          long wait = driver.run();
          // A watch that fired during the run may already have rescheduled the driver.
          if (scheduled == generation && wait != Long.MAX_VALUE) {
            runAt(time.nowNanos() + wait);
          }
        }
      });
    }
  }
}
