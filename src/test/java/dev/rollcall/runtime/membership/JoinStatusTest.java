package dev.rollcall.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.NodeState;
import dev.rollcall.Tags;
import dev.rollcall.protocol.schema.NodeRecord;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.RecordingLogger;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how often the reason for a waiting join is logged. */
class JoinStatusTest {
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());
  private final RecordingLogger log = new RecordingLogger();
  private final JoinStatus status =
      n1.part(log, (member, reachability, placement) -> new JoinStatus(member, reachability));

  private void waitsForIncarnation(long incarnation) {
    status.waitsForUnwatchable(new NodeRecord(NodeState.ACTIVE, incarnation, "", Optional.empty(), Tags.NONE));
  }

  @Test
  void a_blocked_join_logs_an_unchanged_cause_only_once() {
    status.waitsForStore();
    n1.pauseFor(LEASE);
    status.waitsForStore();
    assertThat(log.lines())
        .containsExactly("INFO waiting cluster=test node=n1 for=\"the store, which is unavailable\"");
    status.waitsForNothing();
    status.waitsForStore();
    assertThat(log.lines()).hasSize(2);
  }

  @Test
  void a_blocked_join_logs_at_most_once_per_lease_duration_even_if_the_cause_keeps_changing() {
    for (int i = 0; i < 40; i++) {
      status.waitsForStore();
      waitsForIncarnation(i);
      n1.pauseFor(LEASE.dividedBy(10));
    }
    assertThat(log.lines()).hasSizeBetween(4, 5);
  }

  @Test
  void a_waiting_join_is_logged_again_when_a_different_incarnation_blocks_it() {
    waitsForIncarnation(1);
    n1.pauseFor(LEASE);
    waitsForIncarnation(2);
    assertThat(log.lines()).hasSize(2).last().asString().contains("incarnation 2");
  }
}
