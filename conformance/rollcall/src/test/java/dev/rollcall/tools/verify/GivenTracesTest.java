package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** Tests {@code replay} and {@code report} with the files of TLC's {@code -dumpTrace json}. */
class GivenTracesTest {
  private static final Path SPEC = Path.of("../../tla");
  private static final Path CONFIG = SPEC.resolve("MCClusterMembership.cfg");
  private static final String SHAPES = "../engine/src/test/resources/dump/Shapes";

  @TempDir
  private Path folder;

  /** Dumps the first step of ClusterMembership. A stored file would be outdated by each new variable. */
  private Path membershipDump() throws IOException {
    Object dump = Tlc.evaluate(TlcRun.of(SPEC, "MCClusterMembership", CONFIG), spec -> {
      StateHandle initial = spec.initialStates().get(0);
      Transition step = initial.steps().get(0);
      List<?> from = List.of(1, json(Value.recOf(initial.values())));
      List<?> to = List.of(2, json(Value.recOf(step.to().values())));
      Map<?, ?> action = Map.of("name", step.label().action(), "context", json(Value.recOf(step.label().params())));
      return Map.of("counterexample", Map.of("state", List.of(from, to), "action", List.of(List.of(from, action, to))));
    });
    return Files.writeString(folder.resolve("dump.json"), new ObjectMapper().writeValueAsString(dump));
  }

  private static Object json(Value value) {
    return switch (value) {
      case Value.Set _ -> value.parts().stream().map(GivenTracesTest::json).toList();
      case Value.Seq _ -> value.parts().stream().map(GivenTracesTest::json).toList();
      case Value.Compound _ ->
          value.asFunction().entrySet().stream()
              .collect(Collectors.toMap(entry -> entry.getKey().toString(), entry -> json(entry.getValue())));
      case Value.Int number -> number.value();
      case Value.Bool bool -> bool.value();
      default -> value.toString();
    };
  }

  @Test
  void a_dump_of_the_default_model_is_replayed_and_reported_without_naming_it() throws IOException {
    String arguments = " --spec " + SPEC + " " + membershipDump();

    CommandRun replay = CommandRun.into(folder, "replay" + arguments);
    assertThat(replay.out()).as(replay.err()).contains("ok   1 trace, 1 step", "(membership)");
    assertThat(CommandRun.into(folder, "report" + arguments).exit()).isZero();
    assertThat(folder.resolve("traces.html")).content().contains("A counterexample from TLC");
  }

  @Test
  @Tag("slow")
  void a_path_of_a_dump_can_be_ignored() throws IOException {
    CommandRun run = CommandRun.into(folder, "replay --ignore viewNum[n1] --spec " + SPEC + " " + membershipDump());

    assertThat(run.out() + run.err()).contains("ok   1 trace, 1 step, 0 refused").doesNotContain("no trace has");
  }

  @Test
  @Tag("slow")
  void a_step_that_the_given_model_disables_is_a_divergence_whose_command_names_that_model() throws IOException {
    Path module = Files.writeString(folder.resolve("Strict.tla"),
        "---- MODULE Strict ----\nEXTENDS MCClusterMembership\nNever(p) == FALSE /\\ UNCHANGED vars\n====\n");
    Files.writeString(folder.resolve("Strict.cfg"), Files.readString(CONFIG) + "CONSTANT NodeLeave <- Never\n");
    String command = "replay --spec " + module + " --library " + SPEC + " " + membershipDump();

    CommandRun run = CommandRun.into(folder, command);

    assertThat(run.out()).as(run.err()).contains("FAIL 1 trace", "NodeLeave(p = n1)", command);
    assertThat(run.exit()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void a_dump_in_a_directory_is_refused_unless_it_is_also_given() throws IOException {
    Path dump = membershipDump();
    Files.copy(Path.of("../traces/SecondNodeJoins.itf.json"), folder.resolve("old.itf.json"));
    Files.writeString(folder.resolve("other.json"), "{}");
    String command = "replay --spec " + SPEC + " " + folder;

    CommandRun skipped = CommandRun.into(folder, command);
    assertThat(skipped.exit()).isEqualTo(2);
    assertThat(skipped.err()).contains(dump + ": this counterexample").doesNotContain("other.json");
    CommandRun both = CommandRun.into(folder, command + " " + folder.resolve("./dump.json"));
    assertThat(both.out()).as(both.err()).contains("ok   2 traces");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay --spec DIR/MCClusterMembership.tla --cfg DIR/Mine.cfg", "replay --spec DIR",
      "report --spec DIR"})
  @Tag("slow")
  void a_configuration_that_the_manifest_does_not_list_is_no_obstacle(String command) throws IOException {
    Path copy = folder.resolve("tla");
    try (Stream<Path> files = Files.walk(SPEC)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(SPEC.relativize(file)));
      }
    }
    Files.copy(CONFIG, copy.resolve("Mine.cfg"));

    CommandRun run = CommandRun.into(folder, command.replace("DIR", copy.toString()) + " " + membershipDump());

    assertThat(run.exit()).as(run.err()).isZero();
  }

  @Test
  void a_dump_of_any_module_is_reported() {
    CommandRun run = CommandRun.into(folder, "report --spec " + SHAPES + ".tla " + SHAPES + ".json");

    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(folder.resolve("traces.html")).content().contains("Steps 1 to 3 repeat forever");
  }

  @Test
  void a_report_of_an_itf_trace_needs_no_model_but_warns_of_an_empty_module() throws IOException {
    Path module = Files.createFile(folder.resolve("Empty.tla"));

    CommandRun run =
        CommandRun.into(folder, "report ../traces/ZombieReturns.itf.json --cfg " + CONFIG + " --spec " + module);

    assertThat(run.err()).contains("warning: Empty.tla", "the file is empty");
    assertThat(run.exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replay SHAPES.json --spec SHAPES.tla | add --ignore kinds --ignore open
      replay ../traces --spec SHAPES.tla   | give the implementation with --exec
      replay SHAPES.json --spec ../../tla  | was read with MCClusterMembership.tla
      replay SHAPES.json --spec src        | give the module that TLC checked
      replay SHAPES.json --action-from x   | omit --action-from
      replay ../traces --exec unused       | system with --system NAME
      replay ../traces --system members    | selects no trace; these are of
      report SHAPES.cfg --spec SHAPES.tla  | Shapes.cfg is not a trace
      """)
  @Tag("slow")
  void options_that_do_not_fit_the_files_are_bad_input(String line, String message) {
    CommandRun run = CommandRun.into(folder, line.replace("SHAPES", SHAPES));

    assertThat(run.err()).contains(message);
    assertThat(run.exit()).isEqualTo(Rollcall.BAD_INPUT);
  }
}
