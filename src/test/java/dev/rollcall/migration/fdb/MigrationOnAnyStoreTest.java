package dev.rollcall.migration.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.MembershipConfig;
import dev.rollcall.NodeId;
import dev.rollcall.migration.ActivateActor;
import dev.rollcall.migration.ActorOutcome;
import dev.rollcall.migration.Arrivals;
import dev.rollcall.migration.Migration;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.ProcessState;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.store.Store;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that concurrent activations do not conflict, and that a leaving node is drained. */
@FdbCluster.OrEmbedded
class MigrationOnAnyStoreTest {
  private static final int NODES = 4;
  private static final int ACTORS_EACH = 250;
  private static final MembershipConfig CONFIG = new MembershipConfig(
      Duration.ofSeconds(60), Duration.ofSeconds(70), 0.01, Duration.ofSeconds(60), 1, 4);

  private final Keys keys = new Keys("test");
  private final Store store;
  private final ExecutorService executor = Executors.newFixedThreadPool(2 * NODES);

  MigrationOnAnyStoreTest(FdbCluster.Place place) {
    store = place.open();
  }

  private final class HostProcess {
    final NodeContext context;
    final Set<ActorId> activated = ConcurrentHashMap.newKeySet();
    ProcessState state = ProcessState.NEW;

    HostProcess(NodeId node) {
      context = new NodeContext(node, "localhost:0", keys, store, System::nanoTime, InstantSource.system(),
          peer -> true, CONFIG, UUID::randomUUID, Journal.keeping(Duration.ofHours(1)));
      does(new NodeJoin());
    }

    ActorHost actorHost() {
      return new ActorHost(context.self(), state.incarnation());
    }

    void does(ProtocolAction action) {
      StepOutcome outcome = action.perform(context, state, null);
      assertThat(outcome).as("%s by %s", action.name(), context.self()).isInstanceOf(StepOutcome.Performed.class);
      state = outcome.process();
    }

    ActorOutcome activates(ActorId actor) {
      activated.add(actor);
      return new ActivateActor().perform(context, state, actor);
    }
  }

  @AfterEach
  void close() {
    executor.shutdownNow();
    store.close();
  }

  @Test
  void a_leaving_node_is_drained_while_another_node_sends_heartbeats() throws Exception {
    List<HostProcess> hosts = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      HostProcess host = new HostProcess(NodeId.of("n" + i));
      if (i > 0) {
        host.does(new NodeJoinComplete());
      }
      hosts.add(host);
    }
    allActivateAtOnce(hosts);
    HostProcess primary = hosts.get(0);
    HostProcess leaving = hosts.get(NODES - 1);
    leaving.does(new NodeLeave());
    leaving.activated.clear();

    Future<Long> migrated = executor.submit(() -> migratesAll(primary));
    HostProcess other = hosts.get(1);
    while (!migrated.isDone()) {
      other.does(new SendHeartbeat());
    }
    assertThat(migrated.get(60, TimeUnit.SECONDS)).isEqualTo(ACTORS_EACH);
    hosts.subList(0, NODES - 1).forEach(this::activatesArrivals);
    assertThat(hosts.stream().mapToInt(host -> host.activated.size()).sum()).isEqualTo(NODES * ACTORS_EACH);
    countersAreRight(hosts);
  }

  private void allActivateAtOnce(List<HostProcess> hosts) throws Exception {
    List<Future<?>> activating = new ArrayList<>();
    for (HostProcess host : hosts) {
      for (int half = 0; half < 2; half++) {
        int first = half;
        activating.add(executor.submit(() -> IntStream.range(0, ACTORS_EACH).filter(i -> i % 2 == first)
            .mapToObj(i -> ActorId.of(host.context.self() + "-" + i))
            .forEach(actor -> assertThat(host.activates(actor)).isInstanceOf(ActorOutcome.Performed.class))));
      }
    }
    for (Future<?> each : activating) {
      each.get(120, TimeUnit.SECONDS);
    }
  }

  private long migratesAll(HostProcess primary) {
    long begun = System.nanoTime();
    Migration migration = new Migration(primary.context, MigrationQueue.BATCH);
    long moved = 0;
    int steps = 0;
    Migration.Progress progress;
    do {
      progress = migration.step(primary.state);
      assertThat(progress.refusal()).isEmpty();
      moved += progress.moved().size();
      steps++;
    } while (!progress.isDone());
    System.out.printf("%d actors moved by %d transactions in %d ms%n", moved, steps,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
    return moved;
  }

  private void activatesArrivals(HostProcess host) {
    try (Arrivals arrivals = new Arrivals(host.context, Damage::raise)) {
      List<ActorId> actors;
      do {
        actors = arrivals.poll(host.state.incarnation(), null, 50).actors();
        actors.forEach(actor -> assertThat(host.activates(actor)).isInstanceOf(ActorOutcome.Performed.class));
      } while (!actors.isEmpty());
    }
  }

  private void countersAreRight(List<HostProcess> hosts) {
    try (Transaction transaction = store.begin()) {
      Placements placements = new Placements(transaction.snapshot(), keys);
      for (HostProcess host : hosts) {
        List<ActorId> placed = placements.placedAt(host.actorHost(), null, 0);
        assertThat(placements.load(host.actorHost())).isEqualTo(placed.size()).isEqualTo(host.activated.size());
        placements.read(placed);
        assertThat(placed).allMatch(actor -> placements.placement(actor).isAt(host.actorHost()));
      }
    }
  }
}
