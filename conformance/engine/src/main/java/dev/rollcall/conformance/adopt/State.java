package dev.rollcall.conformance.adopt;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Holds the object under test, and saves and restores its state. Not thread-safe. */
final class State {
  private final List<StateField> fields;
  private final Map<String, Call> constants;
  private final Map<String, Object> initialConstants = new HashMap<>();
  private final ObjectInspector inspector;
  private Object driven;

  State(Object driven, List<StateField> fields, Map<String, Call> constants, ObjectInspector inspector) {
    this.driven = driven;
    this.fields = fields;
    this.constants = constants;
    this.inspector = inspector;
    constants.forEach((name, field) -> initialConstants.put(name, inspector.constant(name, field.on(driven))));
  }

  /**
   * The saved state of the {@link SpecState} fields. Immutable, because the copies are never modified.
   *
   * @param seen a deep snapshot of each field; only these determine equality
   * @param kept a copy of each field to restore from; null in a fingerprint
   */
  private record Snapshot(Object[] seen, Object[] kept) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Snapshot that && Arrays.equals(seen, that.seen);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(seen);
    }
  }

  /** Returns the current object under test. Restoring a snapshot may replace it. */
  Object driven() {
    return driven;
  }

  /** Returns a snapshot that can be compared, but not restored. */
  Object fingerprint() {
    return new Snapshot(fields.stream().map(field -> see(field, field.value(driven), null)).toArray(), null);
  }

  /** Returns the first difference in each field that has changed since a fingerprint or a snapshot. */
  List<String> changesSince(Object earlier) {
    Object[] before = ((Snapshot) earlier).seen;
    Object[] now = ((Snapshot) fingerprint()).seen;
    return IntStream.range(0, now.length).filter(i -> !Objects.equals(before[i], now[i]))
        .mapToObj(i -> ObjectSnapshot.difference(fields.get(i).name(), before[i], now[i])).toList();
  }

  /**
   * Returns a snapshot that can be compared and restored.
   *
   * @throws BadAdapterException if a copy differs from its original
   */
  Object snapshot() {
    Object[] kept = fields.stream().map(field -> copy(field, field.value(driven))).toArray();
    Object[] seen = new Object[kept.length];
    Sharing ofOriginals = new Sharing();
    Sharing ofCopies = new Sharing();
    for (int i = 0; i < kept.length; i++) {
      StateField field = fields.get(i);
      seen[i] = see(field, field.value(driven), ofOriginals);
      if (field.isCopied()) {
        checkCopy(field, seen[i], see(field, kept[i], ofCopies));
      }
    }
    ofOriginals.differenceOf(ofCopies).ifPresent(difference -> {
      throw new BadAdapterException("a copy differs from its original: " + difference);
    });
    return new Snapshot(seen, kept);
  }

  private Object see(StateField field, Object value, Sharing noted) {
    return field.isCopied() ? inspector.all(field.name(), value, noted) : value;
  }

  private Object copy(StateField field, Object value) {
    return field.isCopied() && value != null ? field.copy().apply(driven, value) : value;
  }

  private static void checkCopy(StateField field, Object original, Object copy) {
    if (!Objects.equals(original, copy)) {
      throw new BadAdapterException("the copy of " + field.name() + " differs from its original: "
          + ObjectSnapshot.difference(field.name(), original, copy)
          + ". It must have the same class and contents as the original, and share no mutable state");
    }
  }

  /** @throws BadAdapterException if a saved copy, or the contents of a final field, have changed */
  void restore(Object earlier) {
    Snapshot snapshot = (Snapshot) earlier;
    constants.forEach((name, field) -> {
      Object seen = inspector.constant(name, field.on(driven));
      if (!Objects.equals(seen, initialConstants.get(name))) {
        throw new BadAdapterException(name + " is final, but its contents have changed: "
            + ObjectSnapshot.difference(name, initialConstants.get(name), seen)
            + ". Make it a @SpecState that is not final");
      }
    });
    for (int i = 0; i < fields.size(); i++) {
      StateField field = fields.get(i);
      Object value = copy(field, snapshot.kept[i]);
      if (field.isCopied()) {
        // Detects a saved copy that has changed because it shares mutable state with its original.
        checkCopy(field, snapshot.seen[i], see(field, value, null));
      }
      driven = field.put(driven, value);
    }
  }

  /** Returns a printable snapshot of the state that must be equal on all paths to a specification state. */
  Object hidden() {
    Object[] hidden = fields.stream().map(field -> field.mayDiffer() ? ObjectSnapshot.LEFT_OUT
        : field.isCopied() || field.hasPartsThatMayDiffer() ? inspector.hidden(field.name(), field.value(driven))
            : field.value(driven))
        .toArray();
    return hidden.length == 1 && hidden[0] instanceof ObjectSnapshot ? hidden[0]
        : new ObjectSnapshot(driven.getClass(), fields.stream().map(StateField::name).toList(), hidden);
  }
}
