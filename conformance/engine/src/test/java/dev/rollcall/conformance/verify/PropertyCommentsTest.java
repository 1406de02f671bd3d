package dev.rollcall.conformance.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.DoorSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PropertyCommentsTest {
  @Test
  void the_report_has_the_first_paragraph_of_the_comment_above_each_checked_property(@TempDir Path temp)
      throws IOException {
    DoorSpec door = DoorSpec.in(temp).replacing("Door.tla", "\nMutualExclusion ==", """

        (* At most one client   *)
        (* is inside.           *)
        (*                      *)
        (* A remark.            *)
        MutualExclusion ==""").replacing("Door.tla", "\nUsesNeverFall ==", "\n\\* Uses grow.\nUsesNeverFall ==");
    Files.writeString(temp.resolve("verdict.json"), """
        {"verified": false, "seconds": 1, "specTaken": {},
         "models": [{"name": "Small", "properties": ["MutualExclusion", "UsesAreLimited"]}],
         "proofs": [{"name": "Small", "properties": [{"name": "UsesNeverFall"}]}]}
        """);
    RunPage page = new RunPage(door.directory(), List.of(), header -> List.of());
    page.addRun(temp, temp);
    assertThat(page.write(temp.resolve("report.html"))).content().contains("""
        "comments":{"MutualExclusion":[{"text":"At most one client is inside.","place":"Door.tla, line 34"}],\
        "UsesNeverFall":[{"text":"Uses grow.","place":"Door.tla, line 37"}]}""");
  }
}
