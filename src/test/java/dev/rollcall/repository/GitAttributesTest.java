package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code .gitattributes} in a repository of its own, because the sources may have none. */
@Tag("slow")
class GitAttributesTest {
  private static final Path ROOT = Path.of("..");

  @TempDir
  private Path repository;

  @BeforeEach
  void createRepository() throws Exception {
    git("init", "-q");
    Files.copy(ROOT.resolve(".gitattributes"), repository.resolve(".gitattributes"));
  }

  @Test
  void a_checkout_with_autocrlf_keeps_line_feeds() throws Exception {
    Path script = Files.writeString(repository.resolve("script"), "#!/bin/sh\n");
    git("add", ".");
    Files.delete(script);
    git("-c", "core.autocrlf=true", "checkout", "script");
    assertThat(Files.readString(script)).isEqualTo("#!/bin/sh\n");
  }

  @Test
  void results_are_marked_as_generated_but_claims_are_not() throws Exception {
    for (String file : List.of("tla/pins.json", "tla/definitions.json", "tla/mutants/counterexamples.json",
        "conformance/traces/ZombieReturns.itf.json", "conformance/traces/README.md")) {
      assertThat(isGenerated(file)).as(file).isTrue();
    }
    for (String file : List.of("tla/claims.json", "tla/evidence.txt", "tla/models.json",
        "conformance/traces/missed-by-members.txt")) {
      assertThat(isGenerated(file)).as(file).isFalse();
    }
  }

  @Test
  void a_configuration_is_marked_as_generated_exactly_if_it_is_a_copy() throws Exception {
    try (Stream<Path> files = Files.list(ROOT.resolve("tla"))) {
      for (Path file : files.filter(path -> path.toString().matches(".*(?<!\\.local)\\.cfg")).toList()) {
        assertThat(isGenerated("tla/" + file.getFileName())).as(".gitattributes marks %s", file)
            .isEqualTo(Files.readString(file).startsWith("\\* Copy of model"));
      }
    }
  }

  private boolean isGenerated(String file) throws IOException, InterruptedException {
    assertThat(ROOT.resolve(file)).exists();
    return git("check-attr", "linguist-generated", file).contains(file + ": linguist-generated: set");
  }

  private List<String> git(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = TestProcesses.builder("git").directory(repository.toFile()).redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    Process process = builder.start();
    List<String> lines = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as("exit code after %s", lines).isZero();
    return lines;
  }
}
