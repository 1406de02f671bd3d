package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedClusterFileTest {
  @ParameterizedTest
  @CsvSource({"--cluster-file missing, true", "--cluster-file missing --store memory, true",
      "--cluster-file missing --store fdb, false", "--store memory, false"})
  void a_cluster_file_for_another_store_is_refused(String options, boolean isRefused) {
    String err = CommandRun.of(("replay missing.itf.json " + options).split(" ")).err();
    assertThat(err).startsWith(isRefused ? "error: --cluster-file has no effect" : "error: no such file");
  }
}
