package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitecturePageTest {
  private static final Path ROOT = Path.of("..", "..");

  @Test
  void every_package_describes_itself() throws IOException {
    for (String source : new String[] {"src/main/java/dev/rollcall",
        "conformance/engine/src/main/java/dev/rollcall/conformance",
        "conformance/operator/src/main/java/dev/rollcall/tools",
        "conformance/rollcall/src/main/java/dev/rollcall/tools",
        "conformance/lab/src/main/java/dev/rollcall/tools"}) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(source))) {
        assertThat(files.filter(file -> file.toString().endsWith(".java"))
            .map(file -> file.resolveSibling("package-info.java")).distinct())
            .isNotEmpty().allSatisfy(description -> assertThat(description).content().startsWith("/**"));
      }
    }
  }

  @Test
  void the_readme_of_the_conformance_directory_lists_each_of_its_folders() throws IOException {
    Path directory = ROOT.resolve("conformance");
    List<String> listed = Page.read(directory.resolve("README.md")).column("Folders", 0);
    try (Stream<Path> entries = Files.list(directory)) {
      assertThat(entries.filter(Files::isDirectory).map(folder -> directory.relativize(folder).toString()))
          .containsExactlyInAnyOrderElementsOf(listed);
    }
  }

  @Test
  void the_architecture_page_lists_only_existing_packages() throws IOException {
    Path library = ROOT.resolve("src/main/java/dev/rollcall");
    assertThat(Page.read(ROOT.resolve("docs/architecture.md")).column("Packages", 0)).isNotEmpty().allSatisfy(
        name -> assertThat(library.resolve(name.replace("dev.rollcall", "").replace('.', '/'))).isDirectory());
  }
}
