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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds docs/reference/settings.md to the settings there are. */
class OperatingPageTest {
  private final Page page = Page.read(Path.of("..", "..", "docs", "reference", "settings.md"));

  OperatingPageTest() throws IOException {}

  private static List<String> components(Class<?>... records) {
    return Stream.of(records).flatMap(type -> Arrays.stream(type.getRecordComponents()))
        .map(RecordComponent::getName).toList();
  }

  @Test
  void the_settings_of_the_cluster_are_those_of_the_code() {
    assertThat(page.column("Settings of the cluster", 0))
        .containsExactlyElementsOf(components(MembershipConfig.class));
  }

  @Test
  void the_settings_of_the_store_are_those_of_the_code() {
    assertThat(page.column("Settings of the store", 0))
        .containsExactlyElementsOf(components(FdbOptions.class, FdbNetwork.class, FdbNetwork.Tls.class));
  }
}
