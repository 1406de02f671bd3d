package dev.rollcall.migration;

import static dev.rollcall.migration.ActorCluster.A;
import static dev.rollcall.migration.ActorCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.protocol.KeyAccessLog;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.RecordingStore;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.KeyRange;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Checks that actor steps access only the keys they need, and do not conflict with unrelated steps. */
class ActorConflictsTest {
  private final ActorCluster cluster = new ActorCluster();
  private final SteppedHost n1 = cluster.member("n1");
  private final SteppedHost n2 = cluster.member("n2");
  private final SteppedHost n3 = cluster.member("n3");
  private final KeyAccessLog actions = new KeyAccessLog("actors.txt");
  private final KeyAccessLog lookups = new KeyAccessLog("actor-lookups.txt");

  private <T> T recorded(String step, SteppedHost by, ActorHost from, ActorHost to, Function<NodeContext, T> work) {
    RecordingStore recording = new RecordingStore(cluster.cluster.store);
    T result = work.apply(by.process.contextWith(recording));
    boolean isAction = ActorActions.STANDARD.all().stream().map(ActorAction::name).anyMatch(step::equals);
    (isAction ? actions : lookups).add(step, recording, range -> name(range, by.actorHost(), from, to));
    return result;
  }

  /** Labels a key range, replacing each process id with its role: the acting process, old host or new host. */
  private static String name(KeyRange range, ActorHost self, ActorHost from, ActorHost to) {
    boolean single = range.equals(KeyRange.single(range.begin()));
    String name = Keys.describe(range.begin()).replace("cluster/test/", "").replace("/a", "/actor")
        .replaceAll("vacated/\\d+", "vacated/time");
    return general(general(general(name, "other", from), "target", to), "self", self) + (single ? "" : "/*");
  }

  private static String general(String name, String role, ActorHost host) {
    return host == null ? name
        : name.replace("/" + host.node() + "/" + host.incarnation(), "/" + role).replace("/" + host.node(), "/" + role);
  }

  private void activates(SteppedHost host) {
    recorded("ActivateActor", host, null, null,
        context -> host.triesToActivate(A, context));
    assertThat(host.holds(A)).isTrue();
  }

  @Test
  void actor_steps_access_only_the_keys_of_their_footprints() throws IOException {
    activates(n2);
    recorded("HandOverActors", n2, null, n3.actorHost(),
        context -> new HandOverActors().perform(context, n2.process.state, Map.of(A, n3.id)));
    activates(n3);
    cluster.fails(n3, n2);
    recorded("a batch is planned", n1, n3.actorHost(), null,
        context -> new Migration(context, 10).read(n1.process.state));
    recorded("MigrateActors", n1, n3.actorHost(), n2.actorHost(),
        context -> new MigrateActors().perform(context, n1.process.state, Map.of(A, n2.id)));
    recorded("a batch is planned", n1, n3.actorHost(), null,
        context -> new Migration(context, 10).step(n1.process.state));
    recorded("a poll of arrivals", n2, null, null,
        context -> new Arrivals(context, Damage::raise).poll(n2.actorHost().incarnation(), null, 10));
    activates(n2);
    recorded("ReleaseActor", n2, null, null,
        context -> new ReleaseActor().perform(context, n2.process.state, A, n2.epoch(A)));
    n1.migrates(A, n2);
    activates(n2);
    recorded("DeactivateActor", n2, null, null,
        context -> new DeactivateActor().perform(context, n2.process.state, A, n2.epoch(A)));
    recorded("PlaceActor", n1, null, n2.actorHost(),
        context -> new PlaceActor().perform(context, n1.process.state, A, n2.id));
    n2.activates(A);
    n2.deactivates(A);
    recorded("ForgetActors", n1, null, null,
        context -> new ForgetActors().perform(context, n1.process.state, List.of(A)));
    cluster.cluster.advance(Duration.ofHours(1));
    recorded("a batch to forget is found", n1, null, null,
        context -> new VacantActors(context, new ForgetActors(), damage -> {})
            .forget(n1.process.state, Duration.ZERO));
    recorded("locate", n1, null, null,
        context -> new ActorDirectory(context.store(), context.keys(), Duration.ofSeconds(1)).locate(A));
    actions.assertIsWithinGeneratedTable();
    lookups.assertMatchesGoldenFile();
  }

  @Test
  void overlapping_activations_of_different_actors_never_conflict() {
    List<SteppedHost> hosts = List.of(n1, n2, n3);
    for (SteppedHost outer : hosts) {
      outer.during(() -> hosts.forEach(inner -> {
        inner.activates(ActorId.of("inner" + outer.id + inner.id));
        inner.deactivates(ActorId.of("inner" + outer.id + inner.id));
      })).activates(ActorId.of("outer" + outer.id));
    }
    cluster.assertConsistent();
  }

  @Test
  void migration_does_not_conflict_with_activations_of_other_actors() {
    n3.activates(A);
    cluster.fails(n3, n2);
    n3.recoversAndRejoins();
    List<ActorOutcome> outcomes = new ArrayList<>();
    n2.during(() -> outcomes.add(n1.triesToMigrate(SteppedHost.moves(n2, A)))).activates(B);
    assertThat(outcomes).singleElement().isInstanceOf(ActorOutcome.Performed.class);
    n1.during(() -> {
      n2.activates(A);
      n2.process.does(new SendHeartbeat());
    }).activates(ActorId.of("other"));
    n2.leaves();
    n1.during(() -> {
      n1.activates(ActorId.of("more"));
      n1.process.does(new SendHeartbeat());
    }).migrates(A, n1);
    cluster.assertConsistent();
  }

  @Test
  void heartbeats_do_not_conflict_with_actor_steps() {
    n3.activates(A);
    cluster.fails(n3, n2);
    n2.during(() -> n1.migrates(A, n2)).process.does(new SendHeartbeat());
    n2.during(() -> n2.activates(A)).process.does(new SendHeartbeat());
  }
}
