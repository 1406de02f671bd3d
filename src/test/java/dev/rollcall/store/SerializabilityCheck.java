package dev.rollcall.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks a history for strict serializability: a serial replay in versionstamp order must reproduce every read, and
 * that order must be consistent with real time.
 */
final class SerializabilityCheck {

  private final List<RecordedTransaction> writers;
  private final List<RecordedTransaction> readers;

  /** The store states during the serial replay. Element i is the state after the first i write transactions. */
  private final List<SerialModel> states = new ArrayList<>();

  SerializabilityCheck(List<RecordedTransaction> attempts) {
    List<RecordedTransaction> committed =
        attempts.stream().filter(a -> a.outcome instanceof CommitOutcome.Committed).collect(Collectors.toList());
    writers = committed.stream().filter(RecordedTransaction::wrote)
        .sorted(Comparator.comparing(RecordedTransaction::versionstamp)).toList();
    readers = committed.stream().filter(a -> !a.wrote()).toList();
  }

  /** Describes the first violation of strict serializability, or returns null if there is none. */
  String violation() {
    states.add(new SerialModel());
    long latestBegin = Long.MIN_VALUE;
    for (int i = 0; i < writers.size(); i++) {
      RecordedTransaction writer = writers.get(i);
      if (i > 0 && writer.versionstamp().equals(writers.get(i - 1).versionstamp())) {
        return writer + " has the versionstamp of " + writers.get(i - 1);
      }
      if (writer.ended < latestBegin) {
        return writer + " ended before one began that has a smaller versionstamp";
      }
      latestBegin = Math.max(latestBegin, writer.begun);
      SerialModel state = new SerialModel(states.get(i));
      String divergence = writer.divergenceFrom(state);
      if (divergence != null) {
        return divergence;
      }
      states.add(state);
    }
    return readers.stream().map(this::misplaced).filter(v -> v != null).findFirst().orElse(null);
  }

  /** Explains why a read-only transaction fits nowhere in the serial order, or returns null if it fits. */
  private String misplaced(RecordedTransaction reader) {
    int from = 0;
    int to = writers.size();
    for (int i = 0; i < writers.size(); i++) {
      if (writers.get(i).ended < reader.begun) {
        from = i + 1;
      }
      if (writers.get(i).begun > reader.ended && i < to) {
        to = i;
      }
    }
    String divergence = reader + " precedes a writer that had ended";
    for (int i = from; i <= to; i++) {
      divergence = reader.divergenceFrom(new SerialModel(states.get(i)));
      if (divergence == null) {
        return null;
      }
    }
    return divergence;
  }
}
