package dev.rollcall.tools.verify;

import static dev.rollcall.TestProcesses.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.TestProcesses;
import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the Python and Rust examples conform, and diverge when a guard is removed. */
@Tag("slow")
class OtherLanguagesTest {
  private static final Path ROOT = Path.of("..", "..");
  private static final Path PYTHON = ROOT.resolve("conformance/examples/membership.py");
  private static final Path RUST = ROOT.resolve("conformance/examples/fenced_lock.rs");
  private static final Path LOCK = ROOT.resolve("conformance/engine/src/test/resources/adopting/FencedLock.tla");

  @TempDir
  Path temp;

  private Path without(Path source, String guard) throws IOException {
    String text = Files.readString(source);
    assertThat(text).containsOnlyOnce(guard);
    return Files.writeString(temp.resolve(source.toFile().getName()), text.replace(guard, ""));
  }

  private CommandRun python(String command, Path program, String... more) throws InterruptedException {
    assumeInstalled("python3");
    Stream<String> common = Stream.of(command, "--spec", ROOT.resolve("tla").toString(), "--out", temp.toString(),
        "--exec", "python3 \"" + program + '"', "--exec-timeout", "5m");
    return CommandRun.of(Stream.concat(common, Stream.of(more)).toArray(String[]::new));
  }

  private CommandRun rust(Path source) throws IOException, InterruptedException {
    assumeInstalled("rustc");
    Path program = temp.resolve("fenced_lock");
    Path log = temp.resolve("rustc.log");
    int code = TestProcesses.builder("rustc", "--edition", "2021", "-D", "warnings", "-o", program.toString(),
        source.toString()).redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor();
    assertThat(code).as(Files.readString(log)).isZero();
    return CommandRun.of("explore", "--spec", LOCK.toString(), "--out", temp.toString(), "--exec",
        "\"" + program + '"', "--exec-timeout", "5m");
  }

  private static void assertRun(CommandRun run, int code, String... printed) {
    assertThat(run.out() + run.err()).contains(printed);
    assertThat(run.exit()).isEqualTo(code);
  }

  @Test
  void the_python_example_refuses_disabled_steps_during_replay() throws InterruptedException {
    CommandRun run =
        python("replay", PYTHON, ROOT.resolve("conformance/traces/PausedObserverVotes.itf.json").toString());
    assertRun(run, 0, "ok   1 trace");
    assertThat(run.out()).doesNotContain(" 0 refused");
  }

  @Test
  void removing_a_guard_from_the_python_example_fails_the_check_with_a_message_that_names_the_guard()
      throws IOException, InterruptedException {
    assertRun(
        python("explore", without(PYTHON, "require(self.balance(p) > 0, \"no quorum admits the node\")"), "Quick"),
        1, "NodeJoinComplete", "Broken guard: HasQuorum(p)");
  }

  @Test
  void a_port_is_explored_under_the_symmetry_of_a_model_of_rollcall() throws IOException, InterruptedException {
    String spec = TinyModel.write(temp.resolve("tla")).toString();
    assumeInstalled("python3");
    CommandRun run = CommandRun.of("explore", "Tiny", "--spec", spec, "--out", temp.toString(), "--exec",
        "python3 \"" + PYTHON + '"', "--exec-timeout", "5m");
    assertRun(run, 0, "ok   Tiny: 29 of 29 states", "not checked: states that the SYMMETRY merges");
  }

  @Test
  void the_rust_example_conforms_to_its_specification() throws IOException, InterruptedException {
    assertRun(rust(RUST), 0, "ok   FencedLock: 227 of 227 states, 710 steps performed, 732 refused");
  }

  @Test
  void removing_a_guard_from_the_rust_example_fails_the_check_with_a_message_that_names_the_guard()
      throws IOException, InterruptedException {
    assertRun(rust(without(RUST, "require(token >= self.written, \"the token is stale\")?;")), 1,
        "Broken guard: held[c] >= written");
  }

  @Test
  void the_quick_start_guide_matches_the_source_of_its_example_and_the_actual_output_of_the_check()
      throws IOException, InterruptedException {
    assumeInstalled("python3");
    Path spec = ROOT.resolve("conformance/examples/Lock.tla");
    String source = Files.readString(spec.resolveSibling("lock.py"));
    String passed = "ok   Lock: 3 of 3 states, 4 steps performed, 8 refused";
    String failed = "Broken guard: c \\in holders (Lock.tla, line 6)";
    assertThat(ROOT.resolve("docs/own-system.md")).content()
        .contains(Files.readString(spec), source.substring(source.indexOf("for line")), passed, failed);
    Path program = Files.writeString(temp.resolve("lock.py"), source);
    String[] command = {"explore", "--spec", spec.toString(), "--out", temp.toString(), "--exec",
        "python3 \"" + program + '"', "--exec-timeout", "5m"};
    assertRun(CommandRun.of(command), 0, passed);
    Files.writeString(program, source.replace("holder == client", "holder != \"none\""));
    assertRun(CommandRun.of(command), 1, failed);
  }

  @Test
  void the_first_verdict_of_the_quick_start_guide_checks_an_invariant_that_can_fail()
      throws IOException, InterruptedException {
    assumeInstalled("python3");
    Path spec = ROOT.resolve("conformance/examples/Lock.tla");
    String[] passed = {"checked: MutualExclusion",
        "ok   models checked   1 property checked by TLC in 3 states of 1 model",
        "ok   conformance      4 transitions of 1 model"};
    assertThat(ROOT.resolve("docs/own-system.md")).content().contains(passed);
    assertRun(CommandRun.of("verify", "--spec", spec.toString(), "--out", temp.resolve("passed").toString(), "--exec",
        "python3 \"" + spec.resolveSibling("lock.py") + '"', "--exec-timeout", "5m"), 0, passed);
    Files.copy(spec.resolveSibling("Lock.cfg"), temp.resolve("Lock.cfg"));
    assertRun(CommandRun.of("verify", "--spec", without(spec, "holders = {} /\\ ").toString(), "--out",
        temp.resolve("failed").toString()), 1, "MutualExclusion is violated after 2 steps");
  }
}
