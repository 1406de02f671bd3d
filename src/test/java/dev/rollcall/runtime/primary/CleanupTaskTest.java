package dev.rollcall.runtime.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Election;
import dev.rollcall.MemberSettings;
import dev.rollcall.NodeId;
import dev.rollcall.NodeState;
import dev.rollcall.migration.MigrateActors;
import dev.rollcall.protocol.schema.Failures;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which obsolete records the primary removes from the store, and when. */
class CleanupTaskTest {
  private static final Keys KEYS = new Keys("test");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Duration FORGET_AFTER = Duration.ofMinutes(16);
  private static final Duration STEP = Duration.ofSeconds(5);
  /** The interval between the primary's cleanup scans. A record's age counts from the first scan that sees it. */
  private static final Duration SCAN = FORGET_AFTER.dividedBy(8);

  private final MemoryStore store = new MemoryStore();
  private final ManualMember n1 = member("n1", FORGET_AFTER);

  private ManualMember member(String id, Duration forgetAfter) {
    return new ManualMember(id, store, ManualMember.SETTINGS.withForgetAfter(forgetAfter));
  }

  @BeforeEach
  void startPrimary() {
    n1.driver().join();
    n1.advance(STEP);
  }

  private Registry registry() {
    return new Registry(store.snapshot(), KEYS);
  }

  private static Duration timeUntil(BooleanSupplier condition, ManualMember... members) {
    Duration passed = Duration.ZERO;
    while (!condition.getAsBoolean()) {
      assertThat(passed).isLessThan(FORGET_AFTER.multipliedBy(10));
      ManualMember.advance(STEP, members);
      passed = passed.plus(STEP);
    }
    return passed;
  }

  private void joinsAndDies() {
    ManualMember n2 = member("n2", FORGET_AFTER);
    n2.driver().join();
    timeUntil(() -> n2.driver().state() == NodeState.ACTIVE, n1, n2);
    timeUntil(() -> registry().state(N2) == NodeState.FAILED, n1);
  }

  private boolean isForgotten() {
    return registry().record(N2) == null;
  }

