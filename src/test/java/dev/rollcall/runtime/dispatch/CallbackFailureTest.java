package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Election;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a failed callback ends its ownership, even if its exception cannot be printed. */
class CallbackFailureTest {
  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());

  private static final class UnprintableException extends RuntimeException {
    @Override
    public String getMessage() {
      throw new IllegalStateException("the message cannot be formatted");
    }
  }

  @BeforeEach
  void join() {
    ManualMember.join(n1);
  }

  @Test
  void an_actor_is_released_if_its_start_throws_an_unprintable_exception() {
    ActorId cart = ActorId.of("cart");
    n1.listener().onEvent(event -> {
      if (event.startsWith("activated")) {
        throw new UnprintableException();
      }
    });

    n1.advanceUntilDone(n1.driver().actors().activate(cart));

    assertThat(n1.driver().actors().runs(cart)).isFalse();
    assertThat(n1.driver().health().complaints().toString()).contains("ACTOR_START_FAILED", "UnprintableException");
  }

  @Test
  void leadership_is_given_up_if_its_service_throws_an_unprintable_exception() {
    Election reports = n1.driver().election("reports");

    reports.openWhileLeading(() -> {
      throw new UnprintableException();
    });
    n1.advance(Duration.ofSeconds(1));

    assertThat(reports.isLeader()).isFalse();
    assertThat(n1.driver().health().complaints().toString()).contains("JOB_FAILED", "UnprintableException");
  }
}
