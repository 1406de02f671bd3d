package dev.rollcall.tools.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.report.Checkout;
import dev.rollcall.repository.LinksTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the release archive with only a Java runtime and a shell: no Maven, compiler, git or store. */
@Tag("slow")
class ArchiveIT {
  private static final long MEGABYTE = 1 << 20;

  @TempDir
  private static Path temp;
  private static Path archive;
  private static Path home;
  /** The only directory on the PATH of the tested scripts. */
  private static Path programs;

  private record Run(int exit, String out, String err) {}

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    try (Stream<Path> built = Files.list(Path.of("../rollcall/target"))) {
      archive = built.filter(file -> file.toString().endsWith(".tar.gz")).findFirst().orElseThrow().toAbsolutePath();
    }
    Path directory = Files.createDirectories(temp.resolve("my tools"));
    assertThat(TestProcesses.builder("tar", "xzf", archive.toString()).directory(directory.toFile()).inheritIO().start()
        .waitFor()).isZero();
    home = directory.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
    programs = Files.createDirectories(temp.resolve("programs"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    program(programs, "java", "exec '" + java + "' -XX:TieredStopAtLevel=1 \"$@\""); // Faster for short runs.
    for (String name : List.of("dirname", "readlink")) {
      program(programs, name, "PATH=/usr/bin:/bin; exec " + name + " \"$@\"");
    }
  }

  private static void program(Path directory, String name, String script) throws IOException {
    assertThat(Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true))
        .isTrue();
  }

