package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.ChangeWatch;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.SteppedCluster;
import dev.rollcall.protocol.TestProcess;
import dev.rollcall.protocol.schema.Damage;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests watches for view and primary changes on FoundationDB and on the embedded store. */
@FdbCluster.OrEmbedded
class ChangeWatchOnAnyStoreTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final SteppedCluster cluster = new SteppedCluster();
  private final Store store;
  private final TestProcess n1;
  private final TestProcess n2;

  ChangeWatchOnAnyStoreTest(FdbCluster.Place place) {
    store = place.open();
    n1 = cluster.processOn(store, "n1");
    n2 = cluster.processOn(store, "n2");
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void the_watch_fires_when_the_view_or_the_primary_changes() throws Exception {
    n1.does(new NodeJoin());
    try (ChangeWatch watch = new ChangeWatch(n1.context, Damage::raise)) {
      ChangeWatch.Seen seen = watch.poll(Long.MAX_VALUE);
      assertThat(seen.viewNumber()).isEqualTo(1);
      n1.does(new SendHeartbeat());
      n2.does(new NodeJoin());
      n2.does(new NodeJoinComplete());
      seen.mayHaveChanged().get(LONG.toSeconds(), TimeUnit.SECONDS);
      seen = watch.poll(Long.MAX_VALUE);
      assertThat(seen.viewNumber()).isEqualTo(2);
      n1.does(new NodeLeave());
      seen.mayHaveChanged().get(LONG.toSeconds(), TimeUnit.SECONDS);
      assertThat(watch.poll(Long.MAX_VALUE).primary().holder()).isEmpty();
    }
  }

  @Test
  void closing_a_watch_completes_its_future() {
    n1.does(new NodeJoin());
    ChangeWatch watch = new ChangeWatch(n1.context, Damage::raise);
    for (int i = 0; i < 200; i++) {
      watch.poll(Long.MAX_VALUE);
    }
    CompletableFuture<Void> last = watch.poll(Long.MAX_VALUE).mayHaveChanged();
    assertThat(last).isNotDone();
    watch.close();
    assertThat(last).isDone();
  }
}
