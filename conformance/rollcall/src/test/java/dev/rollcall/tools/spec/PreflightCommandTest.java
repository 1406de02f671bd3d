package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.tools.cli.CommandRun;
import dev.rollcall.tools.cli.Rollcall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreflightCommandTest {
  private static final String SPEC = "../engine/src/test/resources/door/Door.tla";
  private static final String CFG = "../engine/src/test/resources/door/Small.cfg";

  @TempDir
  private Path temp;

  @Test
  void the_preflight_command_summarizes_the_spec_and_generates_a_java_adapter_unless_the_file_exists()
      throws IOException {
    Path adapter = temp.resolve("DoorSpec.java");
    CommandRun first = CommandRun.of("preflight", SPEC, CFG, "--time", "1m", "--adapter", adapter.toString());
    assertThat(first.exit()).as(first.err()).isEqualTo(Rollcall.VERIFIED);
    assertThat(first.out()).contains("Door: 1 initial, 21 states and 24 steps", "Acquire  c = c1, c2");
    assertThat(Files.readString(adapter)).contains("boolean acquire(@In(\"Clients\") String c);");
    CommandRun second = CommandRun.of("preflight", SPEC, CFG, "--time", "1m", "--adapter", adapter.toString());
    assertThat(second.exit()).isEqualTo(Rollcall.BAD_INPUT);
    assertThat(second.err()).contains("exists already");
  }

  @Test
  void a_missing_file_is_named_in_the_error() {
    assertThat(CommandRun.of("preflight", "No.tla", CFG).err()).startsWith("error: No.tla is not a TLA+ module");
    assertThat(CommandRun.of("preflight", SPEC, "No.cfg").err()).startsWith("error: No.cfg is not a TLC configuration");
  }
}
