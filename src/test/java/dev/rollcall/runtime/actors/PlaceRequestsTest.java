package dev.rollcall.runtime.actors;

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
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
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

/** A member has actors placed where its strategy wants them. */
class PlaceRequestsTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");

  private final MemoryStore store = new MemoryStore();
  /** What the next commits meet. */
  private final Deque<Fault> faults = new ArrayDeque<>();
  /** Happens before a transaction that meets no more of them. */
  private Runnable meanwhile = () -> {};
  private final List<List<ActorId>> asked = new ArrayList<>();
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
    asked.add(candidates.stream().map(MigrationCandidate::actor).toList());
    return strategy.choose(candidates, loads);
  }

  private CompletableFuture<Placement> place(ActorId actor) {
    return n1.driver().actors().place(actor);
  }

  private static ActorHost host(ManualMember member) {
    return new ActorHost(member.context().self(), member.driver().process().incarnation());
  }

  private void meets(Fault... next) {
    faults.addAll(Arrays.asList(next));
  }

  @Test
  void when_a_running_actor_is_placed_and_then_deactivated_then_it_stays_without_a_host() {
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
  void when_an_actor_is_placed_then_the_chosen_member_runs_it() {
    ManualMember.join(n1, n2);
    n1.driver().actors().activate(B).join();
    assertThat(place(A).join()).isEqualTo(new Placement(host(n2), 1));
    ManualMember.pass(ManualMember.SETTINGS.pollInterval(), n1, n2);
    assertThat(n2.driver().actors().running()).containsExactly(Map.entry(A, 1L));
    assertThat(n2.listener().events()).contains("activated a 1");
  }

  @Test
  void when_an_actor_has_a_host_then_it_stays_there_and_no_strategy_is_asked() {
    ManualMember.join(n1, n2);
    n2.driver().actors().activate(A).join();
    assertThat(place(A).join()).isEqualTo(new Placement(host(n2), 1));
    assertThat(asked).isEmpty();
  }

  @Test
  void when_no_member_can_take_the_actor_then_the_request_is_refused() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> Map.of();
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("TARGET_NOT_ACTIVE; the target must be an Active member");
    strategy = (candidates, loads) -> Map.of(A, NodeId.of("stranger"));
    assertThatThrownBy(() -> place(A).join()).hasMessageContaining("TARGET_NOT_ACTIVE");
  }

  @Test
  void when_the_member_has_not_joined_then_the_request_is_refused() {
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("NOT_IN_THIS_STATE");
  }

  @Test
  void when_the_strategy_throws_then_the_caller_learns_of_it_and_the_next_call_works() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> {
      throw new IllegalStateException("no idea");
    };
    assertThatThrownBy(() -> place(A).join()).hasRootCauseMessage("no idea");
    strategy = new LeastLoaded();
    assertThat(place(A).join().host()).isEqualTo(host(n1));
  }

  @Test
  void when_a_commit_meets_trouble_then_the_actor_is_placed_all_the_same_and_only_once() {
    ManualMember.join(n1);
    n1.triesAgain();
    for (Fault fault : new Fault[] {Fault.CONFLICT, Fault.UNAVAILABLE, Fault.UNKNOWN_NOT_COMMITTED,
        Fault.UNKNOWN_COMMITTED}) {
      ActorId actor = ActorId.of("meets-" + fault.kind());
      // The first transaction reads.
      meets(Fault.NONE, fault);
      assertThat(n1.awaits(place(actor))).as("%s", fault).isEqualTo(new Placement(host(n1), 1));
      assertThat(faults).isEmpty();
    }
  }

  @Test
  void when_an_actor_is_deactivated_before_the_outcome_is_known_then_it_is_not_placed_again() {
    ManualMember.join(n1, n2);
    n1.triesAgain();
    strategy = (candidates, loads) -> Map.of(A, n2.context().self());
    meets(Fault.NONE, Fault.UNKNOWN_COMMITTED);
    meanwhile = () -> {
      meanwhile = () -> {};
      n2.pass(ManualMember.SETTINGS.pollInterval());
      n2.driver().actors().deactivate(A).join();
    };
    assertThat(n1.awaits(place(A))).isEqualTo(new Placement(host(n2), 1));
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    assertThat(n2.listener().events()).contains("deactivated a 1");
  }

  @Test
  void when_the_outcome_stays_unknown_then_the_request_does_not_end_as_refused() {
    ManualMember.join(n1);
    meets(Fault.NONE, Fault.UNKNOWN_COMMITTED);
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(place(A).join().epoch()).isEqualTo(1);
  }

  @Test
  void when_a_placement_is_damaged_then_only_its_request_fails() {
    ManualMember.join(n1);
    StoreFixture.commit(store,
        transaction -> transaction.set(new Keys("test").actors().placement(A), Bytes.of((byte) 9)));
    assertThatThrownBy(() -> place(A).join()).hasCauseInstanceOf(DamagedValueException.class);
    assertThat(place(B).join().epoch()).isEqualTo(1);
  }

  @Test
  void when_requests_come_while_others_are_placed_then_one_call_of_the_strategy_is_for_all_of_them() {
    Deque<Runnable> orders = new ArrayDeque<>();
    ManualMember n3 = member("n3", store, orders::add);
    ManualMember.join(n3);
    Actors actors = n3.driver().actors();
    List<CompletableFuture<Placement>> placed = new ArrayList<>();
    strategy = (candidates, loads) -> {
      if (asked.size() == 1) {
        placed.add(actors.place(B));
        placed.add(actors.place(ActorId.of("c")));
        actors.place(ActorId.of("given up")).cancel(false);
      }
      return new LeastLoaded().choose(candidates, loads);
    };
    placed.add(actors.place(A));
    while (!orders.isEmpty()) {
      orders.poll().run();
    }
    assertThat(placed).allMatch(CompletableFuture::isDone);
    assertThat(asked).containsExactly(List.of(A), List.of(B, ActorId.of("c")));
  }

  @Test
  void when_an_actor_is_being_deactivated_here_then_it_is_placed_once_that_is_done() {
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
  void when_the_member_is_closed_meanwhile_then_the_request_ends_as_closed() {
    ManualMember.join(n1);
    strategy = (candidates, loads) -> {
      n1.claimsNothing();
      return new LeastLoaded().choose(candidates, loads);
    };
    assertThatThrownBy(() -> place(A).join()).isInstanceOf(CancellationException.class);
  }

  @Test
  void when_the_strategy_takes_long_for_a_request_then_the_member_says_so() {
    ManualMember.join(n1, n2);
    List<Boolean> complains = new ArrayList<>();
    strategy = (candidates, loads) -> {
      n1.pauses(ManualMember.CONFIG.leaseDuration().multipliedBy(2));
      complains.add(n1.complainsOf(Complaint.Code.PLACEMENT_BLOCKED));
      return new LeastLoaded().choose(candidates, loads);
    };
    place(A);
    assertThat(complains).contains(true);
    assertThat(n1.complainsOf(Complaint.Code.PLACEMENT_BLOCKED)).isFalse();
  }
}
