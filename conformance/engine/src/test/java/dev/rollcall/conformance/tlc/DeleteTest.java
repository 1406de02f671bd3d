package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeleteTest {
  @Test
  void deleting_a_directory_changes_nothing_that_its_links_point_to(@TempDir Path temp) throws IOException {
    Path outside = Files.createDirectory(temp.resolve("outside"));
    Set<PosixFilePermission> readOnly = PosixFilePermissions.fromString("r--r-----");
    Path kept = Files.setPosixFilePermissions(Files.writeString(outside.resolve("kept"), "text"), readOnly);
    Set<PosixFilePermission> ofParent = Files.getPosixFilePermissions(temp);
    Path scratch = temp.resolve("scratch");
    Path nested = Files.createDirectories(scratch.resolve("nested"));
    Files.setPosixFilePermissions(Files.createFile(nested.resolve("read-only")), readOnly);
    Files.createSymbolicLink(nested.resolve("directory"), outside);
    Files.createSymbolicLink(nested.resolve("file"), kept);
    Files.createSymbolicLink(nested.resolve("dangling"), temp.resolve("missing"));

    Tlc.delete(scratch);

    assertThat(scratch).doesNotExist();
    assertThat(kept).hasContent("text");
    assertThat(Files.getPosixFilePermissions(kept)).isEqualTo(readOnly);
    assertThat(Files.getPosixFilePermissions(temp)).isEqualTo(ofParent);
  }
}
