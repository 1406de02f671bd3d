package dev.rollcall.tools.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ModelCountTest {
  @Test
  void the_manual_states_the_current_number_of_quick_models() {
    long quick = Manifest.read(Path.of("../../tla")).models().stream().filter(m -> m.set() == ModelSet.QUICK).count();
    assertThat(Path.of("../../docs/guides/running-checks.md")).content().contains("It checks " + quick + " models.");
  }
}
