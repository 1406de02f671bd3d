package dev.rollcall.runtime.observer;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.ClusterMember;
import dev.rollcall.ClusterObserver;
import dev.rollcall.LeaderInfo;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.RecordingListener;
import dev.rollcall.store.memory.MemoryStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests an observer and a member on real threads. */
class RunningObserverTest {
  private static final NodeId N1 = NodeId.of("n1");

  private final MemoryStore store = new MemoryStore();
  private final RecordingListener listener = new RecordingListener();

  @Test
  void an_observer_loads_the_cluster_state_when_it_opens_and_then_delivers_changes() {
    try (
        ClusterMember member = ClusterMember.builder("orders", N1, store).address("here:1").tag("rack", "r7").start()) {
      member.join().join();
      ActorId cart = ActorId.of("cart");
      member.actors().activate(cart).join();
      try (ClusterObserver observer = ClusterObserver.open(store, "orders", listener)) {
        assertThat(observer.isCurrent()).isTrue();
        assertThat(observer.complaint()).isEmpty();
        assertThat(observer.view()).isEqualTo(member.view());
        assertThat(observer.members().get(N1).address()).isEqualTo("here:1");
        assertThat(observer.members().get(N1).tags().values()).containsExactly(java.util.Map.entry("rack", "r7"));
        assertThat(observer.primary()).isEqualTo(member.primary());
        assertThat(observer.locate(cart).orElseThrow().host()).isEqualTo(observer.members().get(N1));
        listener.await("primaryElected n1");
        member.leave().join();
        listener.await("left n1");
        assertThat(observer.members()).isEmpty();
        assertThat(observer.primary()).isEmpty();
      }
    }
  }

  @Test
  void a_repeated_leader_lookup_finds_the_next_term_even_if_watches_are_lost() throws Exception {
    HookedLink link = new HookedLink(store);
    link.watches(watch -> new CompletableFuture<>());
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start();
        ClusterObserver observer = ClusterObserver.open(link, "orders")) {
      member.join().get(1, MINUTES);
      member.election("reports").campaign().get(1, MINUTES);
      LeaderInfo wrong = observer.leader("reports").orElseThrow();
      assertThat(observer.leaderAgain("reports", wrong)).contains(wrong);
      member.election("reports").resign().get(1, MINUTES);
      long term = member.election("reports").campaign().get(1, MINUTES);
      assertThat(observer.leaderAgain("reports", wrong)).map(LeaderInfo::term).contains(term);
      assertThat(observer.leader("reports")).map(LeaderInfo::term).contains(term);
    }
  }

  @Test
  void an_observer_returns_the_last_known_leader_while_the_store_hangs() throws Exception {
    HookedLink link = new HookedLink(store);
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start();
        ClusterObserver observer = ClusterObserver.open(link, "orders")) {
      member.join().get(1, MINUTES);
      member.election("reports").campaign().get(1, MINUTES);
      LeaderInfo known = observer.leader("reports").orElseThrow();
      link.pause();
      member.election("reports").resign().get(1, MINUTES);
      assertThat(observer.leader("reports")).contains(known);
      assertThat(observer.isCurrent()).isFalse();
      link.resume();
      await("it has recovered").until(() -> observer.isCurrent() && observer.leader("reports").isEmpty());
    }
  }

  @Test
  void an_observer_opens_with_an_empty_view_during_a_store_outage() {
    HookedLink link = new HookedLink(store);
    link.cut();
    try (ClusterObserver observer = ClusterObserver.open(link, "orders")) {
      assertThat(observer.isCurrent()).isFalse();
      assertThat(observer.complaint()).isPresent();
      assertThat(observer.view()).isEqualTo(MembershipView.NONE);
      link.heal();
      await("it is current").until(observer::isCurrent);
    }
  }

  @Test
  void a_listener_that_closes_its_observer_receives_no_more_callbacks() {
    AtomicReference<ClusterObserver> observer = new AtomicReference<>();
    listener.onEvent(event -> {
      await("it is open").until(() -> observer.get() != null);
      observer.get().close();
    });
    try (ClusterMember member = ClusterMember.builder("orders", N1, store).start()) {
      member.join().join();
      observer.set(ClusterObserver.open(store, "orders", listener));
      listener.await("viewChanged [n1]");
      await("it is closed").until(() -> !observer.get().isCurrent());
      observer.get().close();
      assertThat(listener.events()).containsExactly("viewChanged [n1]");
    }
  }

  @Test
  void an_observer_rejects_an_invalid_cluster_name() {
    assertThatIllegalArgumentException().isThrownBy(() -> ClusterObserver.open(store, "no/cluster"));
  }
}
