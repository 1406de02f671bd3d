package dev.rollcall.tools.history;

import dev.rollcall.ActorHost;
import dev.rollcall.ClusterLock;
import dev.rollcall.ClusterLock.Held;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.protocol.schema.Registry;
import dev.rollcall.protocol.schema.StoredKey;
import dev.rollcall.runtime.election.MemberLock;
import dev.rollcall.store.KeyValue;
import dev.rollcall.store.ReadView;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.tools.history.HistoryChecker.Findings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records and checks the lock requests of all applications in a cluster. Also records each lock holder as a worker, so
 * that the {@link History} checks the holder against the store. Only for simulated members; not thread-safe.
 */
public final class LockHistory {
  private final History history;
  private final Supplier<ReadView> store;
  private final Keys keys;
  private final Consumer<String> log;
  private final List<Request> open = new ArrayList<>();
  private final Map<Name, NavigableSet<Long>> terms = new LinkedHashMap<>();

  /** @param store reads the store without faults or latency */
  public LockHistory(History history, Supplier<ReadView> store, Keys keys, Consumer<String> log) {
    this.history = history;
    this.store = store;
    this.keys = keys;
    this.log = log;
    history.alsoAtRest(this::atRest);
  }

  /**
   * Requests a lock. The lock's name must be a valid election name. The caller must {@link Request#end} a granted
   * request.
   */
  public Request request(Application application, ClusterLock lock, boolean onlyTries, Consumer<Request> onGrant) {
    Request request = new Request(application, Name.election("lock-" + lock.name()));
    long termBefore = terms.computeIfAbsent(request.name, any -> new TreeSet<>(Set.of(0L))).last();
    log.accept(request + (onlyTries ? " tries" : " waits"));
    open.add(request);
    request.future = onlyTries ? ((MemberLock) lock).tryAcquireAsync() : lock.acquireAsync();
    request.future.whenComplete((value, failure) -> {
      if ((value instanceof Optional<?> tried ? tried.orElse(null) : value) instanceof Held held) {
        request.granted(held, termBefore);
        onGrant.accept(request);
      } else {
        log.accept(request + " ends: " + (failure == null ? "busy" : failure));
        open.remove(request);
        request.isRefused = failure instanceof IllegalStateException && !request.future.isCancelled();
        // This also allows CancellationException, which extends IllegalStateException.
        history.require(failure == null || failure instanceof IllegalStateException
            || (onlyTries && failure instanceof StoreUnavailableException), Guarantee.FUTURES_TELL_THE_TRUTH,
            () -> request + " fails with " + failure);
      }
    });
    return request;
  }

  /** Asks every granted lock whether it is held. At most one of each name may be. */
  public void checkHolders() {
    for (int i = 0; i < open.size(); i++) {
      Request first = open.get(i);
      if (!first.isHeld()) {
        continue;
      }
      for (int j = i + 1; j < open.size(); j++) {
        Request second = open.get(j);
        if (second.name.equals(first.name) && second.isHeld()) {
          history.require(false, Guarantee.SINGLE_HOLDER, () -> first + " and " + second + " are both held");
        }
      }
    }
  }

  /** Returns the requests that are waiting for or holding a lock, oldest first. */
  public List<Request> open() {
    return List.copyOf(open);
  }

  /**
   * Checks liveness after all locks have been released. A lock request may still be waiting if its member has not
   * joined the cluster.
   */
  private void atRest(HistoryChecker checker, Findings findings) {
    for (Request request : open) {
      HistoryChecker.Member member = checker.member(request.application.source());
      findings.require(!member.isActive() && !member.isClosed, Guarantee.FUTURES_COMPLETE,
          () -> request + " has not ended");
    }
    ReadView now = store.get();
    Predicate<ActorHost> isLive = host -> checker.isActive(host.node()) && new Registry(now, keys).isActive(host);
    for (Name name : terms.keySet()) {
      name.read(now, keys).host().ifPresent(holder -> findings.require(!isLive.test(holder),
          Guarantee.NOTHING_LEFT_BEHIND, () -> name + " is still placed at " + holder));
      for (KeyValue entry : now.getRange(keys.elections().actors().waiters(name.id()))) {
        ActorHost waiter = StoredKey.of(keys, entry.key()).orElseThrow().host();
        findings.require(!isLive.test(waiter), Guarantee.NOTHING_LEFT_BEHIND,
            () -> waiter + " is still in the queue of " + name);
      }
    }
  }

  /** A lock request and, once it is granted, the held lock. */
  public final class Request {
    private final Application application;
    private final Name name;
    private final int number = history.nextNumber();
    private CompletableFuture<?> future;
    private Held held;
    private boolean isRefused;
    private Runnable endWork = () -> {};

    private Request(Application application, Name name) {
      this.application = application;
      this.name = name;
    }

    /**
     * Records and checks a grant of the lock. The notification may arrive late, when the lock has already passed to
     * another member.
     */
    private void granted(Held granted, long termBefore) {
      log.accept(this + " is granted term " + granted.term());
      for (Request other : open) {
        history.require(!other.isGranted() || !other.name.equals(name)
            || (!other.isOf(application) && !(other.held.isHeld() && granted.isHeld())), Guarantee.SINGLE_HOLDER,
            () -> this + " is granted while " + other + " holds it");
      }
      held = granted;
      long latest = held.isHeld() ? terms.get(name).last() : termBefore;
      history.require(terms.get(name).add(held.term()) && held.term() > latest, Guarantee.EPOCHS_RISE,
          () -> this + " is granted term " + held.term() + ", but term " + terms.get(name).last() + " was granted");
      if (held.isHeld()) {
        endWork = application.beginWork(name, number, held.term());
      }
    }

    public boolean isOf(Application caller) {
      return application == caller;
    }

    public boolean isRefused() {
      return isRefused;
    }

    public boolean isGranted() {
      return held != null;
    }

    public boolean isHeld() {
      return isGranted() && held.isHeld();
    }

    /** Returns whether the lock is open but not held, and {@code lost()} has not completed. */
    public boolean isLostSilently() {
      return isGranted() && open.contains(this) && !held.isHeld() && !held.lost().toCompletableFuture().isDone();
    }

    /** Closes the lock if it was granted, and otherwise cancels the request. Idempotent. */
    public void end() {
      if (held == null) {
        future.cancel(false);
      } else if (open.remove(this)) {
        log.accept(this + " closes");
        endWork.run();
        held.close();
      }
    }

    @Override
    public String toString() {
      return application.node() + " #" + number + " for " + name;
    }
  }
}
