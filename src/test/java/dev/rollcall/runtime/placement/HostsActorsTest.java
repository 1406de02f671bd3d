package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.nodeRecord;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Placement;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.WritablePlacements;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which members are eligible to host actors. */
@Tag("realtime")
class HostsActorsTest {
  private static final List<ActorId> ACTORS = List.of(ActorId.of("a"), ActorId.of("b"), ActorId.of("c"));

  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private ClusterMember joined(String id, UnaryOperator<ClusterMember.Builder> options) {
    return cluster.start(id, checks.with(options)).member();
  }

  private static void awaitAllAt(ClusterMember member) {
    Actors actors = member.actors();
    await(member.node() + " runs all actors").timeoutMessage(() -> "It runs " + actors.running())
        .until(() -> actors.count() == ACTORS.size());
  }

  @Test
  void a_member_without_an_actor_listener_gets_no_actors_from_leaving_hosts() {
    UnaryOperator<ClusterMember.Builder> listens = builder -> builder.actorListener(new ActorListener() {});
    ClusterMember first = joined("host1", listens);
    ACTORS.forEach(actor -> first.actors().activate(actor).join());
    ClusterMember gateway = joined("gateway", builder -> builder);
    ClusterMember second = joined("host2", listens);
    first.leave().join();
    awaitAllAt(second);
    second.leave().join();
    awaitAllAt(joined("host3", listens));
    assertThat(gateway.actors().locate(ACTORS.get(0)).join().orElseThrow().epoch()).isEqualTo(3);
  }

  @Test
  void actors_wait_for_an_eligible_host_instead_of_moving_to_a_member_with_hosting_disabled() {
    ClusterMember first = joined("host1", builder -> builder);
    ACTORS.forEach(actor -> first.actors().activate(actor).join());
    ClusterMember gateway = joined("gateway", builder -> builder.hostsActors(false));
    assertThatThrownBy(() -> gateway.actors().activate(ActorId.of("d")).join())
        .hasRootCauseInstanceOf(IllegalStateException.class).hasMessageContaining("gateway hosts no actors");
    first.leave().join();
    assertThat(gateway.actors().locate(ACTORS.get(0)).join().orElseThrow().host().node())
        .as("it still waits").isEqualTo(first.node());
    awaitAllAt(joined("host2", builder -> builder));
    assertThat(gateway.actors().count()).isZero();
  }

  @Test
  void a_member_with_hosting_disabled_places_actors_evenly_on_the_others() {
    List<ClusterMember> hosts = List.of(joined("host1", builder -> builder.actorListener(new ActorListener() {})),
        joined("host2", builder -> builder.actorListener(new ActorListener() {})));
    Actors gateway = joined("gateway", builder -> builder.hostsActors(false)).actors();
    List<CompletableFuture<Placement>> placed =
        IntStream.range(0, 10).mapToObj(i -> gateway.place(ActorId.of("actor" + i))).toList();
    assertThat(placed).allSatisfy(placement -> assertThat(placement.join().epoch()).isEqualTo(1));
    for (ClusterMember host : hosts) {
      await(host.node() + " runs five actors").timeoutMessage(() -> "It runs " + host.actors().running())
          .until(() -> host.actors().count() == 5);
    }
  }

  @Test
  void actors_move_from_a_member_without_an_actor_listener_to_a_new_member_that_has_one() {
    ClusterMember gateway = joined("gateway", builder -> builder);
    ACTORS.forEach(actor -> gateway.actors().place(actor).join());
    awaitAllAt(gateway);
    awaitAllAt(joined("host", builder -> builder.actorListener(new ActorListener() {})));
  }

  @Test
  void an_actor_moves_again_if_it_was_moved_to_an_ineligible_host() {
    ClusterMember host = joined("host", builder -> builder.actorListener(new ActorListener() {}));
    ActorId actor = ACTORS.get(0);
    host.actors().activate(actor).join();
    ClusterMember gateway = joined("gateway", builder -> builder.hostsActors(false));
    StoreFixture.commit(cluster.store(), transaction -> {
      WritablePlacements placements = Placements.writable(transaction, new Keys(cluster.name()));
      placements.move(actor, new ActorHost(gateway.node(), nodeRecord(cluster.store(), gateway).incarnation()));
      placements.count();
    });
    await("the actor runs at its host again").timeoutMessage(() -> gateway.health().toString())
        .until(() -> host.actors().locate(actor).join().orElseThrow().epoch() == 3
            && host.actors().running().containsValue(3L));
  }
}
