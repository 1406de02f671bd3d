package dev.rollcall.tools.footprints;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Footprints;
import dev.rollcall.conformance.explore.compare.CanonicalHash;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.memory.MemorySnapshot;
import dev.rollcall.tools.harness.ProcessDriver;
import dev.rollcall.tools.harness.RecentCache;
import dev.rollcall.tools.harness.SimulatedCluster;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Records which parts (cells) of a simulated cluster's state each step accesses, and hashes their values. A cluster can
 * have only one such recorder. Not thread-safe.
 */
public final class ClusterFootprints implements Footprints {
  private static final int MAX_LOCAL_STATES = 100_000;

  private final ExplorableSystem system;
  private final ProcessDriver driver;
  private final SimulatedCluster cluster;
  private final AccessRecorder recorder;
  private final IntFunction<Object> localState;
  private final KeyRange receipts;
  private final BitSet tokens = new BitSet();
  private final RecentCache<MemorySnapshot, long[]> stores = new RecentCache<>(this::cellsOf);
  private final Map<Bytes, KeyCell> keys = new HashMap<>();
  /**
   * Assigns a number to each distinct local state, as an LRU cache. An evicted state gets a new number if it recurs, so
   * its steps are checked again.
   */
  private final Map<Object, Long> locals = new LinkedHashMap<>(16, 0.75f, true);
  private long numbered;
  // The latest local state of each process, and its number. Comparing with it is faster than hashing.
  private final Object[] latest;
  private final long[] latestNumbers;

  /** A key's cell, with the hash of its latest value. */
  private final class KeyCell {
    final int cell;
    Bytes value;
    long hash;

    KeyCell(Bytes key) {
      this.cell = recorder.cellOf(key);
      tokens.set(cell, receipts.contains(key));
    }

    long hashOf(Bytes next) {
      if (!next.equals(value)) {
        value = next;
        hash = CanonicalHash.mix(1L + next.length());
        for (int i = 0; i < next.length(); i++) {
          hash = CanonicalHash.mix(hash + next.get(i));
        }
      }
      return hash;
    }
  }

  /**
   * @param localState returns the complete local state of a process, as a value
   */
  public ClusterFootprints(ExplorableSystem system, ProcessDriver driver, IntFunction<Object> localState) {
    this.system = system;
    this.driver = driver;
    this.cluster = driver.cluster();
    this.recorder = new AccessRecorder(cluster.processNames().size(), cluster.nodes());
    this.localState = localState;
    this.receipts = cluster.keys().receipts();
    this.latest = new Object[cluster.processNames().size()];
    this.latestNumbers = new long[latest.length];
    cluster.reportAccessesTo(recorder);
  }

  AccessRecorder recorder() {
    return recorder;
  }

  @Override
  public Footprint newFootprint() {
    return recorder.newFootprint();
  }

  @Override
  public void recordInto(List<Footprint> footprints) {
    recorder.recordInto(footprints);
  }

  @Override
  public StepResult repeat(ActionInstance step) {
    return driver.through(cluster.shared().store(), false, () -> system.perform(step.action(), step.params()));
  }

  @Override
  public long[] cells() {
    long[] cells = stores.of(cluster.stored()).clone();
    for (int process = 0; process < latest.length; process++) {
      cells[recorder.cellOfProcess(process)] = numberOf(process);
      long own = cluster.process(process).incarnation();
      long pending = cluster.pendingIncarnation(process);
      // Add the two hashes, because a probe cannot tell whether an incarnation is the current or the pending one.
      cells[recorder.cellOfAnswers(process)] = CanonicalHash.mix(own) + CanonicalHash.mix(pending == own ? 0 : pending);
    }
    cluster.partitioned().forEach(link -> cells[recorder.cellOf(link)] = 1);
    return cells;
  }

  /**
   * Returns whether the cell is a commit receipt. A step only compares a receipt with the unique token of its own
   * commit, so other values make no difference.
   */
  @Override
  public boolean holdsToken(int cell) {
    return tokens.get(cell);
  }

  private long numberOf(int process) {
    Object state = localState.apply(process);
    if (!state.equals(latest[process])) {
      latest[process] = state;
      latestNumbers[process] = locals.computeIfAbsent(state, _ -> ++numbered);
      if (locals.size() > MAX_LOCAL_STATES) {
        locals.remove(locals.keySet().iterator().next());
      }
    }
    return latestNumbers[process];
  }

  private long[] cellsOf(MemorySnapshot store) {
    long[] cells = new long[recorder.cells()];
    for (KeyValue entry : store) {
      KeyCell key = keys.computeIfAbsent(entry.key(), KeyCell::new);
      if (key.cell >= cells.length) {
        cells = Arrays.copyOf(cells, recorder.cells());
      }
      cells[key.cell] = key.hashOf(entry.value());
    }
    return cells;
  }
}
