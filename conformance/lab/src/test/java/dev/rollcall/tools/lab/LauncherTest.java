package dev.rollcall.tools.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code scripts/rollcall} in a stub project whose only class prints a word. Tests that do not depend on how Java
 * compiles or starts use a fake JDK, which starts no JVM.
 */
@Tag("slow")
class LauncherTest {
  private static final Path ROOT = Path.of("..", "..");

  @TempDir
  private Path temp;
  private Path home;
  private Path source;
  private Path script;
  private final Map<String, String> environment = new HashMap<>(Map.of("ROLLCALL_HEAP", "100m"));
  private String errors;

  @BeforeEach
  void makeAProject() throws IOException {
    home = temp.resolve("a project");
    for (String module : new String[] {"", "scripts", "src", "conformance/engine", "conformance/operator",
        "conformance/rollcall", "conformance/lab"}) {
      Files.writeString(Files.createDirectories(home.resolve(module)).resolve("pom.xml"), "");
    }
    for (String directory : new String[] {"src/main", "conformance/engine/src/main/resources",
        "conformance/operator/src/main/java", "conformance/rollcall/src/main", "conformance/lab/src/main",
        "conformance/lab/target"}) {
      Files.createDirectories(home.resolve(directory));
    }
    script = Files.copy(ROOT.resolve("scripts/rollcall"), home.resolve("scripts/rollcall"));
    source = home.resolve("conformance/operator/src/main/java/Launcher.java");
    write("one");
    Files.writeString(home.resolve("conformance/lab/target/classpath"), "");
  }

  private void write(String word) throws IOException {
    Files.writeString(source, "package dev.rollcall.tools.cli; class Launcher { public static void main(String[] a) "
        + "{ System.out.println(\"" + word + "\"); } }");
  }

  private String run(int exit, String... arguments) throws IOException, InterruptedException {
    Path log = temp.resolve("errors");
    ProcessBuilder command = TestProcesses.builder("bash", script.toString()).directory(temp.toFile());
    command.command().addAll(List.of(arguments));
    command.environment().putAll(environment);
    Process process = command.redirectError(log.toFile()).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    errors = Files.readString(log);
    assertThat(process.exitValue()).as(errors).isEqualTo(exit);
    return printed.strip();
  }

