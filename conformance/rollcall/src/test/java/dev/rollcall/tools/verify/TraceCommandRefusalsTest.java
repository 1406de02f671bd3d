package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that read traces and logs ignore nothing that they are given, and overwrite no file of the user. */
class TraceCommandRefusalsTest {
  private static final Path TRACE = Path.of("../traces/SecondNodeJoins.itf.json");

  @TempDir
  Path temp;

  private String refusal(String line) {
    String arguments = line.replace("TRACE", TRACE.toString()).replace("TEMP", temp.toString());
    CommandRun run =
        line.startsWith("validate") ? CommandRun.of(arguments.split(" ")) : CommandRun.into(temp, arguments);
    assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(2);
    return run.err();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replay TRACE --exec-timeout 1s                             | --exec-timeout has no effect without --exec
      replay TRACE --strict-choices                              | --strict-choices has no effect
      replay TRACE --traces TEMP                                 | --traces has no effect
      replay TRACE TEMP                                          | there are no traces
      report TRACE --exec-timeout 1s                             | --exec-timeout has no effect without --exec
      report TRACE --strict-choices                              | --strict-choices has no effect
      report TRACE --traces TEMP                                 | --traces has no effect
      report TRACE --without SendHeartbeat.alive                 | --without has no effect
      report TRACE --votes 2                                     | --votes has no effect
      export --covering Missing --traces TEMP                    | --traces has no effect
      export --format plantuml TRACE --spec ../../tla            | --spec has no effect
      export --format plantuml TEMP                              | there are no traces
      validate a.jsonl --cluster-file missing                    | --cluster-file has no effect
      validate a.jsonl --directory apps                          | --directory has no effect
      validate a.jsonl --prefix 01                               | --prefix has no effect
      validate a.jsonl --time 1m                                 | --time has no effect
      validate a.jsonl --cluster orders --limit depth=5          | --limit has no effect
      validate a.jsonl --spec ../examples/Lock.tla --votes 2     | --votes has no effect
      """)
  void an_argument_without_effect_is_refused(String line, String message) {
    assertThat(refusal(line)).contains(message);
  }

  @Test
  void a_store_on_which_the_traces_cannot_run_is_refused() {
    assertThat(refusal("replay ../traces --spec ../../tla --store memory")).contains("run only on the embedded store");
  }

  @Test
  void two_traces_are_not_exported_to_one_diagram() throws IOException {
    Files.copy(TRACE, temp.resolve("SecondNodeJoins.itf.json"));

    assertThat(refusal("export --format plantuml TRACE TEMP")).contains("would both be written to");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      verdict.json | verify --spec ../examples/Lock.tla
      junit.xml    | verify --spec ../examples/Lock.tla
      report.html  | verify --spec ../examples/Lock.tla
      traces.html  | report TRACE --spec ../../tla
      """)
  void a_users_file_with_the_name_of_a_result_is_kept(String name, String line) throws IOException {
    Path file = Files.writeString(temp.resolve(name), "mine");

    assertThat(refusal(line)).contains(file + " is not a result of Rollcall");
    assertThat(file).hasContent("mine");
  }
}
