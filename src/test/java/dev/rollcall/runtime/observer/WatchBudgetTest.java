package dev.rollcall.runtime.observer;

import static dev.rollcall.runtime.observer.Router.KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterObserver;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Election;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.observer.PlacementWatches.Budget;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the observers and members of one process share the store client's limited number of watches. */
class WatchBudgetTest {
  private static final int CLIENT_LIMIT = 10_000;
  private static final List<ActorId> NAMES = IntStream.range(0, 400).mapToObj(i -> ActorId.of("name-" + i)).toList();

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = new ManualMember("n1", store);

  @BeforeEach
  void placeAllNamesOnN1() {
    ManualMember.join(n1);
    for (ActorId name : NAMES) {
      Router.place(store, KEYS, name, n1);
      Router.place(store, KEYS.elections(), name, n1);
    }
  }

  /** Returns a store client that rejects watches beyond its limit, as FoundationDB's does. */
  private HookedLink limitedClient(AtomicInteger open) {
    HookedLink client = new HookedLink(store);
    client.watches(watch -> {
      if (open.get() >= CLIENT_LIMIT) {
        watch.cancel(true);
        return CompletableFuture.failedFuture(new StoreUnavailableException("too many watches"));
      }
      open.incrementAndGet();
      watch.whenComplete((fired, failure) -> open.decrementAndGet());
      return watch;
    });
    return client;
  }

  @Test
  @Tag("slow")
  void busy_observers_leave_enough_watches_for_a_member_on_the_same_client() {
    AtomicInteger open = new AtomicInteger();
    HookedLink client = limitedClient(open);
    List<ClusterObserver> observers = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        ClusterObserver observer = ClusterObserver.open(client, KEYS.cluster());
        observers.add(observer);
        assertThat(NAMES)
            .allMatch(name -> observer.locate(name).isPresent() && observer.leader(name.value()).isPresent());
      }
      ManualMember n2 = new ManualMember("n2", client);
      n2.advanceUntilDone(n2.driver().join());
      assertThat(n2.complainsOf(Code.WATCH_FAILED)).as("a watch of the member failed").isFalse();
      assertThat(open.get()).isLessThan(CLIENT_LIMIT * 55 / 100);
    } finally {
      observers.forEach(ClusterObserver::close);
    }
  }

  private static void locateAll(Router... routers) {
    for (Router router : routers) {
      assertThat(NAMES).allMatch(name -> router.actors.locate(name).isPresent());
    }
  }

  @Test
  void two_observers_share_the_watch_budget_equally_until_one_closes() {
    Budget budget = new Budget(100);
    Router early = new Router(store, budget);
    Router late = new Router(store, budget);
    locateAll(early, late);
    assertThat(List.of(early.openWatches(), late.openWatches())).containsExactly(100L, 1L);

    early.pass(ObserverDriver.REFRESH.plusNanos(1));
    late.pass(ObserverDriver.REFRESH.plusNanos(1));
    locateAll(early, late);
    assertThat(List.of(early.openWatches(), late.openWatches())).containsExactly(50L, 50L);

    early.actors.close();
    late.pass(ObserverDriver.REFRESH.plusNanos(1));
    locateAll(early, late);
    assertThat(List.of(early.openWatches(), late.openWatches())).containsExactly(0L, 100L);
  }

  @Test
  void an_observer_polls_an_election_for_changes_if_its_watch_budget_is_exhausted() {
    Election reports = n1.driver().election("reports");
    n1.advanceUntilDone(reports.campaign());
    Router router = new Router(store, new Budget(2));
    Supplier<String> leader = () -> Router.node(router.leaders.locate(ActorId.of("reports")));
    assertThat(NAMES.subList(0, 10)).allMatch(name -> router.leaders.locate(name).isPresent());
    assertThat(List.of(leader.get(), leader.get())).containsOnly("n1");
    assertThat(router.transactionsOf(() -> assertThat(leader.get()).isEqualTo("n1"))).isZero();
    assertThat(router.openWatches()).as("the budget, and the first watch of a group").isEqualTo(3);

    n1.advanceUntilDone(reports.resign());
    router.pass(ActorLocations.QUIET);
    assertThat(leader.get()).isEqualTo("none");
  }
}
