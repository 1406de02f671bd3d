package dev.rollcall.conformance.trace;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The engine's configuration of Jackson. It selects the defaults of Jackson 2, because they define the file formats:
 * properties in declaration order, enums by name, and unknown properties as errors. Unlike Jackson 2, it refuses
 * text after a value. Thread-safe.
 */
public final class Json {
  private static final int MAX_DEPTH = 1000;
  private static final int MAX_STRING_LENGTH = 20_000_000;
  private static final Pattern SOURCE = Pattern.compile("(?<=\\[)Source: [^;]*; ");
  private static final Pattern TRAILING_TOKEN = Pattern.compile("^Trailing token .*");

  static final JsonFactory FACTORY = JsonFactory.builderWithJackson2Defaults()
      // Without the source, a location in a message has no line and column. Its text is not quoted.
      .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
      .errorReportConfiguration(ErrorReportConfiguration.builder().maxRawContentLength(0).build())
      .streamReadConstraints(
          StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).maxStringLength(MAX_STRING_LENGTH).build())
      .streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build()).build();

  /** Creates the mapper on first use, because that is slow, and writing a trace needs only the factory. */
  private static final class Lazy {
    static final JsonMapper MAPPER = JsonMapper.builder(FACTORY).configureForJackson2()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  }

  private Json() {}

  /**
   * Returns the mapper. It needs jackson-annotations, which a user's Jackson 2 may replace with an older version. So
   * traces, logs and reports of divergences use only the streaming API.
   *
   * @throws IllegalStateException if that version is too old
   */
  public static JsonMapper mapper() {
    try {
      return Lazy.MAPPER;
    } catch (LinkageError e) {
      throw new IllegalStateException("reading models.json needs com.fasterxml.jackson.core:jackson-annotations 2.21 "
          + "or later, but the class path has an older version, or none. Upgrade that dependency; it also works with "
          + "an older Jackson 2", e);
    }
  }

  /** Reads a file that holds one value. An error in its text names the file and the line. */
  public static JsonNode read(Path file) throws IOException {
    try {
      return mapper().readTree(TextFile.read(file));
    } catch (JacksonException e) {
      throw new IOException(file + ": " + line(e) + problem(e), e);
    }
  }

  /** Calls Jackson, and converts its unchecked exceptions, which commands would report as bugs. */
  public static <T> T call(Supplier<T> call) throws IOException {
    try {
      return call.get();
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw new IOException(reworded(e.getMessage()), e);
    }
  }

  /** Like {@link #call}, without a result. */
  public static void run(Runnable call) throws IOException {
    call(() -> {
      call.run();
      return null;
    });
  }

  /** Returns a scalar as text; empty for any other node, for which {@link JsonNode#asString()} may throw. */
  public static String text(JsonNode node) {
    return node.isNull() ? "null" : node.asString("");
  }

  /** Returns the message of an error, without its own location. */
  public static String problem(JacksonException error) {
    return reworded(error.getOriginalMessage());
  }

  /** Removes Jackson's internals from its message. */
  private static String reworded(String message) {
    return TRAILING_TOKEN.matcher(SOURCE.matcher(message).replaceAll(""))
        .replaceFirst("something follows the end of the JSON value");
  }

  /** Returns {@code "line N: "} for the place of an error; empty if it has none, as when a limit is exceeded. */
  public static String line(JacksonException error) {
    TokenStreamLocation at = error.getLocation();
    return at == null || at.getLineNr() < 1 ? "" : "line " + at.getLineNr() + ": ";
  }
}
