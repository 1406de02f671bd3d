package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how the primary migrates actors, including when the placement strategy misbehaves. */
class MigrationTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration STUCK_AFTER = ManualMember.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(2));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final AtomicInteger calls = new AtomicInteger();
  private PlacementStrategy strategy = new LeastLoaded();
  private final List<Runnable> queued = new ArrayList<>();
  private boolean workersBlocked;
  private final Executor workers = task -> {
    if (workersBlocked) {
      queued.add(task);
    } else {
      task.run();
    }
  };
  private final ManualMember n1 =
      new ManualMember("n1", link, Runnable::run, workers, Runnable::run, (candidates, loads) -> {
        calls.incrementAndGet();
        return strategy.choose(candidates, loads);
      });

  /** Activates the actors on n2, and then runs only the primary until it has marked n2 as failed. */
  private void failHostOf(ActorId... actors) {
    n1.driver().join();
    n1.advance(POLL);
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    ManualMember.advance(POLL, n1, n2);
    for (ActorId actor : actors) {
      n2.driver().actors().activate(actor).join();
    }
    calls.set(0);
    n1.listener().clear();
    while (!n1.listener().events().contains("failed n2")) {
      n1.advance(Duration.ofMillis(50));
    }
  }

  private boolean runs(ActorId actor) {
    return n1.driver().actors().runs(actor);
  }

  @Test
  void a_placement_strategy_that_throws_is_reported_and_retried_at_each_poll() {
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no map");
    };
    failHostOf(A);
    n1.advance(POLL);
    assertThat(n1.driver().health().complaints()).containsExactly(new Complaint(Code.PLACEMENT_FAILED,
        "the placement strategy failed to place an actor: java.lang.IllegalStateException: no map"));
    calls.set(0);
    n1.advance(POLL.multipliedBy(10));
    assertThat(calls.get()).isBetween(8, 12);
    n1.advance(STUCK_AFTER);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).anyMatch(text -> text.matches(
        "actors wait to be moved \\(1\\), the longest a for \\d+ s: the placement strategy has not chosen a node"));
    strategy = new LeastLoaded();
    n1.advance(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void a_placement_strategy_that_throws_an_error_or_returns_null_is_reported_until_it_recovers() {
    strategy = (candidates, loads) -> {
      throw new NoClassDefFoundError("no map");
    };
    failHostOf(A);
    n1.advance(POLL);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).singleElement().asString()
        .endsWith("java.lang.NoClassDefFoundError: no map");
    strategy = (candidates, loads) -> null;
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).singleElement().asString()
        .startsWith("the placement strategy failed to place an actor").doesNotContain("NoClassDefFoundError");
    strategy = (candidates, loads) -> Map.of();
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.complainsOf(Code.PLACEMENT_FAILED)).isFalse();
    strategy = new LeastLoaded();
    n1.advance(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
  }

  @Test
  void a_placement_strategy_that_throws_a_cancellation_is_reported_like_any_other() {
    strategy = (candidates, loads) -> {
      throw new CancellationException("no map");
    };
    failHostOf(A);
    n1.advance(POLL);
    assertThat(n1.complainsOf(Code.PLACEMENT_FAILED)).isTrue();
  }

  @Test
  void a_blocked_placement_strategy_does_not_block_the_primary_and_its_late_result_is_used() {
    n1.driver().join();
    n1.advance(POLL);
    workersBlocked = true;
    failHostOf(A, ActorId.of("b"));
    n1.advance(LEASE.minus(POLL));
    assertThat(n1.complainsOf(Code.PLACEMENT_BLOCKED)).isFalse();
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).anyMatch(text -> text.matches(
        "the placement strategy has run for 1\\d{4} ms to place 2 actors"));
    assertThat(n1.driver().process().believesPrimary()).isTrue();
    assertThat(n1.listener().events()).doesNotContain("leaseLost", "primaryLost n1");
    workersBlocked = false;
    List.copyOf(queued).forEach(Runnable::run);
    assertThat(calls).hasValue(1);
    assertThat(n1.wantsToRun()).isTrue();
    n1.advance(Duration.ofMillis(10));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void an_actor_that_no_node_can_accept_is_eventually_reported_as_a_stuck_migration() {
    strategy = (candidates, loads) -> Map.of();
    failHostOf(A);
    n1.advance(STUCK_AFTER.minus(POLL));
    assertThat(n1.driver().health().isHealthy()).isTrue();
    assertThat(n1.actorsDue()).isEqualTo(1);
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).singleElement().asString().matches(
        "MIGRATION_STUCK: actors wait to be moved \\(1\\), the longest a for \\d+ s: no node can accept it");
    strategy = new LeastLoaded();
    n1.advance(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void the_placement_strategy_is_called_again_if_it_chooses_an_inactive_node() {
    strategy = (candidates, loads) -> Map.of(A, NodeId.of("n9"));
    failHostOf(A);
    n1.advance(STUCK_AFTER.plus(POLL));
    assertThat(n1.driver().health().complaints()).singleElement().asString().contains("MIGRATION_STUCK", "n9");
    strategy = new LeastLoaded();
    n1.advance(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
  }

  @Test
  void a_damaged_placement_does_not_block_the_migration_of_other_actors() {
    Bytes placement = KEYS.actors().placement(A);
    strategy = (candidates, loads) -> {
      StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
      return new LeastLoaded().choose(candidates, loads);
    };
    failHostOf(A, ActorId.of("b"));
    n1.advance(POLL.multipliedBy(3));
    assertThat(runs(ActorId.of("b"))).isTrue();
    assertThat(n1.complainsOf(Code.DAMAGED_KEY)).isTrue();
  }

  @Test
  void migration_waits_until_a_damaged_primary_record_is_repaired() {
    AtomicReference<Bytes> original = new AtomicReference<>();
    strategy = (candidates, loads) -> {
      if (original.get() == null) {
        original.set(StoreFixture.read(store, KEYS.primary()));
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), Bytes.of((byte) 9)));
      }
      return new LeastLoaded().choose(candidates, loads);
    };
    failHostOf(A);
    n1.advance(STUCK_AFTER.plus(POLL));
    assertThat(runs(A)).isFalse();
    assertThat(n1.driver().health().complaints()).extracting(Complaint::toString)
        .anyMatch(
            text -> text.matches("MIGRATION_STUCK: .* the longest a for .*" + Keys.describe(KEYS.primary()) + ".*"));
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), original.get()));
    n1.advance(POLL.multipliedBy(4));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void a_conflicting_migration_is_retried_with_a_backoff_that_resets_after_success() {
    for (ActorId actor : List.of(A, ActorId.of("b"))) {
      Bytes placement = KEYS.actors().placement(actor);
      List<Duration> tries = new ArrayList<>();
      strategy = (candidates, loads) -> {
        tries.add(Duration.ofNanos(n1.context().clock().getAsLong()));
        return new LeastLoaded().choose(candidates, loads);
      };
      link.onCall(call -> {
        if (call.isWriteOf(placement) && tries.size() <= 6) {
          StoreFixture.commit(store, transaction -> transaction.set(placement, transaction.get(placement)));
        }
      });
      failHostOf(actor);
      n1.advance(POLL);
      assertThat(runs(actor)).isTrue();
      assertThat(tries).hasSize(7);
      assertThat(tries.get(1).minus(tries.get(0))).isBetween(Duration.ofMillis(1), Duration.ofMillis(5));
    }
    assertThat(n1.recordedMetrics()).contains("MigrateActors conflict 0", "MigrateActors performed 0");
  }

  @Test
  @Tag("slow")
  void a_thousand_actors_migrate_without_a_delay_between_batches() {
    ActorId[] actors = new ActorId[1_000];
    for (int i = 0; i < actors.length; i++) {
      actors[i] = ActorId.of("a" + i);
    }
    failHostOf(actors);
    link.onCall(call -> n1.pauseFor(Duration.ofMillis(call.name().equals("tryCommit") ? 1 : 0)));
    n1.advance(POLL.plusMillis(100));
    assertThat(n1.recordedMetrics()).filteredOn(line -> line.startsWith("MigrateActors")).hasSizeGreaterThan(1)
        .allMatch(line -> line.matches("MigrateActors performed \\d"));
    n1.advance(POLL);
    assertThat(n1.driver().actors().count()).isEqualTo(actors.length);
    assertThat(n1.actorsDue()).isEqualTo(0);
  }

  @Test
  void a_former_primary_reports_no_migration_issues() {
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no map");
    };
    failHostOf(A, ActorId.of("b"));
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.complainsOf(Code.PLACEMENT_FAILED)).isTrue();
    n1.advance(STUCK_AFTER);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::toString)
        .anyMatch(text -> text.startsWith("MIGRATION_STUCK: actors wait to be moved (2)"));
    n1.driver().leave();
    n1.advance(POLL);
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void the_migration_log_reports_an_unknown_number_of_remaining_actors_during_an_outage() {
    RecordingLogger log = new RecordingLogger();
    MigrationTask task = n1.part(log, (member, reachability, placement) -> {
      member.take(NodeJoin.class, outcome -> {});
      return new MigrationTask(member, placement, actor -> Optional.empty());
    });
    link.cut();
    task.run();
    assertThat(log.lines())
        .containsExactly("INFO migration cluster=test node=n1 moved=0 left=unknown result=store_unavailable");
    assertThat(task.hasTimedOut()).isTrue();
  }
}
