package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.tools.cli.CommandRun;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@FdbCluster.Needed
class FdbDirectoryMissingTest {
  @Test
  void inspection_commands_report_a_missing_directory_without_creating_it() {
    String directory = "rollcall-test-" + UUID.randomUUID();
    for (String command : new String[] {"status", "journal", "doctor"}) {
      CommandRun run = CommandRun.of(command, "--cluster", "orders", "--directory", directory);
      assertThat(run.exit()).isEqualTo(2);
      assertThat(run.err()).startsWith("error: there is no directory " + directory).doesNotContain("\tat ");
    }
  }
}
