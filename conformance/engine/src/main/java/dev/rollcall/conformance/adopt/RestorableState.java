package dev.rollcall.conformance.adopt;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Holds the object under test, and saves and restores its state. Not thread-safe. */
final class RestorableState {
  private final List<StateField> fields;
  private final Map<String, MemberCall> constants;
  private final Map<String, Object> initialConstants = new HashMap<>();
  private final ObjectInspector inspector;
  private Object target;

  RestorableState(
      Object target, List<StateField> fields, Map<String, MemberCall> constants, ObjectInspector inspector) {
    this.target = target;
    this.fields = fields;
    this.constants = constants;
    this.inspector = inspector;
    constants.forEach((name, field) -> initialConstants.put(name, inspector.constant(name, field.on(target))));
  }

  /**
   * The saved state of the {@link SpecState} fields. Immutable, because the copies are never modified.
   *
   * @param inspected a deep snapshot of each field; only these determine equality
   * @param copies a copy of each field to restore from; null if the state is saved only for comparison
   */
  private record Snapshot(Object[] inspected, Object[] copies) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Snapshot that && Arrays.equals(inspected, that.inspected);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(inspected);
    }
  }

  /** Returns the current object under test. Restoring a snapshot may replace it. */
  Object target() {
    return target;
  }

  /** Returns a snapshot that can be compared, but not restored. */
  Object fingerprint() {
    return new Snapshot(fields.stream().map(field -> inspect(field, field.value(target), null)).toArray(), null);
  }

  /** Describes the first difference in each field that has changed since the given state was saved. */
  List<String> changesSince(Object earlier) {
    Object[] before = ((Snapshot) earlier).inspected;
    Object[] now = ((Snapshot) fingerprint()).inspected;
    return IntStream.range(0, now.length).filter(i -> !Objects.equals(before[i], now[i]))
        .mapToObj(i -> ObjectSnapshot.difference(fields.get(i).name(), before[i], now[i])).toList();
  }

  /**
   * Returns a snapshot that can be compared and restored.
   *
   * @throws BadAdapterException if a copy differs from its original
   */
  Object snapshot() {
    Object[] copies = fields.stream().map(field -> copy(field, field.value(target))).toArray();
    Object[] inspected = new Object[copies.length];
    Aliasing ofOriginals = new Aliasing();
    Aliasing ofCopies = new Aliasing();
    for (int i = 0; i < copies.length; i++) {
      StateField field = fields.get(i);
      inspected[i] = inspect(field, field.value(target), ofOriginals);
      if (field.isCopied()) {
        checkCopy(field, inspected[i], inspect(field, copies[i], ofCopies));
      }
    }
    ofOriginals.differenceOf(ofCopies).ifPresent(difference -> {
      throw new BadAdapterException("a copy differs from its original: " + difference);
    });
    return new Snapshot(inspected, copies);
  }

  private Object inspect(StateField field, Object value, Aliasing aliasing) {
    return field.isCopied() ? inspector.snapshot(field.name(), value, aliasing) : value;
  }

  private Object copy(StateField field, Object value) {
    return field.isCopied() && value != null ? field.copy().apply(target, value) : value;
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
      Object inspected = inspector.constant(name, field.on(target));
      if (!Objects.equals(inspected, initialConstants.get(name))) {
        throw new BadAdapterException(name + " is final, but its contents have changed: "
            + ObjectSnapshot.difference(name, initialConstants.get(name), inspected)
            + ". Make it a @SpecState that is not final");
      }
    });
    for (int i = 0; i < fields.size(); i++) {
      StateField field = fields.get(i);
      Object value = copy(field, snapshot.copies[i]);
      if (field.isCopied()) {
        // Detects a saved copy that has changed because it shares mutable state with its original.
        checkCopy(field, snapshot.inspected[i], inspect(field, value, null));
      }
      target = field.put(target, value);
    }
  }

  /** Returns a printable snapshot of the internal state. All paths to a spec state must yield the same snapshot. */
  Object hidden() {
    Object[] hidden = fields.stream().map(field -> field.mayDiffer() ? ObjectSnapshot.LEFT_OUT
        : field.isCopied() || field.hasPartsThatMayDiffer() ? inspector.hidden(field.name(), field.value(target))
            : field.value(target))
        .toArray();
    return hidden.length == 1 && hidden[0] instanceof ObjectSnapshot ? hidden[0]
        : new ObjectSnapshot(target.getClass(), fields.stream().map(StateField::name).toList(), hidden);
  }
}
