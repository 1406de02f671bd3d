package dev.rollcall.tools.interleave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rollcall.ActorFactory;
import dev.rollcall.MemberSettings;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.runtime.Environments;
import dev.rollcall.runtime.MemberDriver;
import dev.rollcall.runtime.MemberEnvironment;
import dev.rollcall.tools.history.Guarantee;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Explores interleavings within bounds small enough for a unit test. {@code rollcall interleave} uses larger ones. */
@Tag("slow")
class InterleavingsTest {
  private final Interleavings interleavings = new Interleavings(MemberFactory.STANDARD);

  private void assertNoViolations() {
    assertThat(interleavings.failures().values()).map(run -> run.choices() + " " + run.violations() + "\n"
        + String.join("\n", run.lines())).isEmpty();
  }

  @Test
  void all_properties_hold_in_every_interleaving_of_one_api_call_with_one_fault_or_reordering() {
    interleavings.exhaust(1, 1, 0);

    assertNoViolations();
    assertThat(interleavings.runs()).isGreaterThan(1_000);
  }

  @Test
  void all_properties_hold_in_random_interleavings() {
    LongStream.rangeClosed(1, 250).forEach(interleavings::sample);

    assertNoViolations();
  }

  /** Creates a member with a race: it closes a worker asynchronously, so it can release a running actor. */
  private static MemberDriver stoppingLater(NodeContext context, MemberSettings settings, MemberEnvironment all) {
    ActorFactory factory = all.code().actorFactory().orElseThrow();
    return MemberFactory.STANDARD.start(context, settings, Environments.withFactory(all, (actor, fence) -> {
      AutoCloseable worker = factory.open(actor, fence);
      return () -> all.executors().spare().execute(() -> {
        try {
          worker.close();
        } catch (Exception e) {
          // Ignored, because a real member also survives a callback that throws.
        }
      });
    }));
  }

  @Test
  void the_search_finds_an_injected_race_and_reports_a_short_replayable_counterexample() {
    Interleavings broken = new Interleavings(InterleavingsTest::stoppingLater);
    broken.exhaust(1, 0, 0);
    assertThat(broken.failed()).as("in the default order").isZero();

    for (long seed = 1; seed <= 1_000 && broken.failed() == 0; seed++) {
      broken.sample(seed);
    }

    Interleavings.Replay run = broken.failures().get(Guarantee.WORKS_ONLY_WHILE_PLACED);
    assertThat(run.lines()).hasSizeLessThan(40);
    Choices printed = Choices.parse(run.choices().toString());
    assertThat(new Interleavings(InterleavingsTest::stoppingLater).replay(printed)).isEqualTo(run);
    assertThat(interleavings.replay(printed).violations()).as("without the race").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0:7, n1, n2", "0:8, n2, n1"})
  void at_the_end_of_a_run_the_lock_passes_from_its_holder_to_the_waiter(String setup, String from, String to) {
    Interleavings.Replay run = interleavings.replay(Choices.parse(setup));

    assertThat(String.join("\n", run.lines())).containsSubsequence(from + " #", "granted term 1", "all faults end",
        "closes", to + " #", "granted term 2", "closes");
    assertThat(run.violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1:", "2:1,1:1", "1:1,1:2", "0:-1", "0:1,", "99999999999:1"})
  void parsing_a_malformed_list_of_scheduling_choices_fails(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> Choices.parse(text)).withMessageContaining("as in 0:3,7:2");
  }
}
