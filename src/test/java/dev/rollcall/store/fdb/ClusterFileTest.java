package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the search order for the default cluster file, which must match that of FoundationDB's client. */
class ClusterFileTest {
  @TempDir
  Path workingDirectory;
  @TempDir
  Path etc;
  private Path installed;

  @BeforeEach
  void foundationDbIsInstalled() throws IOException {
    installed = Files.createFile(etc.resolve("fdb.cluster"));
  }

  @Test
  void the_cluster_file_from_the_environment_takes_precedence() throws IOException {
    Files.createFile(workingDirectory.resolve("fdb.cluster"));
    assertThat(ClusterFile.defaultFile("named.cluster", workingDirectory, installed))
        .hasValue(Path.of("named.cluster"));
  }

  @Test
  void a_cluster_file_in_the_working_directory_overrides_the_installed_one() throws IOException {
    Path near = Files.createFile(workingDirectory.resolve("fdb.cluster"));
    assertThat(ClusterFile.defaultFile(null, workingDirectory, installed)).hasValue(near);
  }

  @Test
  void the_system_wide_cluster_file_is_used_if_no_other_is_found() {
    assertThat(ClusterFile.defaultFile(null, workingDirectory, installed)).hasValue(installed);
  }

  @Test
  void the_cluster_file_search_is_left_to_the_foundationdb_client_if_no_default_file_exists() {
    assertThat(ClusterFile.defaultFile(null, workingDirectory, etc.resolve("missing"))).isEmpty();
  }
}
