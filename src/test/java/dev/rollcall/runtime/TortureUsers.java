package dev.rollcall.runtime;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.NodeId;
import dev.rollcall.StaleFenceException;
import dev.rollcall.migration.ActorFence;
import dev.rollcall.protocol.PrimaryFence;
import dev.rollcall.runtime.FencedWrites.Write;
import dev.rollcall.runtime.TortureLog.Trouble;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * The application threads of a {@link Torture}. They activate, place, move and deactivate actors, campaign in
 * elections, and make fenced writes through any process, sometimes long after obtaining the fence.
 */
final class TortureUsers implements AutoCloseable {
  private static final int THREADS = 4;
  private static final int MAX_FENCES = 60;
  private static final int MAX_PENDING = 20;
  private static final int BETWEEN_NANOS = 4_000_000;
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final List<TortureMember> members;
  private final List<ActorId> actors;
  private final Store store;
  private final TortureLog log;
  private final FencedWrites writes = new FencedWrites();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  /** Creates the workload. The store is used to check the writes, and must be free of faults. */
  TortureUsers(List<TortureMember> members, List<ActorId> actors, Store store, TortureLog log) {
    this.members = members;
    this.actors = actors;
    this.store = store;
    this.log = log;
  }

  void start(Random random) {
    IntStream.range(0, THREADS).forEach(i -> {
      Random own = new Random(random.nextLong());
      threads.add(new Thread(() -> use(own), "torture-user-" + i));
    });
    threads.forEach(Thread::start);
  }

  /** Checks the fenced writes committed since the last call. */
  void check() {
    writes.check(store).forEach(log::violation);
  }

  /** Returns the number of writes checked so far. */
  long writes() {
    return writes.checked();
  }

  private void use(Random random) {
    List<Object> fences = new ArrayList<>();
    while (!stopped) {
      List<TortureMember> running = List.copyOf(members);
      if (!running.isEmpty()) {
        TortureMember process = running.get(random.nextInt(running.size()));
        try {
          use(process, actors.get(random.nextInt(actors.size())), fences, random);
        } catch (StoreUnavailableException e) {
          log.event(process.node().value(), process + " has no store for a write");
        } catch (Throwable e) {
          log.violation("a user of " + process + " got " + e + " at " + List.of(e.getStackTrace()));
        }
      }
      LockSupport.parkNanos(random.nextInt(BETWEEN_NANOS));
    }
  }

  private void use(TortureMember process, ActorId actor, List<Object> fences, Random random) {
    Actors here = process.member().actors();
    int what = random.nextInt(100);
    boolean mayAsk = process.open().size() < MAX_PENDING;
    if (what < 8 && mayAsk) {
      process.trackActorChange("activate " + actor, here.activate(actor));
    } else if (what < 12 && mayAsk) {
      process.trackPlacement("place " + actor, here.place(actor));
    } else if (what < 15 && mayAsk) {
      process.elections().use(random);
    } else if (what < 20 && here.runs(actor)) {
      NodeId target = NodeId.of("t" + (1 + random.nextInt(Torture.NODES)));
      process.trackActorChange("move " + actor + " to " + target, here.move(actor, target));
    } else if (what < 30 && here.runs(actor)) {
      process.trackActorChange("deactivate " + actor, here.deactivate(actor));
    } else if (what < 33 && mayAsk) {
      process.track("locate " + actor, here.locate(actor));
    } else if (what < 60) {
      process.member().fence().ifPresent(fences::add);
      here.fence(actor).ifPresent(fences::add);
      process.member().election(TortureElections.ALL.get(random.nextInt(TortureElections.ALL.size()))).fence()
          .ifPresent(fences::add);
    } else if (!fences.isEmpty()) {
      write(process, fences.get(random.nextInt(fences.size())));
    }
    if (fences.size() > MAX_FENCES) {
      fences.remove(random.nextInt(fences.size()));
    }
  }

  /**
   * Makes a fenced write. The process need not own the fence, because a write may arrive long after the owner has died.
   */
  private void write(TortureMember process, Object behind) {
    try (Transaction transaction = process.link().begin(TIMEOUT)) {
      if (behind instanceof PrimaryFence fence) {
        fence.check(transaction);
        FencedWrites.append(transaction,
            new Write("primary", fence.term(), fence.node() + "#" + fence.incarnation()));
      } else if (behind instanceof ActorFence fence) {
        fence.check(transaction);
        FencedWrites.append(transaction, new Write(
            fence.actor().value(), fence.epoch(), fence.host().node() + "#" + fence.host().incarnation()));
      }
      if (transaction.tryCommit() instanceof CommitOutcome.Committed) {
        log.count(behind instanceof PrimaryFence ? Trouble.WRITTEN_BY_PRIMARY : Trouble.WRITTEN_BY_ACTOR);
      }
    } catch (StaleFenceException e) {
      log.count(behind instanceof PrimaryFence ? Trouble.STALE_PRIMARY_REFUSED : Trouble.STALE_ACTOR_REFUSED);
    }
  }

  @Override
  public void close() {
    stopped = true;
    threads.forEach(thread -> Await.until(thread.getName() + " ends", () -> !thread.isAlive()));
  }
}
