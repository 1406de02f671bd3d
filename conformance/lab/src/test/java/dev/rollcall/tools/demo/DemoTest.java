package dev.rollcall.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.migration.ActorActions;
import dev.rollcall.protocol.Attempt;
import dev.rollcall.protocol.GuardedAction;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.SendHeartbeat;
import dev.rollcall.tools.cli.CommandClock;
import dev.rollcall.tools.demo.TimelineView.Speed;
import dev.rollcall.tools.simulate.cluster.MemberActions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

class DemoTest {
  private static final Path GOLDEN = Path.of("src", "test", "resources", "demo", "story.txt");
  private static final Protocol WITHOUT_ALIVE = Protocol.standard().with(GuardedAction.without(new SendHeartbeat() {
    @Override
    protected boolean isStillPrimary(Attempt attempt) {
      return true;
    }
  }, "alive"));

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private Demo demo(Protocol protocol, long seed, Theme theme, Speed speed) {
    return demo(protocol, seed, theme, speed, 80);
  }

  private Demo demo(Protocol protocol, long seed, Theme theme, Speed speed, int width) {
    return new Demo(new MemberActions(protocol, ActorActions.STANDARD), seed, theme, speed,
        new PrintStream(out, true, StandardCharsets.UTF_8), width);
  }

  private String shown() {
    String text = out.toString(StandardCharsets.UTF_8);
    out.reset();
    return text;
  }

  private String story(long seed, Theme theme) {
    assertThat(demo(Protocol.standard(), seed, theme, Speed.FAST).playScript()).isTrue();
    return shown();
  }

  /** To update the golden file, save the output of {@code scripts/rollcall demo} without its header and footer. */
  @Example
  void the_scripted_demo_matches_the_golden_file() throws IOException {
    assertThat(story(1, Theme.PLAIN)).isEqualTo(Files.readString(GOLDEN));
  }

  @Property(tries = 2)
  void the_scripted_demo_passes_and_is_deterministic(@ForAll long seed) {
    assertRepeatablePass(seed);
  }

  @Property(tries = 10)
  @Tag("slow")
  void the_scripted_demo_passes_and_is_deterministic_for_many_seeds(@ForAll long seed) {
    assertRepeatablePass(seed);
  }

  private void assertRepeatablePass(long seed) {
    assertThat(story(seed, Theme.PLAIN)).isEqualTo(story(seed, Theme.PLAIN)).doesNotContain("FAIL",
        "not observed");
  }

  @Property(tries = 5)
  @Tag("slow")
  void the_random_fault_demo_passes_and_is_deterministic_for_any_seed(@ForAll long seed) {
    assertThat(demo(Protocol.standard(), seed, Theme.PLAIN, Speed.FAST).playRandom(Duration.ofMinutes(20))).isTrue();
    String first = shown();
    demo(Protocol.standard(), seed, Theme.PLAIN, Speed.FAST).playRandom(Duration.ofMinutes(20));
    assertThat(shown()).isEqualTo(first).contains("Random faults for 20 minutes");
  }

  @Example
  @Tag("slow")
  void the_random_fault_demo_shows_members_being_marked_as_failed() {
    demo(Protocol.standard(), 1, Theme.PLAIN, Speed.FAST).playRandom(Duration.ofMinutes(20));
    assertThat(shown()).contains("is marked as failed and removed from the view");
  }

  @Example
  @Tag("slow")
  void coloured_output_differs_from_plain_output_only_in_escape_codes() {
    String plain = story(1, Theme.PLAIN);
    String coloured = story(1, Theme.COLOURED);
    assertThat(coloured).contains("\u001b[1;32m*\u001b[0m");
    assertThat(coloured.replaceAll("\u001b\\[[0-9;]*m", "")).isEqualTo(plain);
    assertThat(story(1, Theme.UNICODE)).contains("\u2588\u2588\u2591\u2591");
  }

  @Example
  void the_timeline_fits_a_terminal_of_80_columns() {
    String shown = story(1, Theme.PLAIN);
    assertThat(shown.substring(0, shown.indexOf("\nChecked in")).lines()).allMatch(line -> line.length() <= 80);
    assertThat(shown).matches("\\p{ASCII}*");
  }

  @Example
  @Tag("slow")
  void a_narrow_terminal_gets_a_narrow_timeline() {
    demo(Protocol.standard(), 1, Theme.PLAIN, Speed.FAST, 65).playScript();
    String shown = shown();
    assertThat(shown.substring(0, shown.indexOf("\nChecked in")).lines()).allMatch(line -> line.length() <= 65);
  }

  @Example
  @Tag("slow")
  void the_demo_shows_the_violations_caused_by_a_removed_guard() {
    assertThat(demo(WITHOUT_ALIVE, 1, Theme.PLAIN, Speed.FAST).playScript()).isFalse();
    assertThat(shown()).containsPattern("(?m)^00:50!.*\\*v.*\\*v").contains("SPLIT BRAIN: n2, n3")
        .containsPattern("FAIL NoSplitBrain +[\\d,]+ of [\\d,]+ times")
        .contains("00:50 NoSplitBrain: n2 and n3 both claim")
        .doesNotContain("PT", "Record[", "Optional[");
    assertThat(demo(WITHOUT_ALIVE, 1, Theme.COLOURED, Speed.FAST).playRandom(Duration.ofMinutes(60))).isFalse();
    assertThat(shown()).contains("\u001b[1;31mFAIL \u001b[0mFailedMeansLeaseOver",
        "\u001b[32mok   \u001b[0mTermsNeverFall");
  }

  @Example
  void an_expected_event_that_does_not_occur_is_reported_as_a_failure() {
    demo(WITHOUT_ALIVE, 1, Theme.PLAIN, Speed.FAST).playScript();
    assertThat(shown()).contains("FAIL expected, but not observed: ");
  }

  @Example
  @Tag("slow")
  void the_playback_speed_sets_the_duration_without_changing_the_output() {
    List<Duration> waits = new ArrayList<>();
    CommandClock clock = new CommandClock() {
      @Override
      public long nanos() {
        return 0;
      }

      @Override
      public Instant now() {
        return Instant.EPOCH;
      }

      @Override
      public boolean pause(Duration time) {
        return waits.add(time);
      }
    };
    demo(Protocol.standard(), 1, Theme.PLAIN, new Speed(clock, 6)).playScript();
    assertThat(shown()).isEqualTo(story(1, Theme.PLAIN));
    Duration all = waits.stream().reduce(Duration.ZERO, Duration::plus);
    assertThat(all).isBetween(Duration.ofSeconds(25), Duration.ofSeconds(45));
  }
}
