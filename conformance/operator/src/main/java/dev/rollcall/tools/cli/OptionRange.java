package dev.rollcall.tools.cli;

import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * The values that an option's {@link Range} allows. Immutable.
 *
 * @param type the type of the option's value
 * @param min the inclusive minimum, in command-line syntax
 * @param max the inclusive maximum, in command-line syntax
 */
public record OptionRange(Class<?> type, String min, String max) {
  private static final String SEPARATOR = "\\.\\.";
  private static final Pattern SIZE = Pattern.compile("(\\d+)([kmgKMG])");
  private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(ms|s|m|h)");
  private static final Map<String, Duration> UNITS =
      Map.of("ms", Duration.ofMillis(1), "s", Duration.ofSeconds(1), "m", Duration.ofMinutes(1), "h",
          Duration.ofHours(1));

  /** Describes the expected value of each option type in error messages. Other types are integers. */
  private static final Map<Class<?>, String> KINDS = Map.of(
      Duration.class, "a time with its unit, such as 500ms, 2s or 1m,",
      double.class, "a number", Double.class, "a number",
      String.class, "a size such as 512m or 1g",
      ClusterSizes.class, "a whole number, or a range as in 3..40,");

  public static Optional<OptionRange> of(OptionSpec option) {
    return Optional.ofNullable(((AnnotatedElement) option.userObject()).getAnnotation(Range.class)).map(range -> {
      String[] bounds = range.value().split(SEPARATOR);
      return new OptionRange(option.auxiliaryTypes()[0], bounds[0], bounds[1]);
    });
  }

  /** Parses a duration with a unit, such as 500ms, 2s, 1.5m or 1h. */
  public static Duration duration(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw new TypeConversionException("'" + text + "' is not a time with its unit, such as 500ms, 2s or 1m");
    }
    BigDecimal nanos = new BigDecimal(time.group(1)).multiply(BigDecimal.valueOf(UNITS.get(time.group(2)).toNanos()));
    return Duration.ofNanos(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
  }

  /**
   * Checks all values on the command line.
   *
   * @throws ParameterException for the first value that is out of its option's range
   */
  static void check(ParseResult parsed) {
    for (CommandLine command : parsed.asCommandLineList()) {
      for (OptionSpec option : command.getParseResult().matchedOptions()) {
        of(option).ifPresent(range -> range.check(command, option));
      }
    }
  }

  private void check(CommandLine command, OptionSpec option) {
    for (String value : option.stringValues()) {
      if (!contains(value)) {
        throw new ParameterException(command, errorMessage(option, value), option, value);
      }
    }
  }

  private boolean contains(String value) {
    try {
      return Stream.of(value.split(SEPARATOR, -1)).map(this::number).allMatch(
          number -> number.compareTo(number(min)) >= 0 && number.compareTo(number(max)) <= 0);
    } catch (NumberFormatException | TypeConversionException e) {
      return false;
    }
  }

  /** Parses a number, a duration, or a memory size in the syntax of {@code -Xmx}. */
  private BigDecimal number(String text) {
    if (type == Duration.class) {
      return BigDecimal.valueOf(duration(text).toNanos());
    }
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      return new BigDecimal(text);
    }
    int power = 1 + "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT));
    return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1024).pow(power));
  }

  /** Returns an error message if a range-limited option has an invalid value; empty for other usage errors. */
  static Optional<String> errorMessage(ParameterException error) {
    return error.getArgSpec() instanceof OptionSpec option && error.getValue() != null
        ? of(option).map(range -> range.errorMessage(option, error.getValue())) : Optional.empty();
  }

  private String errorMessage(OptionSpec option, String value) {
    return option.longestName() + " " + value + ": give " + KINDS.getOrDefault(type, "a whole number") + " from "
        + this;
  }

  /** Returns the line that shows this range in the help. It omits the limits of {@code long}. */
  Optional<String> helpLine() {
    if (!max.equals(Long.toString(Long.MAX_VALUE))) {
      return Optional.of("Range: " + this + ".");
    }
    return min.equals(Long.toString(Long.MIN_VALUE)) ? Optional.empty() : Optional.of("Range: " + min + " or more.");
  }

  @Override
  public String toString() {
    return min + " to " + max;
  }
}
