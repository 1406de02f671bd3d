package dev.rollcall.tools.history;

import dev.rollcall.protocol.schema.PlacementRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Puts the events of all applications in a cluster into one total order, and checks each as it is recorded.
 * Thread-safe. Its lock also guards the state of the {@link MemberSampler samplers}.
 */
public final class History {
  private final Function<Name, PlacementRecord> store;
  private final Consumer<Event> log;
  private final HistoryChecker checker = new HistoryChecker();
  private final List<MemberSampler> samplers = new ArrayList<>();
  private final Set<Name> names = new LinkedHashSet<>();
  private BiConsumer<Property, String> onViolation = (property, why) -> {};
  private int numbers;

  /**
   * @param store reads a placement, without faults and without letting virtual time pass
   * @param log receives each event
   */
  public History(Function<Name, PlacementRecord> store, Consumer<Event> log) {
    this.store = store;
    this.log = log;
  }

  /**
   * Sets the handler for safety violations. The handler is called when a violation is found, and again after each later
   * event.
   */
  public synchronized void onViolation(BiConsumer<Property, String> report) {
    onViolation = report;
  }

  synchronized void require(boolean holds, Property property, Supplier<String> otherwise) {
    checker.findings.require(holds, property, otherwise);
    checker.violations().forEach(onViolation);
  }

  synchronized void alsoAtRest(BiConsumer<HistoryChecker, HistoryChecker.Findings> check) {
    checker.checksAtRest.add(check);
  }

  synchronized void add(MemberSampler sampler) {
    samplers.add(sampler);
  }

  /** Returns a unique number for a process, call or worker. */
  synchronized int nextNumber() {
    return ++numbers;
  }

  synchronized void record(Event event) {
    log.accept(event);
    checker.accept(event);
    checker.violations().forEach(onViolation);
  }

  /**
   * Reads a placement from the store. Then records all lease expiries and drain timeouts so far, because after either
   * event a former host is allowed to keep running the actor.
   */
  PlacementRecord read(Name name) {
    PlacementRecord placement = store.apply(name);
    synchronized (this) {
      names.add(name);
      samplers.forEach(MemberSampler::sampleClocks);
    }
    return placement;
  }

  /** For each known actor and election, samples the stored placement and every member's fence. */
  public void sample() {
    List<MemberSampler> all;
    List<Name> known;
    synchronized (this) {
      all = List.copyOf(samplers);
      known = List.copyOf(names);
      all.forEach(MemberSampler::sampleClocks);
    }
    all.forEach(sampler -> known.forEach(sampler::sample));
  }

  /** Samples the placements that have changed under running work, before a later expiry can excuse the change. */
  public synchronized void sampleChanges() {
    for (Name name : checker.namesAtWork()) {
      if (!store.apply(name).equals(checker.stored(name))) {
        samplers.forEach(sampler -> sampler.sample(name));
      }
    }
  }

  /** Returns the safety violations so far; see {@link HistoryChecker#violations}. */
  public synchronized Map<Property, String> violations() {
    return checker.violations();
  }

  /** Returns the safety and liveness violations of a quiescent cluster; see {@link HistoryChecker#violationsAtRest}. */
  public Map<Property, String> violationsAtRest() {
    sample();
    synchronized (this) {
      return checker.violationsAtRest();
    }
  }
}
