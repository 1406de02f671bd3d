package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

@Tag("slow")
class ReleaseTest {
  private static final String UNKNOWN = "0123456789abcdef";

  @TempDir
  Path directory;

  @Test
  void without_the_commit_a_test_is_reported_as_not_run() {
    assertThatThrownBy(new Release(UNKNOWN, directory, directory, false)::library)
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContainingAll("not run", "git fetch --depth=1 origin " + UNKNOWN);
  }

  @Test
  void without_the_commit_a_test_fails_if_the_release_is_required() {
    assertThatThrownBy(new Release(UNKNOWN, directory, directory, true)::library)
        .isInstanceOf(IllegalStateException.class).hasMessageContaining("git fetch --depth=1 origin " + UNKNOWN);
  }

  @Test
  void a_cached_release_needs_neither_git_nor_the_compiler() throws IOException {
    Files.createDirectories(directory.resolve(UNKNOWN).resolve("files"));
    Path library = Files.createDirectories(directory.resolve(UNKNOWN).resolve("library"));

    assertThat(new Release(UNKNOWN, directory, directory, true).library()).isEqualTo(library);
  }

  /** Git fetches a commit only by its full id. */
  @Test
  void the_previous_release_is_named_by_its_full_commit_id() {
    assertThat(Path.of("../../.ci/previous-release")).content().matches("[0-9a-f]{40}\\s*");
  }
}
