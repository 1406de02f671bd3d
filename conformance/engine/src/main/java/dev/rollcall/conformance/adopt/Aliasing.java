package dev.rollcall.conformance.adopt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records which references in an object graph point to the same mutable object, and which collections are unmodifiable.
 * A copy must preserve both, or a step could succeed on the copy and fail on the original.
 *
 * <p>Two executions may reach the same state with different aliasing. For example, two inboxes share one message object
 * after a single send, but hold two equal objects after a resend. The difference matters only if a step mutates the
 * message, and that step then diverges from the spec.
 *
 * <p>Not thread-safe.
 */
final class Aliasing {
  private final IdentityHashMap<Object, List<Place>> places = new IdentityHashMap<>();
  /** The paths to each mutable object, in traversal order. */
  private final List<List<Place>> inOrder = new ArrayList<>();
  private final Set<Place> unmodifiable = new HashSet<>();

  /** A path from the root to an object. The array is never modified. */
  private record Place(Object[] steps) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Place that && Arrays.equals(steps, that.steps);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(steps);
    }

    @Override
    public String toString() {
      return ObjectInspector.path(Arrays.asList(steps));
    }
  }

  /** Records one reference to an object. */
  void addReference(Object object, ObjectInspector.Mutability change, List<Object> steps) {
    if (change == ObjectInspector.Mutability.MUTABLE) {
      places.computeIfAbsent(object, first -> {
        List<Place> all = new ArrayList<>(1);
        inOrder.add(all);
        return all;
      }).add(new Place(steps.toArray()));
    } else if (change == ObjectInspector.Mutability.UNMODIFIABLE) {
      unmodifiable.add(new Place(steps.toArray()));
    }
  }

  /** Describes how a copy differs from this graph in aliasing or modifiability, and suggests a fix. */
  Optional<String> differenceOf(Aliasing copy) {
    return aliasesMissingIn(copy).map(pair -> pair + " refer to one object, but to two in the copy. If the aliasing is"
        + " intended, preserve it in the copy. If not, the copy hides a bug: use two separate"
        + " objects. If it never changes, make it immutable, or name its class in @SpecState(immutable = ...)")
        .or(() -> copy.aliasesMissingIn(this)
            .map(pair -> pair + " refer to two objects, but to one in the copy. The copy must"
                + " keep them apart"))
        .or(() -> unmodifiable.stream().filter(place -> !copy.unmodifiable.contains(place)).findFirst()
            .map(place -> place + " is unmodifiable, like an argument, but modifiable in the copy, which hides steps"
                + " that fail. If it is a retained argument, keep a copy of it instead. If it never changes, "
                + "share it with the copy"));
  }

  /** Returns two paths that are aliases in this graph, but not in the other one. */
  private Optional<String> aliasesMissingIn(Aliasing other) {
    for (List<Place> shared : inOrder) {
      Place first = shared.get(0);
      for (Place second : shared.subList(1, shared.size())) {
        if (other.inOrder.stream().noneMatch(all -> containsBoth(all, first, second))) {
          return Optional.of(first + " and " + second);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the list contains both paths. All elements of a set share one path, so two equal paths need two
   * list entries.
   */
  private static boolean containsBoth(List<Place> all, Place first, Place second) {
    return all.size() > 1 && (first.equals(second)
        ? Collections.frequency(all, first) > 1 : all.contains(first) && all.contains(second));
  }
}
