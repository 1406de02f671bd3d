package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.Outcome.SpecError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests limitations of the bundled TLC that newer versions do not have. */
class BundledVersionTest {
  @Test
  void a_keyword_of_a_newer_tlc_is_rejected_with_its_line_number(@TempDir Path directory) throws Exception {
    Path config = directory.resolve("Newer.cfg");
    for (String keyword : List.of("ALIAS", "POSTCONDITION", "POSTCONDITIONS", "_PERIODIC", "_POSSIBLE", "_RL_REWARD")) {
      Files.writeString(config, "\\* ALIAS\nINIT Init\nNEXT Next\nCONSTANT MaxUses = 1\n" + keyword + " Init\n");
      SpecError error = Specs.error(Tlc.check(Specs.lock("Passes").withConfigFile(config)));
      assertThat(error.message()).startsWith(keyword).contains("-Dtla2tools.jar=PATH");
      assertThat(error.file()).contains("Newer.cfg");
      assertThat(error.line()).isEqualTo(5);
    }
  }
}
