package dev.rollcall.runtime.observer;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorLocation;
import dev.rollcall.MembershipListener;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.loop.Supervisor;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A test fixture that runs the components of an observer without threads, in virtual time. */
final class Router {
  static final Keys KEYS = new Keys("test");

  final HookedLink link;
  final ObserverDriver driver;
  final ActorLocations actors;
  final ActorLocations leaders;
  final AtomicInteger transactions = new AtomicInteger();
  final List<CompletableFuture<?>> watches = new CopyOnWriteArrayList<>();
  volatile Executor background = Runnable::run;
  volatile long nowNanos;

  Router(Store store) {
    this(store, new PlacementWatches.Budget(Integer.MAX_VALUE));
  }

  Router(Store store, PlacementWatches.Budget budget) {
    link = new HookedLink(store);
    driver = new ObserverDriver(
        link, KEYS, MembershipListener.SILENT, () -> nowNanos, () -> Instant.EPOCH, () -> 0.5, () -> {},
        new Supervisor(failure -> {}));
    actors = new ActorLocations(link, KEYS, () -> nowNanos, driver, read -> background.execute(read), budget);
    leaders =
        new ActorLocations(link, KEYS.elections(), () -> nowNanos, driver, read -> background.execute(read), budget);
    onCall(call -> {});
    link.watches(watch -> {
      watches.add(watch);
      return watch;
    });
  }

  void onCall(Consumer<String> hook) {
    link.onCall(call -> {
      transactions.addAndGet(call.name().equals(HookedLink.BEGIN) ? 1 : 0);
      hook.accept(call.name());
    });
  }

  long openWatches() {
    return watches.stream().filter(watch -> !watch.isDone()).count();
  }

  /** Advances the clock without letting the observer poll. */
  void pass(Duration time) {
    nowNanos = Math.addExact(nowNanos, time.toNanos());
  }

  /** Returns how many transactions the calls begin. */
  int transactionsOf(Runnable calls) {
    int before = transactions.get();
    calls.run();
    return transactions.get() - before;
  }

  static String node(Optional<ActorLocation> location) {
    return location.map(found -> found.host().node().value()).orElse("none");
  }

  static void place(Store store, Keys keys, ActorId name, ManualMember member) {
    StoreFixture.commit(store, transaction -> {
      WritablePlacements placements = Placements.writable(transaction, keys);
      placements.place(name, new ActorHost(member.context().self(), member.driver().process().incarnation()));
      placements.count();
    });
  }
}
