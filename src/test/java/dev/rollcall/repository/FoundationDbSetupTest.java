package dev.rollcall.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the manual, the samples and the workflows set up the same FoundationDB. */
class FoundationDbSetupTest {
  private static final String GETTING_STARTED = "docs/getting-started.md";
  private static final String COMPOSE = "docs/compose/compose.yaml";
  private static final String WORKFLOW = ".github/workflows/ci.yml";

  /** Pages of measurements are not listed: they name the version that was measured. */
  @ParameterizedTest
  @ValueSource(strings = {GETTING_STARTED, COMPOSE, WORKFLOW, ".github/workflows/nightly.yml",
      "src/it/service/pom.xml", "src/main/java/dev/rollcall/store/fdb/ClientMissingException.java"})
  void every_installation_uses_the_version_of_the_build(String file) throws IOException {
    String version = matches("pom.xml", "(?<=<fdb-java.version>)[^<]+").get(0);
    assertThat(matches(file, "(?<![\\d.])7\\.\\d+\\.\\d+")).as("FoundationDB's versions in %s", file)
        .containsOnly(version);
  }

  @ParameterizedTest
  @ValueSource(strings = {GETTING_STARTED, WORKFLOW})
  void users_of_the_trial_cluster_name_its_coordinators_and_wait_for_its_database(String file) throws IOException {
    String connectionString = "rollcall:rollcall@[\\d.:,]+";
    assertThat(matches(file, connectionString)).isNotEmpty().isEqualTo(matches(COMPOSE, connectionString));
    assertThat(matches(file, "docker compose .*")).contains("docker compose -f " + COMPOSE + " run --rm configure");
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/deploying.md", "src/it/service/orders.service",
      "src/it/service/kubernetes.yaml"})
  void a_service_copies_the_cluster_file_only_if_it_has_no_copy(String file) throws IOException {
    assertThat(matches(file, ".*(?<!-)\\bcp\\b.*")).singleElement().asString()
        .containsPattern("test -s (\\S+) \\|\\| cp \\S+ \\1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "orders.service", "kubernetes.yaml"})
  void the_sample_service_exits_on_a_full_heap(String file) throws IOException {
    assertThat(matches("src/it/service/" + file, ".* example\\.Service.*")).singleElement().asString()
        .contains("-XX:+ExitOnOutOfMemoryError");
  }

  /** Java prints warnings when fdb-java loads its library, and when it uses {@code sun.misc.Unsafe}. */
  @ParameterizedTest
  @ValueSource(strings = {"scripts/rollcall", "scripts/compare", "conformance/lab/src/archive/bin/rollcall",
      "conformance/lab/src/archive/bin/rollcall.bat", "src/it/service/README.md", "src/it/service/orders.service",
      "src/it/service/kubernetes.yaml", "src/it/service/pom.xml", "src/it/three-members/pom.xml"})
  void launchers_and_samples_allow_native_access_and_unsafe(String file) {
    assertThat(Path.of("..", file)).content()
        .contains("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
  }

  private static List<String> matches(String file, String regex) throws IOException {
    return Pattern.compile(regex).matcher(Files.readString(Path.of("..", file))).results().map(MatchResult::group)
        .toList();
  }
}
