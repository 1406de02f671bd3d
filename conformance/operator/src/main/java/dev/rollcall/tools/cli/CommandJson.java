package dev.rollcall.tools.cli;

import java.util.regex.Pattern;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands' configuration of Jackson, which does not need the engine. It selects the defaults of Jackson 2, because
 * they define the output formats: properties in declaration order, and enums by name. Unlike Jackson 2, it refuses
 * text after a value. Thread-safe.
 */
public final class CommandJson {
  private static final int MAX_DEPTH = 1000;
  private static final int MAX_STRING_LENGTH = 20_000_000;
  private static final Pattern SOURCE = Pattern.compile("(?<=\\[)Source: [^;]*; ");
  private static final Pattern TRAILING_TOKEN = Pattern.compile("^Trailing token .*");
  private static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults()
      // Without the source, a location in a message has no line and column. Its text is not quoted.
      .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
      .errorReportConfiguration(ErrorReportConfiguration.builder().maxRawContentLength(0).build())
      .streamReadConstraints(
          StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).maxStringLength(MAX_STRING_LENGTH).build())
      .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build()).build();

  public static final JsonMapper MAPPER = JsonMapper.builder(FACTORY).configureForJackson2()
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private CommandJson() {}

  /** Returns the message of an error, without its own location. */
  public static String problem(JacksonException error) {
    return TRAILING_TOKEN.matcher(SOURCE.matcher(error.getOriginalMessage()).replaceAll(""))
        .replaceFirst("something follows the end of the JSON value");
  }
}
