package dev.rollcall.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The reports are those of libfdb_c 7.3.79, on a live server in the state that each file names. The incompatible server
 * was a mock that sent the protocol version of 7.1.
 */
class FdbDiagnosisTest {
  private static final String FDBCLI = "For the state of the database, run: fdbcli --exec status";

  private static List<String> findings(String state) throws IOException {
    return findings(state, false);
  }

  private static List<String> findings(String state, boolean hasAnswered) throws IOException {
    try (InputStream report = FdbDiagnosisTest.class.getResourceAsStream("/client-status/" + state + ".json")) {
      String json = new String(report.readAllBytes(), StandardCharsets.UTF_8);
      return FdbDiagnosis.findings(Optional.of(json), Optional.empty(), hasAnswered);
    }
  }

  @ParameterizedTest
  @CsvSource({
      "stopped, no answer from any coordinator: 127.0.0.1:4700.",
      "stopped-multi-version, no answer from any coordinator: 127.0.0.1:4700.",
      "paused, no answer from any coordinator: 127.0.0.1:4700.",
      "hostname, reaches no database through the coordinators at localhost:4700.",
      "incompatible, 127.0.0.1:4700 has the protocol version fdb00b071010000",
      "incompatible-multi-version, 127.0.0.1:4700 has the protocol version fdb00b071010000",
      "wrong-id, the coordinators name no running database",
      "unconfigured, its database is not configured",
      "saturated, has found a configured database",
      "full, has found a configured database"})
  void the_first_line_says_what_the_report_shows(String state, String finding) throws IOException {
    assertThat(findings(state)).hasSize(3).endsWith(FDBCLI).first().asString().contains(finding);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unconfigured", "saturated", "full", "incompatible"})
  void a_cluster_file_that_leads_to_the_cluster_is_not_blamed(String state) throws IOException {
    assertThat(findings(state)).noneMatch(line -> line.contains("cluster file"));
  }

  @Test
  void failed_servers_are_listed_if_another_answers() throws IOException {
    assertThat(findings("minority")).anyMatch(line -> line.contains("cannot reach 127.0.0.1:4701, 127.0.0.1:4702."));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[]", "null", "{\"InitializationError\":2104}", "{\"DatabaseStatus\":null}"})
  void a_report_that_is_not_understood_gives_no_cause(String json) {
    assertThat(FdbDiagnosis.findings(Optional.of(json), Optional.empty(), false)).containsExactly(FDBCLI);
  }

  @Test
  void a_client_without_a_report_points_to_fdbcli_with_the_quoted_cluster_file() {
    assertThat(FdbDiagnosis.findings(Optional.empty(), Optional.of(Path.of("my trial.cluster")), false)).singleElement()
        .asString().endsWith("fdbcli -C " + Shell.quote("my trial.cluster") + " --exec status");
  }

  @Test
  void creating_a_database_is_not_advised_once_the_store_has_answered() throws IOException {
    assertThat(findings("unconfigured", false)).anyMatch(line -> line.contains("configure new"));
    assertThat(findings("unconfigured", true)).isEqualTo(findings("saturated"));
  }
}
