package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Election;
import dev.rollcall.LeastLoaded;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A complaint ends with its cause, also if the work that failed is never done again. */
class EndOfComplaintsTest {
  private static final ActorKeys KEYS = new Keys("test").actors();
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final PlacementStrategy THROWS = (candidates, loads) -> {
    throw new IllegalStateException("no map");
  };

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private PlacementStrategy strategy = new LeastLoaded();
  private final ManualMember n1 = new ManualMember("n1", way, Runnable::run, Runnable::run, Runnable::run,
      (candidates, loads) -> strategy.choose(candidates, loads));
  private final ManualMember n2 = new ManualMember("n2", store);

  private void passUntilItComplainsOf(Code code) {
    ManualMember.timeUntil(() -> n1.complainsOf(code), POLL.dividedBy(8), n1, n2);
  }

  private void assertComplaintsEnd() {
    ManualMember.pass(ManualMember.CONFIG.failureTimeout().plus(LEASE.multipliedBy(10)), n1, n2);
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  @Test
  void of_an_actor_that_starts_at_last() {
    ManualMember.join(n1);
    AtomicInteger starts = new AtomicInteger();
    n1.listener().onEvent(event -> {
      if (event.startsWith("activated a ") && starts.incrementAndGet() <= 2) {
        throw new IllegalStateException("not yet");
      }
    });
    n1.driver().actors().activate(A).join();
    ManualMember.timeUntil(() -> starts.get() == 3, POLL.dividedBy(8), n1, n2);
    assertThat(n1.driver().health().complaints()).anyMatch(complaint -> complaint.text().contains("failed 2 times"));
    assertComplaintsEnd();
  }

  private List<ActorId> activateAtN2(int count) {
    List<ActorId> actors = IntStream.range(0, count).mapToObj(i -> ActorId.of("a" + i)).toList();
    actors.forEach(actor -> n2.driver().actors().activate(actor).join());
    return actors;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, MigrationQueue.BATCH + 1})
  void of_a_strategy_that_threw_for_actors_which_an_operator_has_removed(int count) {
    ManualMember.join(n1, n2);
    List<ActorId> actors = activateAtN2(count);
    ActorHost gone = host(n2);
    n2.driver().close();
    strategy = THROWS;
    passUntilItComplainsOf(Code.PLACEMENT_FAILED);
    StoreFixture.commit(store, transaction -> actors.forEach(actor -> {
      transaction.clear(KEYS.placement(actor));
      transaction.clear(KEYS.placed(gone, actor));
    }));
    assertComplaintsEnd();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void of_a_strategy_that_threw_when_there_were_two_to_balance(boolean itselfLeaves) {
    ManualMember.join(n1);
    n1.driver().actors().place(A).join();
    strategy = THROWS;
    n2.driver().join();
    passUntilItComplainsOf(Code.PLACEMENT_FAILED);
    (itselfLeaves ? n1 : n2).driver().leave();
    assertComplaintsEnd();
  }

  /** As many as are read at once, so that the next poll begins after them. */
  @Test
  void of_false_arrivals_that_an_operator_has_removed() {
    ManualMember.join(n2, n1);
    activateAtN2(ActivationTask.BATCH).forEach(
        actor -> StoreFixture.commit(store,
            transaction -> transaction.set(KEYS.arrival(host(n1), actor), Bytes.EMPTY)));
    passUntilItComplainsOf(Code.MIGRATION_STUCK);
    StoreFixture.commit(store, transaction -> transaction.clearRange(KEYS.arrivals(host(n1))));
    assertComplaintsEnd();
  }

  @Test
  void of_a_watch_for_elections_once_the_member_stands_for_none() {
    ManualMember leader = new ManualMember("n2", store);
    ManualMember.join(n1, leader);
    leader.driver().election("reports").campaign();
    ManualMember.pass(LEASE, n1, leader);
    way.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    Election reports = n1.driver().election("reports");
    reports.campaign();
    passUntilItComplainsOf(Code.WATCH_FAILED);
    reports.resign();
    way.watches(watch -> watch);
    leader.awaits(leader.driver().leave());
    assertComplaintsEnd();
  }

  @Test
  void of_watches_once_the_member_has_left() {
    way.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    ManualMember.join(n1);
    passUntilItComplainsOf(Code.WATCH_FAILED);
    n1.driver().leave();
    assertComplaintsEnd();
  }
}
