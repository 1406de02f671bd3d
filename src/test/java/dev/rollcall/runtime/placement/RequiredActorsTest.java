package dev.rollcall.runtime.placement;

import static dev.rollcall.runtime.actors.Hosts.LEASE;
import static dev.rollcall.runtime.actors.Hosts.POLL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Complaint.Code;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Kinds;
import dev.rollcall.protocol.schema.Placements;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.actors.Hosts;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Tests that members share the work of placing many required actors, and that none depends on another for it. */
class RequiredActorsTest {
  private static final Keys KEYS = new Keys("test");
  private static final Duration STEP = POLL.dividedBy(8);

  private final Hosts cluster = new Hosts();
  private final Map<ManualMember, Queue<Runnable>> workers = new LinkedHashMap<>();
  private final Store counted = new ForwardingStore(cluster.link) {
    @Override
    protected Transaction wrap(Transaction transaction) {
      return new CountedTransaction(transaction);
    }
  };
  private long placementsRead;

  private final class CountedTransaction extends ForwardingTransaction {
    CountedTransaction(Transaction transaction) {
      super(transaction);
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      return getAll(view, List.of(key)).get(0);
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      placementsRead += keys.stream().filter(KEYS.actors().placements()::contains).count();
      return view.getAll(keys);
    }
  }

  private static List<ActorId> shards(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> ActorId.of("shard" + i)).toList();
  }

  /** Starts a member whose requests make progress only in {@link #until}. */
  private ManualMember start(String id, List<ActorId> required) {
    Queue<Runnable> tasks = new ArrayDeque<>();
    ManualMember member = new ManualMember(id, counted, NOPLogger.NOP_LOGGER,
        all -> Environments.withActors(Environments.withWorkers(all, tasks::add), required, Optional.empty()));
    workers.put(member, tasks);
    cluster.members.add(member);
    member.driver().join();
    member.advance(Duration.ofMillis(1));
    return member;
  }

  /** Advances time, and runs the members' queued tasks before each step. */
  private Duration until(BooleanSupplier condition) {
    return cluster.until(() -> {
      for (Queue<Runnable> tasks : workers.values()) {
        for (int left = tasks.size(); left > 0; left--) {
          tasks.remove().run();
        }
      }
      return condition.getAsBoolean();
    });
  }

  private long placed() {
    try (Transaction transaction = cluster.store.begin()) {
      return new Placements(transaction, KEYS).loads().values().stream().mapToLong(Long::longValue).sum();
    }
  }

  private Set<NodeId> claimants() {
    try (Transaction transaction = cluster.store.begin()) {
      return Kinds.REQUIRED.byNode(new Registry(transaction, KEYS)).keySet();
    }
  }

  private long readsToStart(int members, int actors) {
    IntStream.range(0, members).forEach(i -> start("n" + i, shards(0, actors)));
    until(() -> placed() == actors && cluster.members.stream().noneMatch(ManualMember::hasRequests));
    return placementsRead;
  }

  @Test
  @Tag("slow")
  void ten_members_that_start_together_read_at_most_twice_the_placements_that_one_does() {
    long alone = new RequiredActorsTest().readsToStart(1, 2_000);

    assertThat(readsToStart(10, 2_000)).isBetween(2_000L, 2 * alone);
    assertThat(claimants()).containsExactly(NodeId.of("n0"));
  }

  @Test
  @Tag("slow")
  void a_slow_claimant_keeps_its_claim_while_it_makes_progress() {
    start("n1", shards(0, 2_500));
    start("n2", shards(0, 2_500));
    Set<Long> pausedAt = new HashSet<>();
    cluster.link.onCall(call -> {
      if (call.name().equals(HookedLink.BEGIN) && pausedAt.add(placed())) {
        cluster.pass(POLL);
      }
    });

    until(() -> placed() == 2_500);

    assertThat(pausedAt).hasSizeGreaterThan(4);
    assertThat(claimants()).containsExactly(NodeId.of("n1"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void one_other_member_takes_over_from_a_claimant_that_stalls_or_crashes(boolean crashes) {
    ManualMember first = start("n1", shards(0, 600));
    workers.remove(first);
    start("n2", shards(0, 600));
    start("n3", shards(0, 600));
    if (crashes) {
      cluster.crash(first);
    }

    assertThat(until(() -> placed() == 600)).isBetween(POLL.multipliedBy(2), POLL.multipliedBy(3));
    assertThat(claimants()).hasSize(2);
  }

  @Test
  void a_member_does_not_wait_for_the_claimant_of_another_set_of_the_same_size() {
    workers.remove(start("n1", shards(0, 600)));
    start("n2", shards(1, 601));

    assertThat(until(() -> placed() == 600)).isLessThan(POLL);
  }

  @Test
  void each_member_tries_and_reports_an_actor_that_the_claimant_could_not_place() {
    StoreFixture.commit(cluster.store,
        transaction -> transaction.set(KEYS.actors().placement(ActorId.of("shard599")), Bytes.of((byte) 9)));
    start("n1", shards(0, 600));
    ManualMember second = start("n2", shards(0, 600));

    assertThat(until(() -> second.complainsOf(Code.ACTORS_NOT_PLACED))).isLessThan(POLL.multipliedBy(2));
  }

  @Test
  void a_claim_is_removed_a_lease_after_its_work_is_done() {
    start("n1", shards(0, 600));
    until(() -> placed() == 600);

    assertThat(until(() -> claimants().isEmpty())).isBetween(LEASE, LEASE.plus(STEP.multipliedBy(4)));
  }
}
