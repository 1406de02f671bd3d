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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a health issue clears when its cause is gone, even if the failed work is never retried. */
class HealthRecoveryTest {
  private static final ActorKeys KEYS = new Keys("test").actors();
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final PlacementStrategy THROWS = (candidates, loads) -> {
    throw new IllegalStateException("no map");
  };

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private PlacementStrategy strategy = new LeastLoaded();
  private final ManualMember n1 = new ManualMember("n1", link, Runnable::run, Runnable::run, Runnable::run,
      (candidates, loads) -> strategy.choose(candidates, loads));
  private final ManualMember n2 = new ManualMember("n2", store);

  private void awaitHealthIssue(Code code) {
    ManualMember.timeUntil(() -> n1.complainsOf(code), POLL.dividedBy(8), n1, n2);
  }

  private void assertHealthIssuesClear() {
    ManualMember.advance(ManualMember.CONFIG.failureTimeout().plus(LEASE.multipliedBy(10)), n1, n2);
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  @Test
  void the_health_issue_for_a_failed_actor_start_clears_once_the_actor_starts() {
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
    assertHealthIssuesClear();
  }

  private List<ActorId> activateAtN2(int count) {
    List<ActorId> actors = IntStream.range(0, count).mapToObj(i -> ActorId.of("a" + i)).toList();
    actors.forEach(actor -> n2.driver().actors().activate(actor).join());
    return actors;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, MigrationQueue.BATCH + 1})
  void the_health_issue_for_failed_placement_clears_once_an_operator_removes_the_affected_actors(int count) {
    ManualMember.join(n1, n2);
    List<ActorId> actors = activateAtN2(count);
    ActorHost gone = host(n2);
    n2.driver().close();
    strategy = THROWS;
    awaitHealthIssue(Code.PLACEMENT_FAILED);
    StoreFixture.commit(store, transaction -> actors.forEach(actor -> {
      transaction.clear(KEYS.placement(actor));
      transaction.clear(KEYS.placed(gone, actor));
    }));
    assertHealthIssuesClear();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_health_issue_for_failed_rebalancing_clears_once_only_one_member_remains(boolean n1Leaves) {
    ManualMember.join(n1);
    n1.driver().actors().place(A).join();
    strategy = THROWS;
    n2.driver().join();
    awaitHealthIssue(Code.PLACEMENT_FAILED);
    (n1Leaves ? n1 : n2).driver().leave();
    assertHealthIssuesClear();
  }

  /** Announces exactly one full batch of incoming actors, so that the next poll resumes after the last key. */
  @Test
  @Tag("slow")
  void the_stuck_migration_health_issue_clears_once_an_operator_deletes_invalid_keys_for_incoming_actors() {
    ManualMember.join(n2, n1);
    activateAtN2(ActivationTask.BATCH).forEach(
        actor -> StoreFixture.commit(store,
            transaction -> transaction.set(KEYS.arrival(host(n1), actor), Bytes.EMPTY)));
    awaitHealthIssue(Code.MIGRATION_STUCK);
    StoreFixture.commit(store, transaction -> transaction.clearRange(KEYS.arrivals(host(n1))));
    assertHealthIssuesClear();
  }

  @Test
  void the_health_issue_for_a_failed_election_watch_clears_once_the_member_stops_campaigning() {
    ManualMember leader = new ManualMember("n2", store);
    ManualMember.join(n1, leader);
    leader.driver().election("reports").campaign();
    ManualMember.advance(LEASE, n1, leader);
    link.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    Election reports = n1.driver().election("reports");
    reports.campaign();
    awaitHealthIssue(Code.WATCH_FAILED);
    reports.resign();
    link.watches(watch -> watch);
    leader.advanceUntilDone(leader.driver().leave());
    assertHealthIssuesClear();
  }

  @Test
  void the_health_issue_for_a_failed_store_watch_clears_once_the_member_has_left() {
    link.watches(watch -> CompletableFuture.failedFuture(new IllegalStateException("too many watches")));
    ManualMember.join(n1);
    awaitHealthIssue(Code.WATCH_FAILED);
    n1.driver().leave();
    assertHealthIssuesClear();
  }
}
