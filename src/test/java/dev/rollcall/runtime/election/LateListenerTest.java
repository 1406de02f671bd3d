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

/** An election listener whose turn comes late, because another one has taken long. */
class LateListenerTest {
  private static final Duration SOON = Duration.ofSeconds(1);

  private final ManualMember n1 = new ManualMember("n1", new MemoryStore());
  private final Election reports = n1.driver().election("reports");
  private final List<String> heard = new ArrayList<>();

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
    ManualMember.pass(SOON, n1);
  }

  private ElectionListener recorder() {
    return new ElectionListener() {
      @Override
      public void gained(long term) {
        heard.add("gained " + term);
      }

      @Override
      public void lost(long term) {
        heard.add("lost " + term);
      }
    };
  }

  @Test
  void when_the_lease_expires_before_its_turn_then_it_hears_nothing_of_that_term() {
    leadWhileTheFirstListener(() -> n1.pauses(ManualMember.CONFIG.leaseDuration()));
    ManualMember.pass(SOON, n1);

    assertThat(heard).containsExactly("gained 2");
  }

  @Test
  void when_it_is_added_after_the_lease_has_expired_then_it_hears_nothing_of_that_term() {
    leadWhileTheFirstListener(() -> {
      n1.pauses(ManualMember.CONFIG.leaseDuration());
      reports.listen(recorder());
    });
    ManualMember.pass(SOON, n1);

    assertThat(heard).containsExactly("gained 2", "gained 2");
  }

  @Test
  void when_the_member_is_closed_before_its_turn_then_it_hears_nothing() {
    leadWhileTheFirstListener(n1.driver()::close);

    assertThat(heard).isEmpty();
  }

  @Test
  void when_the_member_only_resigns_before_its_turn_then_it_hears_what_the_first_one_hears() {
    leadWhileTheFirstListener(reports::resign);

    assertThat(heard).containsExactly("gained 1", "lost 1");
  }
}
