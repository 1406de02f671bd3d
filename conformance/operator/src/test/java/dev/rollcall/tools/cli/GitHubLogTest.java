package dev.rollcall.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

class GitHubLogTest {
  private static final Map<String, String> ON_GITHUB = Map.of("GITHUB_ACTIONS", "true");

  private final PrintStream outBefore = System.out;
  private final PrintStream errBefore = System.err;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @BeforeEach
  void capture() {
    System.setOut(new PrintStream(out, true, UTF_8));
    System.setErr(new PrintStream(err, true, UTF_8));
  }

  @AfterEach
  void restore() {
    System.setOut(outBefore);
    System.setErr(errBefore);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \t", "a\n", "a\r", "a\r\n  ", "\u00a0", "\u2003\f"})
  void two_colons_at_the_start_of_a_line_are_separated_even_if_they_are_written_one_by_one(String before) {
    GitHubLog.install(ON_GITHUB);
    byte[] text = (before + "::error::x").getBytes(UTF_8);
    System.out.writeBytes(text);
    for (byte each : text) {
      System.err.write(each);
    }
    assertThat(out.toString(UTF_8)).isEqualTo(before + ": :error::x").isEqualTo(err.toString(UTF_8));
  }

  @Test
  void the_older_form_is_escaped_anywhere_in_a_line_and_json_keeps_its_meaning() throws IOException {
    GitHubLog.install(ON_GITHUB);
    System.out.print("\"a ##[error] ###[group]\"");
    assertThat(out.toString(UTF_8)).doesNotContain("##[");
    assertThat(new ObjectMapper().readValue(out.toByteArray(), String.class)).isEqualTo("a ##[error] ###[group]");
  }

  @Test
  void other_text_and_our_own_commands_are_unchanged() {
    GitHubLog.install(ON_GITHUB);
    System.out.print("at [::1], A::b\n: x #[1] ## [\n");
    GitHubLog.commands().print("::error::ours");
    assertThat(out.toString(UTF_8)).isEqualTo("at [::1], A::b\n: x #[1] ## [\n::error::ours");
  }

  @Test
  void nothing_is_changed_outside_github() {
    GitHubLog.install(Map.of());
    System.out.print("::1 ##[");
    assertThat(out.toString(UTF_8)).isEqualTo("::1 ##[");
  }

  @Test
  void a_closed_output_is_still_noticed() {
    PrintStream pipe = System.out;
    GitHubLog.install(ON_GITHUB);
    pipe.close();
    System.out.print("lost");
    assertThat(System.out.checkError()).isTrue();
  }
}
