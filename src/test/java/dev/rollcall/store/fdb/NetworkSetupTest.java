package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.apple.foundationdb.FDBException;
import com.apple.foundationdb.NetworkOptions;
import dev.rollcall.store.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which network options are passed to the client and which warnings are logged, without the native client. */
class NetworkSetupTest {
  private static final int THREADS_OPTION = 65;
  private static final Path SOME = Path.of("some");
  private static final FdbNetwork WITH_TLS = FdbNetwork.DEFAULT
      .withTls(new FdbNetwork.Tls(SOME, SOME, Optional.of(SOME), Optional.empty(), Optional.empty()));

  private final List<String> values = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Map<String, String> environment = Map.of();
  private boolean owned = true;
  private int errorForZeroThreads = 2006;

  private void apply(FdbNetwork network, boolean clusterUsesTls) {
    NetworkOptions options = new NetworkOptions((code, parameter) -> {
      if (code == THREADS_OPTION) {
        throw new FDBException("rejected", errorForZeroThreads);
      }
      values.add(Bytes.of(parameter).toUtf8());
    });
    new NetworkSetup(options, owned, environment, warnings::add).apply(network, clusterUsesTls);
  }

  private void theApplicationHasStartedTheNetwork() {
    owned = false;
    errorForZeroThreads = 2007;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "max_backoff=1", "other_future_version_retry_delay=1"})
  void by_default_network_setup_shortens_the_retry_delay_after_a_future_version_error(String variable) {
    environment = Map.of("FDB_NETWORK_OPTION_KNOB", variable);
    apply(FdbNetwork.DEFAULT, false);
    assertThat(values).containsExactly("future_version_retry_delay=0.002");
    assertThat(warnings).isEmpty();
  }

  @Test
  void a_configured_retry_delay_replaces_the_default() {
    apply(FdbNetwork.DEFAULT.withKnob("FUTURE_VERSION_RETRY_DELAY", "0.01"), false);
    assertThat(values).containsExactly("future_version_retry_delay=0.01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"future_version_retry_delay=0.05", "max_backoff=1:future_version_retry_delay=0.05"})
  void a_retry_delay_from_the_environment_is_not_overridden(String variable) {
    environment = Map.of("FDB_NETWORK_OPTION_KNOB", variable);
    apply(FdbNetwork.DEFAULT, false);
    assertThat(values).isEmpty();
  }

  @Test
  void a_client_configured_by_the_application_keeps_its_knobs_and_tls_settings() {
    owned = false;
    apply(FdbNetwork.DEFAULT, true);
    assertThat(values).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void tls_options_are_applied_without_a_warning_if_the_foundationdb_network_has_not_started() {
    owned = false;
    apply(WITH_TLS, true);
    assertThat(values).hasSize(3);
    assertThat(warnings).isEmpty();
  }

  @Test
  void a_warning_is_logged_for_each_setting_that_is_ignored_because_the_client_network_already_runs() {
    theApplicationHasStartedTheNetwork();
    apply(WITH_TLS.withTraceDirectory(SOME), true);
    assertThat(warnings).satisfiesExactly(
        tls -> assertThat(tls).contains("TLS configuration is ignored", "where the application starts the client"),
        traces -> assertThat(traces).contains("trace directory is ignored"));
  }

  @Test
  void external_client_libraries_are_rejected_once_the_foundationdb_network_has_started() {
    theApplicationHasStartedTheNetwork();
    assertThatIllegalArgumentException().isThrownBy(() -> apply(FdbNetwork.DEFAULT.withExternalClients(SOME), false))
        .withMessageContaining("already started");
  }

  @Test
  void an_unexpected_client_error_during_network_setup_propagates() {
    errorForZeroThreads = 2022;
    assertThatExceptionOfType(FDBException.class).isThrownBy(() -> apply(FdbNetwork.DEFAULT, false));
  }

  @Test
  void connecting_to_a_tls_cluster_without_tls_settings_logs_a_warning() {
    apply(FdbNetwork.DEFAULT, true);
    assertThat(warnings).singleElement().asString().contains("ignores one that is set later", "FdbNetwork.withTls");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FDB_TLS_CA_FILE", "FDB_NETWORK_OPTION_TLS_CA_PATH", "FDB_TLS_VERIFY_PEERS"})
  void tls_settings_in_environment_variables_suppress_the_warning_about_missing_tls_settings(String variable) {
    environment = Map.of(variable, "some");
    apply(FdbNetwork.DEFAULT, true);
    assertThat(warnings).isEmpty();
  }

  @Test
  void tls_settings_without_a_certificate_authority_log_a_warning() {
    apply(FdbNetwork.DEFAULT
        .withTls(new FdbNetwork.Tls(SOME, SOME, Optional.empty(), Optional.empty(), Optional.empty())), true);
    assertThat(warnings).singleElement().asString().contains("no certificate authorities");
  }

  @ParameterizedTest
  @CsvSource({"a:b@127.0.0.1:4500:tls, true", "a:tls@127.0.0.1:4500, false", "a:b@127.0.0.1:4500 # was :tls, false"})
  void tls_is_detected_from_the_coordinator_suffix_in_the_cluster_file(
      String line, boolean tls, @TempDir Path directory)
      throws IOException {
    assertThat(ClusterFile.usesTls(Files.writeString(directory.resolve("fdb.cluster"), line))).isEqualTo(tls);
  }
}
