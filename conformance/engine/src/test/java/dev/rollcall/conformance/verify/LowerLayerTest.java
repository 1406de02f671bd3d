package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.explore.Door;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.InstrumentedSystem;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a system is explored with each action of the layer below it. Only {@code Acquire} is the door's own
 * action, and {@code Steal}, an action of the environment, never fires.
 */
class LowerLayerTest extends DoorVerification {
  private static final String NEVER_FIRES = " of the layer below never fires in any explored model of door";

  /** The first lines of the announced failures, and the names of the stages, in the order in which they occurred. */
  private final List<String> shown = new ArrayList<>();

  @BeforeEach
  void addAnActionThatNeverFires() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "Acquire(c) \\/ Release(c)", "Acquire(c) \\/ Release(c) \\/ Steal(c)")
        .replacing("Door.tla", "Next ==", "Steal(c) ==\n  /\\ FALSE\n  /\\ UNCHANGED vars\n\nNext ==");
  }

  private static Systems above(String... lowerLayerActions) {
    InstrumentedSystem.Factory factory = new InstrumentedSystem.Factory() {
      @Override
      public Set<String> variables() {
        return Door.factory().variables();
      }

      @Override
      public ExplorableSystem start(TraceHeader header, TraceState first) {
        return Door.factory().start(header, first);
      }

      @Override
      public Set<String> protocolActions() {
        return Set.of("Acquire");
      }

      @Override
      public Set<String> lowerLayerActions() {
        return Set.of(lowerLayerActions);
      }
    };
    return new Systems(Map.of("door", new Implementation(factory, List.of(NO_FREE))));
  }

  private Verdict run(Systems systems, boolean failFast) throws IOException, InterruptedException {
    return new Verification(options("out", 1, failFast, false), systems, (stage, _) -> {
      shown.add(stage);
      return Progress.NONE;
    }, _ -> {}).alerting(cause -> shown.add(cause.lines().findFirst().orElseThrow())).run();
  }

  private void exempt(String action) {
    door.replacing("models.json", "\"models\":", """
        "exemptions": [{"name": "%s", "system": "door", "from": "exploration", "reason": "It needs three clients."}],
        "models":""".formatted(action));
  }

  @Test
  void a_fail_fast_run_lists_the_actions_that_never_fire_and_explores_nothing() throws Exception {
    Verdict verdict = run(above("Release", "Knock"), true);

    assertThat(verdict.problems()).satisfiesExactly(
        notListedByTlc -> assertThat(notListedByTlc).startsWith("action Knock" + NEVER_FIRES),
        ofEnvironment -> assertThat(ofEnvironment).startsWith("action Steal" + NEVER_FIRES)
            .contains("add a quick model", "{\"name\": \"Steal\", \"system\": \"door\", \"from\": \"exploration\""));
    assertThat(verdict.explorations()).isEmpty();
  }

  @Test
  @Tag("slow")
  void any_other_run_announces_each_of_them_before_it_explores() throws Exception {
    Verdict verdict = run(above("Release", "Knock"), false);

    assertThat(shown).containsSequence(
        "action Knock" + NEVER_FIRES, "action Steal" + NEVER_FIRES, JobStage.EXPLORE.title());
    assertThat(verdict.problems()).hasSize(2);
  }

  @Test
  @Tag("slow")
  void an_exempt_action_need_not_fire() throws Exception {
    exempt("Steal");

    Verdict verdict = run(above("Release"), true);

    assertThat(verdict.problems()).isEmpty();
    assertThat(verdict.notRun())
        .contains(new Verdict.NotRun("a check of exploration", "Steal is exempt: It needs three clients."));
  }

  @Test
  @Tag("slow")
  void the_exemption_of_an_action_that_fires_is_stale() throws Exception {
    exempt("Release");

    assertThat(run(above("Release"), true).problems()).last().asString()
        .contains("\"Release\" of door is exempt", "but that evidence exists");
  }

  @Test
  @Tag("slow")
  void the_exemption_of_an_unknown_action_is_refused() throws Exception {
    exempt("Stael");

    assertThat(run(above("Release"), true).problems()).last().asString()
        .contains("\"Stael\" of door is exempt", "nothing of that name needs that evidence");
  }
}