  private Path program(String name, String text) throws IOException {
    Path file = temp.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true)).isTrue();
    return file;
  }

  /**
   * Installs a JDK whose compiler copies the sources, and whose JVM prints the word in that copy. The first compilation
   * runs the given shell commands before and after it reads the sources.
   */
  private void useFakeJdk(String before, String after) throws IOException {
    environment.put("JAVA_HOME", temp.resolve("jdk").toString());
    environment.put("SOURCE", source.toString());
    program("jdk/bin/javac", """
        [ $1 != -J-fullversion ] || exec echo 'full version "25+1"'
        until [ "$1" = -d ]; do shift; done
        [ -f compiled ] && first=false || first=true
        sed 's|.*/||; s|"||' "${3#@}" >>compiled
        if $first; then %s; fi
        xargs cat <"${3#@}" >"$2/code"
        if $first; then %s; fi""".formatted(before, after));
    program("jdk/bin/java", """
        echo "$*" >arguments
        until [ "$1" = -cp ]; do shift; done
        cut -d '"' -f 2 "${2%%:*}/code"
        """);
  }

  private void useFakeJdk() throws IOException {
    useFakeJdk(":", ":");
  }

  /** Returns everything in {@code target} but the cached classes of the engine. */
  private List<Path> builds() throws IOException {
    try (Stream<Path> entries = Files.list(home.resolve("target"))) {
      return entries.filter(entry -> !entry.toFile().getName().startsWith("classes-engine-")).toList();
    }
  }

  @Test
  void an_edit_that_is_undone_during_a_build_does_not_reach_the_classes() throws Exception {
    useFakeJdk("cp \"$SOURCE\" saved; sed s/one/two/ saved >\"$SOURCE\"", "cp saved \"$SOURCE\"");
    assertThat(run(0)).isEqualTo("one");
    assertThat(temp.resolve("saved")).exists();
  }

  @Test
  void an_edit_during_a_build_is_compiled_too_and_each_version_is_cached_under_its_own_hash() throws Exception {
    useFakeJdk("cp \"$SOURCE\" saved; sed s/one/two/ saved >\"$SOURCE\"", ":");
    assertThat(run(0)).isEqualTo("two");
    write("one");
    assertThat(run(0)).isEqualTo("one");
    assertThat(errors).isEmpty();
  }

  @Test
  void a_build_works_with_a_tar_that_reads_no_list_of_files() throws Exception {
    useFakeJdk();
    Path tar = program("busybox/tar", """
        case " $* " in *" --null "* | *" -T "*) exit 1 ;; esac
        PATH=${PATH#*:} exec tar "$@"
        """);
    environment.put("PATH", tar.getParent() + ":" + System.getenv("PATH"));
    Files.createSymbolicLink(source.resolveSibling(".#Launcher.java"), Path.of("an editor's lock"));
    Files.writeString(source.resolveSibling("a name with spaces"), "");
    assertThat(run(0)).isEqualTo("one");
  }

  @Test
  void concurrent_commands_publish_one_build() throws Exception {
    useFakeJdk("bash '" + script + "' >second", ":");
    assertThat(run(0)).isEqualTo("one");
    assertThat(temp.resolve("second")).hasContent("one");
    assertThat(builds()).hasSize(1);
    assertThat(builds().get(0).toFile().list()).containsExactlyInAnyOrder("checksums", "code");
  }

  @Test
  void whole_modules_are_recompiled_but_the_engine_only_if_it_changed() throws Exception {
    useFakeJdk();
    Path engine = Files.writeString(home.resolve("conformance/engine/src/main/Engine.java"), "");
    Files.writeString(source.resolveSibling("Other.java"), "");
    run(0);
    Path compiled = Files.writeString(temp.resolve("compiled"), "");
    write("two");
    run(0);
    assertThat(Files.readAllLines(compiled)).containsExactly("Launcher.java", "Other.java");
    Files.writeString(compiled, "");
    Files.writeString(engine, "// Changed.");
    run(0);
    assertThat(Files.readAllLines(compiled)).containsExactly("Engine.java", "Launcher.java", "Other.java");
  }

  @Test
  void a_build_deletes_old_classes_unless_it_uses_them() throws Exception {
    useFakeJdk();
    run(0);
    for (File entry : home.resolve("target").toFile().listFiles()) {
      Files.setLastModifiedTime(entry.toPath(), FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));
    }
    write("two");
    assertThat(run(0)).isEqualTo("two");
    assertThat(errors).containsOnlyOnce("Compiling...");
    assertThat(builds()).hasSize(1);
  }

  @Test
  void the_version_option_gets_the_commit_only_from_a_repository_of_the_project() throws Exception {
    useFakeJdk();
    environment.put("PATH", program("git/git", "echo abc").getParent() + File.pathSeparator + System.getenv("PATH"));
    run(0, "--version");
    assertThat(temp.resolve("arguments")).content().doesNotContain("rollcall.commit");
    Files.writeString(home.resolve(".git"), ""); // A file, as in a worktree.
    run(0, "--version");
    assertThat(temp.resolve("arguments")).content().contains("-Drollcall.commit=abc ");
    program("git/git", "echo 'not found' >&2; exit 127");
    run(0, "-V");
    assertThat(temp.resolve("arguments")).content().contains("-Drollcall.commit= ");
    assertThat(errors).isEmpty();
  }

  @Test
  void a_changed_source_is_recompiled_regardless_of_its_timestamp() throws IOException, InterruptedException {
    useFakeJdk();
    assertThat(run(0)).isEqualTo("one");
    write("two");
    Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2001-01-01T00:00:00Z")));
    assertThat(run(0)).isEqualTo("two");
  }

  @Test
  void the_launcher_reuses_cached_classes_when_a_source_file_is_reverted() throws IOException, InterruptedException {
    useFakeJdk();
    assertThat(run(0)).isEqualTo("one");
    write("two");
    assertThat(run(0)).isEqualTo("two");
    write("one");
    assertThat(run(0)).isEqualTo("one");
    assertThat(builds()).hasSize(2);
  }

  @Test
  void a_change_to_a_class_reaches_its_users_in_other_modules() throws Exception {
    Path word = Files.createDirectories(home.resolve("src/main/java/dev/rollcall")).resolve("Word.java");
    String text = "package dev.rollcall; public class Word { public static final int N = 1; "
        + "public static String get() { return \"one\"; } }";
    Files.writeString(word, text);
    write("\" + dev.rollcall.Word.get() + dev.rollcall.Word.N + \"");
    assertThat(run(0)).isEqualTo("one1");

    Files.writeString(word, text.replace("one", "two"));
    assertThat(run(0)).isEqualTo("two1");

    Files.writeString(word, text.replace("N = 1", "N = 2"));
    assertThat(run(0)).as("a constant is copied into other classes").isEqualTo("one2");
    Files.writeString(word, text.replace("N = 1", "N = 2").replace("get()", "got()"));
    run(2);
    assertThat(errors).as("names the source, not its copy").contains(source.toRealPath().toString());
    Files.delete(word);
    run(2);
    assertThat(builds()).as("what does not compile leaves nothing").hasSize(3);
  }

  @Test
  void making_a_nested_class_private_causes_the_launcher_to_recompile_its_users() throws Exception {
    Path word = Files.createDirectories(home.resolve("src/main/java/dev/rollcall")).resolve("Word.java");
    String text = "package dev.rollcall; public class Word { static class Part { Part() {} } }";
    Files.writeString(word, text);
    Files.writeString(word.resolveSibling("User.java"), "package dev.rollcall; class User { Word.Part part; }");
    run(0);
    Files.writeString(word, text.replace("static class", "private static class"));
    run(2);
    assertThat(errors).contains("User.java");
  }

  @Test
  void verify_deletes_the_previous_verdict_even_if_compilation_fails() throws IOException, InterruptedException {
    Path verdict = Files.createDirectories(home.resolve("target/rollcall")).resolve("verdict.json");
    Path elsewhere = Files.createDirectories(temp.resolve("out")).resolve("verdict.json");
    Files.writeString(verdict, "{\"verified\" : true}");
    Files.copy(verdict, elsewhere);
    Path usersReport = Files.writeString(elsewhere.resolveSibling("junit.xml"), "<testsuites name=\"pytest\"/>");
    useFakeJdk();
    program("jdk/bin/javac", "[ $1 = -J-fullversion ] && echo 'full version \"25+1\"'");
    run(2, "check");
    assertThat(verdict).exists();
    run(2, "verify", "--out", elsewhere.getParent().toString());
    assertThat(verdict).exists();
    assertThat(elsewhere).doesNotExist();
    assertThat(usersReport).exists();
    run(2, "verify", "--quick");
    assertThat(verdict).doesNotExist();
  }

  @Test
  void an_invalid_heap_size_exits_with_code_2() throws IOException, InterruptedException {
    useFakeJdk();
    for (String wrong : List.of("much", "0g", "4 g", "4096")) {
      environment.put("ROLLCALL_HEAP", wrong);
      run(2);
    }
  }

  @Test
  void an_unwritable_target_directory_exits_with_code_2() throws IOException, InterruptedException {
    Files.writeString(home.resolve("target"), "in the way");
    run(2, "verify");
  }

  @Test
  void the_launcher_runs_through_a_symlinked_directory_with_cdpath_set() throws Exception {
    useFakeJdk();
    Files.createSymbolicLink(temp.resolve("linked"), home.resolve("scripts"));
    script = Path.of("linked/rollcall");
    environment.put("CDPATH", temp.toString());
    assertThat(run(0)).isEqualTo("one");
  }

  @Test
  void changing_java_home_recompiles_and_runs_with_that_jdk() throws IOException, InterruptedException {
    assertThat(run(0)).isEqualTo("one");
    String real = System.getProperty("java.home");
    environment.put("JAVA_HOME", temp.resolve("jdk").toString());
    program("jdk/bin/java", "echo \"$*\"");
    program("jdk/bin/javac",
        "[ $1 != -J-fullversion ] || exec echo 'full version \"99+1\"'; exec '" + real + "/bin/javac' \"$@\"");
    assertThat(run(0)).contains("--enable-native-access=ALL-UNNAMED").endsWith("Launcher");
    assertThat(errors).contains("Compiling...");
  }

  @ParameterizedTest
  @ValueSource(strings = {"scripts/rollcall", "scripts/compare", "conformance/lab/src/archive/bin/rollcall"})
  void a_launcher_allows_unsafe_unless_the_user_has_chosen(String launcher) throws IOException, InterruptedException {
    useFakeJdk();
    program("jdk/bin/java", "[ $1 != -fullversion ] || exec echo 'full version \"25+1\"'; echo \"$*\"");
    program("jdk/bin/mvn", ":");
    environment.put("PATH", temp.resolve("jdk/bin") + File.pathSeparator + System.getenv("PATH"));
    Files.createDirectories(home.resolve("lib"));
    Files.createFile(Files.createDirectories(home.resolve("conformance/comparison/target")).resolve("classpath"));
    Files.copy(ROOT.resolve(launcher), script, StandardCopyOption.REPLACE_EXISTING);
    environment.put("JAVA_TOOL_OPTIONS", "-Dother=1");
    assertThat(run(0)).contains("--sun-misc-unsafe-memory-access=allow ");
    environment.put("JAVA_TOOL_OPTIONS", "-Dsun.misc.unsafe.memory.access=warn");
    assertThat(run(0)).doesNotContain("unsafe");
    environment.remove("JAVA_TOOL_OPTIONS");
    environment.put("JDK_JAVA_OPTIONS", "--sun-misc-unsafe-memory-access=deny");
    assertThat(run(0)).doesNotContain("unsafe");
  }

  @Test
  void a_missing_or_old_jdk_is_reported_in_one_line() throws IOException, InterruptedException {
    environment.put("JAVA_HOME", temp.resolve("jdk").toString());
    run(2);
    assertThat(errors.lines()).singleElement().asString().contains("cannot run", "jdk/bin/javac");
    program("jdk/bin/javac", "echo 'openjdk full version \"1.8.0_292-b10\"' >&2");
    run(2);
    assertThat(errors.lines()).singleElement().asString().endsWith("has version 1.8.0_292-b10");
    program("jdk/bin/javac", "echo 'openjdk full version \"24.0.2+12\"' >&2");
    run(2);
    assertThat(errors.lines()).singleElement().asString().contains("JDK 25 or later").endsWith("24.0.2+12");
  }

  @Test
  void a_jvm_startup_failure_is_reported_in_one_line() throws IOException, InterruptedException {
    run(0);
    environment.put("JDK_JAVA_OPTIONS", "-XX:+NoSuchOption");
    run(2);
    assertThat(errors.lines()).singleElement().asString().contains("cannot start", "NoSuchOption");
  }

  @Test
  void maven_runs_only_once_to_resolve_a_missing_class_path() throws Exception {
    useFakeJdk();
    Path libraries = home.resolve("conformance/lab/target/classpath");
    Files.delete(libraries);
    Path maven = program("maven/mvn", "echo \"mvn $*\"; : >'" + libraries + "'");
    environment.put("PATH", maven.getParent() + File.pathSeparator + System.getenv("PATH"));
    assertThat(run(0)).isEqualTo("one");
    assertThat(errors).contains("/scripts/pom.xml dependency:build-classpath\n");
    run(0);
    assertThat(errors).doesNotContain("mvn");
  }

  @Test
  void the_launcher_pom_lists_exactly_the_runtime_dependencies_of_the_modules() throws IOException {
    Set<String> needed = new HashSet<>();
    for (String module : List.of("src", "conformance/engine", "conformance/operator",
        "conformance/rollcall", "conformance/lab")) {
      needed.addAll(libraries(module, "(?!.*(?:>test<|>dev\\.rollcall<|pitest|junit-jupiter-api))"));
    }
    needed.removeAll(libraries("", "(?=.*>test<)"));
    assertThat(libraries("scripts", "")).isNotEmpty().isEqualTo(needed);
  }

  /** Returns the artifact ids of the pom's dependencies that match the regex lookahead. */
  private static Set<String> libraries(String directory, String lookAhead) throws IOException {
    return Pattern.compile("<dependency>" + lookAhead + "\\s*<groupId>.*\\s*<artifactId>(.*?)<")
        .matcher(Files.readString(ROOT.resolve(directory).resolve("pom.xml"))).results().map(found -> found.group(1))
        .collect(Collectors.toSet());
  }
}
