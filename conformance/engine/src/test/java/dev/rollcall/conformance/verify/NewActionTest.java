package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a violation is explained if its last step depends on a new definition. */
class NewActionTest extends DoorVerification {
  private String answer;
  private Path report;

  private void verifyFailingFast() throws IOException, InterruptedException {
    Verdict verdict = new Verification(options("out", 1, true, false), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {}).limitedTo(List.of("Small")).run();
    answer = verdict.answer().text();
    Path out = temp.resolve("out");
    verdict.write(out.resolve("verdict.json"));
    RunPage page = new RunPage(door.directory(), List.of(), header -> List.of());
    page.addRun(temp.resolve("traces"), out);
    report = page.write(out.resolve("report.html"));
  }

  private void releaseLetsEverybodyIn() {
    door.replacing("Door.tla", "holder' = {}\n  /\\ UNCHANGED", "holder' = Clients\n  /\\ UNCHANGED");
  }

  @Test
  void a_new_action_is_shown_as_new_and_none_of_its_guards_is_marked() throws Exception {
    // The implementation must have a class for the action, so the accepted version has another action in its place.
    Definitions.write(door.replacing("Door.tla", "Release(c)", "Other(c)").directory());
    door.replacing("Door.tla", "Other(c)", "Release(c)");
    releaseLetsEverybodyIn();
    verifyFailingFast();

    String sentence = "Step 2 takes the new action Release (Door.tla, line 22).";
    assertThat(answer).contains("MutualExclusion is violated", "\n" + sentence + "\n").doesNotContain("Changed guard");
    assertThat(report).content().contains("\"remarks\":[\"" + sentence, "\"line\":22,\"text\":\"Release(c) ==")
        .doesNotContain("\"changedGuards\":[{");
  }

  @Test
  void a_guard_of_an_existing_action_is_marked_if_it_uses_a_new_definition() throws Exception {
    Definitions.write(door.directory());
    door.replacing("Door.tla", "/\\ c \\in holder", "/\\ IsInside(c)")
        .replacing("Door.tla", "Release(c) ==", "IsInside(c) == c \\in holder\nRelease(c) ==");
    releaseLetsEverybodyIn();
    verifyFailingFast();

    assertThat(answer).contains("Changed guard, true before step 2: IsInside(c)").doesNotContain("new action");
    assertThat(report).content().contains("\"changedGuards\":[{").doesNotContain("takes the new action");
  }
}
