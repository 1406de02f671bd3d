package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Placement;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.ThreadedCluster;
import dev.rollcall.runtime.ThreadedMember;
import dev.rollcall.store.StoreFixture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which members take actors. */
class HostsActorsTest {
  private static final List<ActorId> ACTORS = List.of(ActorId.of("a"), ActorId.of("b"), ActorId.of("c"));

  private final ThreadedCluster cluster = new ThreadedCluster();

  @AfterEach
  void close() {
    cluster.close();
  }

  private ThreadedMember joined(String id, UnaryOperator<ClusterMember.Builder> more) {
    ThreadedMember member = cluster.start(id, more);
    member.member().join().join();
    return member;
  }

  private static void awaitAllAt(ThreadedMember member) {
    Actors actors = member.member().actors();
    Await.until(() -> member.id() + " runs " + actors.running(), () -> actors.count() == ACTORS.size());
  }

  @Test
  void when_a_member_has_no_actor_listener_then_it_is_given_no_actors_of_hosts_that_leave() {
    UnaryOperator<ClusterMember.Builder> listens = builder -> builder.actorListener(new ActorListener() {});
    ThreadedMember first = joined("host1", listens);
    ACTORS.forEach(actor -> first.member().actors().activate(actor).join());
    ThreadedMember gateway = joined("gateway", builder -> builder);
    ThreadedMember second = joined("host2", listens);
    first.member().leave().join();
    awaitAllAt(second);
    second.member().leave().join();
    awaitAllAt(joined("host3", listens));
    assertThat(gateway.member().actors().locate(ACTORS.get(0)).join().orElseThrow().epoch()).isEqualTo(3);
  }

  @Test
  void when_a_member_hosts_no_actors_then_it_gets_none_and_they_wait_for_a_member_that_does() {
    ThreadedMember first = joined("host1", builder -> builder);
    ACTORS.forEach(actor -> first.member().actors().activate(actor).join());
    ThreadedMember gateway = joined("gateway", builder -> builder.hostsActors(false));
    assertThatThrownBy(() -> gateway.member().actors().activate(ActorId.of("d")).join())
        .hasRootCauseInstanceOf(IllegalStateException.class).hasMessageContaining("gateway hosts no actors");
    first.member().leave().join();
    assertThat(gateway.member().actors().locate(ACTORS.get(0)).join().orElseThrow().host().node())
        .as("it still waits").isEqualTo(first.id());
    awaitAllAt(joined("host2", builder -> builder));
    assertThat(gateway.member().actors().count()).isZero();
  }

  @Test
  void when_a_member_that_hosts_no_actors_places_some_then_they_run_at_the_others_in_equal_shares() {
    List<ThreadedMember> hosts = List.of(joined("host1", builder -> builder.actorListener(new ActorListener() {})),
        joined("host2", builder -> builder.actorListener(new ActorListener() {})));
    Actors gateway = joined("gateway", builder -> builder.hostsActors(false)).member().actors();
    List<CompletableFuture<Placement>> placed =
        IntStream.range(0, 10).mapToObj(i -> gateway.place(ActorId.of("actor" + i))).toList();
    assertThat(placed).allSatisfy(placement -> assertThat(placement.join().epoch()).isEqualTo(1));
    for (ThreadedMember host : hosts) {
      Await.until(() -> host.id() + " runs " + host.member().actors().running(),
          () -> host.member().actors().count() == 5);
    }
  }

  @Test
  void when_a_member_that_takes_actors_joins_then_it_gets_those_of_a_member_without_a_listener() {
    ThreadedMember gateway = joined("gateway", builder -> builder);
    ACTORS.forEach(actor -> gateway.member().actors().place(actor).join());
    awaitAllAt(gateway);
    awaitAllAt(joined("host", builder -> builder.actorListener(new ActorListener() {})));
  }

  @Test
  void when_an_earlier_build_moves_an_actor_to_a_member_that_hosts_none_then_it_moves_on() {
    ThreadedMember host = joined("host", builder -> builder.actorListener(new ActorListener() {}));
    ActorId actor = ACTORS.get(0);
    host.member().actors().activate(actor).join();
    ThreadedMember gateway = joined("gateway", builder -> builder.hostsActors(false));
    StoreFixture.commit(cluster.store(), transaction -> {
      WritablePlacements placements = Placements.writable(transaction, cluster.keys());
      placements.move(actor, new ActorHost(gateway.id(), cluster.incarnation("gateway")));
      placements.count();
    });
    Await.until(() -> "the actor runs at its host again: " + gateway.member().health(),
        () -> host.member().actors().locate(actor).join().orElseThrow().epoch() == 3
            && host.member().actors().running().containsValue(3L));
  }
}
