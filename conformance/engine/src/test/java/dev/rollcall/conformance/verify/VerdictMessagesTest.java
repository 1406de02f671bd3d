package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.report.Verdict;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VerdictMessagesTest extends DoorVerification {
  @Test
  void a_cached_result_keeps_its_messages_and_their_lines_follow_an_edit() throws IOException {
    keepOneSpecMutant();
    door.replacing("Door.tla", "UNCHANGED uses", "uses' = [uses EXCEPT ![\"nobody\"] = 1]");
    Verdict first = verify(CORRECT);
    assertThat(first.messages()).singleElement().satisfies(warning -> {
      assertThat(warning.text()).contains("EXCEPT", "line 25");
      assertThat(warning.sources()).contains("Small", "Wander");
    });

    Verdict cached = verify(CORRECT);
    assertThat(cached.kept()).contains("Small");
    assertThat(cached.messages()).isEqualTo(first.messages());

    door.replacing("Door.tla", "Init ==", "\nInit ==");
    assertThat(verify(CORRECT).messages()).singleElement().asString().contains("line 26");
  }

  @Test
  void a_spec_that_fails_in_its_first_step_still_shows_its_output() throws IOException {
    door.replacing("Door.tla", "FiniteSets", "FiniteSets, TLC");
    door.replacing("Door.tla", "@ + 1", "Print(\"adding\", @) + TRUE");
    assertThatThrownBy(() -> verify(CORRECT)).hasMessageContaining("output: \"adding\"");
  }
}
