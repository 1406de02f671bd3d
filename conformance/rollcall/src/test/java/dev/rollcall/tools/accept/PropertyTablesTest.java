package dev.rollcall.tools.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.DoorSpec;
import dev.rollcall.conformance.model.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PropertyTablesTest {
  @Test
  void the_manual_has_the_current_comments_of_the_properties() throws IOException {
    Path specDir = Path.of("../../tla");
    Path page = specDir.resolveSibling(PropertyTables.PAGE);
    String guarantees = Files.readString(specDir.resolveSibling(PropertyTables.GUARANTEES));
    assertThat(page).as("edit the comment in the module, and run scripts/verify --quick --accept")
        .hasContent(new PropertyTables(specDir, Manifest.read(specDir), guarantees).fill(Files.readString(page)));
  }

  @Test
  void a_row_has_the_first_paragraph_of_the_comment_above_a_checked_property(@TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp).replacing("Door.tla", "\nMutualExclusion ==", """

        \\* Not checked.
        Helper == TRUE
        (* At most one client:  *)
        (* |holder| <= 1.       *)
        (*                      *)
        (* A remark.            *)
        MutualExclusion ==""").replacing("Door.tla", "\nUsesNeverFall ==",
        "\n\n\\* Uses grow.\n\\* Why it holds: Acquire adds one.\nUsesNeverFall ==");
    assertThat(new PropertyTables(door.directory(), door.manifest(), "").fill("""
        <!-- Generated: the invariants of Door -->

        | outdated |

        Text.
        <!-- Generated: the step properties of Door -->
        """)).isEqualTo("""
        <!-- Generated: the invariants of Door -->

        | property | meaning |
        | --- | --- |
        | `MutualExclusion` | At most one client: \\|holder\\| <= 1. |

        Text.
        <!-- Generated: the step properties of Door -->

        | property | meaning | why it holds |
        | --- | --- | --- |
        | `UsesNeverFall` | Uses grow. | Acquire adds one. |
        """);
  }

  @Test
  void a_property_that_a_guarantee_defines_is_only_linked(@TempDir Path temp) throws IOException {
    DoorSpec door = DoorSpec.in(temp)
        .replacing("Door.tla", "\nMutualExclusion ==", "\n\n\\* One client.\nMutualExclusion ==")
        .replacing("Door.tla", "\nUsesNeverFall ==", "\n\n\\* Uses grow.\nUsesNeverFall ==");
    String guarantees = "| One holder, whatever `UsesNeverFall` says | `MutualExclusion` |\n";
    PropertyTables tables = new PropertyTables(door.directory(), door.manifest(), guarantees);
    assertThat(tables.fill("<!-- Generated: the properties of Door -->")).endsWith("""
        | --- | --- |
        | `UsesNeverFall` | Uses grow. |
        | `MutualExclusion` | See [Guarantees](../concepts/guarantees.md). |
        """);
  }
}
