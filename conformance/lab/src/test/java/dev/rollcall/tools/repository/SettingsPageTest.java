package dev.rollcall.tools.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.MembershipConfig;
import dev.rollcall.store.fdb.FdbNetwork;
import dev.rollcall.store.fdb.FdbOptions;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks docs/deploying.md against the settings of the code. */
class SettingsPageTest {
  private final Page page = Page.read(Path.of("..", "..", "docs", "deploying.md"));

  SettingsPageTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(classes = {MembershipConfig.class, FdbOptions.class, FdbNetwork.class, FdbNetwork.Tls.class})
  void the_documented_settings_match_the_code(Class<?> type) {
    assertThat(page.table("Settings")).filteredOn(row -> row.code(2).equals(type.getSimpleName()))
        .flatMap(row -> row.codes(0))
        .containsExactlyElementsOf(Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList());
  }
}
