package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.store.Store;
import dev.rollcall.store.memory.Fault;
import dev.rollcall.store.memory.FaultScript;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.store.memory.ScriptedStore;
import dev.rollcall.tools.cli.StoreDiagnosis;
import dev.rollcall.tools.scratch.EmptiedStore;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreOptionsTest {
  @Test
  void the_cluster_file_option_overrides_the_environment_variable() {
    Path file = Path.of("some.cluster");
    assertThat(StoreOptions.clusterFile(file, "other.cluster")).contains(file);
    assertThat(StoreOptions.clusterFile(null, "some.cluster")).contains(file);
    assertThat(StoreOptions.clusterFile(null, " ")).isEmpty();
    assertThat(StoreOptions.clusterFile(null, null)).isEmpty();
  }

  @Test
  void a_failed_run_is_followed_by_a_diagnosis_only_if_the_store_is_unavailable() {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    StoreDiagnosis diagnosis = () -> List.of("It is stopped.");
    StoreOptions.warnOfOutage(() -> {}, diagnosis, out);
    assertThat(printed.size()).isZero();

    Store lost = new ScriptedStore(new MemoryStore(), FaultScript.always(Fault.UNAVAILABLE));
    StoreOptions.warnOfOutage(() -> EmptiedStore.requireReachable(lost), diagnosis, out);
    assertThat(printed.toString(StandardCharsets.UTF_8))
        .contains("a test read failed", "may be why the run failed", "It is stopped.");
  }
}
