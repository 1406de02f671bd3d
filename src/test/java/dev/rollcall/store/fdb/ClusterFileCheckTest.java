package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Permissions do not restrict root, so the tests of real permissions state the outcome for both kinds of user. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX permissions")
class ClusterFileCheckTest {
  private static final String CONTENT = "test:test@127.0.0.1:4500";

  private Path base;
  private Path directory;
  private Path file;
  private Path mounts;

  @BeforeEach
  void createClusterFile(@TempDir Path temporary) throws IOException {
    base = temporary.toRealPath();
    directory = Files.createDirectory(base.resolve("my orders"));
    file = Files.writeString(directory.resolve("fdb.cluster"), CONTENT);
    mounts = base.resolve("mounts");
  }

  @AfterEach
  void noFileIsChangedOrLeftBehind() throws IOException {
    assertThat(file).hasContent(CONTENT);
    try (Stream<Path> files = Files.walk(base)) {
      assertThat(files.filter(Files::isRegularFile)).allMatch(it -> it.endsWith("fdb.cluster") || it.equals(mounts));
    }
  }

  @Test
  void a_copy_of_ones_own_can_be_replaced_even_if_it_is_read_only() throws IOException {
    makeReadOnly(file);
    assertThat(ClusterFileCheck.REAL.obstacle(file)).isEmpty();
  }

  @Test
  void a_writable_file_is_reported_if_its_owner_and_group_cannot_be_kept() throws IOException {
    ClusterFileCheck check = new ClusterFileCheck(mounts, (trial, attributes) -> {
      throw new FileSystemException("Operation not permitted");
    });
    assertThat(check.obstacle(file).orElseThrow()).contains("the same owner (" + Files.getOwner(file).getName() + ")");
  }

  @ParameterizedTest
  @ValueSource(strings = {"unix:uid", "unix:gid"})
  void only_root_can_give_a_file_a_foreign_owner_or_group(String id) throws IOException {
    PosixFileAttributes ofRoot = Files.readAttributes(base.getRoot(), PosixFileAttributes.class);
    if (isRoot()) {
      Files.setAttribute(file, id, 1);
      ClusterFileCheck.setAttributes(file, ofRoot);
      assertThat(Files.getAttribute(file, id)).isEqualTo(Files.getAttribute(base.getRoot(), id));
    } else {
      assertThatThrownBy(() -> ClusterFileCheck.setAttributes(file, ofRoot)).isInstanceOf(FileSystemException.class);
    }
  }

  @Test
  void a_read_only_directory_is_reported_also_behind_a_link() throws IOException {
    makeReadOnly(directory);
    assertReportedUnlessRoot(file, "the directory " + directory + " is not writable");
    assertReportedUnlessRoot(linkIn(base), "the directory " + directory + " is not writable");
  }

  @Test
  void the_directory_of_a_link_must_be_writable_too() throws IOException {
    Path links = Files.createDirectory(base.resolve("links"));
    Path link = linkIn(links);
    assertThat(ClusterFileCheck.REAL.obstacle(link)).isEmpty();
    assertThat(link).isSymbolicLink();

    makeReadOnly(links);
    assertReportedUnlessRoot(link, "a file in " + directory + " cannot be renamed into " + links);
  }

  @Test
  void a_mounted_file_is_reported_but_not_a_file_in_a_mounted_directory() throws IOException {
    assertThat(withMountAt(file).obstacle(file)).hasValue("it is mounted as a single file");
    assertThat(withMountAt(directory).obstacle(file)).isEmpty();
  }

  @Test
  void an_io_error_is_reported_and_not_thrown() {
    assertThat(ClusterFileCheck.REAL.obstacle(base.resolve("deleted")).orElseThrow()).contains("NoSuchFileException");
  }

  private void assertReportedUnlessRoot(Path path, String obstacle) throws IOException {
    assertThat(ClusterFileCheck.REAL.obstacle(path)).isEqualTo(isRoot() ? Optional.empty() : Optional.of(obstacle));
  }

  private boolean isRoot() throws IOException {
    return Files.getAttribute(base, "unix:uid").equals(0);
  }

  private Path linkIn(Path parent) throws IOException {
    return Files.createSymbolicLink(parent.resolve("fdb.cluster"), file);
  }

  private ClusterFileCheck withMountAt(Path point) throws IOException {
    Files.writeString(mounts, "/dev/sda1 " + point.toString().replace(" ", "\\040") + " ext4 rw 0 0\n");
    return new ClusterFileCheck(mounts, ClusterFileCheck::setAttributes);
  }

  private static void makeReadOnly(Path path) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("r-xr-xr-x"));
  }
}
