package dev.rollcall.tools.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ManifestConformanceTest {
  private static final Path SPECS = Path.of("..", "..", "tla");

  @Test
  void each_model_without_conformance_says_so_in_the_manifest() throws IOException {
    Manifest manifest = Manifest.read(SPECS);
    for (JsonNode entry : new JsonMapper().readTree(SPECS.resolve(Manifest.FILE).toFile()).path("models")) {
      String name = entry.path("name").asString();
      assertThat(manifest.model(name).orElseThrow().conformance()).as(name)
          .isEqualTo(entry.path("conformance").asBoolean(true));
    }
  }

  @Test
  void no_pin_counts_more_duplicates_than_steps() {
    assertThat(Manifest.read(SPECS).models()).allSatisfy(
        model -> assertThat(model.pin().distinctTransitions().values()).as(model.name()).noneMatch(count -> count < 0));
  }
}
