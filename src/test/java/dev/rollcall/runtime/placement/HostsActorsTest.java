package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.runtime.MemberChecks;
import dev.rollcall.runtime.actors.Hosts;
import dev.rollcall.testkit.TestCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  void a_member_without_an_actor_factory_gets_no_actors_from_leaving_hosts() {
    UnaryOperator<ClusterMember.Builder> withFactory = builder -> builder.actorFactory((actor, fence) -> () -> {});
    ClusterMember first = joined("host1", withFactory);
    ACTORS.forEach(actor -> first.actors().activate(actor).join());
    ClusterMember gateway = joined("gateway", builder -> builder);
    ClusterMember second = joined("host2", withFactory);
    first.leave().join();
    awaitAllAt(second);
    second.leave().join();
    awaitAllAt(joined("host3", withFactory));
    assertThat(gateway.actors().locate(ACTORS.get(0)).join().orElseThrow().epoch()).isEqualTo(3);
  }

  @Test
  void actors_wait_for_an_eligible_host_instead_of_moving_to_a_member_with_hosting_disabled() {
    ClusterMember first = joined("host1", builder -> builder.hostsActors(true));
    ACTORS.forEach(actor -> first.actors().activate(actor).join());
    ClusterMember gateway = joined("gateway", builder -> builder.hostsActors(false));
    assertThatThrownBy(() -> gateway.actors().activate(ActorId.of("d")).join())
        .hasRootCauseInstanceOf(IllegalStateException.class).hasMessageContaining("gateway hosts no actors");
    first.leave().join();
    assertThat(gateway.actors().locate(ACTORS.get(0)).join().orElseThrow().host().node())
        .as("it still waits").isEqualTo(first.node());
    awaitAllAt(joined("host2", builder -> builder.hostsActors(true)));
    assertThat(gateway.actors().count()).isZero();
  }

  @Test
  void a_member_with_hosting_disabled_places_actors_evenly_on_the_others() {
    List<ClusterMember> hosts = List.of(joined("host1", builder -> builder.actorFactory((actor, fence) -> () -> {})),
        joined("host2", builder -> builder.actorFactory((actor, fence) -> () -> {})));
    Actors gateway = joined("gateway", builder -> builder.hostsActors(false)).actors();
    List<CompletableFuture<Placement>> placed =
        IntStream.range(0, 10).mapToObj(i -> gateway.place(ActorId.of("actor" + i))).toList();
    assertThat(placed).allSatisfy(placement -> assertThat(placement.join().epoch()).isEqualTo(1));
    for (ClusterMember host : hosts) {
      await(host.node() + " runs five actors").timeoutMessage(() -> "It runs " + host.actors().running())
          .until(() -> host.actors().count() == 5);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_gateway_that_starts_before_the_first_host_gets_no_actors(boolean hasCustomStrategy) {
    PlacementStrategy strategy = hasCustomStrategy ? Hosts.HIGHEST : new LeastLoaded();
    Actors gateway = joined("router", builder -> builder.placement(strategy)).actors();
    assertThatThrownBy(() -> gateway.place(ACTORS.get(0)).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("TARGET_NOT_ACTIVE");

    ClusterMember host = joined("host", builder -> builder.placement(strategy).actorFactory((id, fence) -> () -> {}));
    ACTORS.forEach(actor -> gateway.place(actor).join());

    awaitAllAt(host);
  }

  @Test
  void without_any_host_the_primary_can_activate_the_actors_of_a_departed_member_but_not_of_a_live_one() {
    ClusterMember primary = joined("first", builder -> builder);
    ClusterMember other = joined("second", builder -> builder);
    ACTORS.forEach(actor -> other.actors().activate(actor).join());
    assertThatThrownBy(() -> primary.actors().activate(ACTORS.get(0)).join()).hasMessageContaining("PLACED_ELSEWHERE");

    other.leave().join();

    assertThat(ACTORS).map(actor -> primary.actors().activate(actor).join()).containsOnly(2L);
    awaitAllAt(primary);
  }

  @Test
  void a_member_without_an_actor_factory_runs_the_actors_that_it_activates() {
    ClusterMember member = joined("plain", builder -> builder);

    ACTORS.forEach(actor -> member.actors().activate(actor).join());

    awaitAllAt(member);
  }
}
