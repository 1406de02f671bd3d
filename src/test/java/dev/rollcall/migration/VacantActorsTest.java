package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.DamagedValueException;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.scripted.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VacantActorsTest {
  private static final Duration AFTER = Duration.ofHours(1);

  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final List<DamagedValueException> damage = new ArrayList<>();
  private final VacantActors vacant = new VacantActors(n1.process.context, new ForgetActors(), damage::add);

  private boolean forgets() {
    return vacant.forget(n1.process.state, AFTER);
  }

  private void advance(Duration time) {
    cluster.cluster.advance(time);
  }

  private void runsAndStops(ActorId actor) {
    n1.activates(actor);
    n1.deactivates(actor);
  }

  private List<KeyValue> vacancyIndex() {
    return cluster.contents().getRange(cluster.keys().actors().vacatedBefore(Long.MAX_VALUE));
  }

  @Test
  void the_placement_of_an_actor_without_a_host_is_deleted_after_the_retention_period() {
    advance(AFTER.multipliedBy(2));
    n1.process.does(new SendHeartbeat());
    runsAndStops(A);
    advance(AFTER);
    assertThat(forgets()).isFalse();
    assertThat(cluster.placement(A).epoch()).isEqualTo(1);
    advance(Duration.ofMillis(1));
    assertThat(forgets()).isTrue();
    assertThat(cluster.placement(A)).isEqualTo(PlacementRecord.NONE);
    assertThat(vacancyIndex()).isEmpty();
    assertThat(forgets()).isFalse();
  }

  @Test
  void the_placement_of_a_reactivated_actor_is_kept() {
    runsAndStops(A);
    runsAndStops(B);
    n1.activates(A);
    advance(AFTER.multipliedBy(2));
    assertThat(forgets()).isTrue();
    assertThat(cluster.placement(A).isAt(n1.actorHost())).isTrue();
    assertThat(cluster.placement(B)).isEqualTo(PlacementRecord.NONE);
    n1.deactivates(A);
    advance(AFTER.multipliedBy(2));
    forgets();
    assertThat(cluster.placement(A)).isEqualTo(PlacementRecord.NONE);
  }

  @Test
  void placements_of_actors_without_a_host_are_deleted_in_batches() {
    int actors = MigrateActors.MAX_ACTORS + 10;
    for (int i = 0; i < actors; i++) {
      runsAndStops(ActorId.of("actor" + i));
    }
    advance(AFTER.multipliedBy(2));
    assertThat(forgets()).isTrue();
    assertThat(vacancyIndex()).hasSize(10);
    assertThat(forgets()).isTrue();
    assertThat(forgets()).isFalse();
    assertThat(cluster.placements().epochFloor()).isEqualTo(1);
  }

  @Test
  void the_cleanup_of_unused_placements_resumes_after_a_store_outage() {
    runsAndStops(A);
    advance(AFTER.multipliedBy(2));
    n1.during(() -> n1.withFault(Fault.UNAVAILABLE));
    assertThatThrownBy(this::forgets).isInstanceOf(StoreUnavailableException.class);
    assertThat(cluster.placement(A)).isEqualTo(PlacementRecord.NONE);
    assertThat(vacancyIndex()).hasSize(1);
    assertThat(forgets()).isTrue();
    assertThat(vacancyIndex()).isEmpty();
  }

  @Test
  void the_cleanup_of_unused_placements_resumes_after_a_transaction_conflict() {
    runsAndStops(A);
    advance(AFTER.multipliedBy(2));
    n1.during(() -> n1.withFault(Fault.CONFLICT));
    assertThat(forgets()).isFalse();
    assertThat(vacancyIndex()).hasSize(1);
    assertThat(forgets()).isTrue();
    assertThat(vacancyIndex()).isEmpty();
  }

  @Test
  void an_actor_activated_during_cleanup_keeps_its_placement() {
    SteppedHost n2 = cluster.member("n2");
    runsAndStops(A);
    advance(AFTER.multipliedBy(2));
    n2.process.does(new SendHeartbeat());
    n1.during(() -> n2.activates(A));
    assertThat(forgets()).isTrue();
    assertThat(forgets()).isFalse();
    assertThat(n2.holds(A)).isTrue();
  }

  @Test
  void a_frequently_reactivated_actor_does_not_block_the_cleanup_of_others() {
    SteppedHost n2 = cluster.member("n2");
    runsAndStops(A);
    runsAndStops(B);
    advance(AFTER.multipliedBy(2));
    n2.process.does(new SendHeartbeat());
    int tries = 0;
    while (!cluster.placement(B).equals(PlacementRecord.NONE)) {
      n1.during(() -> {
        n2.activates(A);
        n2.deactivates(A);
      });
      forgets();
      assertThat(++tries).isLessThan(20);
    }
  }

  @Test
  void no_placement_is_deleted_if_the_retention_period_is_infinite() {
    runsAndStops(A);
    assertThat(vacant.forget(n1.process.state, Duration.ofSeconds(Long.MAX_VALUE))).isFalse();
  }

  @Test
  void a_damaged_placement_is_reported_and_does_not_block_cleanup() {
    runsAndStops(A);
    runsAndStops(B);
    cluster.cluster.damages(cluster.keys().actors().placement(A));
    advance(AFTER.multipliedBy(2));
    forgets();
    assertThat(damage).singleElement().satisfies(
        e -> assertThat(e.key()).isEqualTo(cluster.keys().actors().placement(A)));
    assertThat(cluster.placement(B)).isEqualTo(PlacementRecord.NONE);
  }
}
