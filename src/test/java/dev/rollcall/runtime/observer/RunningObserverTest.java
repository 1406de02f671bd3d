package dev.rollcall.runtime.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.LeaderInfo;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.Await;
import dev.rollcall.runtime.RecordingListener;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** An observer with its thread, beside a real member. */
class RunningObserverTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final MemoryStore store = new MemoryStore();
  private final RecordingListener heard = new RecordingListener();

  @Test
  void when_a_cluster_is_observed_then_its_state_is_known_at_once_and_changes_are_heard() {
    try (
        ClusterMember member = ClusterMember.builder("orders", N1, store).address("here:1").tag("rack", "r7").start()) {
      member.join().join();
      ActorId cart = ActorId.of("cart");
      member.actors().activate(cart).join();
      try (ClusterObserver observer = ClusterObserver.open(store, "orders", heard)) {
        assertThat(observer.isCurrent()).isTrue();
        assertThat(observer.complaint()).isEmpty();
        assertThat(observer.view()).isEqualTo(member.view());
        assertThat(observer.members().get(N1).address()).isEqualTo("here:1");
        assertThat(observer.members().get(N1).tags().values()).containsExactly(java.util.Map.entry("rack", "r7"));
        assertThat(observer.primary()).isEqualTo(member.primary());
        assertThat(observer.locate(cart).orElseThrow().host()).isEqualTo(observer.members().get(N1));
        heard.await("primaryElected n1");
        member.leave().join();
        heard.await("left n1");
        assertThat(observer.members()).isEmpty();
        assertThat(observer.primary()).isEmpty();
      }
    }
  }

  @Test
  void when_watches_are_lost_and_a_leader_has_resigned_then_asking_again_finds_the_next_term() throws Exception {
    HookedLink way = new HookedLink(store);
    way.watches(watch -> new CompletableFuture<>());
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start();
        ClusterObserver observer = ClusterObserver.open(way, "orders")) {
      Await.result(member.join());
      Await.result(member.election("reports").campaign());
      LeaderInfo wrong = observer.leader("reports").orElseThrow();
      assertThat(observer.leaderAgain("reports", wrong)).contains(wrong);
      Await.result(member.election("reports").resign());
      long term = Await.result(member.election("reports").campaign());
      assertThat(observer.leaderAgain("reports", wrong)).map(LeaderInfo::term).contains(term);
      assertThat(observer.leader("reports")).map(LeaderInfo::term).contains(term);
    }
  }

  @Test
  void when_the_store_hangs_then_the_last_known_leader_is_named_until_it_answers() throws Exception {
    HookedLink way = new HookedLink(store);
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start();
        ClusterObserver observer = ClusterObserver.open(way, "orders")) {
      Await.result(member.join());
      Await.result(member.election("reports").campaign());
      LeaderInfo known = observer.leader("reports").orElseThrow();
      way.pause();
      Await.result(member.election("reports").resign());
      assertThat(observer.leader("reports")).contains(known);
      assertThat(observer.isCurrent()).isFalse();
      way.resume();
      Await.until("it has recovered", () -> observer.isCurrent() && observer.leader("reports").isEmpty());
    }
  }

  @Test
  void when_the_store_is_away_then_an_observer_opens_and_knows_nothing_yet() {
    HookedLink way = new HookedLink(store);
    way.cut();
    try (ClusterObserver observer = ClusterObserver.open(way, "orders")) {
      assertThat(observer.isCurrent()).isFalse();
      assertThat(observer.complaint()).isPresent();
      assertThat(observer.view()).isEqualTo(MembershipView.NONE);
      way.heal();
      Await.until(() -> "it is current", observer::isCurrent);
    }
  }

  @Test
  void when_the_listener_closes_its_observer_then_it_hears_nothing_more() {
    AtomicReference<ClusterObserver> observer = new AtomicReference<>();
    heard.onEvent(event -> {
      Await.until(() -> "it is open", () -> observer.get() != null);
      observer.get().close();
    });
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start()) {
      member.join().join();
      observer.set(ClusterObserver.open(store, "orders", heard));
      heard.await("viewChanged [n1]");
      Await.until(() -> "it is closed", () -> !observer.get().isCurrent());
      observer.get().close();
      assertThat(heard.events()).containsExactly("viewChanged [n1]");
    }
  }

  @Test
  void when_the_name_of_the_cluster_is_wrong_then_it_does_not_open() {
    assertThatIllegalArgumentException().isThrownBy(() -> ClusterObserver.open(store, "no/cluster"));
  }
}
