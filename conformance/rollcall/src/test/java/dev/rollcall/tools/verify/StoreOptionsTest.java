package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StoreOptionsTest {
  @Test
  void theClusterFileIsTheOptionsOrElseTheEnvironments() {
    Path file = Path.of("some.cluster");
    assertThat(StoreOptions.clusterFile(file, "other.cluster")).contains(file);
    assertThat(StoreOptions.clusterFile(null, "some.cluster")).contains(file);
    assertThat(StoreOptions.clusterFile(null, " ")).isEmpty();
    assertThat(StoreOptions.clusterFile(null, null)).isEmpty();
  }
}
