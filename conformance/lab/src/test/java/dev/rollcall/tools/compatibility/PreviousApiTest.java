package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ClusterMember;
import dev.rollcall.conformance.Conformance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the library's exported packages and the engine's supported types with those of the previous release. */
@Tag("slow")
class PreviousApiTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final String MODULE = "src/main/java/module-info.java";
  private static final String ENGINE_TYPES = "conformance/lab/src/test/resources/api/rollcall-conformance-types.txt";

  @Test
  void the_changelog_has_an_upgrade_step_for_each_break_of_the_api_and_for_no_other() throws IOException {
    Release previous = Release.PREVIOUS;
    List<ApiBreak> breaks = new ArrayList<>();
    breaks.addAll(ApiBreak.between(Api.exported(previous.library(), previous.file(MODULE)),
        Api.exported(ClassPath.locationOf(ClusterMember.class), ROOT.resolve(MODULE))));
    breaks.addAll(ApiBreak.between(Api.listed(previous.engine(), previous.file(ENGINE_TYPES)),
        Api.listed(ClassPath.locationOf(Conformance.class), ROOT.resolve(ENGINE_TYPES))));

    List<String> problems = UpgradeSteps.problems(Files.readString(ROOT.resolve("docs/CHANGELOG.md")), breaks);

    assertThat(problems).withFailMessage("The table '| API | step |' of the newest version in docs/CHANGELOG.md does "
        + "not match the breaks since the previous release. A row may list several names, or a whole type or package."
        + "%n%s", String.join("\n", problems)).isEmpty();
  }
}
