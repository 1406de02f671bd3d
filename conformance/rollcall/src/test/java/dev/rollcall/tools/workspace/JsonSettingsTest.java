package dev.rollcall.tools.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Json;
import dev.rollcall.tools.cli.CommandJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** The operator's commands must not depend on the engine, so each of the two modules configures Jackson itself. */
class JsonSettingsTest {
  @Test
  void the_engine_and_the_commands_accept_the_same_json() {
    assertThat(limits(CommandJson.MAPPER)).usingRecursiveComparison().isEqualTo(limits(Json.mapper()));
  }

  private static List<Object> limits(JsonMapper mapper) {
    JsonFactory factory = mapper.tokenStreamFactory();
    return List.of(factory.streamReadConstraints(), factory.streamWriteConstraints(), factory.getStreamReadFeatures(),
        factory.getFormatReadFeatures(), mapper.deserializationConfig().getDeserializationFeatures());
  }
}
