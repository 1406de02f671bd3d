package dev.rollcall.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingStore;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.scripted.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ChangeWatchTest {
  private final SteppedCluster cluster = new SteppedCluster();
  private final TestProcess n1 = cluster.member("n1");
  private final TestProcess n2 = cluster.process("n2");

  @Test
  void the_change_watch_fires_when_a_new_membership_view_is_committed() {
    try (ChangeWatch watch = new ChangeWatch(n1.context, Damage::raise)) {
      ChangeWatch.Seen seen = watch.poll(Long.MAX_VALUE);
      assertThat(seen.viewNumber()).isEqualTo(1);
      assertThat(seen.mayHaveChanged()).isNotDone();
      n2.does(new NodeJoin());
      n2.does(new NodeJoinComplete());
      assertThat(seen.mayHaveChanged()).isDone();
      assertThat(watch.poll(Long.MAX_VALUE).viewNumber()).isEqualTo(2);
    }
  }

  @Test
  void a_change_of_primary_fires_the_watch() {
    try (ChangeWatch watch = new ChangeWatch(n1.context, Damage::raise)) {
      ChangeWatch.Seen held = watch.poll(Long.MAX_VALUE);
      assertThat(held.primary().isHeldBy(n1.id)).isTrue();
      n1.does(new NodeLeave());
      assertThat(held.mayHaveChanged()).isDone();
      ChangeWatch.Seen vacant = watch.poll(Long.MAX_VALUE);
      assertThat(vacant.primary().holder()).isEmpty();
      assertThat(vacant.mayHaveChanged()).isNotDone();
    }
  }

  @Test
  void heartbeats_do_not_fire_the_watch() {
    try (ChangeWatch watch = new ChangeWatch(n1.context, Damage::raise)) {
      ChangeWatch.Seen seen = watch.poll(Long.MAX_VALUE);
      n1.does(new SendHeartbeat());
      assertThat(seen.mayHaveChanged()).isNotDone();
    }
  }

  @Test
  void the_change_watcher_keeps_at_most_two_store_watches_pending_and_cancels_them_on_close() {
    WatchedStore counting = new WatchedStore(cluster.store);
    ChangeWatch watch = new ChangeWatch(n1.contextWith(counting), Damage::raise);
    for (int i = 0; i < 20; i++) {
      watch.poll(Long.MAX_VALUE);
      n1.does(new SyncViews());
      assertThat(counting.pending()).isEqualTo(2);
    }
    watch.close();
    assertThat(counting.pending()).isZero();
  }

  @Test
  void a_poll_during_an_outage_throws_and_leaves_no_watch_pending() {
    WatchedStore counting = new WatchedStore(n1.context.store());
    ChangeWatch watch = new ChangeWatch(n1.contextWith(counting), Damage::raise);
    watch.poll(Long.MAX_VALUE);
    n1.withFault(Fault.UNAVAILABLE);
    assertThatThrownBy(() -> watch.poll(Long.MAX_VALUE)).isInstanceOf(StoreUnavailableException.class);
    assertThat(counting.pending()).isZero();
    assertThat(watch.poll(Long.MAX_VALUE).viewNumber()).isEqualTo(1);
  }

  /** A store wrapper that counts pending watches. */
  private static final class WatchedStore extends ForwardingStore {
    private final List<CompletableFuture<Void>> watches = new ArrayList<>();

    WatchedStore(Store store) {
      super(store);
    }

    long pending() {
      return watches.stream().filter(watch -> !watch.isDone()).count();
    }

    @Override
    protected Transaction wrap(Transaction transaction) {
      return new ForwardingTransaction(transaction) {
        @Override
        public CompletableFuture<Void> watch(Bytes key) {
          CompletableFuture<Void> tracked = new CompletableFuture<>();
          super.watch(key).thenRun(() -> tracked.complete(null));
          watches.add(tracked);
          return tracked;
        }
      };
    }

    @Override
    public void close() {}
  }

  @Test
  void view_changes_are_still_seen_while_the_primary_record_is_damaged() {
    List<Bytes> damaged = new ArrayList<>();
    try (ChangeWatch watch = new ChangeWatch(n1.context, damage -> damaged.add(damage.key()))) {
      watch.poll(Long.MAX_VALUE);
      cluster.damages(cluster.keys.primary());
      n2.does(new NodeJoin());
      n2.does(new NodeJoinComplete());
      ChangeWatch.Seen seen = watch.poll(Long.MAX_VALUE);
      assertThat(seen.viewNumber()).isEqualTo(2);
      assertThat(seen.primary().isHeldBy(n1.id)).isTrue();
      assertThat(damaged).containsExactly(cluster.keys.primary());
    }
  }
}
