package dev.rollcall.store.fdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import dev.rollcall.store.Bytes;
import dev.rollcall.text.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the defaults and validation of {@link FdbOptions} and {@link FdbNetwork}. */
class FdbSettingsTest {
  private static final Path SOME = Path.of("some");

  @Test
  void the_default_options_use_the_rollcall_directory_of_the_default_cluster() {
    assertThat(FdbOptions.DEFAULT.clusterFile()).isEmpty();
    assertThat(FdbOptions.DEFAULT.location()).isEqualTo(new FdbOptions.Directory(List.of("rollcall")));
    assertThat(FdbOptions.DEFAULT.timeout()).isEqualTo(Duration.ofSeconds(5));
    assertThat(FdbNetwork.DEFAULT.apiVersion()).isEqualTo(730);
  }

  @Test
  void each_option_can_be_changed_independently() {
    FdbNetwork network = FdbNetwork.DEFAULT.withApiVersion(710);
    FdbOptions options = FdbOptions.DEFAULT.withClusterFile(SOME).withDirectory("a", "b")
        .withTimeout(Duration.ofMillis(1)).withNetwork(network);
    assertThat(options).isEqualTo(new FdbOptions(
        Optional.of(SOME), new FdbOptions.Directory(List.of("a", "b")), Duration.ofMillis(1), network));
    assertThat(options.withExistingDirectory("a").location())
        .isEqualTo(new FdbOptions.Directory(List.of("a"), false))
        .isNotEqualTo(options.withDirectory("a").location());
    assertThat(options.withPrefix(Bytes.EMPTY).location()).isEqualTo(new FdbOptions.Prefix(Bytes.EMPTY));
  }

  @Test
  void each_network_setting_can_be_changed_independently() {
    FdbNetwork.Tls tls = tls();
    FdbNetwork network = FdbNetwork.DEFAULT.withApiVersion(610).withTls(tls).withTraceDirectory(SOME)
        .withExternalClients(Path.of("clients")).withKnob("b", "2").withKnob("a", "1");
    TreeMap<String, String> knobs = new TreeMap<>();
    knobs.put("a", "1");
    knobs.put("b", "2");
    assertThat(network).isEqualTo(new FdbNetwork(
        610, Optional.of(tls), Optional.of(SOME), Optional.of(Path.of("clients")), knobs));
    assertThat(FdbNetwork.DEFAULT.knobs()).isEmpty();
  }

  private static FdbNetwork.Tls tls() {
    Optional<Path> ca = Optional.of(Path.of("ca.pem"));
    return new FdbNetwork.Tls(Path.of("cert.pem"), Path.of("key.pem"), ca, Optional.empty(), Optional.of("secret"));
  }

  @Test
  void the_tls_password_is_not_printed() {
    assertThat(FdbNetwork.DEFAULT.withTls(tls()).toString()).contains("cert.pem", "key.pem", "ca.pem")
        .doesNotContain("secret");
  }

  /** FoundationDB's client has no built-in certificate authorities and does not use the system's trust store. */
  @Test
  void no_peer_is_trusted_without_a_certificate_authority() {
    FdbNetwork.Tls without = new FdbNetwork.Tls(SOME, SOME, Optional.empty(), Optional.empty(), Optional.empty());
    FdbNetwork.Tls unchecked =
        new FdbNetwork.Tls(SOME, SOME, Optional.empty(), Optional.of("Check.Valid=0"), Optional.empty());
    assertThat(without.refusesAllPeers(Map.of())).isTrue();
    assertThat(without.refusesAllPeers(Map.of("FDB_TLS_CA_FILE", "ca.pem"))).isFalse();
    assertThat(unchecked.refusesAllPeers(Map.of())).isFalse();
    assertThat(tls().refusesAllPeers(Map.of())).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT0.0009S", "PT-1S", "PT600H"})
  void a_timeout_outside_the_range_of_foundationdb_is_rejected(Duration timeout) {
    assertThatIllegalArgumentException().isThrownBy(() -> FdbOptions.DEFAULT.withTimeout(timeout))
        .withMessage("timeout is " + Durations.text(timeout) + ", but must be at least 1 ms and below 24 days");
  }

  @Test
  void an_empty_directory_path_is_rejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> FdbOptions.DEFAULT.withDirectory())
        .withMessageContaining("path is empty");
  }

  @Test
  void a_prefix_in_the_system_key_space_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> FdbOptions.DEFAULT.withPrefix(Bytes.of(new byte[] {(byte) 0xff, 1})))
        .withMessageContaining("0xFF");
  }

  @Test
  void an_api_version_below_610_is_rejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> FdbNetwork.DEFAULT.withApiVersion(600))
        .withMessage("API version 600 is too old; the oldest is 610");
  }

  @Test
  void a_null_option_is_rejected_with_its_name() {
    assertThatNullPointerException().isThrownBy(() -> FdbOptions.DEFAULT.withNetwork(null)).withMessage("network");
    assertThatNullPointerException()
        .isThrownBy(() -> new FdbOptions(null, FdbOptions.DEFAULT.location(), Duration.ZERO, FdbNetwork.DEFAULT))
        .withMessage("clusterFile");
  }
}
