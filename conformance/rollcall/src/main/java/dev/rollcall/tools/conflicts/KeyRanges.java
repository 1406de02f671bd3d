package dev.rollcall.tools.conflicts;

import dev.rollcall.store.KeyRange;
import java.util.ArrayList;
import java.util.List;

/** Set operations on key ranges. */
final class KeyRanges {
  private KeyRanges() {}

  static boolean overlap(KeyRange one, KeyRange other) {
    return one.begin().compareTo(other.end()) < 0 && other.begin().compareTo(one.end()) < 0;
  }

  static boolean overlap(List<KeyRange> some, KeyRange other) {
    for (KeyRange one : some) {
      if (overlap(one, other)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the parts of the range that lie in none of the holes. */
  static List<KeyRange> without(KeyRange range, List<KeyRange> holes) {
    List<KeyRange> parts = range.isEmpty() ? List.of() : List.of(range);
    for (KeyRange hole : holes) {
      if (overlap(range, hole)) {
        List<KeyRange> remaining = new ArrayList<>();
        parts.forEach(part -> addWithout(part, hole, remaining));
        parts = remaining;
      }
    }
    return parts;
  }

  private static void addWithout(KeyRange range, KeyRange hole, List<KeyRange> parts) {
    if (!overlap(range, hole)) {
      parts.add(range);
      return;
    }
    if (range.begin().compareTo(hole.begin()) < 0) {
      parts.add(new KeyRange(range.begin(), hole.begin()));
    }
    if (hole.end().compareTo(range.end()) < 0) {
      parts.add(new KeyRange(hole.end(), range.end()));
    }
  }
}
