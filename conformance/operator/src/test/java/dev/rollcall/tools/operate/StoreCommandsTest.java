package dev.rollcall.tools.operate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Store;
import dev.rollcall.store.StoreRefusedException;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.scripted.Fault;
import dev.rollcall.store.scripted.FaultScript;
import dev.rollcall.store.scripted.ScriptedStore;
import dev.rollcall.tools.cli.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the error handling that the commands on a live cluster share. */
class StoreCommandsTest {
  private final CommandFixture world = new CommandFixture();

  @ParameterizedTest
  @CsvSource({"status --cluster orders, ''", "doctor --cluster orders, ''",
      "forget --cluster orders n1, see scripts/rollcall status"})
  void an_unavailable_store_is_reported_without_a_stack_trace(String command, String advice) {
    Store lost = new ScriptedStore(world.store, FaultScript.always(Fault.UNAVAILABLE));
    CommandRun run = world.run(location -> lost, command.split(" "));
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: the store cannot be reached").contains(advice).doesNotContain("\tat ");
  }

  @ParameterizedTest
  @CsvSource({"--cluster, status --cluster a/b", "--cluster, doctor --cluster a/b",
      "--prefix, status --cluster orders --prefix 1", "--prefix, doctor --cluster orders --prefix 1"})
  void an_invalid_option_is_reported_before_the_store_is_opened(String option, String command) {
    CommandRun run = world.run(command.split(" "));
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains(option).doesNotContain("\tat ");
    assertThat(world.opened).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "doctor", "journal", "evict n1", "forget n1", "node --id n1 --address host:1"})
  void a_store_that_cannot_be_opened_is_diagnosed(String command) {
    CommandRun run = world.run(new DiagnosedStores(location -> {
      throw new StoreUnavailableException("timed out");
    }), (command + " --cluster orders").split(" "));
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).contains("timed out", DiagnosedStores.FINDING).doesNotContain("--cluster-file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "doctor", "node --id n1 --address host:1"})
  void a_permanent_error_is_named_as_the_cause(String command) {
    CommandRun run = world.run(new DiagnosedStores(location -> {
      throw new StoreRefusedException("a tenant is required", new IllegalStateException());
    }), (command + " --cluster orders").split(" "));
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: the store refuses the request: a tenant is required")
        .doesNotContain("cannot be reached", "locked", DiagnosedStores.FINDING);
  }

  @Test
  void a_locked_database_is_not_reported_as_needing_a_repair() {
    CommandRun run = statusOfLockedDatabase();
    assertThat(run.exit()).isEqualTo(2);
    assertThat(run.err()).startsWith("error: the store refuses the request: ").contains("restore", "fdbdr", "standby")
        .doesNotContain("repair");
  }

  @Test
  void the_advice_for_a_restore_is_to_stop_the_nodes_and_not_to_wait() {
    CommandRun run = statusOfLockedDatabase();
    assertThat(run.err()).contains("stop every node and observer", "reuse terms and epochs",
        "\"Replacing or restoring the store\" in docs/recovery.md").doesNotContain("wait until");
  }

  private CommandRun statusOfLockedDatabase() {
    return world.run(new DiagnosedStores(location -> {
      throw new StoreRefusedException("get: FoundationDB: Database is locked (1038)", new IllegalStateException());
    }), "status", "--cluster", "orders");
  }
}
