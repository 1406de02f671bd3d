package dev.rollcall.tools.api;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes an API as lines of text. Each line is either a feature or a requirement on users, such as an abstract
 * method to implement.
 */
final class Listing {
  private static final String OFFERS = ": ";
  private static final String REQUIRES = " requires ";

  private final SortedSet<String> lines = new TreeSet<>();

  Listing() {}

  Listing(Collection<String> lines) {
    this.lines.addAll(lines);
  }

  void offers(String subject, String feature) {
    lines.add(subject + OFFERS + feature);
  }

  void requires(String subject, String what) {
    lines.add(subject + REQUIRES + what);
  }

  SortedSet<String> lines() {
    return lines;
  }

  /**
   * Returns the breaking changes in a newer listing: removed features, and new requirements on existing classes or
   * commands.
   */
  List<String> brokenBy(Listing now) {
    Set<String> subjects = lines.stream().map(Listing::subject).collect(Collectors.toSet());
    Stream<String> lost = lines.stream().filter(line -> !isRequirement(line) && !now.isOffered(line))
        .map(line -> "no longer offered: " + line);
    Stream<String> required = now.lines.stream()
        .filter(line -> isRequirement(line) && !lines.contains(line) && subjects.contains(subject(line)))
        .map(line -> "newly required: " + line);
    return Stream.concat(lost, required).toList();
  }

  private boolean isOffered(String line) {
    // Making a protected member public is compatible.
    return lines.contains(line) || lines.contains(line.replace(OFFERS + "protected ", OFFERS));
  }

  private static boolean isRequirement(String line) {
    return !line.contains(OFFERS);
  }

  private static String subject(String line) {
    return line.split(isRequirement(line) ? REQUIRES : OFFERS, 2)[0];
  }
}
