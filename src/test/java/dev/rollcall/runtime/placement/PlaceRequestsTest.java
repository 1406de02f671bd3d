package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Actors;
import dev.rollcall.Complaint;
import dev.rollcall.DamagedValueException;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MigrationCandidate;
import dev.rollcall.NodeId;
import dev.rollcall.Placement;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.ScriptedStore;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests {@link Actors#place}, which assigns an actor to the host that the placement strategy chooses. */
class PlaceRequestsTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");

  private final MemoryStore store = new MemoryStore();
  /** The faults to inject into n1's next transactions. */
  private final Deque<Fault> faults = new ArrayDeque<>();
  /** Runs before each transaction of n1 once {@link #faults} is empty. */
  private Runnable meanwhile = () -> {};
  private final List<List<ActorId>> strategyCalls = new ArrayList<>();
  private PlacementStrategy strategy = new LeastLoaded();
  private final ManualMember n1 = member("n1", new ScriptedStore(store, transaction -> {
    Fault next = faults.poll();
    if (next == null) {
      meanwhile.run();
    }
    return next == null ? Fault.NONE : next;
  }), Runnable::run);
  private final ManualMember n2 = member("n2", store, Runnable::run);

  private ManualMember member(String id, Store through, Executor workers) {
    return new ManualMember(id, through, Runnable::run, workers, Runnable::run, this::choose);
  }

  private Map<ActorId, NodeId> choose(List<MigrationCandidate> candidates, SortedMap<NodeId, Long> loads) {
    strategyCalls.add(candidates.stream().map(MigrationCandidate::actor).toList());
    return strategy.choose(candidates, loads);
  }

  private CompletableFuture<Placement> place(ActorId actor) {
    return n1.driver().actors().place(actor);
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  private void inject(Fault... next) {
    faults.addAll(Arrays.asList(next));
  }

  @Test
  void a_deactivation_waits_for_an_earlier_placement_request_for_the_same_actor() {
    Deque<Runnable> workers = new ArrayDeque<>();
    ManualMember host =
        new ManualMember("n1", new MemoryStore(), Runnable::run, workers::add, Runnable::run, new LeastLoaded());
    Runnable work = () -> Stream.generate(workers::poll).takeWhile(Objects::nonNull).forEach(Runnable::run);
    Actors own = host.driver().actors();
    ActorId actor = ActorId.of("a");
    ManualMember.join(host);
    own.activate(actor);
    work.run();

    CompletableFuture<Placement> placed = own.place(actor);
    CompletableFuture<Void> deactivated = own.deactivate(actor);
    assertThat(own.runs(actor)).as("until the earlier request is answered").isTrue();
    work.run();

    assertThat(placed.join().epoch()).isEqualTo(1);
    assertThat(deactivated).isCompleted();
    assertThat(own.runs(actor)).isFalse();
  }

  @Test
  void a_placed_actor_runs_on_the_member_that_the_strategy_chose() {
    ManualMember.join(n1, n2);
    n1.driver().actors().activate(B).join();
    assertThat(place(A).join()).isEqualTo(new Placement(host(n2), 1));
    ManualMember.advance(ManualMember.SETTINGS.pollInterval(), n1, n2);
    assertThat(n2.driver().actors().running()).containsExactly(Map.entry(A, 1L));
    assertThat(n2.listener().events()).contains("activated a 1");
  }

  @Test
  void placing_an_actor_that_already_has_a_host_does_not_call_the_strategy() {
    ManualMember.join(n1, n2);
    n2.driver().actors().activate(A).join();
    assertThat(place(A).join()).isEqualTo(new Placement(host(n2), 1));
    assertThat(strategyCalls).isEmpty();
  }

  @Test
  void a_placement_request_is_refused_if_no_member_can_accept_the_actor() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> Map.of();
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("TARGET_NOT_ACTIVE; the target must be an Active member");
    strategy = (candidates, loads) -> Map.of(A, NodeId.of("stranger"));
    assertThatThrownBy(() -> place(A).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
  }

  @Test
  void a_placement_request_is_refused_before_the_member_has_joined() {
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("NOT_IN_THIS_STATE");
  }

  @Test
  void an_exception_from_the_placement_strategy_fails_only_the_current_placement_request() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no idea");
    };
    assertThatThrownBy(() -> place(A).join()).hasRootCauseMessage("no idea");
    strategy = new LeastLoaded();
    assertThat(place(A).join().host()).isEqualTo(host(n1));
  }

  @Test
  void an_actor_is_placed_exactly_once_despite_a_commit_failure() {
    ManualMember.join(n1);
    n1.triesAgain();
    for (Fault fault : new Fault[] {Fault.CONFLICT, Fault.UNAVAILABLE, Fault.UNKNOWN_NOT_COMMITTED,
        Fault.UNKNOWN_COMMITTED}) {
      ActorId actor = ActorId.of("meets-" + fault.kind());
      // The first transaction only reads, so inject the fault into the second.
      inject(Fault.NONE, fault);
      assertThat(n1.advanceUntilDone(place(actor))).as("%s", fault).isEqualTo(new Placement(host(n1), 1));
      assertThat(faults).isEmpty();
    }
  }

  @Test
  void a_placement_with_an_unknown_outcome_is_not_repeated_if_the_actor_was_deactivated_meanwhile() {
    ManualMember.join(n1, n2);
    n1.triesAgain();
    strategy = (candidates, loads) -> Map.of(A, n2.context().self());
    inject(Fault.NONE, Fault.UNKNOWN_COMMITTED);
    meanwhile = () -> {
      meanwhile = () -> {};
      n2.advance(ManualMember.SETTINGS.pollInterval());
      n2.driver().actors().deactivate(A).join();
    };
    assertThat(n1.advanceUntilDone(place(A))).isEqualTo(new Placement(host(n2), 1));
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    assertThat(n2.listener().events()).contains("deactivated a 1");
  }

  @Test
  void a_placement_request_with_an_unknown_commit_outcome_is_not_reported_as_refused() {
    ManualMember.join(n1);
    inject(Fault.NONE, Fault.UNKNOWN_COMMITTED);
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(place(A).join().epoch()).isEqualTo(1);
  }

  @Test
  void a_damaged_placement_fails_only_the_request_for_that_actor() {
    ManualMember.join(n1);
    StoreFixture.commit(store,
        transaction -> transaction.set(new Keys("test").actors().placement(A), Bytes.of((byte) 9)));
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(DamagedValueException.class);
    assertThat(place(B).join().epoch()).isEqualTo(1);
  }

  @Test
  void queued_placement_requests_are_batched_into_one_call_of_the_placement_strategy() {
    Deque<Runnable> tasks = new ArrayDeque<>();
    ManualMember n3 = member("n3", store, tasks::add);
    ManualMember.join(n3);
    Actors actors = n3.driver().actors();
    List<CompletableFuture<Placement>> placed = new ArrayList<>();
    strategy = (candidates, loads) -> {
      if (strategyCalls.size() == 1) {
        placed.add(actors.place(B));
        placed.add(actors.place(ActorId.of("c")));
        actors.place(ActorId.of("given up")).cancel(false);
      }
      return new LeastLoaded().choose(candidates, loads);
    };
    placed.add(actors.place(A));
    while (!tasks.isEmpty()) {
      tasks.poll().run();
    }
    assertThat(placed).allMatch(CompletableFuture::isDone);
    assertThat(strategyCalls).containsExactly(List.of(A), List.of(B, ActorId.of("c")));
  }

  @Test
  void a_placement_request_waits_for_a_pending_deactivation_of_the_same_actor() {
    Deque<Runnable> calls = new ArrayDeque<>();
    ManualMember n3 = new ManualMember("n3", store, calls::add, Runnable::run, Runnable::run, this::choose);
    ManualMember.join(n3);
    Actors actors = n3.driver().actors();
    actors.activate(A).join();
    actors.deactivate(A);
    CompletableFuture<Placement> placed = actors.place(A);
    assertThat(placed).isNotDone();
    while (!calls.isEmpty()) {
      calls.poll().run();
    }
    assertThat(placed.join()).isEqualTo(new Placement(host(n3), 2));
  }

  @Test
  void closing_the_member_cancels_a_placement_request_in_progress() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> {
      n1.claimNothing();
      return new LeastLoaded().choose(candidates, loads);
    };
    assertThatThrownBy(() -> place(A).join()).isInstanceOf(CancellationException.class);
  }

  @Test
  void a_placement_strategy_that_blocks_during_a_placement_request_is_reported_as_a_health_issue() {
    ManualMember.join(n1, n2);
    List<Boolean> reported = new ArrayList<>();
    strategy = (candidates, loads) -> {
      n1.pauseFor(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
      reported.add(n1.complainsOf(Complaint.Code.PLACEMENT_BLOCKED));
      return new LeastLoaded().choose(candidates, loads);
    };
    place(A);
    assertThat(reported).contains(true);
    assertThat(n1.complainsOf(Complaint.Code.PLACEMENT_BLOCKED)).isFalse();
  }
}
