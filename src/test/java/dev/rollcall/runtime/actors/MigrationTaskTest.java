package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint;
import dev.rollcall.Complaint.Code;
import dev.rollcall.LeastLoaded;
import dev.rollcall.NodeId;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.migration.MigrationResult;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** How the primary moves actors, whatever the application's strategy does. */
class MigrationTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final ActorId A = ActorId.of("a");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final Duration TOO_LONG = ManualMember.SETTINGS.drainTimeout().plus(LEASE.multipliedBy(2));

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final AtomicInteger calls = new AtomicInteger();
  private PlacementStrategy strategy = new LeastLoaded();
  private final List<Runnable> kept = new ArrayList<>();
  private boolean keeps;
  private final Executor workers = task -> {
    if (keeps) {
      kept.add(task);
    } else {
      task.run();
    }
  };
  private final ManualMember n1 =
      new ManualMember("n1", way, Runnable::run, workers, Runnable::run, (candidates, loads) -> {
        calls.incrementAndGet();
        return strategy.choose(candidates, loads);
      });

  /** The primary is alone with an actor of a node that was failed. */
  private void losesTheHostOf(ActorId... actors) {
    n1.driver().join();
    n1.pass(POLL);
    ManualMember n2 = new ManualMember("n2", store);
    n2.driver().join();
    ManualMember.pass(POLL, n1, n2);
    for (ActorId actor : actors) {
      n2.driver().actors().activate(actor).join();
    }
    calls.set(0);
    n1.listener().clear();
    while (!n1.listener().events().contains("failed n2")) {
      n1.pass(Duration.ofMillis(50));
    }
  }

  private boolean runs(ActorId actor) {
    return n1.driver().actors().runs(actor);
  }

  @Test
  void when_the_strategy_throws_then_the_primary_says_so_and_asks_again_at_each_poll() {
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no map");
    };
    losesTheHostOf(A);
    n1.pass(POLL);
    assertThat(n1.driver().health().complaints()).containsExactly(new Complaint(Code.PLACEMENT_FAILED,
        "the placement strategy failed to place an actor: java.lang.IllegalStateException: no map"));
    calls.set(0);
    n1.pass(POLL.multipliedBy(10));
    assertThat(calls.get()).isBetween(8, 12);
    n1.pass(TOO_LONG);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).anyMatch(text -> text.matches(
        "actors wait to be moved \\(1\\), the longest a for \\d+ s: the placement strategy has not chosen a node"));
    strategy = new LeastLoaded();
    n1.pass(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_the_strategy_throws_an_error_or_returns_null_then_the_primary_says_so_until_it_does_not() {
    strategy = (candidates, loads) -> {
      throw new NoClassDefFoundError("no map");
    };
    losesTheHostOf(A);
    n1.pass(POLL);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).singleElement().asString()
        .endsWith("java.lang.NoClassDefFoundError: no map");
    strategy = (candidates, loads) -> null;
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).singleElement().asString()
        .startsWith("the placement strategy failed to place an actor").doesNotContain("NoClassDefFoundError");
    strategy = (candidates, loads) -> Map.of();
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.complainsOf(Code.PLACEMENT_FAILED)).isFalse();
    strategy = new LeastLoaded();
    n1.pass(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
  }

  @Test
  void when_the_strategy_does_not_return_then_the_primary_goes_on_and_its_late_answer_counts() {
    n1.driver().join();
    n1.pass(POLL);
    keeps = true;
    losesTheHostOf(A, ActorId.of("b"));
    n1.pass(LEASE.minus(POLL));
    assertThat(n1.complainsOf(Code.PLACEMENT_BLOCKED)).isFalse();
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).extracting(Complaint::text).anyMatch(text -> text.matches(
        "the placement strategy has run for 1\\d{4} ms to place 2 actors"));
    assertThat(n1.driver().process().believesPrimary()).isTrue();
    assertThat(n1.listener().events()).doesNotContain("leaseLost", "primaryLost n1");
    keeps = false;
    List.copyOf(kept).forEach(Runnable::run);
    assertThat(calls).hasValue(1);
    assertThat(n1.wantsToRun()).isTrue();
    n1.pass(Duration.ofMillis(10));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_no_node_can_take_an_actor_then_it_waits_and_the_primary_says_so_after_a_while() {
    strategy = (candidates, loads) -> Map.of();
    losesTheHostOf(A);
    n1.pass(TOO_LONG.minus(POLL));
    assertThat(n1.driver().health().isHealthy()).isTrue();
    assertThat(n1.migration().orElseThrow().results()).singleElement()
        .isInstanceOf(MigrationResult.NoCapacity.class);
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.driver().health().complaints()).singleElement().asString().matches(
        "MIGRATION_STUCK: actors wait to be moved \\(1\\), the longest a for \\d+ s: no node can accept it");
    strategy = new LeastLoaded();
    n1.pass(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_the_strategy_names_a_node_that_is_not_active_then_it_is_asked_again() {
    strategy = (candidates, loads) -> Map.of(A, NodeId.of("n9"));
    losesTheHostOf(A);
    n1.pass(TOO_LONG.plus(POLL));
    assertThat(n1.driver().health().complaints()).singleElement().asString().contains("MIGRATION_STUCK", "n9");
    strategy = new LeastLoaded();
    n1.pass(POLL.multipliedBy(2));
    assertThat(runs(A)).isTrue();
  }

  @Test
  void when_a_placement_is_damaged_then_the_primary_moves_the_other_actors() {
    Bytes placement = KEYS.actors().placement(A);
    strategy = (candidates, loads) -> {
      StoreFixture.commit(store, transaction -> transaction.set(placement, Bytes.of((byte) 9)));
      return new LeastLoaded().choose(candidates, loads);
    };
    losesTheHostOf(A, ActorId.of("b"));
    n1.pass(POLL.multipliedBy(3));
    assertThat(runs(ActorId.of("b"))).isTrue();
    assertThat(n1.complainsOf(Code.DAMAGED_KEY)).isTrue();
  }

  @Test
  void when_the_record_of_the_primary_is_damaged_then_actors_wait_until_it_is_repaired() {
    AtomicReference<Bytes> sound = new AtomicReference<>();
    strategy = (candidates, loads) -> {
      if (sound.get() == null) {
        sound.set(StoreFixture.read(store, KEYS.primary()));
        StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), Bytes.of((byte) 9)));
      }
      return new LeastLoaded().choose(candidates, loads);
    };
    losesTheHostOf(A);
    n1.pass(TOO_LONG.plus(POLL));
    assertThat(runs(A)).isFalse();
    assertThat(n1.driver().health().complaints()).extracting(Complaint::toString)
        .anyMatch(
            text -> text.matches("MIGRATION_STUCK: .* the longest a for .*" + Keys.describe(KEYS.primary()) + ".*"));
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.primary(), sound.get()));
    n1.pass(POLL.multipliedBy(4));
    assertThat(runs(A)).isTrue();
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  void when_a_batch_conflicts_then_it_is_tried_again_soon_after_pauses_that_begin_short_each_time() {
    for (ActorId actor : List.of(A, ActorId.of("b"))) {
      Bytes placement = KEYS.actors().placement(actor);
      List<Duration> tries = new ArrayList<>();
      strategy = (candidates, loads) -> {
        tries.add(Duration.ofNanos(n1.context().clock().getAsLong()));
        return new LeastLoaded().choose(candidates, loads);
      };
      way.onCall(call -> {
        if (call.isWriteOf(placement) && tries.size() <= 6) {
          StoreFixture.commit(store, transaction -> transaction.set(placement, transaction.get(placement)));
        }
      });
      losesTheHostOf(actor);
      n1.pass(POLL);
      assertThat(runs(actor)).isTrue();
      assertThat(tries).hasSize(7);
      assertThat(tries.get(1).minus(tries.get(0))).isBetween(Duration.ofMillis(1), Duration.ofMillis(5));
    }
    assertThat(n1.measured()).contains("MigrateActors conflict 0", "MigrateActors performed 0");
  }

  @Test
  void when_there_are_thousands_then_they_move_without_a_pause_between_batches() {
    ActorId[] actors = new ActorId[1_000];
    for (int i = 0; i < actors.length; i++) {
      actors[i] = ActorId.of("a" + i);
    }
    losesTheHostOf(actors);
    way.onCall(call -> n1.pauses(Duration.ofMillis(call.name().equals("tryCommit") ? 1 : 0)));
    n1.pass(POLL.plusMillis(100));
    assertThat(n1.measured()).filteredOn(line -> line.startsWith("MigrateActors")).hasSizeGreaterThan(1)
        .allMatch(line -> line.matches("MigrateActors performed \\d"));
    n1.pass(POLL);
    assertThat(n1.driver().actors().count()).isEqualTo(actors.length);
    assertThat(n1.migration().orElseThrow().left()).hasValue(0);
  }

  @Test
  void when_the_member_is_no_longer_primary_then_it_has_no_progress_and_no_complaint() {
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no map");
    };
    losesTheHostOf(A, ActorId.of("b"));
    n1.pass(POLL.multipliedBy(2));
    assertThat(n1.complainsOf(Code.PLACEMENT_FAILED)).isTrue();
    n1.pass(TOO_LONG);
    assertThat(n1.driver().health().complaints()).extracting(Complaint::toString)
        .anyMatch(text -> text.startsWith("MIGRATION_STUCK: actors wait to be moved (2)"));
    n1.driver().leave();
    n1.pass(POLL);
    assertThat(n1.migration()).isEmpty();
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_the_store_is_away_then_the_log_says_that_the_number_of_actors_left_is_unknown() {
    List<Object> logged = new ArrayList<>();
    Logger log = (Logger) Proxy.newProxyInstance(Logger.class.getClassLoader(),
        new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
          logged.addAll(Arrays.asList((Object[]) arguments[1]));
          return null;
        });
    MigrationTask task = n1.part(log, (member, reachability, actors) -> {
      member.take(NodeJoin.class, outcome -> {});
      return new MigrationTask(member, actors);
    });
    way.cut();
    task.run();
    assertThat(logged).containsExactly("cluster=test node=n1", 0L, "unknown", "store_unavailable");
  }
}
