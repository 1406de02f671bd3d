package dev.rollcall.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterLock.Held;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();

  private final HookedLink link = new HookedLink(new MemoryStore());
  private final ManualMember n1 = new ManualMember("n1", link);

  @Test
  void throttling_ends_although_the_view_number_is_unreadable() {
    ManualMember.join(n1);
    AtomicBoolean isThrottled = new AtomicBoolean(true);
    link.onCall(call -> {
      boolean readsViewNumber = call.arguments().equals(List.of(n1.context().keys().viewNumber()));
      if (readsViewNumber || (call.name().equals("tryCommit") && isThrottled.getAndSet(false))) {
        n1.pauseFor(POLL.dividedBy(4));
        throw StoreUnavailableException.withoutStackTrace("timed out");
      }
    });

    CompletableFuture<Held> lock = n1.driver().lock("stock").acquireAsync();
    n1.advance(POLL);

    assertThat(isThrottled).as("a commit has waited").isFalse();
    assertThat(lock).isCompleted();
    assertThat(n1.driver().health().storeThrottled()).isFalse();
  }
}
