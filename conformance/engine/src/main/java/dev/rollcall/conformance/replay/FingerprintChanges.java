package dev.rollcall.conformance.replay;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the innermost differences between two {@linkplain SystemUnderTest#fingerprint snapshots of a system},
 * descending into records, maps and iterables.
 */
final class FingerprintChanges {
  private final List<String> found = new ArrayList<>();

  private FingerprintChanges() {}

  /** Returns one line per difference, or an empty list if the fingerprints are equal. */
  static List<String> between(Object before, Object after) {
    FingerprintChanges changes = new FingerprintChanges();
    changes.collect("fingerprint", before, after);
    return changes.found;
  }

  private void collect(String path, Object before, Object after) {
    if (Objects.equals(before, after)) {
      return;
    }
    int known = found.size();
    if (before instanceof Record && after != null && before.getClass() == after.getClass()) {
      collectComponents(path, before, after);
    } else if (before instanceof List<?> was && after instanceof List<?> is && was.size() == is.size()) {
      for (int i = 0; i < was.size(); i++) {
        collect(path + "[" + i + "]", was.get(i), is.get(i));
      }
    } else if (before instanceof Map<?, ?> was && after instanceof Map<?, ?> is) {
      Set<Object> keys = elements(was.keySet());
      keys.addAll(is.keySet());
      keys.forEach(key -> collect(path + "[" + key + "]", was.get(key), is.get(key)));
    } else if (before instanceof Iterable<?> was && after instanceof Iterable<?> is) {
      collectMissing(path + " lost ", elements(was), elements(is));
      collectMissing(path + " gained ", elements(is), elements(was));
    }
    if (found.size() == known) {
      found.add(path + ": " + before + " -> " + after);
    }
  }

  /**
   * Compares two Java records by component. If reflective access is denied, finds no differences, and the caller prints
   * both records in full.
   */
  private void collectComponents(String path, Object before, Object after) {
    for (RecordComponent component : before.getClass().getRecordComponents()) {
      Method accessor = component.getAccessor();
      if (accessor.trySetAccessible()) {
        try {
          collect(path + "." + component.getName(), accessor.invoke(before), accessor.invoke(after));
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("cannot read " + path + "." + component.getName(), e);
        }
      }
    }
  }

  private void collectMissing(String lead, Set<Object> here, Set<Object> there) {
    here.stream().filter(element -> !there.contains(element)).forEach(element -> found.add(lead + element));
  }

  private static Set<Object> elements(Iterable<?> all) {
    Set<Object> elements = new LinkedHashSet<>();
    all.forEach(elements::add);
    return elements;
  }
}
