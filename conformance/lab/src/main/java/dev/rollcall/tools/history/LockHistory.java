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
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records and checks the lock requests of all applications in a cluster. Also records each lock holder as a worker, so
 * that the {@link History} checks the holder against the store. Thread-safe.
 */
public final class LockHistory {
  private final History history;
  private final Supplier<ReadView> store;
  private final Keys keys;
  private final Consumer<String> log;

  // Guarded by the history's lock.
  private final List<Request> open = new ArrayList<>();
  private final Map<Name, NavigableSet<Long>> terms = new LinkedHashMap<>();

  /** A call that blocks until it has the lock, or returns empty if the lock is busy. */
  public interface BlockingCall {
    Optional<Held> call() throws InterruptedException, TimeoutException, ExecutionException;
  }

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
    Request request = begin(application, lock, onlyTries);
    request.future = onlyTries ? ((MemberLock) lock).tryAcquireAsync() : lock.acquireAsync();
    request.future.whenComplete((value, failure) -> {
      if ((value instanceof Optional<?> tried ? tried.orElse(null) : value) instanceof Held held) {
        request.granted(held);
        onGrant.accept(request);
      } else {
        request.denied(failure);
      }
    });
    return request;
  }

  /** Like {@link #request}, for a real thread. Returns once the request is granted, refused or finds the lock busy. */
  public Request acquire(Application application, ClusterLock lock, boolean onlyTries, BlockingCall call)
      throws InterruptedException, TimeoutException {
    Request request = begin(application, lock, onlyTries);
    try {
      call.call().ifPresentOrElse(request::granted, () -> request.denied(null));
    } catch (InterruptedException | TimeoutException e) {
      request.remove("gives up: " + e);
      throw e;
    } catch (ExecutionException e) {
      request.denied(e.getCause());
    } catch (RuntimeException e) {
      request.denied(e);
    }
    return request;
  }

  private Request begin(Application application, ClusterLock lock, boolean onlyTries) {
    synchronized (history) {
      Request request = new Request(application, Name.lock(lock.name()), onlyTries);
      log.accept(request + (onlyTries ? " tries" : " waits"));
      open.add(request);
      return request;
    }
  }

  /** Asks every granted lock whether it is held. At most one of each name may be. */
  public void checkHolders() {
    List<Request> requests = open();
    for (int i = 0; i < requests.size(); i++) {
      Request first = requests.get(i);
      if (!first.isHeld()) {
        continue;
      }
      for (int j = i + 1; j < requests.size(); j++) {
        Request second = requests.get(j);
        // On real threads, the lock can pass from the first to the second between two queries.
        if (second.name.equals(first.name) && second.isHeld() && first.isHeld()) {
          history.require(false, Guarantee.SINGLE_HOLDER, () -> first + " and " + second + " are both held");
        }
      }
    }
  }

  /** Returns the requests that are waiting for or holding a lock, oldest first. */
  public List<Request> open() {
    synchronized (history) {
      return List.copyOf(open);
    }
  }

  /**
   * Checks liveness after all locks have been released. A lock request may still be waiting if its member has not
   * joined the cluster.
   */
  private void atRest(HistoryChecker checker, Findings findings) {
    for (Request request : open) {
      Member member = checker.member(request.application.source());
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
    private final boolean onlyTries;
    private final long termBefore;
    private volatile CompletableFuture<?> future = CompletableFuture.completedFuture(null);
    private volatile Held held;
    private volatile boolean isRefused;
    private volatile boolean isInClose;
    private volatile Runnable endWork = () -> {};

    private Request(Application application, Name name, boolean onlyTries) {
      this.application = application;
      this.name = name;
      this.onlyTries = onlyTries;
      this.termBefore = terms.computeIfAbsent(name, _ -> new TreeSet<>(Set.of(0L))).last();
    }

    /**
     * Records and checks a grant of the lock. The notification may arrive late, when the lock has already passed to
     * another member.
     */
    private void granted(Held granted) {
      synchronized (history) {
        log.accept(this + " is granted term " + granted.term());
        for (Request other : open) {
          history.require(!other.isGranted() || !other.name.equals(name)
              || ((!other.isOf(application) || other.isInClose) && !(other.held.isHeld() && granted.isHeld())),
              Guarantee.SINGLE_HOLDER, () -> this + " is granted while " + other + " holds it");
        }
        held = granted;
        long latest = held.isHeld() ? terms.get(name).last() : termBefore;
        history.require(terms.get(name).add(held.term()) && held.term() > latest, Guarantee.EPOCHS_RISE,
            () -> this + " is granted term " + held.term() + ", but term " + terms.get(name).last() + " was granted");
        if (held.isHeld()) {
          endWork = application.beginWork(name, number, held.term());
        }
      }
    }

    /** @param failure null if the lock was busy */
    private void denied(Throwable failure) {
      remove("ends: " + (failure == null ? "busy" : failure));
      isRefused = failure instanceof IllegalStateException && !(failure instanceof CancellationException);
      // This also allows CancellationException, which extends IllegalStateException.
      history.require(failure == null || failure instanceof IllegalStateException
          || (onlyTries && failure instanceof StoreUnavailableException), Guarantee.FUTURES_TELL_THE_TRUTH,
          () -> this + " fails with " + failure);
      // A thread ends each request before it makes the next.
      history.require(!String.valueOf(failure).contains("not reentrant"), Guarantee.NO_LOCK_IS_LEFT_BEHIND,
          () -> this + " meets an earlier request of its thread: " + failure);
    }

    /** Returns false if the request had already ended. */
    private boolean remove(String how) {
      synchronized (history) {
        boolean wasOpen = open.remove(this);
        if (wasOpen) {
          log.accept(this + " " + how);
        }
        return wasOpen;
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
      return isGranted() && open().contains(this) && !held.isHeld() && !held.lost().toCompletableFuture().isDone();
    }

    /** Records that the holder's thread is about to call a {@code close} that leaves, which gives up the lock. */
    public void closesMember() {
      isInClose = true;
      history.record(new Event.ClosesFromWork(application.source(), name));
    }

    /** Closes the lock if it was granted, and otherwise cancels the request. Idempotent. */
    public void end() {
      if (held == null) {
        future.cancel(false);
      } else if (remove("closes")) {
        endWork.run();
        held.close();
        history.require(!held.isHeld(), Guarantee.SINGLE_HOLDER, () -> this + " is held after it was closed");
      }
    }

    @Override
    public String toString() {
      return application.node() + " #" + number + " for " + name;
    }
  }
}
