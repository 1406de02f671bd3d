package dev.rollcall.tools.interleave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.ActorId;
import dev.rollcall.ActorListener;
import dev.rollcall.MemberSettings;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.tools.history.Application;
import dev.rollcall.tools.history.Property;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The interleavings of real members, within bounds that take seconds. {@code rollcall interleave} has larger ones. */
class InterleavingsTest {
  private final Interleavings interleavings = new Interleavings(Build.STANDARD);

  private void mustHaveFoundNothing() {
    assertThat(interleavings.failures().values()).map(run -> run.choices() + " " + run.violations() + "\n"
        + String.join("\n", run.lines())).isEmpty();
  }

  @Test
  void when_one_call_meets_any_one_fault_or_change_of_order_then_all_properties_hold() {
    interleavings.exhaust(1, 1, 0);

    mustHaveFoundNothing();
    assertThat(interleavings.runs()).isGreaterThan(1_000);
  }

  @Test
  void when_seeds_choose_many_calls_and_deviations_then_all_properties_hold() {
    LongStream.rangeClosed(1, 250).forEach(interleavings::sample);

    mustHaveFoundNothing();
  }

  /** Its stop callback only hands the work to another thread, so the member gives up an actor that still works. */
  private static MemberDriver stoppingLater(NodeContext context, MemberSettings settings, MemberEnvironment all) {
    ActorListener listener = new ActorListener() {
      @Override
      public void activated(ActorId actor, long epoch) {
        all.actorListener().activated(actor, epoch);
      }

      @Override
      public void deactivated(ActorId actor, long epoch) {
        all.spare().execute(() -> {
          try {
            all.actorListener().deactivated(actor, epoch);
          } catch (Application.Failure e) {
            // As the member would.
          }
        });
      }
    };
    return Build.STANDARD.start(context, settings, new MemberEnvironment(all.listener(), listener, all.metrics(),
        all.callbackExecutor(), all.actorExecutor(), all.electionExecutor(), all.workers(), all.actorTransactions(),
        all.electionTransactions(), all.spare(), all.triesAgain(), all.probes(), all.placement(), all.balances(),
        all.drain(), all.random(), all.wake(), all.wakeTimer()));
  }

  @Test
  void when_a_member_has_a_race_then_a_short_run_shows_it_and_can_be_replayed() {
    Interleavings broken = new Interleavings(InterleavingsTest::stoppingLater);
    broken.exhaust(1, 0, 0);
    assertThat(broken.failed()).as("in the default order").isZero();

    for (long seed = 1; seed <= 1_000 && broken.failed() == 0; seed++) {
      broken.sample(seed);
    }

    Interleavings.Replay run = broken.failures().get(Property.WORKS_ONLY_WHILE_PLACED);
    assertThat(run.lines()).hasSizeLessThan(40);
    Choices printed = Choices.parse(run.choices().toString());
    assertThat(new Interleavings(InterleavingsTest::stoppingLater).replay(printed)).isEqualTo(run);
    assertThat(interleavings.replay(printed).violations()).as("without the race").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0:7, n1, n2", "0:8, n2, n1"})
  void when_a_run_ends_then_the_holder_closes_the_lock_and_the_waiter_gets_it(String setup, String from, String to) {
    Interleavings.Replay run = interleavings.replay(Choices.parse(setup));

    assertThat(String.join("\n", run.lines())).containsSubsequence(from + " #", "granted term 1", "all faults end",
        "closes", to + " #", "granted term 2", "closes");
    assertThat(run.violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1:", "2:1,1:1", "1:1,1:2", "0:-1", "0:1,", "99999999999:1"})
  void when_a_text_is_no_list_of_choices_then_it_is_refused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Choices.parse(text)).withMessageContaining("as in 0:3,7:2");
  }
}
