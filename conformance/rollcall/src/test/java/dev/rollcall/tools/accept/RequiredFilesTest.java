package dev.rollcall.tools.accept;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.model.EvidenceList;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.trace.FileTree;
import dev.rollcall.conformance.trace.TextFile;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes the generated files from a copy of Rollcall's own specification. */
class RequiredFilesTest {
  private static final Path ROOT = Path.of("../..");
  /** The manifest, and two tables that belong to unit tests of the library. */
  private static final List<String> NOT_GENERATED = List.of("models.json", "polls.txt", "actor-lookups.txt");

  @TempDir
  private Path copy;
  private final List<Path> generated = new ArrayList<>();

  @BeforeEach
  void copyTheFiles() throws IOException {
    for (String directory : List.of("tla", "src/test/resources/footprints", "conformance/traces")) {
      for (Path file : FileTree.files(ROOT.resolve(directory)).toList()) {
        Path target = copy.resolve(ROOT.relativize(file));
        Files.createDirectories(target.resolveSibling(""));
        Files.copy(file, target);
        if (isGenerated(file)) {
          generated.add(target);
        }
      }
    }
  }

  private static boolean isGenerated(Path file) throws IOException {
    String name = file.toFile().getName();
    return (name.matches(".*\\.(json|txt)") && !NOT_GENERATED.contains(name))
        || file.endsWith(TraceIndex.FILE) || TextFile.read(file).startsWith("\\* Copy of model");
  }

  private void prepareRun() throws IOException {
    Path specDir = copy.resolve("tla");
    new ProjectFiles(specDir, copy.resolve("conformance/traces")).requireAll(Manifest.read(specDir), true);
  }

  @Test
  void a_run_is_refused_without_any_one_of_the_generated_files() throws IOException {
    prepareRun();
    assertThat(generated).contains(copy.resolve("tla/claims.json"), copy.resolve("tla/MCTwins.cfg"));
    for (Path file : generated) {
      Path moved = Files.move(file, copy.resolve("moved"));
      assertThatThrownBy(this::prepareRun).hasMessageEndingWith("git checkout HEAD -- " + file);
      Files.move(moved, file);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tla/claims.json", "conformance/traces/ZombieReturns.itf.json"})
  void accepting_another_system_does_not_excuse_a_missing_file(String file) throws IOException {
    Files.delete(copy.resolve(file));
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty("rollcall.home", copy.toString());
    try {
      CommandRun run = CommandRun.into(copy.resolve("out"), "verify --quick --accept LocksLive");
      assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
      assertThat(run.err()).contains("missing: " + copy.resolve(file));
    } finally {
      System.setProperties(before);
    }
  }

  @Test
  void a_witness_that_was_never_accepted_needs_no_trace() throws IOException {
    Files.delete(copy.resolve("conformance/traces/ZombieReturns.itf.json"));
    assertThatThrownBy(this::prepareRun).hasMessageContaining("ZombieReturns");
    Path list = copy.resolve("tla").resolve(EvidenceList.FILE);
    Files.writeString(list, Files.readString(list).replace("witness ZombieReturns\n", ""));
    prepareRun();
  }

  @Test
  void a_missing_default_configuration_may_belong_to_a_new_module() throws IOException {
    Files.delete(copy.resolve("tla/Locks.cfg"));
    assertThatThrownBy(this::prepareRun).hasMessageContainingAll("For a new module", "Copy of model NAME");
  }

  @Test
  void a_manifest_without_the_field_needs_none_of_them() throws IOException {
    for (Path file : generated) {
      Files.delete(file);
    }
    assertThatThrownBy(this::prepareRun).hasMessageContainingAll("pins.json", "claims.json")
        .hasMessageNotContaining("new module");
    Path manifest = copy.resolve("tla").resolve(Manifest.FILE);
    Files.writeString(manifest, Files.readString(manifest).replace("\"filesMustBeIntact\": true,", ""));
    prepareRun();
  }

  @Test
  void accepting_resolves_the_conflicts_of_generated_files_before_it_reads_the_manifest() throws IOException {
    Path pins = copy.resolve("tla/pins.json");
    String merged = Files.readString(pins);
    Files.writeString(pins, merged + "<<<<<<< HEAD\n=======\ntheirs\n>>>>>>> other\n");
    // The unknown name ends the run as soon as the manifest is read.
    CommandRun run = CommandRun.of("verify", "--accept", "Unknown", "--spec", copy.resolve("tla").toString(),
        "--traces", copy.resolve("conformance/traces").toString(), "--out", copy.resolve("out").toString());
    assertThat(run.out()).contains("Resolved the conflicts in " + pins);
    assertThat(run.err()).contains("Unknown").doesNotContain("conflict");
    assertThat(pins).hasContent(merged);
  }
}
