package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each model violates a property, which no committed trace checks. A fail-fast run therefore shows which ran first. */
@Tag("slow")
class ModelOrderTest extends DoorVerification {
  @BeforeEach
  void addFailingModels() throws IOException {
    door.replacing("Door.tla", "Next ==", "IsEmpty == holder = {}\n\nNext ==")
        .with("Wrong.cfg", Files.readString(door.file("Small.cfg")), "INVARIANT IsEmpty");
    addModel("Lesser", pinOfEditedSpec(5));
    addModel("Greater", pinOfEditedSpec(50));
  }

  private static String pinOfEditedSpec(int size) {
    return "\"specHash\": \"0\", \"depth\": 1, \"distinct\": " + size + ", \"transitions\": " + size + ", ";
  }

  private void addModel(String name, String pin) {
    door.replacing("models.json", "\"models\": [", "\"models\": [{\"name\": \"" + name + "\", " + pin
        + "\"module\": \"Door\", \"cfg\": \"Wrong.cfg\", \"set\": \"quick\", \"conformance\": false},");
  }

  private String firstFailure(String name, boolean isFresh) throws IOException, InterruptedException {
    return new Verification(options("out", 1, true, isFresh), new Systems(Map.of("door", CORRECT)),
        (stage, jobs) -> Progress.NONE, problem -> {}).limitedTo(List.of(name)).run().problems().get(0);
  }

  @Test
  void a_new_model_precedes_the_one_that_failed_last_and_that_precedes_the_smallest() throws Exception {
    assertThat(firstFailure("door", false)).startsWith("model Lesser");
    firstFailure("Greater", false);
    assertThat(firstFailure("door", false)).startsWith("model Greater");
    addModel("New", "");
    assertThat(firstFailure("door", false)).startsWith("model New");
  }

  @Test
  void a_fresh_run_ignores_which_model_failed_last() throws Exception {
    firstFailure("Greater", false);
    assertThat(firstFailure("door", true)).startsWith("model Lesser");
  }
}
