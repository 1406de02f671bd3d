package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static dev.rollcall.migration.ActorCluster.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.scripted.Fault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a host is notified of incoming actors. */
class ArrivalsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");
  private final Arrivals arrivals = new Arrivals(n2.process.context, Damage::raise);

  @BeforeEach
  void n3Fails() {
    n3.activates(A, B, C);
    cluster.fails(n3, n2);
  }

  private Arrivals.Seen poll(ActorId after, int limit) {
    return arrivals.poll(n2.process.state.incarnation(), after, limit);
  }

  @Test
  void the_new_host_is_notified_of_a_migrated_actor_and_the_actor_stays_listed_until_activation() {
    Arrivals.Seen before = poll(null, 10);
    assertThat(before.actors()).isEmpty();
    assertThat(before.mayBeMore()).isNotDone();
    n1.triesToMigrate(SteppedHost.moves(n2, A, B));
    assertThat(before.mayBeMore()).isCompleted();
    assertThat(poll(null, 10).actors()).containsExactly(A, B);
    n2.activates(A);
    Arrivals.Seen after = poll(null, 10);
    assertThat(after.actors()).containsExactly(B);
    assertThat(after.mayBeMore()).isNotDone();
    n1.migrates(C, n2);
    assertThat(after.mayBeMore()).isCompleted();
  }

  @Test
  void a_host_reads_the_actors_that_were_moved_to_it_in_batches() {
    n1.triesToMigrate(SteppedHost.moves(n2, A, B, C));
    assertThat(poll(null, 2).actors()).containsExactly(A, B);
    assertThat(poll(B, 2).actors()).containsExactly(C);
    assertThatThrownBy(() -> poll(null, 0)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void a_host_is_not_notified_when_an_actor_migrates_to_another_node() {
    Arrivals.Seen seen = poll(null, 10);
    n1.migrates(A, n1);
    n2.activates(ActorId.of("own"));
    assertThat(seen.mayBeMore()).isNotDone();
    assertThat(poll(null, 10).actors()).isEmpty();
  }

  @Test
  void each_poll_for_incoming_actors_cancels_the_store_watch_of_the_previous_poll() {
    Arrivals.Seen first = poll(null, 10);
    Arrivals.Seen second = poll(null, 10);
    assertThat(first.mayBeMore()).isCompleted();
    assertThat(second.mayBeMore()).isNotDone();
    n2.withFault(Fault.UNAVAILABLE);
    assertThatThrownBy(() -> poll(null, 10)).isInstanceOf(StoreUnavailableException.class);
    assertThat(second.mayBeMore()).isCompleted();
    arrivals.close();
  }
}
