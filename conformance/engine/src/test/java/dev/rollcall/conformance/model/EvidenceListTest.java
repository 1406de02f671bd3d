package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the list is distinguished from a project's own file of the same name. */
class EvidenceListTest {
  @TempDir
  private Path spec;
  private Manifest manifest = Manifest.EMPTY;

  private Path file() {
    return spec.resolve(EvidenceList.FILE);
  }

  private void assertIsDamagedIn(int line) {
    assertThatThrownBy(() -> EvidenceList.read(manifest, spec)).hasMessageContainingAll("line " + line, "restore it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLC found no violation.", "# Notes", "proof of the audit is in the wiki",
      "Checked in January:\nmodel Till"})
  void a_file_of_the_project_is_not_the_list(String notes) throws IOException {
    Files.writeString(file(), notes);
    assertThat(EvidenceList.existsIn(manifest, spec)).isFalse();
    assertThat(EvidenceList.read(manifest, spec)).isEmpty();
  }

  @Test
  void a_directory_of_that_name_is_not_the_list() throws IOException {
    Files.createDirectory(file());
    assertThat(EvidenceList.read(manifest, spec)).isEmpty();
  }

  @Test
  void an_empty_file_opts_in() throws IOException {
    Files.writeString(file(), "\n");
    assertThat(EvidenceList.existsIn(manifest, spec)).isTrue();
  }

  @Test
  void a_damaged_list_is_recognized_by_its_header() throws IOException {
    EvidenceList.write(spec, List.of());
    Files.writeString(file(), "damaged\r\n" + Files.readString(file()).replace("\n", "\r\n"));
    assertIsDamagedIn(1);
  }

  @Test
  void a_damaged_list_without_its_header_is_recognized_by_its_items() throws IOException {
    Files.writeString(file(), "model Till\nproperty OneSale\ndamaged\n");
    assertIsDamagedIn(3);
  }

  @Test
  void any_text_is_a_damaged_list_if_the_manifest_asks_for_intact_files() throws IOException {
    Files.writeString(spec.resolve(Manifest.FILE), "{\"filesMustBeIntact\": true}");
    manifest = Manifest.readIgnoringUnlisted(spec);
    Files.writeString(file(), "TLC found no violation.");
    assertIsDamagedIn(1);
  }
}
