package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileStampsTest {
  @TempDir
  private Path temp;
  private Path module;

  @BeforeEach
  void writeModule() throws IOException {
    module = Files.writeString(temp.resolve("A.tla"), "old");
  }

  /** Waits until the file system's clock, which is coarse, has passed the time of all earlier writes. */
  private void awaitTick() throws IOException {
    Path clock = temp.resolve("clock");
    FileTime start = Files.getLastModifiedTime(Files.writeString(clock, "tick"));
    await("the clock ticks").until(() -> !Files.getLastModifiedTime(Files.writeString(clock, "tick")).equals(start));
  }

  @Test
  void reading_a_file_or_writing_another_is_no_modification() throws IOException {
    FileStamps stamps = new FileStamps(() -> ModuleFiles.in(temp));
    awaitTick();
    Files.writeString(temp.resolve("notes.txt"), Files.readString(module));
    assertThat(stamps.modified()).isEmpty();
  }

  @Test
  void an_edit_is_detected_after_the_text_was_restored() throws IOException {
    FileStamps stamps = new FileStamps(() -> List.of(module));
    awaitTick();
    Files.writeString(module, "new");
    Files.writeString(module, "old");
    assertThat(stamps.modified()).containsExactly(module);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "not run: files have no inodes")
  void a_replaced_file_is_detected_although_it_has_the_same_text_and_modification_time() throws IOException {
    FileStamps stamps = new FileStamps(() -> List.of(module));
    Path copy = Files.copy(module, temp.resolve("copy"));
    Files.setLastModifiedTime(copy, Files.getLastModifiedTime(module));
    Files.move(copy, module, StandardCopyOption.REPLACE_EXISTING);
    assertThat(stamps.modified()).containsExactly(module);
  }

  @Test
  void a_change_of_permissions_is_no_modification() throws IOException {
    FileStamps stamps = new FileStamps(() -> List.of(module));
    awaitTick();
    assertThat(module.toFile().setReadOnly()).isTrue();
    assertThat(stamps.modified()).isEmpty();
  }

  @Test
  void a_new_hard_link_is_no_modification() throws IOException {
    FileStamps stamps = new FileStamps(() -> List.of(module));
    awaitTick();
    Files.createLink(temp.resolve("link"), module);
    assertThat(stamps.modified()).isEmpty();
  }

  @Test
  void added_and_deleted_files_are_detected() throws IOException {
    FileStamps stamps = new FileStamps(() -> ModuleFiles.in(temp));
    Path renamed = Files.move(module, temp.resolve("B.tla"));
    assertThat(stamps.modified()).containsExactly(module, renamed);
  }

  @Test
  void a_link_is_modified_if_it_is_created_again_or_its_target_is_written() throws IOException {
    Path link = Files.createSymbolicLink(temp.resolve("B.tla"), module);
    FileStamps ofLink = new FileStamps(() -> List.of(link));
    awaitTick();
    Files.delete(link);
    Files.createSymbolicLink(link, module);
    assertThat(ofLink.modified()).containsExactly(link);

    FileStamps ofTarget = new FileStamps(() -> List.of(link));
    Files.writeString(module, "old");
    assertThat(ofTarget.modified()).containsExactly(link);
  }
}
