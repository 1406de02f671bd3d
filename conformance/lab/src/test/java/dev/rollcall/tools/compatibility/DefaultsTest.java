package dev.rollcall.tools.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.conformance.exec.ChildProcess;
import dev.rollcall.conformance.trace.ItfLimits;
import dev.rollcall.runtime.probe.ProbeSettings;
import dev.rollcall.store.fdb.FdbNetwork;
import dev.rollcall.store.fdb.FdbOptions;
import dev.rollcall.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Pins the default settings, which japicmp does not compare. To change one, also add it to the changelog. */
class DefaultsTest {
  @Test
  void a_cluster_has_its_default_configuration() {
    assertThat(MembershipConfig.DEFAULT).isEqualTo(
        new MembershipConfig(Duration.ofSeconds(10), Duration.ofSeconds(15), 0.01, Duration.ofSeconds(10), 1, 4));
    assertThat(TestCluster.DEFAULT_CONFIG).isEqualTo(
        new MembershipConfig(Duration.ofMillis(600), Duration.ofMillis(1500), 0.01, Duration.ofSeconds(1), 1, 4));
  }

  @Test
  void a_member_has_its_default_settings() {
    assertThat(MemberSettings.of(MembershipConfig.DEFAULT)).isEqualTo(
        new MemberSettings(Duration.ofMillis(2500), Duration.ofMillis(2500), Duration.ofSeconds(10),
            Duration.ofMillis(100), Duration.ofMinutes(1), true, Duration.ofHours(24), Duration.ofMinutes(5)));
  }

  @Test
  void probes_have_their_default_settings() {
    assertThat(ProbeSettings.at("host", 1)).isEqualTo(new ProbeSettings("host", 1, Optional.empty(), Optional.empty(),
        false, true, Duration.ofSeconds(2), Duration.ofMillis(1500), 256, 128));
  }

  @Test
  void foundationdb_has_its_default_options() {
    assertThat(FdbOptions.DEFAULT).isEqualTo(
        new FdbOptions(Optional.empty(), new FdbOptions.Directory(List.of("rollcall"), true), Duration.ofSeconds(5),
            new FdbNetwork(730, Optional.empty(), Optional.empty(), Optional.empty(), new TreeMap<>())));
  }

  @Test
  void the_engine_has_its_default_limits() {
    assertThat(ChildProcess.Options.DEFAULT_TIMEOUT).hasSeconds(30);
    assertThat(ChildProcess.Options.DEFAULT_MAX_LINE_BYTES).isEqualTo(1_048_576);
    assertThat(ItfLimits.DEFAULT).extracting(ItfLimits::depth, ItfLimits::integerDigits, ItfLimits::textLength,
        ItfLimits::tokensPerState, ItfLimits::charsPerState).hasToString("[300, 1000, 100000, 1000000, 16000000]");
  }
}
