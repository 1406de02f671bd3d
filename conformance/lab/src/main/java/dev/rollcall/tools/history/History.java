package dev.rollcall.tools.history;

import dev.rollcall.DamagedValueException;
import dev.rollcall.Fence;
import dev.rollcall.MembershipListener;
import dev.rollcall.MembershipView;
import dev.rollcall.NodeId;
import dev.rollcall.PrimaryInfo;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.PlacementRecord;
import dev.rollcall.protocol.schema.PrimaryRecord;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Puts the events of all applications in a cluster into one total order, and checks each as it is recorded.
 * Thread-safe. Its lock also guards the state of the {@link MemberSampler samplers}.
 */
public final class History {
  private final StoreReader store;
  private final FenceSampler fences;
  private final Consumer<Event> log;
  private final HistoryChecker checker = new HistoryChecker();
  private final List<MemberSampler> samplers = new ArrayList<>();
  private final Set<Name> names = new LinkedHashSet<>();
  private int numbers;

  /**
   * @param store the members' store, without injected faults or latency
   * @param log receives each event
   */
  public History(Store store, Keys keys, Consumer<Event> log) {
    this.store = new StoreReader(store, keys);
    this.fences = new FenceSampler(store);
    this.log = log;
  }

  /** Adds a handler, which is called for the first violation of each guarantee. */
  public synchronized void onViolation(BiConsumer<Guarantee, String> report) {
    checker.findings.onFound = checker.findings.onFound.andThen(report);
  }

  /** Reports the result of a check that needs more than the events, such as the state of a simulated network. */
  public synchronized void require(boolean holds, Guarantee guarantee, Supplier<String> otherwise) {
    checker.findings.require(holds, guarantee, otherwise);
  }

  /** Returns the listener for a member that has no {@link Application}. */
  public ListenerRecorder listener(NodeId node, boolean isExact, MembershipListener next) {
    return listener(new Event.Source(node, nextNumber(), isExact), next);
  }

  /** Returns the listener for an observer. The node only names it in messages. */
  public ListenerRecorder observer(NodeId node, boolean isExact, MembershipListener next) {
    Event.Source source = new Event.Source(node, nextNumber(), isExact);
    record(new Event.Happened(source, Event.Fact.OBSERVES));
    return listener(source, next);
  }

  private ListenerRecorder listener(Event.Source source, MembershipListener next) {
    return listener(source, fact -> record(new Event.Happened(source, fact)), next);
  }

  synchronized ListenerRecorder listener(Event.Source source, Consumer<Event.Fact> facts, MembershipListener next) {
    // A listener that never receives an event must be known at rest too.
    checker.listener(source);
    return new ListenerRecorder(this, source, facts, next);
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
  }

  synchronized boolean works(Event.Source source, Name name) {
    return checker.works(source, name);
  }

  synchronized boolean isPrimaryLostDue(Event.Source source) {
    return checker.listener(source).isPrimaryLostDue();
  }

  synchronized PlacementRecord lastKnown(Name name) {
    return checker.stored(name);
  }

  /** Reads the store without faults, and waits for it if necessary. The query may run more than once. */
  public <T> T query(Function<ReadView, T> query) {
    return store.read(query);
  }

  /** Returns empty if a value is damaged. */
  <T> Optional<T> membership(Function<Registry, T> query) {
    return store.membership(query);
  }

  /** Returns the stored placement, and includes the name in all later samples. */
  public PlacementRecord placement(Name name) {
    synchronized (this) {
      names.add(name);
    }
    return store.placement(name);
  }

  /**
   * Reads a placement from the store. Then records all lease expiries and drain timeouts so far, because after either
   * event a former host is allowed to keep running the actor.
   */
  PlacementRecord read(Name name) {
    PlacementRecord placement = placement(name);
    synchronized (this) {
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
    // All members share one read of each name, because a real store is slow.
    List<MemberSampler.Sample> samples = all.stream().flatMap(sampler -> known.stream().map(sampler::begin)).toList();
    Map<Name, PlacementRecord> placements = known.stream().collect(Collectors.toMap(name -> name, this::read));
    samples.forEach(sample -> sample.end(placements.get(sample.name())));
  }

  /** Samples the placements that have changed under running work, before a later expiry can excuse the change. */
  public synchronized void sampleChanges() {
    for (Name name : checker.namesAtWork()) {
      if (!store.placement(name).equals(checker.stored(name))) {
        samplers.forEach(sampler -> sampler.sample(name));
      }
    }
    checker.survivorsOfExpiry()
        .forEach(worker -> record(new Event.Stored(worker.source(), worker.name(), store.placement(worker.name()))));
  }

  /** Reads the store's new views. Listeners cause this themselves, unless the store's log drops changes before. */
  public void sampleViews() {
    MembershipView known;
    synchronized (this) {
      known = checker.views.latest();
    }
    Optional<StoredViews.Update> update =
        store.membership(registry -> StoredViews.Update.since(known, registry), this::markUnreadable);
    synchronized (this) {
      update.ifPresent(checker.views::apply);
    }
  }

  private synchronized void markUnreadable(DamagedValueException cause) {
    checker.views.markUnreadable(cause);
  }

  /** Describes a value that a check could not read. The exception's own message advises operators. */
  public static String describe(DamagedValueException damage) {
    return "the stored value of " + Keys.describe(damage.key()) + " cannot be decoded: " + damage.problem()
        + ". If a member wrote it, compare its encoder with its decoder in dev.rollcall.protocol.schema";
  }

  /** Returns whether the store's log has every change between two views. */
  boolean isLogged(MembershipView from, MembershipView to) {
    return store.membership(registry -> from.number() + registry.changesSince(from.number()).size() >= to.number())
        .orElse(false);
  }

  void tryFences(Event.Source source, Name name, Fence fence) {
    fences.started(source, name, fence).ifPresent(this::record);
  }

  /** Opens a write under the fence of a primary. If its term is new, tries to commit the previous primary's write. */
  public void tryPrimaryFence(NodeId node, Fence fence) {
    if (fences.formerPrimaryWrites(fence)) {
      require(false, Guarantee.FENCED_WRITES, () -> node + " is primary in term " + fence.token()
          + ", and the previous primary still commits a write that has passed its fence");
    }
  }

  /** Keeps the open write of each work young enough to commit. Call it about once a second. */
  public void renewWrites() {
    fences.renew();
  }

  /** Closes the open write of each work. Call it at the end of a run on a real database. */
  public void abortWrites() {
    fences.abort();
  }

  /** Returns the safety violations so far; see {@link HistoryChecker#violations}. */
  public synchronized Map<Guarantee, String> violations() {
    return checker.violations();
  }

  /** Makes the next violation of each guarantee count as its first. */
  public synchronized void forgetViolations() {
    checker.findings.clear();
  }

  /** Returns the safety and liveness violations of a quiescent cluster; see {@link HistoryChecker#violationsAtRest}. */
  public Map<Guarantee, String> violationsAtRest() {
    sample();
    sampleViews();
    Optional<PrimaryInfo> primary =
        store.membership(Registry::primary, this::markUnreadable).flatMap(PrimaryRecord::info);
    synchronized (this) {
      return checker.violationsAtRest(primary);
    }
  }

  /** Returns whether all liveness checks pass, so that nothing is outstanding. */
  public boolean isAtRest() {
    return violationsAtRest().keySet().equals(violations().keySet());
  }
}
