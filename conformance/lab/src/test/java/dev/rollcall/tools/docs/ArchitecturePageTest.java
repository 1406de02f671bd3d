package dev.rollcall.tools.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitecturePageTest {
  private static final Path ROOT = Path.of("..", "..");

  @Test
  void the_architecture_page_lists_exactly_the_existing_packages() throws IOException {
    Set<String> packages = new TreeSet<>();
    for (String source : new String[] {"src/main/java/dev/rollcall",
        "conformance/engine/src/main/java/dev/rollcall/conformance",
        "conformance/operator/src/main/java/dev/rollcall/tools",
        "conformance/rollcall/src/main/java/dev/rollcall/tools",
        "conformance/lab/src/main/java/dev/rollcall/tools"}) {
      Path root = ROOT.resolve(source);
      try (Stream<Path> files = Files.walk(root)) {
        files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
            .map(file -> root.relativize(file.getParent()).toString().replace('/', '.'))
            .forEach(name -> packages.add(name.isEmpty() ? source.replaceAll(".*/java/", "").replace('/', '.') : name));
      }
    }
    Page page = Page.read(ROOT.resolve("docs/concepts/architecture.md"));
    assertThat(new TreeSet<>(page.column("Packages", 0))).isEqualTo(packages);
  }
}
