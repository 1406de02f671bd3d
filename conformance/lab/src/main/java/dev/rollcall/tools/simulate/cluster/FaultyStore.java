package dev.rollcall.tools.simulate.cluster;

import static dev.rollcall.tools.simulate.cluster.InjectedFault.CONFLICT_COMMITS;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_COMMITTED;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_COMMITTED_LATER;
import static dev.rollcall.tools.simulate.cluster.InjectedFault.UNKNOWN_NOT_COMMITTED;

import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.KeyRange;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadSet;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.forwarding.ForwardingTransaction;
import dev.rollcall.store.memory.DelayedStore;
import dev.rollcall.store.memory.DelayedStore.Latency;
import dev.rollcall.store.memory.MemorySnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One process's connection to the shared store, which injects latency and faults within the contract of {@link Store}.
 * A scenario can also make it throw outside that contract. Other processes keep running while a call is delayed or
 * paused. Not thread-safe.
 */
public final class FaultyStore implements Store, DelayedStore.Timer {
  private static final Duration NO_TIMEOUT = Duration.ofDays(10_000);
  /** How long a commit may stay in flight after its outcome was reported as unknown. */
  private static final long MAX_COMMIT_DELAY_NANOS = Duration.ofSeconds(4).toNanos();
  /** How often a read that hangs tries again, so that it succeeds once its keys are readable. */
  private static final long HUNG_READ_RETRY_NANOS = Duration.ofSeconds(1).toNanos();

  private final Fleet fleet;
  private final FleetMember member;
  private final Faults faults;
  private final SplittableRandom random;
  private final FaultyWatches watches;
  private final List<Semaphore> stopped = new ArrayList<>();
  /** Commits that are still in flight after their outcome was reported as unknown. */
  private final List<Transaction> late = new ArrayList<>();
  private final Set<Throwable> unexpected = new HashSet<>();
  /** The wrapper that adds latency, or null until the link first has latency. */
  private DelayedStore delayed;
  private MemorySnapshot atWakeUp;
  private Snapshots beforeSleep;
  private long transactions;
  private long waitedNanos;
  private boolean committingLate;
  private boolean ended;

  /** The store's contents just before and just after a commit, and the time at which its transaction began. */
  public record Change(MemorySnapshot before, MemorySnapshot after, long beganNanos) {}

  private record Snapshots(MemorySnapshot before, MemorySnapshot after) {}

  /**
   * Where a transaction throws. Only scenarios have this fault: a member may then need a restart, whereas after a
   * schedule every member must recover by itself.
   */
  public enum ThrowPoint {
    IN_BEGIN, IN_READ, BEFORE_COMMIT, AFTER_COMMIT
  }

  private record Throwing(ThrowPoint point, double rate, Throwable thrown) {}

  private record TargetedFault(InjectedFault fault, Bytes key, BooleanSupplier when) {}

  FaultyStore(Fleet fleet, FleetMember member, SplittableRandom random) {
    this.fleet = fleet;
    this.member = member;
    this.faults = member.storeFaults();
    this.random = random;
    this.watches = new FaultyWatches(fleet.time(), random, this::shouldInject);
  }

  @Override
  public Transaction begin() {
    return begin(NO_TIMEOUT);
  }

  @Override
  public Transaction begin(Duration timeout) {
    if (delayed == null && !latency().equals(Latency.NONE)) {
      delayed = new DelayedStore(fleet.wrappedStore(), this::latency, this);
    }
    long deadline = nanos() + timeout.toNanos();
    return begin(deadline, delayed == null ? fleet.wrappedStore()::begin : () -> delayed.begin(timeout));
  }

  @Override
  public Optional<Transaction> beginSpeculative(Duration timeout) {
    return Optional.ofNullable(delayed).flatMap(client -> client.beginSpeculative(timeout))
        .map(transaction -> begin(nanos() + timeout.toNanos(), () -> transaction));
  }

  private Transaction begin(long deadline, Supplier<Transaction> opener) {
    transactions++;
    fleet.budget().spend();
    if (!late.isEmpty()) {
      List.copyOf(late).forEach(this::commitLate);
    }
    call(deadline);
    mayThrow(ThrowPoint.IN_BEGIN);
    Transaction transaction = opener.get();
    receive(deadline);
    return delayed != null || faults.any() || fleet.tracksWatches()
        ? faults.intercepted(new FaultyTransaction(transaction, deadline)) : transaction;
  }

