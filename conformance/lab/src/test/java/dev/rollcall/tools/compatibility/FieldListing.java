package dev.rollcall.tools.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/**
 * Lists the fields of machine-readable output. The source is a JSON schema or a table in the manual; tests keep such
 * tables accurate.
 */
final class FieldListing {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private FieldListing() {}

  /** Adds the field names in the first column of the tables under a heading. */
  static void add(String output, Path page, String heading, Listing listing) throws IOException {
    String text = Files.readString(page);
    int begin = text.indexOf("\n## " + heading + "\n");
    if (begin < 0) {
      throw new IllegalStateException(
          page + " has no heading '## " + heading + "'; name the one with the fields of " + output);
    }
    int end = text.indexOf("\n## ", begin + 1);
    text.substring(begin, end < 0 ? text.length() : end).lines().filter(line -> line.startsWith("| `"))
        .flatMap(line -> CODE.matcher(line.split("\\|")[1]).results()).map(MatchResult::group)
        .forEach(field -> listing.offers(output, field.replace("`", "")));
  }

  /** Adds the fields of a JSON schema, including those of nested objects. */
  static void add(String output, JsonNode schema, Listing listing) {
    add(output, "", schema, schema, listing);
  }

  private static void add(String output, String path, JsonNode type, JsonNode schema, Listing listing) {
    type.path("properties").properties().forEach(property -> {
      String field = path + property.getKey();
      JsonNode value = property.getValue();
      listing.offers(output, field + " is of type " + value.path("type").asString());
      if (StreamSupport.stream(type.path("required").spliterator(), false)
          .anyMatch(name -> name.asString().equals(property.getKey()))) {
        listing.offers(output, field + " is always there");
      }
      JsonNode item = value.path("items");
      add(output, field + "[].", item.has("$ref") ? schema.at(item.get("$ref").asString().substring(1)) : item, schema,
          listing);
    });
  }
}
