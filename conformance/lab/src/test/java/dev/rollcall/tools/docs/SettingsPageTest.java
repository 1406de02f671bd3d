package dev.rollcall.tools.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.fdb.FdbNetwork;
import dev.rollcall.store.fdb.FdbOptions;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks docs/reference/settings.md against the settings of the code. */
class SettingsPageTest {
  private final Page page = Page.read(Path.of("..", "..", "docs", "reference", "settings.md"));

  SettingsPageTest() throws IOException {}

  private static List<String> components(Class<?> type) {
    return Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  @Test
  void the_documented_cluster_settings_match_the_code() {
    assertThat(page.column("Cluster settings", 0))
        .containsExactlyElementsOf(components(MembershipConfig.class));
  }

  @Test
  void the_documented_store_settings_match_the_code() {
    assertThat(page.column("Store settings", 0)).containsExactlyElementsOf(components(FdbOptions.class));
    assertThat(page.column("Client settings", 0)).containsExactlyElementsOf(components(FdbNetwork.class));
    assertThat(page.column("TLS settings", 0)).containsExactlyElementsOf(components(FdbNetwork.Tls.class));
  }
}
