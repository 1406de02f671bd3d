package dev.rollcall.conformance.explore.compare;

import dev.rollcall.conformance.explore.Footprints;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The hashed values of the {@linkplain Footprints#cells cells} in one state. Unique tokens, such as commit receipts,
 * all count as the same value. Immutable.
 */
final class CellValues {
  private static final long ANY_TOKEN = 1;

  private final long[] exact;
  /** Each value is hashed together with its cell's number, so that a sum of these values is a hash of those cells. */
  private final long[] values;

  private CellValues(long[] exact, long[] values) {
    this.exact = exact;
    this.values = values;
  }

  /** The cells that an execution has changed, with their new values. Replacing a token is a change. */
  static final class Changes {
    static final Changes NONE = new Changes(new int[0], new long[0]);

    private final int[] cells;
    private final long[] values;

    private Changes(int[] cells, long[] values) {
      this.cells = cells;
      this.values = values;
    }

    boolean touch(BitSet selected) {
      return countIn(selected) > 0;
    }

    boolean areWithin(BitSet selected) {
      return countIn(selected) == cells.length;
    }

    private int countIn(BitSet selected) {
      int count = 0;
      for (int cell : cells) {
        count += selected.get(cell) ? 1 : 0;
      }
      return count;
    }

    /** Returns a hash of the changes to the selected cells. */
    long hash(BitSet selected) {
      long hash = 0;
      for (int i = 0; i < cells.length; i++) {
        hash += selected.get(cells[i]) ? mix(cells[i], values[i]) : 0;
      }
      return hash;
    }
  }

  /** Reads the system's current state. */
  static CellValues of(Footprints footprints) {
    long[] exact = footprints.cells();
    long[] values = new long[exact.length];
    for (int cell = 0; cell < exact.length; cell++) {
      if (exact[cell] != 0) {
        values[cell] = mix(cell, footprints.holdsToken(cell) ? ANY_TOKEN : exact[cell]);
      }
    }
    return new CellValues(exact, values);
  }

  static long mix(int number, long value) {
    return CanonicalHash.mix(CanonicalHash.mix(value) + 0x9E3779B97F4A7C15L * (number + 1));
  }

  /** Returns a hash of the selected cells. */
  long hash(BitSet selected) {
    long hash = 0;
    for (int cell = selected.nextSetBit(0); cell >= 0; cell = selected.nextSetBit(cell + 1)) {
      hash += at(values, cell);
    }
    return hash;
  }

  /** Returns the cells in which the two states differ, ignoring the values of tokens. */
  BitSet differences(CellValues other) {
    return differences(values, other.values);
  }

  /** Returns what an execution has changed. Both states must have been read during that execution. */
  Changes since(CellValues before) {
    BitSet changed = differences(exact, before.exact);
    if (changed.isEmpty()) {
      return Changes.NONE;
    }
    int[] cells = changed.stream().toArray();
    long[] after = new long[cells.length];
    Arrays.setAll(after, i -> at(values, cells[i]));
    return new Changes(cells, after);
  }

  /** Predicts the state after these changes. */
  CellValues with(Changes changes) {
    if (changes.cells.length == 0) {
      return this;
    }
    long[] after = Arrays.copyOf(values, Math.max(values.length, changes.cells[changes.cells.length - 1] + 1));
    for (int i = 0; i < changes.cells.length; i++) {
      after[changes.cells[i]] = changes.values[i];
    }
    return new CellValues(after, after);
  }

  private static BitSet differences(long[] one, long[] other) {
    BitSet different = new BitSet();
    for (int cell = 0; cell < Math.max(one.length, other.length); cell++) {
      if (at(one, cell) != at(other, cell)) {
        different.set(cell);
      }
    }
    return different;
  }

  private static long at(long[] values, int cell) {
    return cell < values.length ? values[cell] : 0;
  }
}
