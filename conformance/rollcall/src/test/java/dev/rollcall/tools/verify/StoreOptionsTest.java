package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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
}
