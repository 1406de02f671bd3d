package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a linked source directory with the checksums of its build. */
class CompiledSourcesTest {
  private static final String SUM_OF_EMPTY_FILE = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

  @TempDir
  private Path home;
  private CompiledSources sources;

  @BeforeEach
  void build() throws IOException {
    Files.createSymbolicLink(home.resolve("src"), Files.createDirectory(home.resolve("real")));
    Files.createFile(home.resolve("src/A.java"));
    Files.createFile(home.resolve("src/B.java"));
    sources = new CompiledSources(home, List.of("src"), Files.write(home.resolve("checksums"),
        Stream.of("classpath", "src/A.java", "src/B.java").map(name -> SUM_OF_EMPTY_FILE + "  " + name).toList()));
  }

  @Test
  void modified_deleted_and_added_files_are_edits() throws IOException {
    Files.writeString(home.resolve("src/A.java"), "class A {}");
    Files.move(home.resolve("src/B.java"), home.resolve("src/C.java"));
    assertThat(sources.edited()).containsExactly("src/A.java", "src/B.java", "src/C.java");
  }

  @Test
  void saving_the_same_text_and_the_temporary_files_of_editors_are_not_edits() throws IOException {
    for (String name : List.of("A.java", ".A.java.swp", "A.java~", "#A.java#")) {
      Files.writeString(home.resolve("src").resolve(name), "");
    }
    assertThat(sources.edited()).isEmpty();
  }
}
