package dev.rollcall.runtime.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests an election listener whose callback is delayed by a slow listener before it. */
class LateListenerTest {
  private static final Duration SOON = Duration.ofSeconds(1);

  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());
  private final Election reports = n1.driver().election("reports");
  private final List<String> events = new ArrayList<>();

  private void leadWhileTheFirstListener(Runnable inFirstTerm) {
    reports.listen(new ElectionListener() {
      @Override
      public void gained(long term) {
        if (term == 1) {
          inFirstTerm.run();
        }
      }
    });
    reports.listen(recorder());
    ManualMember.join(n1);
    reports.campaign();
    ManualMember.advance(SOON, n1);
  }

  private ElectionListener recorder() {
    return new ElectionListener() {
      @Override
      public void gained(long term) {
        events.add("gained " + term);
      }

      @Override
      public void lost(long term) {
        events.add("lost " + term);
      }
    };
  }

  @Test
  void a_delayed_election_listener_is_not_notified_of_a_term_whose_lease_has_expired() {
    leadWhileTheFirstListener(() -> n1.pauseFor(ManualMember.CONFIG.leaseDuration()));
    ManualMember.advance(SOON, n1);

    assertThat(events).containsExactly("gained 2");
  }

  @Test
  void an_election_listener_added_after_the_lease_has_expired_is_not_notified_of_that_term() {
    leadWhileTheFirstListener(() -> {
      n1.pauseFor(ManualMember.CONFIG.leaseDuration());
      reports.listen(recorder());
    });
    ManualMember.advance(SOON, n1);

    assertThat(events).containsExactly("gained 2", "gained 2");
  }

  @Test
  void a_delayed_election_listener_is_not_notified_after_the_member_is_closed() {
    leadWhileTheFirstListener(n1.driver()::close);

    assertThat(events).isEmpty();
  }

  @Test
  void a_delayed_election_listener_is_still_notified_of_a_term_that_ended_by_resignation() {
    leadWhileTheFirstListener(reports::resign);

    assertThat(events).containsExactly("gained 1", "lost 1");
  }
}
