package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a member ends, its listener hears the end of all that it was told to have begun, and hears it once. */
class EndOfEventsTest {
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();
  private static final String[] ALL = {"deactivated a 1", "leaseLost", "primaryLost n1"};

  private final HookedLink way = new HookedLink(new MemoryStore());
  private final ManualMember n1 = new ManualMember("n1", way);

  @BeforeEach
  void a_primary_runs_an_actor() {
    ManualMember.join(n1);
    n1.driver().actors().activate(ActorId.of("a")).join();
    assertThat(n1.listener().events()).contains("joined n1", "primaryElected n1", "activated a 1");
    n1.listener().clear();
  }

  @Test
  void when_a_member_is_closed_then_its_actors_its_lease_and_the_primary_are_over() {
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(ALL);
    assertThat(n1.counted()).endsWith("deactivated", "leaseLost", "primaryLost");
  }

  @Test
  void when_the_members_thread_does_not_end_then_the_thread_that_closes_it_tells_the_end() {
    n1.claimsNothing();
    assertThat(n1.driver().deliverFinalEvents().getCount()).isZero();
    assertThat(n1.listener().events()).containsExactly(ALL);
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(ALL);
    assertThat(n1.counted()).endsWith("deactivated", "leaseLost", "primaryLost");
  }

  @Test
  void when_a_member_learns_something_while_it_is_closed_then_nothing_begins() {
    List<Runnable> late = new ArrayList<>();
    way.onCall(call -> {
      if (late.isEmpty()) {
        late.add(() -> {});
        n1.claimsNothing();
        n1.driver().deliverFinalEvents();
        n1.listener().clear();
      }
    });
    n1.driver().leave();
    n1.pass(POLL);
    n1.driver().close();
    assertThat(late).isNotEmpty();
    assertThat(n1.listener().events()).isEmpty();
  }

  @Test
  void when_a_member_has_left_then_nothing_is_left_to_end() {
    n1.driver().leave();
    n1.pass(POLL);
    assertThat(n1.listener().events()).containsExactlyInAnyOrder("deactivated a 1", "left n1", "primaryLost n1");
    n1.listener().clear();
    n1.driver().close();
    assertThat(n1.listener().events()).isEmpty();
  }

  @Test
  void when_a_leave_is_complete_then_the_listener_has_heard_all_of_it() {
    ManualMember n2 = new ManualMember("n2", way);
    ManualMember.join(n2);
    List<String> heard = new ArrayList<>();
    n2.driver().leave().thenRun(() -> heard.addAll(n2.listener().events()));
    n2.pass(POLL);
    assertThat(heard).contains("primaryElected n1", "left n2", "primaryLost n1");
  }

  @Test
  void when_the_lease_was_over_before_then_that_is_told_once() {
    way.cut();
    n1.pass(LEASE.multipliedBy(2));
    n1.driver().close();
    assertThat(n1.listener().events()).containsOnlyOnce(ALL);
    way.heal();
  }

  @Test
  void when_the_listener_throws_at_one_end_then_it_still_hears_the_others() {
    n1.listener().onEvent(event -> {
      throw new IllegalStateException("a test's failure");
    });
    n1.driver().close();
    assertThat(n1.listener().events()).containsExactly(ALL);
  }
}
