package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.tools.cli.JsonFields;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/**
 * Checks that the commands, options and fields of output in {@code commands.txt} still exist. With
 * {@code -Drollcall.api.write}, the test adds new ones. New fields of output that has no schema are added by hand.
 */
class CommandsTest {
  private static final Path PROMISED = Path.of("src", "test", "resources", "api", "commands.txt");
  private static final Path DOCS = Path.of("..", "..", "docs");

  @Test
  void commands_and_their_machine_readable_output_are_backward_compatible() throws IOException {
    Listing declared = new Listing();
    CommandListing.add("rollcall", Rollcall.commandLine(), declared);
    FieldListing.add("verdict.json",
        new ObjectMapper().readTree(Verdict.class.getResourceAsStream("verdict.schema.json")), declared);
    // Other tests compare these lists with the output. They show that a promised field exists, but promise nothing.
    Listing offered = new Listing(declared.lines());
    for (String command : List.of("status", "doctor")) {
      JsonFields.documentedBy(command).forEach(field -> offered.offers(command + " --json", field));
    }
    FieldListing.add("journal", DOCS.resolve("formats.md"), "Journal lines", offered);
    FieldListing.add("metrics", DOCS.resolve("deploying.md"), "Metrics", offered);

    Listing promised = new Listing(Files.readAllLines(PROMISED));
    assertThat(promised.lines()).isNotEmpty();
    List<String> broken = promised.brokenBy(offered);
    assertThat(broken).withFailMessage("This breaks scripts that rely on what %s lists:%n  %s%nUndo the change. If "
        + "users gain from it, correct that file, and add an upgrade step to docs/CHANGELOG.md.", PROMISED,
        String.join("\n  ", broken)).isEmpty();
    if (System.getProperty("rollcall.api.write") != null) {
      promised.lines().addAll(declared.lines());
      Files.write(PROMISED, promised.lines());
    }
  }
}
