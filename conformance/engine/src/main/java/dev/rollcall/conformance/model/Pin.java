package dev.rollcall.conformance.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counts and state graph digest of a model, either expected ("pinned") or found by TLC. {@link Manifest.Model}
 * describes the components; zero or empty means unknown. Immutable.
 */
public record Pin(long distinct, long transitions, int depth, String digest, String specHash,
    SortedMap<String, Long> actions, SortedMap<String, Long> duplicates) {
  /**
   * Returns the differences between these results and the model's expected results. A stale pin has none, because it
   * causes only a warning; see {@link #confirms}.
   */
  public List<String> differences(Manifest.Model model) {
    if (!model.isPinned()) {
      return List
          .of("it is not pinned, so its counts cannot be compared; record them with check --pin " + model.name());
    }
    return model.specHash().equals(Pins.STALE) ? List.of() : compareWith(model);
  }

  /** Returns whether the model's pinned counts and digest still hold, even if they are stale. */
  public boolean confirms(Manifest.Model model) {
    return compareWith(model).isEmpty();
  }

  private List<String> compareWith(Manifest.Model model) {
    List<String> found = new ArrayList<>();
    // TLC counts a transition once for each disjunct that allows it, so a spec edit can change the transition counts
    // without changing the state graph.
    boolean isSameGraph = !digest.isEmpty() && digest.equals(model.digest()) && distinct == model.distinct();
    if (isSameGraph && !specHash.equals(model.specHash())) {
      return found;
    }
    compare(found, "distinct states", distinct, model.distinct());
    compare(found, "transitions", transitions, model.transitions());
    compare(found, "depth", depth, depth == 0 ? 0 : model.depth());
    String byAction = Stream.of(actions, model.actions()).flatMap(counts -> counts.keySet().stream()).distinct()
        .sorted().filter(action -> count(actions, action) != count(model.actions(), action))
        .map(action -> String.format(Locale.ROOT, "%s %,d, not %,d", action, count(actions, action),
            count(model.actions(), action)))
        .collect(Collectors.joining("; "));
    if (!byAction.isEmpty() && !actions.isEmpty() && !model.actions().isEmpty()) {
      found.add("transitions by action: " + byAction);
    }
    if (found.isEmpty() && !digest.isEmpty() && !model.digest().isEmpty()) {
      compare(found, "digest of the state graph", digest, model.digest());
    }
    return found;
  }

  /** Returns whether these results describe the model's pinned state graph. Without a digest, the counts decide. */
  public boolean hasGraphOf(Manifest.Model model) {
    return model.digest().isEmpty() ? distinct == model.distinct() && transitions == model.transitions()
        : digest.equals(model.digest());
  }

  private static void compare(List<String> found, String what, Object now, Object pinned) {
    if (!now.equals(pinned)) {
      found.add(what + ": found " + now + ", the manifest says " + pinned
          + ". If the change is intended, pin what was found with verify --accept or check --pin");
    }
  }

  private static long count(Map<String, Long> counts, String action) {
    return counts.getOrDefault(action, 0L);
  }

  /** Returns the number of distinct transitions of each action. */
  public SortedMap<String, Long> distinctTransitions() {
    SortedMap<String, Long> counts = new TreeMap<>(actions);
    counts.replaceAll((action, count) -> count - count(duplicates, action));
    return counts;
  }
}
