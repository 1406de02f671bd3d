package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a stopping member reports each loss (actors, lease, primary) exactly once. */
class EndOfEventsTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final String[] FINAL_EVENTS = {"deactivated a 1", "leaseLost", "primaryLost n1"};

  private final HookedLink link = new HookedLink(new MemoryStore());
  private final ManualMember n1 = new ManualMember("n1", link);

  @BeforeEach
  void a_primary_runs_an_actor() {
    ManualMember.join(n1);
    n1.driver().actors().activate(ActorId.of("a")).join();
    assertThat(n1.listener().events()).contains("joined n1", "primaryElected n1", "activated a 1");
    n1.listener().clear();
  }

  @Test
  void closing_a_member_notifies_the_listener_of_the_loss_of_its_actors_and_lease_and_primary() {
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(FINAL_EVENTS);
    assertThat(n1.countedEvents()).endsWith("deactivated", "leaseLost", "primaryLost");
  }

  @Test
  void the_closing_thread_delivers_the_final_events_if_the_member_thread_is_stuck() {
    n1.claimNothing();
    assertThat(n1.driver().deliverFinalEvents()).isCompleted();
    assertThat(n1.listener().events()).containsExactly(FINAL_EVENTS);
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(FINAL_EVENTS);
    assertThat(n1.countedEvents()).endsWith("deactivated", "leaseLost", "primaryLost");
  }

  @Test
  void no_event_is_delivered_after_the_final_events() {
    List<Runnable> late = new ArrayList<>();
    link.onCall(call -> {
      if (late.isEmpty()) {
        late.add(() -> {});
        n1.claimNothing();
        n1.driver().deliverFinalEvents();
        n1.listener().clear();
      }
    });
    n1.driver().leave();
    n1.advance(POLL);
    n1.driver().close();
    assertThat(late).isNotEmpty();
    assertThat(n1.listener().events()).isEmpty();
  }

  @Test
  void closing_after_a_leave_delivers_no_further_events() {
    n1.driver().leave();
    n1.advance(POLL);
    assertThat(n1.listener().events()).containsExactlyInAnyOrder("deactivated a 1", "left n1", "primaryLost n1");
    n1.listener().clear();
    n1.driver().close();
    assertThat(n1.listener().events()).isEmpty();
  }

  @Test
  void a_leave_completes_only_after_its_events_are_delivered() {
    ManualMember n2 = new ManualMember("n2", link);
    ManualMember.join(n2);
    List<String> delivered = new ArrayList<>();
    n2.driver().leave().thenRun(() -> delivered.addAll(n2.listener().events()));
    n2.advance(POLL);
    assertThat(delivered).contains("primaryElected n1", "left n2", "primaryLost n1");
  }

  @Test
  void closing_does_not_report_an_expired_lease_again() {
    link.cut();
    n1.advance(LEASE.multipliedBy(2));
    n1.driver().close();
    assertThat(n1.listener().events()).containsOnlyOnce(FINAL_EVENTS);
    link.heal();
  }

  @Test
  void all_final_events_are_delivered_even_if_the_listener_throws() {
    n1.listener().onEvent(event -> {
      throw new IllegalStateException("injected failure");
    });
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(FINAL_EVENTS);
  }
}
