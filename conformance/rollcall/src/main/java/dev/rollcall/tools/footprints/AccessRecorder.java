package dev.rollcall.tools.footprints;

import dev.rollcall.NodeId;
import dev.rollcall.conformance.explore.Footprints.Footprint;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.AccessListener;
import dev.rollcall.tools.harness.TrackedTransaction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Divides a cluster's state into numbered cells, and records which cells a step accesses. Each process has two cells:
 * one for its memory, clock and store connection, and one for its answers to probes. Each network link and each stored
 * key has one cell. Not thread-safe.
 */
final class AccessRecorder implements AccessListener {
  private final int processes;
  private final List<NodeId> nodes;
  private final int firstKey;
  private final List<Bytes> keys = new ArrayList<>();
  private final Map<Bytes, Integer> cellOfKey = new HashMap<>();
  private List<Footprint> footprints = List.of();
  /** The number of steps in progress. Reads between steps come from the checks, and are not recorded. */
  private int depth;

  private final class Accesses implements Footprint {
    private final BitSet cells = new BitSet();
    private final Set<KeyRange> ranges = new HashSet<>();
    private int size;
    /** The number of keys that have been compared with all ranges. */
    private int compared;

    void add(int cell) {
      if (!cells().get(cell)) {
        cells.set(cell);
        size++;
      }
    }

    void add(KeyRange range) {
      if (ranges.add(range)) {
        compared = 0;
        size++;
      }
    }

    @Override
    public BitSet cells() {
      for (; compared < keys.size(); compared++) {
        Bytes key = keys.get(compared);
        if (ranges.stream().anyMatch(range -> range.contains(key))) {
          cells.set(firstKey + compared);
        }
      }
      return cells;
    }

    @Override
    public int size() {
      return size;
    }
  }

  AccessRecorder(int processes, List<NodeId> nodes) {
    this.processes = processes;
    this.nodes = nodes;
    this.firstKey = 2 * processes + nodes.size() * nodes.size();
  }

  int cellOfProcess(int process) {
    return process;
  }

  int cellOfAnswers(int process) {
    return processes + process;
  }

  int cellOf(Set<NodeId> link) {
    Iterator<NodeId> ends = link.iterator();
    int one = nodes.indexOf(ends.next());
    int other = nodes.indexOf(ends.next());
    return 2 * processes + Math.min(one, other) * nodes.size() + Math.max(one, other);
  }

  int cellOf(Bytes key) {
    Integer cell = cellOfKey.get(key);
    if (cell == null) {
      cell = cells();
      cellOfKey.put(key, cell);
      keys.add(key);
    }
    return cell;
  }

  /** Returns the number of cells so far. */
  int cells() {
    return firstKey + keys.size();
  }

  Footprint newFootprint() {
    return new Accesses();
  }

  void recordInto(List<Footprint> targets) {
    footprints = targets;
  }

  @Override
  public void beginStep() {
    depth++;
  }

  @Override
  public void endStep() {
    depth--;
  }

  @Override
  public boolean isRecording() {
    return depth > 0 && !footprints.isEmpty();
  }

  /**
   * Records both cells of the process, because a step that changes its memory may also change its answers to probes.
   */
  @Override
  public void onProcess(int process) {
    if (isRecording()) {
      onCell(cellOfProcess(process));
      onCell(cellOfAnswers(process));
    }
  }

  @Override
  public void onProbe(int process) {
    onCell(cellOfAnswers(process));
  }

  @Override
  public void onLink(Set<NodeId> link) {
    if (isRecording()) {
      onCell(cellOf(link));
    }
  }

  private void onCell(int cell) {
    if (isRecording()) {
      footprints.forEach(footprint -> ((Accesses) footprint).add(cell));
    }
  }

  @Override
  public void onRange(KeyRange range) {
    if (isRecording()) {
      footprints.forEach(footprint -> ((Accesses) footprint).add(range));
    }
  }

  @Override
  public Transaction recorded(Transaction transaction) {
    return !isRecording() ? transaction : new TrackedTransaction(transaction) {
      @Override
      protected void onKey(Access access, Bytes key) {
        onCell(cellOf(key));
      }

      @Override
      protected void onRange(Access access, KeyRange range) {
        AccessRecorder.this.onRange(range);
      }
    };
  }

  @Override
  public ReadView recorded(MemorySnapshot store) {
    return !isRecording() ? store : new ReadView() {
      @Override
      public Bytes get(Bytes key) {
        onCell(cellOf(key));
        return store.get(key);
      }

      @Override
      public List<KeyValue> getRange(KeyRange range, int limit, boolean reverse) {
        onRange(range);
        return store.getRange(range, limit, reverse);
      }
    };
  }
}
