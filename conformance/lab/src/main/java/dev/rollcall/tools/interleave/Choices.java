package dev.rollcall.tools.interleave;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The option chosen at each choice point of a run. Missing and out-of-range entries mean the default, option 0. The
 * text {@code 0:3,7:2} selects option 3 at the first point, option 2 at the eighth, and 0 elsewhere. Immutable.
 */
public record Choices(List<Integer> options) {
  private static final Pattern TEXT = Pattern.compile("\\d{1,5}:\\d{1,4}");

  public Choices {
    int end = options.size();
    while (end > 0 && options.get(end - 1) == 0) {
      end--;
    }
    options = List.copyOf(options.subList(0, end));
  }

  /** Parses the format of {@link #toString}. Throws {@link IllegalArgumentException} if the text is malformed. */
  public static Choices parse(String text) {
    List<Integer> options = new ArrayList<>();
    for (String choice : text.split(",", -1)) {
      int colon = choice.indexOf(':');
      int position = TEXT.matcher(choice).matches() ? Integer.parseInt(choice.substring(0, colon)) : -1;
      if (position < options.size()) {
        throw new IllegalArgumentException(text + " is not a list of choices; use ascending positions, as in 0:3,7:2");
      }
      options.addAll(Collections.nCopies(position - options.size(), 0));
      options.add(Integer.parseInt(choice.substring(colon + 1)));
    }
    return new Choices(options);
  }

  Chooser replay() {
    Iterator<Integer> next = options.iterator();
    return point -> {
      int option = next.hasNext() ? next.next() : 0;
      return option < point.options() ? option : 0;
    };
  }

  @Override
  public String toString() {
    return options.isEmpty() ? "0:0" : IntStream.range(0, options.size()).filter(i -> options.get(i) != 0)
        .mapToObj(i -> i + ":" + options.get(i)).collect(Collectors.joining(","));
  }
}