  /** Returns the current latency to the store. A commit that a fault has already delayed gets no further latency. */
  private Latency latency() {
    return committingLate ? Latency.NONE : faults.readVersion.isZero() ? member.latency()
        : new Latency(member.latency().roundTrip(), member.latency().readVersion().plus(faults.readVersion));
  }

  @Override
  public long nanos() {
    return fleet.time().nowNanos();
  }

  /**
   * Sleeps, and takes a store snapshot before and after sleeping. A commit runs alone between two sleeps, which
   * simulate the latency of its request and its reply. The snapshots therefore show exactly what the commit changed.
   */
  @Override
  public void sleep(long nanos) {
    waitedNanos += nanos;
    Snapshots own = new Snapshots(atWakeUp, fleet.store().snapshot());
    fleet.time().sleep(nanos);
    awaitResumption();
    beforeSleep = own;
    atWakeUp = fleet.store().snapshot();
  }

  @Override
  public void after(long nanos, Runnable action) {
    fleet.time().at(nanos() + nanos, action);
  }

  /** Returns how many transactions the process has begun. */
  public long transactions() {
    return transactions;
  }

  /** Returns the time that the process has spent in {@link #sleep}, summed over its threads. */
  public Duration waited() {
    return Duration.ofNanos(waitedNanos);
  }

  /** Returns what calls have thrown outside the store's contract. */
  Set<Throwable> unexpected() {
    return Collections.unmodifiableSet(unexpected);
  }

  public FaultyWatches watches() {
    return watches;
  }

  /** Injects the pause and delay of one store call, then throws if the store is unreachable. */
  private void call(long deadline) {
    if (!ended && faults.callsUntilPause > 0 && --faults.callsUntilPause == 0) {
      fleet.countFault(InjectedFault.NODE_PAUSE);
      member.pause();
    }
    long delay = faults.latencyNanos == 0 ? 0 : random.nextLong(faults.latencyNanos);
    if (delay > 0) {
      fleet.countFault(InjectedFault.SLOW_STORE);
      fleet.time().sleep(delay);
    }
    receive(deadline);
  }

  private void receive(long deadline) {
    awaitResumption();
    if (ended || member.isCut()) {
      throw StoreUnavailableException.withoutStackTrace(member.node() + " is cut off from the store");
    }
    if (fleet.time().nowNanos() > deadline) {
      throw StoreUnavailableException.withoutStackTrace("the store did not answer " + member.node() + " in time");
    }
  }

  /** Blocks in virtual time while the process is paused or suspended. */
  void awaitResumption() {
    while (member.isStopped() && !ended) {
      Semaphore self = new Semaphore(0);
      stopped.add(self);
      fleet.time().sleep(self);
    }
  }

  /** Wakes the calls that are blocked because the process was paused. */
  void resume() {
    stopped.forEach(self -> fleet.time().wake(self, fleet.time().nowNanos()));
    stopped.clear();
  }

  /** Fails all further calls because the process was killed. Commits in flight may still be applied. */
  void end() {
    ended = true;
    Optional.ofNullable(delayed).ifPresent(DelayedStore::close);
    resume();
  }

