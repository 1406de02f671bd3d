package dev.rollcall.runtime.placement;

import dev.rollcall.ActorId;
import dev.rollcall.protocol.schema.ActorKeys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Cycles through the required actors in batches, and reads the placements of a batch as key ranges. Not thread-safe.
 *
 * <p>Any number of other actors may sort between two required ones, so each read has a limit. A range that exceeds it
 * is split for later reads, at the first required actor that was not reached. So the other actors fall between ranges.
 */
final class RequiredBatches {
  static final int SIZE = 500;

  /** How many placements of other actors one range read may return. */
  private static final int MAX_OTHERS = 100;

  /** Bounds the work that a batch adds to the failure detector's poll. */
  private static final int MAX_RANGES = 8;

  private final ActorKeys keys;
  /** In the order of their keys. */
  private final List<ActorId> actors;
  private final Set<ActorId> rangeStarts = new HashSet<>();
  private int next;

  /** What a scan has shown about its batch. */
  enum Finding {
    ALL_HOSTED, SOME_WITHOUT_HOST,
    /** A read has reached its limit, and no actor before that point lacks a host. */
    INCOMPLETE
  }

  RequiredBatches(ActorKeys keys, List<ActorId> required) {
    this.keys = keys;
    this.actors = List.copyOf(new TreeSet<>(required));
    // A batch may wrap around, but a range cannot.
    actors.stream().findFirst().ifPresent(rangeStarts::add);
  }

  List<ActorId> current() {
    return IntStream.range(next, next + Math.min(SIZE, actors.size())).mapToObj(i -> actors.get(i % actors.size()))
        .toList();
  }

  void advance() {
    next = (next + Math.min(SIZE, actors.size())) % actors.size();
  }

  /** Returns the reads for the current batch; empty if it is scattered over too many ranges. */
  Optional<Scan> scan() {
    List<List<ActorId>> runs = new ArrayList<>();
    for (ActorId actor : current()) {
      if (runs.isEmpty() || rangeStarts.contains(actor)) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(actor);
    }
    return runs.size() > MAX_RANGES ? Optional.empty() : Optional.of(new Scan(runs));
  }

  /** One range read for each run of consecutive required actors. */
  final class Scan {
    private final List<List<ActorId>> runs;

    private Scan(List<List<ActorId>> runs) {
      this.runs = runs;
    }

    void declareReads(ReadSet reads) {
      runs.forEach(run -> reads.range(range(run), limit(run)));
    }

    /** @throws dev.rollcall.DamagedValueException if the placement of a required actor is damaged */
    Finding check(ReadView view) {
      List<Finding> findings = runs.stream().map(run -> checkRun(view, run)).toList();
      if (findings.contains(Finding.SOME_WITHOUT_HOST)) {
        return Finding.SOME_WITHOUT_HOST;
      }
      return findings.contains(Finding.INCOMPLETE) ? Finding.INCOMPLETE : Finding.ALL_HOSTED;
    }
  }

  private Finding checkRun(ReadView view, List<ActorId> run) {
    List<KeyValue> entries = view.getRange(range(run), limit(run), false);
    Map<Bytes, Bytes> placements = new HashMap<>();
    entries.forEach(entry -> placements.put(entry.key(), entry.value()));
    for (ActorId actor : run) {
      Bytes key = keys.placement(actor);
      if (entries.size() == limit(run) && key.compareTo(entries.getLast().key()) > 0) {
        rangeStarts.add(actor);
        return Finding.INCOMPLETE;
      }
      Bytes value = placements.get(key);
      if (value == null || PlacementRecord.decode(key, value).isVacant()) {
        return Finding.SOME_WITHOUT_HOST;
      }
    }
    return Finding.ALL_HOSTED;
  }

  private KeyRange range(List<ActorId> run) {
    return new KeyRange(keys.placement(run.get(0)), keys.placement(run.getLast()).successor());
  }

  private static int limit(List<ActorId> run) {
    return run.size() + MAX_OTHERS;
  }
}
