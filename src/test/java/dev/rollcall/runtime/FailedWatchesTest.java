package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Complaint;
import dev.rollcall.NodeId;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the failure of each of a member's store watches reaches its health report, while the others work. */
class FailedWatchesTest {
  private static final Keys KEYS = new Keys("test");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Duration TWO_POLLS = ManualMember.SETTINGS.pollInterval().multipliedBy(2);

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", link);
  private final Set<Bytes> watched = new HashSet<>();
  private Optional<Bytes> failing = Optional.empty();

  static List<Bytes> watchedKeys() {
    return List.of(KEYS.viewNumber(), KEYS.primary(), KEYS.actors().arrived(N2), KEYS.elections().actors().woken(N2));
  }

  /** Makes n2 a member that hosts actors and waits in an election. */
  private void start() {
    link.onCall(call -> {
      if (call.name().equals("watch")) {
        Bytes key = (Bytes) call.arguments().get(0);
        watched.add(key);
        link.watches(watch -> failing.equals(Optional.of(key))
            ? CompletableFuture.failedFuture(new IllegalStateException("too many watches")) : watch);
      }
    });
    ManualMember.join(n1, n2);
    n1.advanceUntilDone(n1.driver().election("reports").campaign());
    n2.driver().election("reports").campaign();
    ManualMember.advance(TWO_POLLS, n1, n2);
  }

  @Test
  void a_member_watches_no_other_key() {
    start();

    assertThat(watched).containsExactlyInAnyOrderElementsOf(watchedKeys());
  }

  @ParameterizedTest
  @MethodSource("watchedKeys")
  void a_failed_watch_is_reported_as_a_health_issue_until_it_works_again(Bytes key) {
    failing = Optional.of(key);
    start();
    assertThat(n2.driver().health().complaints()).containsExactly(new Complaint(Complaint.Code.WATCH_FAILED,
        "a watch of the store failed, so changes are seen later: too many watches"));

    failing = Optional.empty();
    ManualMember.advance(TWO_POLLS, n1, n2);

    assertThat(n2.driver().health().complaints()).isEmpty();
  }
}