  private CommitOutcome commit(
      Transaction transaction, boolean writes, boolean writesFaultyKey, long beganNanos, long deadline) {
    call(deadline);
    mayThrow(ThrowPoint.BEFORE_COMMIT);
    TargetedFault targeted = faults.targeted;
    boolean isSelected = writesFaultyKey && targeted != null && targeted.when.getAsBoolean();
    Predicate<InjectedFault> injects = fault -> (isSelected && takeTargeted(fault)) || shouldInject(fault);
    if (writes && injects.test(CONFLICT_COMMITS)) {
      transaction.close();
      return CommitOutcome.Conflict.INSTANCE;
    }
    if (writes && injects.test(UNKNOWN_NOT_COMMITTED)) {
      transaction.close();
      return CommitOutcome.Unknown.INSTANCE;
    }
    if (writes && injects.test(UNKNOWN_COMMITTED_LATER)) {
      late.add(transaction);
      after(random.nextLong(MAX_COMMIT_DELAY_NANOS), () -> commitLate(transaction));
      return CommitOutcome.Unknown.INSTANCE;
    }
    long sent = nanos();
    MemorySnapshot before = fleet.store().snapshot();
    CommitOutcome outcome = transaction.tryCommit();
    Snapshots change = nanos() > sent ? beforeSleep : new Snapshots(before, fleet.store().snapshot());
    mayThrow(ThrowPoint.AFTER_COMMIT);
    if (!writes || !(outcome instanceof CommitOutcome.Committed)) {
      return outcome;
    }
    if (injects.test(UNKNOWN_COMMITTED) || !isAnswered(deadline)) {
      return CommitOutcome.Unknown.INSTANCE;
    }
    fleet.onCommit(member, new Change(change.before, change.after, beganNanos));
    return outcome;
  }

  private boolean isAnswered(long deadline) {
    try {
      call(deadline);
      return true;
    } catch (StoreUnavailableException e) {
      return false;
    }
  }

  private void commitLate(Transaction transaction) {
    if (late.remove(transaction)) {
      committingLate = true;
      transaction.tryCommit();
      committingLate = false;
      transaction.close();
    }
  }

  private void mayThrow(ThrowPoint point) {
    Throwing throwing = faults.throwing;
    if (throwing != null && throwing.point == point && random.nextDouble() < throwing.rate) {
      unexpected.add(throwing.thrown);
      if (throwing.thrown instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) throwing.thrown;
    }
  }

  private boolean takeTargeted(InjectedFault fault) {
    boolean isDue = faults.targeted != null && faults.targeted.fault == fault && faults.targetedLeft > 0;
    if (isDue) {
      faults.targetedLeft--;
      fleet.countFault(fault);
    }
    return isDue;
  }

  /** Decides at random whether to inject the fault into the next commit or watch. Counts each injection. */
  private boolean shouldInject(InjectedFault fault) {
    Double rate = faults.rates.get(fault);
    boolean shouldInject = rate != null && random.nextDouble() < rate;
    if (shouldInject) {
      fleet.countFault(fault);
    }
    return shouldInject;
  }

  /** Injects faults into one transaction. Only reads and the commit make a round trip to the store. */
  private final class FaultyTransaction extends ForwardingTransaction {
    private final long beganNanos = nanos();
    private final long deadline;
    private boolean writesFaultyKey;

    FaultyTransaction(Transaction transaction, long deadline) {
      super(transaction);
      this.deadline = deadline;
    }

    private <T> T received(T result) {
      receive(deadline);
      mayThrow(ThrowPoint.IN_READ);
      return result;
    }

    private void failIfUnreadable(Consumer<ReadSet> reads) {
      Optional<InjectedFault> fault = faults.unreadable.faultOf(reads);
      fault.ifPresent(fleet::countFault);
      while (fault.equals(Optional.of(InjectedFault.HANG_READS)) && nanos() < deadline && !ended) {
        fleet.time().sleep(Math.min(HUNG_READ_RETRY_NANOS, deadline - nanos()));
        awaitResumption();
        fault = faults.unreadable.faultOf(reads);
      }
      if (fault.isPresent()) {
        throw StoreUnavailableException.withoutStackTrace("no server answered a read of " + member.node());
      }
    }

    @Override
    protected Bytes get(ReadView view, Bytes key) {
      call(deadline);
      failIfUnreadable(reads -> reads.key(key));
      return received(view.get(key));
    }

    @Override
    protected List<Bytes> getAll(ReadView view, List<Bytes> keys) {
      call(deadline);
      failIfUnreadable(reads -> keys.forEach(reads::key));
      return received(view.getAll(keys));
    }

    @Override
    protected List<KeyValue> getRange(ReadView view, KeyRange range, int limit, boolean reverse) {
      call(deadline);
      failIfUnreadable(reads -> reads.range(range));
      return received(view.getRange(range, limit, reverse));
    }

    @Override
    protected void prefetch(ReadView view, Consumer<ReadSet> reads) {
      call(deadline);
      failIfUnreadable(reads);
      view.prefetch(reads);
      receive(deadline);
      mayThrow(ThrowPoint.IN_READ);
    }

