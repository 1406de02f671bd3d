package dev.rollcall.tools.compatibility;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes commands and their output as lines of text. Each line is either a feature or a requirement on users, such
 * as a required option.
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

  /** Returns the breaking changes in a newer listing: removed features, and new requirements of existing commands. */
  List<String> brokenBy(Listing now) {
    Set<String> subjects = lines.stream().map(Listing::subject).collect(Collectors.toSet());
    Stream<String> lost = lines.stream().filter(line -> !isRequirement(line) && !now.lines.contains(line))
        .map(line -> "no longer offered: " + line);
    Stream<String> required = now.lines.stream()
        .filter(line -> isRequirement(line) && !lines.contains(line) && subjects.contains(subject(line)))
        .map(line -> "newly required: " + line);
    return Stream.concat(lost, required).toList();
  }

  private static boolean isRequirement(String line) {
    return !line.contains(OFFERS);
  }

  private static String subject(String line) {
    return line.split(isRequirement(line) ? REQUIRES : OFFERS, 2)[0];
  }
}
