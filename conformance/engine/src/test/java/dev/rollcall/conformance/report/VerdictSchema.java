package dev.rollcall.conformance.report;

import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.rollcall.conformance.trace.Json;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The schema of {@code verdict.json}. */
public final class VerdictSchema {
  private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
      .getSchema(Verdict.class.getResourceAsStream("verdict.schema.json"));

  private VerdictSchema() {}

  /** Returns the schema violations of a verdict. */
  public static List<String> errors(Verdict verdict) {
    return errors(Json.mapper().<JsonNode>valueToTree(verdict));
  }

  static List<String> errors(JsonNode verdict) {
    return SCHEMA.validate(verdict).stream().map(Error::toString).toList();
  }
}
