package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.fdb.FdbCluster;
import dev.rollcall.tools.cli.CommandRun;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@FdbCluster.Needed
class FdbDirectoryMissingTest {
  @Test
  void when_a_directory_is_not_there_then_commands_say_so_and_do_not_create_it() {
    String directory = "rollcall-test-" + UUID.randomUUID();
    for (String command : new String[] {"status", "journal", "doctor"}) {
      CommandRun run = CommandRun.of(command, "--cluster", "orders", "--directory", directory);
      assertThat(run.exit()).isEqualTo(2);
      assertThat(run.err()).startsWith("error: there is no directory " + directory).doesNotContain("\tat ");
    }
  }
}
