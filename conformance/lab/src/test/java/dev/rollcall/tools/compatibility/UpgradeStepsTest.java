package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeStepsTest {
  private static final List<ApiBreak> BREAKS =
      List.of(new ApiBreak("door.Door.open", "METHOD_REMOVED"), new ApiBreak("door.DoorBell", "CLASS_REMOVED"));

  private static String version(String name, String rows) {
    return "\n## " + name + "\n\n### Upgrade steps\n\n| API | step |\n| --- | --- |\n" + rows + "\n";
  }

  private static List<String> problems(String rows) {
    return UpgradeSteps.problems(version("Unreleased", rows), BREAKS);
  }

  @Test
  void a_row_accepts_the_breaks_of_members_types_or_a_package() {
    assertThat(problems("| `door.Door.open`, `door.DoorBell` | Knock |")).isEmpty();
    assertThat(problems("| `door.Door` | Push |\n| `door.DoorBell` | Knock |")).isEmpty();
    assertThat(problems("| `door` | Use the window |")).isEmpty();
  }

  @Test
  void a_break_without_a_row_is_reported_with_the_row_to_add() {
    assertThat(problems("| `door.Door` | Do not use `door.DoorBell` |"))
        .containsExactly("Undo CLASS_REMOVED, or add a row: | `door.DoorBell` | STEP |");
  }

  @Test
  void a_name_without_a_break_is_reported() {
    assertThat(problems("| `door`, `Window` | Stay outside |")).containsExactly("Remove `Window`, which has no break");
  }

  @Test
  void a_row_without_a_step_is_reported() {
    assertThat(problems("| `door` | |")).containsExactly("This row needs both a name and a step: | `door` | |");
  }

  @Test
  void only_the_steps_of_the_newest_version_count() {
    String released = version("0.1.0", "| `door` | Use the window |");

    assertThat(UpgradeSteps.problems(released, BREAKS)).isEmpty();
    assertThat(UpgradeSteps.problems("\n## Unreleased\n" + released, BREAKS)).hasSameSizeAs(BREAKS);
  }
}
