package dev.rollcall.protocol.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.protocol.ChangeWatch;
import dev.rollcall.protocol.NodeJoin;
import dev.rollcall.protocol.NodeJoinComplete;
import dev.rollcall.protocol.NodeLeave;
import dev.rollcall.protocol.ProtocolAction;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.protocol.StepOutcome;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Store;
import dev.rollcall.store.fdb.FdbCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A store tells of new views and primaries. */
@FdbCluster.OrEmbedded
class ChangeWatchOnAnyStoreTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final Keys keys = new Keys("test");
  private final Store store;
  private final Member n1;
  private final Member n2;

  ChangeWatchOnAnyStoreTest(FdbCluster.Place place) {
    store = place.open();
    n1 = member("n1");
    n2 = member("n2");
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Member member(String id) {
    return new Member(id, store, keys, MembershipConfig.DEFAULT, System::nanoTime, line -> {});
  }

  private static void does(Member member, ProtocolAction action) {
    assertThat(member.tries(action, null)).as("%s by %s", action.name(), member.id)
        .isInstanceOf(StepOutcome.Performed.class);
  }

  @Test
  void when_view_or_primary_change_then_it_is_told_long_before_the_next_poll() throws Exception {
    does(n1, new NodeJoin());
    try (ChangeWatch watch = new ChangeWatch(n1.context)) {
      ChangeWatch.Seen seen = watch.poll();
      assertThat(seen.viewNumber()).isEqualTo(1);
      does(n1, new SendHeartbeat());
      does(n2, new NodeJoin());
      does(n2, new NodeJoinComplete());
      seen.mayHaveChanged().get(LONG.toSeconds(), TimeUnit.SECONDS);
      seen = watch.poll();
      assertThat(seen.viewNumber()).isEqualTo(2);
      does(n1, new NodeLeave());
      seen.mayHaveChanged().get(LONG.toSeconds(), TimeUnit.SECONDS);
      assertThat(watch.poll().primary().holder()).isEmpty();
    }
  }

  @Test
  void when_a_watch_is_closed_then_nobody_waits_for_it_any_more() {
    does(n1, new NodeJoin());
    ChangeWatch watch = new ChangeWatch(n1.context);
    for (int i = 0; i < 200; i++) {
      watch.poll();
    }
    CompletableFuture<Void> last = watch.poll().mayHaveChanged();
    assertThat(last).isNotDone();
    watch.close();
    assertThat(last).isDone();
  }
}