    @Override
    public void set(Bytes key, Bytes value) {
      super.set(key, value);
      wrote(key);
    }

    @Override
    public void clear(Bytes key) {
      super.clear(key);
      wrote(key);
    }

    private void wrote(Bytes key) {
      writesFaultyKey |= faults.targeted != null && faults.targeted.key.equals(key);
    }

    @Override
    public CompletableFuture<Void> watch(Bytes key) {
      return watches.add(delegate.watch(key), faults.any());
    }

    @Override
    public CommitOutcome tryCommit() {
      return FaultyStore.this.commit(delegate, hasWrites(), writesFaultyKey, beganNanos, deadline);
    }

    @Override
    public void close() {
      if (!late.contains(delegate)) {
        delegate.close();
      }
    }
  }

  @Override
  public void close() {}

  /** The faults that are currently active between one node and the store. Not thread-safe. */
  public static final class Faults {
    private final Map<InjectedFault, Double> rates = new EnumMap<>(InjectedFault.class);
    private final UnreadableKeys unreadable = new UnreadableKeys();
    private long latencyNanos;
    private Duration readVersion = Duration.ZERO;
    private int callsUntilPause;
    /** Null unless calls throw outside the store's contract. */
    private Throwing throwing;
    /** The fault that waits for particular commits, or null. */
    private TargetedFault targeted;
    private int targetedLeft;
    /** Wraps each new transaction, or is null. */
    private UnaryOperator<Transaction> interceptor;

    /** Returns whether any fault is active, in which case each store call must be intercepted. */
    public boolean any() {
      return anyBesidesUnreadableKeys() || unreadable.kinds() > 0;
    }

    boolean anyBesidesUnreadableKeys() {
      return anyOfAllKeys() || targeted != null;
    }

    /** Returns whether there is a fault, and it concerns only one kind of key. */
    boolean areOfOneKindOfKey() {
      return !anyOfAllKeys() && unreadable.kinds() + (targeted == null ? 0 : 1) == 1;
    }

    private boolean anyOfAllKeys() {
      return latencyNanos > 0 || !readVersion.isZero() || callsUntilPause > 0 || !rates.isEmpty() || throwing != null
          || interceptor != null;
    }

    UnreadableKeys unreadable() {
      return unreadable;
    }

    /** Lets a scenario inject faults of its own, by wrapping each transaction that begins from now on. */
    public void intercept(UnaryOperator<Transaction> wrapper) {
      interceptor = wrapper;
    }

    private Transaction intercepted(Transaction transaction) {
      return interceptor == null ? transaction : interceptor.apply(transaction);
    }

    /** Delays each store call by a random time up to {@code latency}. Zero disables the delay. */
    public void delay(Duration latency) {
      latencyNanos = latency.toNanos();
    }

    public void delayReadVersions(Duration delay) {
      readVersion = delay;
    }

    /** Makes these keys unreadable too. A read or prefetch fails at once, or hangs until the transaction times out. */
    public void makeUnreadable(List<KeyRange> ranges, boolean hangs) {
      ranges.forEach(range -> unreadable.add(range, hangs));
    }

    /** Pauses the process just before its n-th store call from now. */
    public void pauseAt(int call) {
      callsUntilPause = call;
    }

    /** Injects the fault into the given fraction of commits or watches. */
    public void set(InjectedFault fault, double rate) {
      rates.put(fault, rate);
    }

    /** Injects the fault into at most this many commits that write the key while the condition holds. */
    public void target(InjectedFault fault, int commits, Bytes key, BooleanSupplier when) {
      targeted = new TargetedFault(fault, key, when);
      targetedLeft = commits;
    }

    /** Makes the given fraction of calls throw an error or an unchecked exception. */
    public void throwAt(ThrowPoint point, double rate, Throwable thrown) {
      throwing = new Throwing(point, rate, thrown);
    }

    public void heal() {
      rates.clear();
      latencyNanos = 0;
      readVersion = Duration.ZERO;
      callsUntilPause = 0;
      unreadable.clear();
      throwing = null;
      targeted = null;
      interceptor = null;
    }
  }
}
