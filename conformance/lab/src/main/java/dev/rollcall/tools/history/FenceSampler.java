package dev.rollcall.tools.history;

import dev.rollcall.DamagedValueException;
import dev.rollcall.Fence;
import dev.rollcall.StaleFenceException;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.Store;
import dev.rollcall.store.StoreUnavailableException;
import dev.rollcall.store.Transaction;
import dev.rollcall.tools.history.Event.Source;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives the primary, and the latest work on each name, a write that has passed its fence, and tries to commit it when
 * the successor starts. The write changes no key. Thread-safe.
 */
final class FenceSampler {
  private static final Bytes KEY = Bytes.utf8("late-write");

  private final Store store;
  private final Map<Name, Writer> writers = new ConcurrentHashMap<>();
  private final Writer primary = new Writer();

  private record Handover(boolean isStale, boolean formerWrites) {}

  FenceSampler(Store store) {
    this.store = store;
  }

  /**
   * Tries the fences of a work that starts and of its predecessor. Returns empty if it succeeds no other work. Each
   * worker of an actor has its own fence, but all work of one term shares one.
   */
  Optional<Event> started(Source source, Name name, Fence fence) {
    return writers.computeIfAbsent(name, _ -> new Writer()).succeed(fence, !name.isElection())
        .map(tried -> new Event.FencesTried(source, name, fence.token(), tried.isStale, tried.formerWrites));
  }

  /** Returns whether the fence is that of a new primary, whose predecessor still commits a fenced write. */
  boolean formerPrimaryWrites(Fence current) {
    return primary.succeed(current, false).filter(Handover::formerWrites).isPresent();
  }

  /** Begins each write again while its fence passes, because the store would reject an old transaction anyway. */
  void renew() {
    writers.values().forEach(Writer::renew);
    primary.renew();
  }

  void abort() {
    writers.values().forEach(Writer::abort);
    primary.abort();
  }

  private final class Writer {
    /** Null until the first work has started. */
    private Fence fence;
    private Optional<Transaction> checked = Optional.empty();
    private boolean isStale;

    synchronized Optional<Handover> succeed(Fence next, boolean isOfWorker) {
      // On real threads, a start can also be overtaken by its successor's.
      if (fence != null && (next.token() < fence.token() || (next.token() == fence.token() && !isOfWorker))) {
        return Optional.empty();
      }
      boolean formerWrites = fence != null && (commits(checked) || commits(begin()));
      fence = next;
      isStale = false;
      checked = begin();
      return Optional.of(new Handover(isStale, formerWrites));
    }

    synchronized void renew() {
      Optional<Transaction> fresh = fence == null || isStale ? Optional.empty() : begin();
      if (fresh.isPresent()) {
        checked.ifPresent(Transaction::close);
        checked = fresh;
      }
    }

    synchronized void abort() {
      checked.ifPresent(Transaction::close);
      checked = Optional.empty();
    }

    /** Begins a fenced write, or returns empty if the fence does not pass. */
    private Optional<Transaction> begin() {
      Transaction write = store.begin();
      try {
        fence.check(write);
        write.addWriteConflict(KEY);
        return Optional.of(write);
      } catch (StaleFenceException | DamagedValueException | StoreUnavailableException e) {
        isStale = e instanceof StaleFenceException;
        write.close();
        return Optional.empty();
      }
    }

    private static boolean commits(Optional<Transaction> write) {
      try (Transaction open = write.orElse(null)) {
        return open != null && open.tryCommit() instanceof CommitOutcome.Committed;
      } catch (StoreUnavailableException e) {
        return false;
      }
    }
  }
}
