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

/** Which network options reach the client, and which warnings the user gets. Needs no native client. */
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
  void when_nobody_sets_the_retry_delay_then_it_is_lowered(String variable) {
    environment = Map.of("FDB_NETWORK_OPTION_KNOB", variable);
    apply(FdbNetwork.DEFAULT, false);
    assertThat(values).containsExactly("future_version_retry_delay=0.002");
    assertThat(warnings).isEmpty();
  }

  @Test
  void when_the_settings_have_the_retry_delay_then_only_that_is_set() {
    apply(FdbNetwork.DEFAULT.withKnob("FUTURE_VERSION_RETRY_DELAY", "0.01"), false);
    assertThat(values).containsExactly("future_version_retry_delay=0.01");
  }

  @ParameterizedTest
  @ValueSource(strings = {"future_version_retry_delay=0.05", "max_backoff=1:future_version_retry_delay=0.05"})
  void when_the_environment_sets_the_retry_delay_then_it_stays(String variable) {
    environment = Map.of("FDB_NETWORK_OPTION_KNOB", variable);
    apply(FdbNetwork.DEFAULT, false);
    assertThat(values).isEmpty();
  }

  @Test
  void when_the_application_has_configured_the_client_then_its_knobs_and_tls_are_left_to_it() {
    owned = false;
    apply(FdbNetwork.DEFAULT, true);
    assertThat(values).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void when_the_network_has_not_started_then_tls_is_set_without_a_warning() {
    owned = false;
    apply(WITH_TLS, true);
    assertThat(values).hasSize(3);
    assertThat(warnings).isEmpty();
  }

  @Test
  void when_the_network_runs_then_each_setting_that_is_too_late_has_a_warning() {
    theApplicationHasStartedTheNetwork();
    apply(WITH_TLS.withTraceDirectory(SOME), true);
    assertThat(warnings).satisfiesExactly(
        tls -> assertThat(tls).contains("TLS configuration is ignored", "open the store first"),
        traces -> assertThat(traces).contains("trace directory is ignored"));
  }

  @Test
  void when_the_network_runs_then_external_clients_are_refused() {
    theApplicationHasStartedTheNetwork();
    assertThatIllegalArgumentException().isThrownBy(() -> apply(FdbNetwork.DEFAULT.withExternalClients(SOME), false))
        .withMessageContaining("already started");
  }

  @Test
  void when_the_client_fails_otherwise_then_that_is_not_taken_for_an_answer() {
    errorForZeroThreads = 2022;
    assertThatExceptionOfType(FDBException.class).isThrownBy(() -> apply(FdbNetwork.DEFAULT, false));
  }

  @Test
  void when_a_store_starts_the_network_for_a_tls_cluster_without_tls_then_it_warns_that_later_is_too_late() {
    apply(FdbNetwork.DEFAULT, true);
    assertThat(warnings).singleElement().asString().contains("ignores one that is set later", "FdbNetwork.withTls");
  }

  @ParameterizedTest
  @ValueSource(strings = {"FDB_TLS_CA_FILE", "FDB_NETWORK_OPTION_TLS_CA_PATH", "FDB_TLS_VERIFY_PEERS"})
  void when_the_environment_configures_tls_then_there_is_no_warning(String variable) {
    environment = Map.of(variable, "some");
    apply(FdbNetwork.DEFAULT, true);
    assertThat(warnings).isEmpty();
  }

  @Test
  void when_tls_names_no_authorities_then_there_is_a_warning() {
    apply(FdbNetwork.DEFAULT
        .withTls(new FdbNetwork.Tls(SOME, SOME, Optional.empty(), Optional.empty(), Optional.empty())), true);
    assertThat(warnings).singleElement().asString().contains("no certificate authorities");
  }

  @ParameterizedTest
  @CsvSource({"a:b@127.0.0.1:4500:tls, true", "a:tls@127.0.0.1:4500, false", "a:b@127.0.0.1:4500 # was :tls, false"})
  void when_a_coordinator_ends_with_tls_then_the_cluster_uses_it(String line, boolean tls, @TempDir Path directory)
      throws IOException {
    assertThat(ClusterFile.usesTls(Files.writeString(directory.resolve("fdb.cluster"), line))).isEqualTo(tls);
  }
}