  @Test
  void the_record_of_a_failed_node_is_removed_after_the_retention_period_and_the_node_can_rejoin() {
    joinsAndDies();
    assertThat(timeUntil(this::isForgotten, n1)).isBetween(FORGET_AFTER, FORGET_AFTER.plus(SCAN).plus(STEP));
    ManualMember n2 = member("n2", FORGET_AFTER);
    n2.driver().join();
    ManualMember.advance(STEP, n2, n1);
    assertThat(n1.driver().process().view().size()).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void the_retention_period_restarts_when_a_node_fails_again() {
    joinsAndDies();
    n1.advance(FORGET_AFTER.dividedBy(2));
    joinsAndDies();
    assertThat(timeUntil(this::isForgotten, n1)).isBetween(FORGET_AFTER, FORGET_AFTER.plus(SCAN).plus(STEP));
  }

  @Test
  @Tag("slow")
  void a_reelected_primary_scans_for_obsolete_records_immediately() {
    joinsAndDies();
    n1.driver().leave();
    n1.advance(STEP);
    n1.driver().join();
    assertThat(timeUntil(this::isForgotten, n1)).isBetween(FORGET_AFTER, FORGET_AFTER.plus(STEP));
  }

  /** A node has no record while it waits out its rejoin delay. */
  @Test
  @Tag("slow")
  void a_failure_count_is_kept_for_twice_the_maximum_rejoin_delay_after_the_node_record_is_gone() {
    ManualMember hasty = member("n0", Duration.ofSeconds(10));
    n1.driver().leave();
    n1.advance(STEP);
    hasty.driver().join();
    hasty.advance(STEP);
    StoreFixture.commit(store, transaction -> transaction.set(KEYS.failures(N2), new Failures(4, 0).encode()));
    Duration keep = MemberSettings.of(ManualMember.CONFIG).rejoinDelay().multipliedBy(2);
    assertThat(timeUntil(() -> Kinds.FAILURES.get(registry(), N2).isEmpty(), hasty)).isBetween(keep,
        keep.plus(STEP.multipliedBy(2)));
  }

  @Test
  @Tag("slow")
  void all_deactivated_actors_are_removed_together_after_the_retention_period() {
    n1.advance(Duration.ofMinutes(1));
    for (int i = 0; i <= 2 * MigrateActors.MAX_ACTORS; i++) {
      ActorId actor = ActorId.of("a" + i);
      n1.driver().actors().activate(actor).join();
      n1.driver().actors().deactivate(actor).join();
    }
    assertThat(timeUntil(() -> vacant() <= MigrateActors.MAX_ACTORS + 1, n1))
        .isBetween(FORGET_AFTER, FORGET_AFTER.plus(SCAN).plus(STEP));
    assertThat(timeUntil(() -> vacant() == 0, n1)).isLessThanOrEqualTo(STEP);
  }

  @Test
  void elections_without_a_leader_are_removed_after_the_retention_period() {
    n1.advance(Duration.ofMinutes(1));
    for (int i = 0; i < 3; i++) {
      Election election = n1.driver().election("e" + i);
      CompletableFuture<Long> elected = election.campaign();
      n1.advance(STEP);
      assertThat(elected).isCompletedWithValue(1L);
      election.resign();
      n1.advance(STEP);
    }
    assertThat(elections().all()).hasSize(3);
    assertThat(timeUntil(() -> elections().all().isEmpty(), n1))
        .isBetween(FORGET_AFTER.minus(STEP.multipliedBy(6)), FORGET_AFTER.plus(SCAN).plus(STEP));
  }

  @Test
  void the_election_count_of_a_dead_leader_is_removed_after_its_elections_fail_over() {
    ManualMember n2 = member("n2", FORGET_AFTER);
    n2.driver().join();
    timeUntil(() -> n2.driver().state() == NodeState.ACTIVE, n1, n2);
    n2.driver().election("e").campaign();
    timeUntil(() -> n2.driver().election("e").isLeader(), n1, n2);
    n1.driver().election("e").campaign();
    timeUntil(() -> n1.driver().election("e").isLeader(), n1);
    assertThat(elections().loads()).hasSize(2);
    timeUntil(() -> elections().loads().size() == 1, n1);
    assertThat(elections().loads()).containsOnlyKeys(elections().placement(ActorId.of("e")).host().orElseThrow());
  }

  @Test
  @Tag("slow")
  void the_elections_of_a_dead_leader_are_removed_if_they_have_no_candidates() {
    ManualMember n2 = member("n2", FORGET_AFTER);
    n2.driver().join();
    timeUntil(() -> n2.driver().state() == NodeState.ACTIVE, n1, n2);
    for (int i = 0; i < 3; i++) {
      n2.driver().election("job-" + i).campaign();
    }
    timeUntil(() -> n2.driver().election("job-2").isLeader(), n1, n2);
    assertThat(elections().all()).hasSize(3);
    assertThat(timeUntil(() -> elections().vacant(elections().all().keySet()).size() == 3, n1))
        .isBetween(FORGET_AFTER, FORGET_AFTER.plus(ManualMember.CONFIG.failureTimeout()).plus(SCAN.multipliedBy(2)));
    assertThat(n1.driver().election("job-1").isLeader()).isFalse();
    timeUntil(() -> elections().all().isEmpty(), n1);
    assertThat(elections().loads()).hasSizeLessThanOrEqualTo(1);
    assertThat(n1.driver().election("job-1").campaign()).isNotDone();
    timeUntil(() -> n1.driver().election("job-1").isLeader(), n1);
  }

  private Placements elections() {
    return new Placements(store.snapshot(), KEYS.elections());
  }

  private int vacant() {
    return store.snapshot().getRange(KEYS.actors().vacatedBefore(Long.MAX_VALUE)).size();
  }
}
