package dev.rollcall.conformance.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.trace.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class VerdictTest {
  @TempDir
  private Path temp;

  @Test
  void the_json_verdict_contains_all_results() throws IOException {
    Path file = temp.resolve("not/there/yet/verdict.json");
    Verdicts.failed().write(file);
    JsonNode json = new ObjectMapper().readTree(file.toFile());
    assertThat(json.get("verified").isBoolean()).isTrue();
    assertThat(json.get("verified").booleanValue()).isFalse();
    assertThat(json.get("badInput").booleanValue()).isFalse();
    assertThat(json.get("set").stringValue()).isEqualTo("quick");
    assertThat(json.get("seed").longValue()).isEqualTo(42);
    assertThat(json.get("seconds").doubleValue()).isEqualTo(64.25);
    assertThat(json.at("/models/1/transitions").longValue()).isEqualTo(2_000_000);
    assertThat(json.at("/models/0/properties/1").stringValue()).isEqualTo("Sound");
    assertThat(json.at("/neverTaken/0").stringValue()).isEqualTo("Leave");
    assertThat(json.at("/witnesses/1/passed").booleanValue()).isFalse();
    assertThat(json.at("/walks/0/steps").longValue()).isEqualTo(2400);
    assertThat(json.at("/suites/1/refused").longValue()).isEqualTo(123456);
    assertThat(json.at("/notRun/0/name").stringValue()).isEqualTo("OtherStore");
    assertThat(json.at("/notRun/0/reason").stringValue()).isEqualTo("asked for by --store");
    assertThat(json.at("/specTaken/Join").longValue()).isEqualTo(30);
    assertThat(json.at("/productionTaken/Leave").longValue()).isEqualTo(3);
    assertThat(json.at("/refusals/Join/NO_QUORUM").longValue()).isEqualTo(1500);
    assertThat(json.at("/specMutants/4/by").stringValue()).isEqualTo("Sound");
    assertThat(json.at("/productionMutants/0/killed").booleanValue()).isFalse();
    assertThat(json.at("/proofs/0/properties/0/status").stringValue()).isEqualTo("open");
    assertThat(json.at("/proofs/0/properties/2/reason").stringValue()).isEqualTo("counts (Cluster.tla, line 7)");
    assertThat(json.get("problems")).hasSize(3);
  }

  @Test
  void the_json_verdict_includes_empty_fields() throws IOException {
    Path file = temp.resolve("verdict.json");
    Verdicts.verified().write(file);
    JsonNode json = new ObjectMapper().readTree(file.toFile());
    assertThat(json.get("verified").booleanValue()).isTrue();
    assertThat(json.get("problems")).isEmpty();
    assertThat(json.get("neverTaken")).isEmpty();
    assertThat(json).hasSize(Verdict.class.getRecordComponents().length);
  }

  @Test
  void the_json_verdict_has_its_fields_in_declaration_order() throws IOException {
    Path file = temp.resolve("verdict.json");
    Verdicts.verified().write(file);
    assertThat(new ObjectMapper().readTree(file.toFile()).propertyNames()).startsWith("verified", "set", "seed");
  }

  @Test
  void a_missing_or_unknown_field_violates_the_verdict_schema() {
    assertThat(VerdictSchema.errors(Verdicts.failed())).isEmpty();
    ObjectNode lacking = Json.mapper().valueToTree(Verdicts.failed());
    ((ObjectNode) lacking.at("/models/0")).remove("depth");
    assertThat(VerdictSchema.errors(lacking)).singleElement().asString().contains("/models/0", "depth");
    ObjectNode unknown = Json.mapper().valueToTree(Verdicts.failed());
    unknown.put("mood", "good");
    assertThat(VerdictSchema.errors(unknown)).singleElement().asString().contains("mood");
  }
}
