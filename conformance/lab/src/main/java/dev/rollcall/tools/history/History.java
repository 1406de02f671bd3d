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
 * The events of all applications of one cluster, in one order, checked as they come. Thread-safe. Its lock also guards
 * what the {@link Sampler samplers} remember.
 */
public final class History {
  private final Function<Name, PlacementRecord> store;
  private final Consumer<Event> log;
  private final HistoryChecker checker = new HistoryChecker();
  private final List<Sampler> samplers = new ArrayList<>();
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

  /** Has each violation of safety reported with the event that shows it, and again with each later one. */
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

  synchronized void add(Sampler sampler) {
    samplers.add(sampler);
  }

  /** Returns a number for a process, a call or a worker. */
  synchronized int nextNumber() {
    return ++numbers;
  }

  synchronized void record(Event event) {
    log.accept(event);
    checker.accept(event);
    checker.violations().forEach(onViolation);
  }

  /** Reads a placement. Then records what may excuse any process for working although the name is no longer there. */
  PlacementRecord read(Name name) {
    PlacementRecord placement = store.apply(name);
    synchronized (this) {
      names.add(name);
      samplers.forEach(Sampler::lookAtClocks);
    }
    return placement;
  }

  /** Records what each member shows of each name, beside what the store says. */
  public void look() {
    List<Sampler> all;
    List<Name> known;
    synchronized (this) {
      all = List.copyOf(samplers);
      known = List.copyOf(names);
      all.forEach(Sampler::lookAtClocks);
    }
    all.forEach(sampler -> known.forEach(sampler::look));
  }

  /** See {@link HistoryChecker#violations}. */
  public synchronized Map<Property, String> violations() {
    return checker.violations();
  }

  /** See {@link HistoryChecker#violationsAtRest}. */
  public Map<Property, String> violationsAtRest() {
    look();
    synchronized (this) {
      return checker.violationsAtRest();
    }
  }
}
