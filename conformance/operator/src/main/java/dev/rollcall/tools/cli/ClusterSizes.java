package dev.rollcall.tools.cli;

import java.util.stream.IntStream;
import picocli.CommandLine.TypeConversionException;

/** An option value that is one cluster size or an inclusive range of sizes, such as 3..40. */
public record ClusterSizes(int first, int last) {

  /** @throws TypeConversionException if the text is not a number or a non-empty range */
  static ClusterSizes parse(String text) {
    String[] ends = text.split("\\.\\.", -1);
    try {
      ClusterSizes sizes = new ClusterSizes(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
      if (ends.length <= 2 && sizes.first <= sizes.last) {
        return sizes;
      }
    } catch (NumberFormatException e) {
      // Fall through to the exception below, which reports the invalid text.
    }
    throw new TypeConversionException("'" + text + "' is neither a number nor a range");
  }

  public IntStream each() {
    return IntStream.rangeClosed(first, last);
  }

  @Override
  public String toString() {
    return first == last ? "" + first : first + ".." + last;
  }
}
