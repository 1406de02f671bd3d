package dev.rollcall.tools.compatibility;

import static dev.rollcall.TestProcesses.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ClusterMember;
import dev.rollcall.TestOutput;
import dev.rollcall.TestProcesses;
import dev.rollcall.conformance.Conformance;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** Compiles the samples that the previous release's manual links, and runs them against this build. */
@Tag("realtime")
class PreviousSamplesTest {
  private static final Path LIBRARY = ClassPath.locationOf(ClusterMember.class);
  private static final ClassPath WITH_LIBRARY = ClassPath.thirdParty().with(LIBRARY);
  private static final ClassPath WITH_ENGINE = ClassPath.thirdParty().with(ClassPath.locationOf(Conformance.class));
  /** The tests in the package {@code example} that depend on internal classes. The manual links none of them. */
  private static final String INTERNAL =
      "AsyncLockExampleTest|FencedLedgerTest|StoppingTest|SamplesUnderFaultsTest|.*Scenarios?";

  @TempDir
  Path temp;

  private static Path file(String path) {
    return Release.PREVIOUS.file(path);
  }

  /** Returns the sources in a directory of the release whose class names match. */
  private static List<Path> sources(String directory, String names) throws IOException {
    return Javac.sourcesIn(file(directory)).stream()
        .filter(source -> source.toFile().getName().replace(".java", "").matches(names)).toList();
  }

  private Sample project(String name, ClassPath dependencies) throws IOException {
    Path home = file("src/it/" + name);
    return Sample.compile(home, Javac.sourcesIn(home), dependencies, temp);
  }

  @Test
  void the_first_programs_run_to_their_end() throws Exception {
    Sample sample = project("three-members", WITH_LIBRARY);

    assertThat(sample.run("example.FirstMember")).contains("last-order is 4711");
    assertThat(sample.run("example.ThreeMembers"))
        .containsSubsequence("is primary", "runs shard-1", "crashes", "is primary", "runs shard-1", "has left");
  }

  @Test
  void the_modular_program_runs_on_the_module_path() throws Exception {
    Sample sample = project("modular", ClassPath.of(ClusterMember.class, Logger.class, NullMarked.class));

    assertThat(sample.runModule("example/example.Modular")).contains("by module dev.rollcall");
  }

  @Test
  void the_service_passes_its_tests() throws Exception {
    project("service", WITH_LIBRARY).runTests();
    TestOutput.show("The previous release's test of src/it/service with processes is compiled, but not run: "
        + "it needs FoundationDB");
  }

  @Test
  void the_examples_of_the_guides_pass_their_tests() throws Exception {
    // These fixtures also use internal classes, but not in the methods that the examples' tests call.
    Javac.compile(sources("src/test/java/dev/rollcall/runtime", "Await|RecordingLogger|TestMembers"),
        ClassPath.thirdParty().with(Release.PREVIOUS.library()), temp.resolve("fixtures"));
    List<Path> examples = sources("src/test/java/dev/rollcall/example", "(?!(" + INTERNAL + ")$).*");

    Sample.compile(temp, examples, WITH_LIBRARY.with(temp.resolve("fixtures")), temp).runTests();
    TestOutput.show("The previous release's examples that use FdbStore are compiled, but not run: "
        + "they need FoundationDB");
  }

  /** The program exits with 1 unless its correct class passes the check, and its faulty one fails it. */
  @Test
  void the_program_that_checks_its_own_class_succeeds() throws Exception {
    project("own-class", WITH_ENGINE).run("example.OwnClass");
  }

  @Test
  void the_adapters_of_the_guide_to_the_engine_pass_their_tests() throws Exception {
    List<Path> adapters =
        sources("conformance/engine/src/test/java/dev/rollcall/conformance/adopting", "FencedLock.*|FileLocks.*");

    // The wording of a failed proof is not promised.
    Sample.compile(file("conformance/engine"), adapters, WITH_ENGINE, temp)
        .runTests("--exclude-methodname=.*the_guide_quotes.*");
  }

  @Test
  void the_python_lock_conforms_to_its_specification() throws InterruptedException {
    assertThat(command("explore", file("conformance/examples/Lock.tla"), python("lock.py")))
        .contains("ok   Lock: 3 of 3 states");
  }

  @Test
  void the_python_port_follows_traces_of_this_build() throws InterruptedException {
    String[] traces = Stream.of("ZombieReturns", "MinorityPrimaryStepsDown", "PausedObserverVotes")
        .map(name -> "../traces/" + name + ".itf.json").toArray(String[]::new);

    assertThat(command("replay", Path.of("../../tla"), python("membership.py"), traces)).contains("ok   3 traces");
  }

  @Test
  void the_rust_lock_conforms_to_its_specification() throws Exception {
    String source = file("conformance/examples/fenced_lock.rs").toString();
    Path spec = file("conformance/engine/src/test/resources/adopting/FencedLock.tla");
    String program = temp.resolve("fenced_lock").toString();
    assumeInstalled("rustc");
    Process rustc =
        TestProcesses.builder("rustc", "--edition", "2021", "-o", program, source).redirectErrorStream(true).start();
    List<String> messages = rustc.inputReader().lines().toList();
    assertThat(rustc.waitFor()).as("the exit code of rustc, which printed %s", messages).isZero();

    assertThat(command("explore", spec, '"' + program + '"')).contains("ok   FencedLock: 227 of 227 states");
  }

  private static String python(String example) throws InterruptedException {
    Path program = file("conformance/examples/" + example);
    assumeInstalled("python3");
    return "python3 \"" + program + '"';
  }

  /** Runs a command of this build on a program, and returns its output. */
  private String command(String name, Path spec, String program, String... more) {
    Stream<String> common = Stream.of(name, "--spec", spec.toString(), "--out", temp.toString(), "--exec", program,
        "--exec-timeout", "5m");
    CommandRun run = CommandRun.of(Stream.concat(common, Stream.of(more)).toArray(String[]::new));
    assertThat(run.exit()).as("the exit code after:%n%s%s", run.out(), run.err()).isZero();
    return run.out();
  }

  @Test
  void a_build_without_a_method_that_a_sample_calls_fails_the_check() throws IOException {
    ClassPath broken = withNodeId("");

    assertThatThrownBy(() -> project("three-members", broken)).hasMessageContainingAll("do not compile", "NodeId.of");
  }

  @Test
  void a_build_on_which_a_sample_or_its_test_throws_fails_the_check() throws IOException {
    ClassPath broken = withNodeId("public static NodeId of(String id) { throw new Error(\"broken build\"); }");
    Sample program = project("three-members", broken);
    Sample service = project("service", broken);

    assertThatThrownBy(() -> program.run("example.FirstMember")).hasMessageContaining("broken build");
    assertThatThrownBy(service::runTests).hasMessageContaining("broken build");
  }

  /** Returns this build with another {@code NodeId}. */
  private ClassPath withNodeId(String members) throws IOException {
    Path source = Files.writeString(temp.resolve("NodeId.java"),
        "package dev.rollcall; public record NodeId(String value) {" + members + "}");
    Javac.compile(List.of(source), WITH_LIBRARY, temp.resolve("broken"));
    return WITH_LIBRARY.with(temp.resolve("broken"));
  }
}
