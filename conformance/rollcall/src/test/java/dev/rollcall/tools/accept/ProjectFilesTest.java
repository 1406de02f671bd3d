package dev.rollcall.tools.accept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.protocol.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what accepting a change writes and lists, in a copy of the source tree. */
@Tag("slow")
class ProjectFilesTest {
  private static final Path ROOT = Path.of("../..");

  @TempDir
  private Path copy;

  @BeforeEach
  void copyTheSources() throws IOException {
    for (String directory : List.of("tla", "src/test/resources/footprints", "src/main/java", "conformance/traces")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path target = copy.resolve(ROOT.relativize(file));
          Files.createDirectories(target.getParent());
          Files.copy(file, target);
        }
      }
    }
  }

  private Path edit(String name, String text, String replacement) throws IOException {
    Path file = copy.resolve(name);
    return Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  @Test
  void only_the_outdated_files_of_the_part_that_ran_are_rewritten() throws IOException {
    Path config = edit("tla/MCClusterMembership.cfg", "NoSplitBrain", "");
    Path membership = edit("src/test/resources/footprints/membership.txt", " primary", "");
    Path actors = edit("src/test/resources/footprints/actors.txt", " primary", "");
    ProjectFiles files = new ProjectFiles(copy.resolve("tla"), Path.of("../traces"));

    assertThat(files.write(List.of("locks"))).isEmpty();
    assertThat(files.write(List.of("Quick"))).containsExactly(config);
    assertThat(files.write(List.of("membership"))).containsExactly(membership);
    assertThat(files.write(List.of())).containsExactly(actors);
    assertThat(List.of(config, membership, actors))
        .allSatisfy(file -> assertThat(file).hasSameTextualContentAs(ROOT.resolve(copy.relativize(file))));
  }

  @Test
  void accepting_one_system_writes_the_index_of_all_traces() throws IOException {
    Path index = copy.resolve(TraceIndex.FILE);
    Files.delete(index);
    ProjectFiles files = new ProjectFiles(copy.resolve("tla"), copy.resolve("conformance/traces"));

    assertThat(files.write(List.of("locks"))).containsExactly(index);
    assertThat(index).hasSameTextualContentAs(ROOT.resolve(TraceIndex.FILE));
    assertThat(files.write(List.of("locks"))).isEmpty();
  }

  @Test
  void another_directory_of_traces_gets_no_index(@TempDir Path elsewhere) throws IOException {
    assertThat(new ProjectFiles(copy.resolve("tla"), elsewhere).write(List.of("locks"))).isEmpty();
    assertThat(elsewhere).isEmptyDirectory();
  }

  @Test
  void a_new_kind_of_key_is_named_until_the_whole_change_is_accepted() throws IOException {
    Path kinds = edit("src/test/resources/footprints/kinds.txt", "eviction\n", "");
    ProjectFiles files = new ProjectFiles(copy.resolve("tla"), Path.of("../traces"));
    files.write(List.of("Quick"));
    assertThat(files.newKinds()).singleElement().asString().contains("eviction is a new kind", ".ci/run released");
    assertThat(files.write(List.of())).containsExactly(kinds);
    assertThat(files.newKinds()).isEmpty();
  }

  @Test
  void omissions_in_handwritten_files_are_listed() throws IOException {
    try (Stream<Path> files = Files.walk(copy.resolve("src/main/java/dev/rollcall/runtime"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        edit(file.toString(), "TakeOver", "");
      }
    }
    Files.delete(copy.resolve("tla/MCClusterMembership.cfg"));

    assertThat(RemainingWork.in(copy.resolve("tla"), Protocol.standard().actions())).satisfiesExactly(
        line -> assertThat(line).endsWith("let a member take TakeOver"),
        line -> assertThat(line).contains("MCClusterMembership.cfg", "Copy of model NAME"));
  }
}