  private static Run run(Path directory, String path, String heap, String... command)
      throws IOException, InterruptedException {
    Path out = Files.createTempFile(temp, "out", "");
    Path err = Files.createTempFile(temp, "err", "");
    ProcessBuilder builder = TestProcesses.builder(command).directory(directory.toFile()).redirectOutput(out.toFile())
        .redirectError(err.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", path);
    builder.environment().put("ROLLCALL_HEAP", heap);
    builder.environment().put("CDPATH", "."); // Makes cd print its target, which scripts must tolerate.
    builder.environment().put("FDB_CLUSTER_FILE", temp.resolve("none.cluster").toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", List.of(command)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return new Run(process.exitValue(), Files.readString(out), Files.readString(err));
  }

  /** Runs a script from the root of the unpacked archive, as the README does. */
  private static Run run(String script, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(home.resolve(script).toString()));
    command.addAll(List.of(arguments));
    return run(home, programs.toString(), "1g", command.toArray(String[]::new));
  }

  /** These commands need TLC, the implementation's classes and Z3's native libraries. */
  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "check QuickSettings; ok   QuickSettings: 180 distinct states",
      "explore QuickSettings; ok   QuickSettings: 180 states",
      "prove HeartbeatLease; ok   HeartbeatLease: 10 of 10 properties proved"})
  void the_verification_commands_work_through_a_symlink_in_another_directory(String arguments, String verdict)
      throws IOException, InterruptedException {
    Path link = temp.resolve("rollcall");
    if (!Files.exists(link)) {
      Files.createSymbolicLink(link, home.resolve("bin/rollcall"));
    }
    String[] words = arguments.split(" ");
    Run run = run(temp, programs.toString(), "1g", link.toString(), words[0], words[1]);
    assertThat(run.out()).as(run.err()).startsWith(verdict);
    assertThat(run.err()).doesNotContain("WARNING"); // Java can warn about native access.
    assertThat(run.exit()).isZero();
  }

  @Test
  void the_examples_are_included_and_the_port_is_executable() throws IOException {
    Path examples = home.resolve("conformance/examples");
    try (Stream<Path> sources = Files.list(Path.of("../examples"))) {
      assertThat(sources.filter(Files::isRegularFile)).isNotEmpty()
          .allSatisfy(source -> assertThat(examples.resolve(source.toFile().getName())).hasSameBinaryContentAs(source));
    }
    assertThat(examples.resolve("membership.py")).isExecutable();
  }

  @ParameterizedTest
  @CsvSource({"bin, rollcall, rollcall [", "scripts, rollcall, rollcall [", "scripts, verify, rollcall verify "})
  void scripts_start_through_relative_paths_and_symlinks(String directory, String script,
      String usage) throws IOException, InterruptedException {
    Path links = Files.createTempDirectory(temp, "links");
    Files.createSymbolicLink(links.resolve("directory"), home.resolve(directory));
    Files.createSymbolicLink(links.resolve("file"), Path.of("directory", script));
    for (Path path : List.of(home.resolve(directory).resolve(script), links.resolve("directory").resolve(script),
        links.resolve("file"))) {
      Run run = run(temp, programs.toString(), "1g", "/bin/sh", temp.relativize(path).toString(), "--help");
      assertThat(run.out()).as("%s: %s", path, run.err()).startsWith("Usage: " + usage);
      assertThat(run.exit()).isZero();
    }
  }

  /** @param copied a pattern for the files to keep in the incomplete copy of the archive */
  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "bin/rollcall; bin/.*; finds no directory lib",
      "scripts/verify; scripts/verify; verify cannot run",
      "bin/rollcall; bin/.*|lib/picocli.*; rollcall cannot start",
      "bin/rollcall; bin/.*|lib/rollcall.*; a library is missing",
      "bin/rollcall; bin/.*|lib/(?!jackson-databind).*jar; a library is missing"})
  void the_launcher_reports_missing_files_of_the_release_archive_in_a_one_line_error(String script, String copied,
      String message)
      throws IOException, InterruptedException {
    Path part = Files.createTempDirectory(temp, "part");
    try (Stream<Path> files = Files.walk(home, 2)) {
      for (Path file : files.map(home::relativize).filter(file -> file.toString().matches(copied)).toList()) {
        Files.createDirectories(part.resolve(file).getParent());
        Files.createLink(part.resolve(file), home.resolve(file));
      }
    }
    Run run = run(part, programs.toString(), "1g", part.resolve(script).toString(), "check", "QuickSettings", "--spec",
        home.resolve("tla").toString());
    assertThat(run.err().lines()).singleElement().asString().contains(message);
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void a_jvm_startup_failure_is_reported_in_one_line() throws IOException, InterruptedException {
    Run run = run(home, programs.toString(), "1g", "/bin/sh", "-c",
        "JDK_JAVA_OPTIONS=-XX:+NoSuchOption bin/rollcall --version");
    assertThat(run.err().lines()).singleElement().asString().contains("rollcall cannot start", "NoSuchOption");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void the_manifests_and_the_version_option_name_the_commit_of_the_checkout() throws IOException, InterruptedException {
    Path root = Path.of("../..");
    String commit = Files.exists(root.resolve(".git")) ? Checkout.of(root).commit() : "";
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      assertThat(files.filter(file -> file.toFile().getName().startsWith("rollcall"))).hasSize(5).allSatisfy(file -> {
        try (JarFile jar = new JarFile(file.toFile())) {
          assertThat(jar.getManifest().getMainAttributes().getValue("Git-Commit")).isIn(commit, commit + "-dirty");
        }
      });
    }
    Run run = run("bin/rollcall", "--version");
    assertThat(run.out()).isEqualTo("rollcall 0.1.0\n");
    assertThat(run.err()).matches("commit " + (commit.isEmpty() ? "unknown" : commit) + "(-dirty)?\n");
    assertThat(run.exit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--fresh", "--accept"})
  void the_bundled_specification_verifies_without_the_files_of_a_checkout(String option)
      throws IOException, InterruptedException {
    Run run = run("bin/rollcall", "verify", "--quick", "LocksLive", option, "--out=" + temp.resolve("verified"));
    assertThat(run.out()).as(run.err()).contains("VERIFIED (quick, only LocksLive)").doesNotContain("by hand");
    assertThat(run.exit()).isZero();
  }

  @Test
  void the_bundled_traces_replay_successfully() throws IOException, InterruptedException {
    Run run = run("scripts/rollcall", "replay", "conformance/traces");
    assertThat(run.out()).as(run.err()).contains("(membership)", "(migration)", "(elections)").doesNotContain("FAIL");
    assertThat(run.exit()).isZero();
  }

  @Test
  void results_are_written_under_the_working_directory()
      throws IOException, InterruptedException {
    Path here = Files.createDirectories(temp.resolve("here"));
    Run run = run(here, programs.toString(), "1g", home.resolve("bin/rollcall").toString(), "report",
        home.resolve("conformance/traces/ZombieReturns.itf.json").toString());
    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(here.resolve("target/rollcall/traces.html")).isNotEmptyFile();
  }

  @Test
  void the_demo_runs_from_the_archive() throws IOException, InterruptedException {
    Run run = run("scripts/rollcall", "demo", "--fast");
    assertThat(run.out()).as(run.err()).startsWith("Five members, virtual time").contains("n1 is elected primary");
    assertThat(run.exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', value = {
      "scripts/rollcall; status --cluster orders; none.cluster does not exist",
      "scripts/rollcall; diff HEAD; need git and a clone of the sources",
      "scripts/verify; --watch; needs the sources"})
  void a_missing_prerequisite_is_reported_in_one_line(String script, String arguments, String message)
      throws IOException, InterruptedException {
    Run run = run(script, arguments.split(" "));
    assertThat(run.err().lines()).singleElement().asString().contains(message);
    assertThat(run.exit()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.0_292", "17.0.13", "24"})
  void the_error_for_an_old_java_names_its_version(String version) throws IOException, InterruptedException {
    Path old = Files.createDirectories(temp.resolve("old " + version));
    program(old, "java",
        "echo 'Picked up JAVA_TOOL_OPTIONS: -Da=b' >&2; echo 'openjdk version \"" + version + "\"' >&2");
    Run run = run(home, old + ":" + programs, "1g", home.resolve("bin/rollcall").toString(), "--version");
    assertThat(run.err()).isEqualTo("rollcall needs Java 25 or later, but java has version " + version + "\n");
    assertThat(run.exit()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4", "0g", "4 g", "4gg", "-1g", "1m", "99999999g"})
  void an_invalid_heap_size_is_rejected(String heap) throws IOException, InterruptedException {
    Run run = run(home, programs.toString(), heap, home.resolve("bin/rollcall").toString(), "--version");
    assertThat(run.err()).isEqualTo("ROLLCALL_HEAP is \"" + heap + "\"; give a size such as 4g or 900m\n");
    assertThat(run.exit()).isEqualTo(2);
  }

  @Test
  void the_licence_of_every_bundled_jar_is_listed() throws IOException {
    List<String> jars;
    try (Stream<Path> files = Files.list(home.resolve("lib"))) {
      jars = files.map(file -> file.getFileName().toString().replaceFirst("-\\d.*", ""))
          .filter(name -> !name.startsWith("rollcall")).toList();
    }
    assertThat(jars).contains("fdb-java", "picocli", "z3");
    String licences = Files.readString(home.resolve("THIRD-PARTY.txt"));
    assertThat(jars).allSatisfy(jar -> assertThat(licences).containsPattern("(?m)(^  |, |lib/)" + jar + "([ ,)]|$)"));
  }

  @Test
  void the_licence_file_names_every_bundled_dll_other_than_z3() throws IOException {
    try (ZipFile zip = new ZipFile(archive.toString().replace(".tar.gz", ".zip"))) {
      List<String> dlls = zip.stream().map(entry -> entry.getName().replaceFirst(".*/", ""))
          .filter(name -> name.endsWith(".dll") && !name.startsWith("libz3")).toList();
      assertThat(home.resolve("THIRD-PARTY.txt")).content().contains(dlls);
    }
  }

  /** The pages are those that the manual's index lists under "Using the library", and the sample service's. */
  @Test
  void the_links_of_the_pages_for_applications_and_operators_resolve() throws IOException {
    Path index = home.resolve("docs/README.md");
    String section = Files.readString(index).split("## Using the library\n", 2)[1].split("\n## ", 2)[0];
    List<Path> pages = new ArrayList<>(List.of(index, home.resolve("src/it/service/README.md")));
    Pattern.compile("\\]\\(([^)#]+\\.md)").matcher(section).results()
        .forEach(link -> pages.add(index.resolveSibling(link.group(1))));
    assertThat(pages).contains(index.resolveSibling("members.md"), index.resolveSibling("troubleshooting.md"));
    assertThat(LinksTest.broken(home, pages)).as("links to files that src/archive/common.xml must include").isEmpty();
  }

  @Test
  void the_archive_has_runtime_files_and_sources_but_no_build_output_or_test_libraries() throws IOException {
    assertThat(Files.size(archive)).isBetween(20 * MEGABYTE, 70 * MEGABYTE);
    assertThat(home).isDirectoryContaining("glob:**/LICENSE").isDirectoryContaining("glob:**/README.md");
    try (Stream<Path> files = Files.walk(home)) {
      assertThat(files.map(file -> home.relativize(file).toString()))
          .contains("tla/models.json", "docs/deploying.md", "lib/z3/com/microsoft/z3/linux/amd64/libz3.so",
              "src/main/java/module-info.java")
          .noneMatch(file -> file.contains("/target/") || file.endsWith(".dll") || file.contains("junit"));
    }
  }
}
