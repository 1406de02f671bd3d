package dev.rollcall.runtime.probe;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the results of probes since the process started listening. Thread-safe. */
public final class ProbeCounters {
  private final LongAdder accepted = new LongAdder();
  private final Map<ProbeRefusal, LongAdder> refused = new ConcurrentHashMap<>();
  private final LongAdder answered = new LongAdder();
  private final Map<ProbeRefusal, LongAdder> unanswered = new ConcurrentHashMap<>();

  ProbeCounters() {}

  private static LongAdder of(ProbeRefusal reason, Map<ProbeRefusal, LongAdder> counters) {
    return counters.computeIfAbsent(reason, first -> new LongAdder());
  }

  /** Returns the number of incoming probes that were answered. */
  public long accepted() {
    return accepted.sum();
  }

  /** Returns the number of incoming connections that were dropped for the given reason. */
  public long refused(ProbeRefusal reason) {
    return of(reason, refused).sum();
  }

  /**
   * Returns the number of outgoing probes that were answered in time by a peer that reported no one-way connectivity.
   */
  public long answered() {
    return answered.sum();
  }

  /** Returns the number of outgoing probes that failed for the given reason. */
  public long unanswered(ProbeRefusal reason) {
    return of(reason, unanswered).sum();
  }

  void countAccepted() {
    accepted.increment();
  }

  void countRefused(ProbeRefusal reason) {
    of(reason, refused).increment();
  }

  void countAnswered() {
    answered.increment();
  }

  void countUnanswered(ProbeRefusal reason) {
    of(reason, unanswered).increment();
  }
}
