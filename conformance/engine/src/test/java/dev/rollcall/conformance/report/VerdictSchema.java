package dev.rollcall.conformance.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;

/** The schema of {@code verdict.json}. */
public final class VerdictSchema {
  private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
      .getSchema(Verdict.class.getResourceAsStream("verdict.schema.json"));

  private VerdictSchema() {}

  /** Returns the schema violations of a verdict. */
  public static List<String> errors(Verdict verdict) {
    return errors(new ObjectMapper().<JsonNode>valueToTree(verdict));
  }

  static List<String> errors(JsonNode verdict) {
    return SCHEMA.validate(verdict).stream().map(Error::toString).toList();
  }
}
