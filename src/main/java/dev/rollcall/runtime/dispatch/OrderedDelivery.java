package dev.rollcall.runtime.dispatch;

import dev.rollcall.runtime.ownership.Owner;
import dev.rollcall.runtime.ownership.UnderOwner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Runs the handlers of the requests that have waited for one worker. They run in order on one thread while they are
 * quick. Otherwise another thread takes over, so that the quick handlers behind a blocked one stay in order. If that
 * does not help, all remaining handlers get their own threads. Slow handlers thus delay the others by 50 ms in all.
 */
@UnderOwner
final class OrderedDelivery {
  private static final Duration FIRST_CHECK = Duration.ofMillis(40);
  private static final Duration NEXT_CHECK = Duration.ofMillis(5);
  private static final int MAX_TAKEOVERS = 2;
  /** A thread whose handlers take no longer on average keeps its turn, so that a long backlog stays in order. */
  private static final Duration QUICK = Duration.ofNanos(100_000);

  private final Owner owner;
  private final Executor threads;
  private final Queue<Runnable> handlers;
  /** The number of takeovers so far, which identifies the thread that may begin handlers. */
  private int turn;

  OrderedDelivery(Owner owner, Executor threads, List<Runnable> handlers) {
    this.owner = owner;
    this.threads = threads;
    this.handlers = new ArrayDeque<>(handlers);
  }

  /** Submits the handlers that have not begun. */
  void submit() {
    if (turn <= MAX_TAKEOVERS) {
      int own = turn;
      owner.later(() -> threads.execute(() -> runInOrder(own)));
    } else {
      List<Runnable> remaining = List.copyOf(handlers);
      handlers.clear();
      owner.later(() -> remaining.forEach(threads::execute));
    }
  }

  @UnderOwner(false)
  private void runInOrder(int own) {
    // The allowance begins only now, because waiting for a thread says nothing about the handlers.
    owner.change(() -> checkAfter(own == 0 ? FIRST_CHECK : NEXT_CHECK));
    for (Optional<Runnable> next = take(own); next.isPresent(); next = take(own)) {
      next.get().run();
    }
  }

  @UnderOwner(false)
  private Optional<Runnable> take(int own) {
    return owner.decide(() -> own == turn ? Optional.ofNullable(handlers.poll()) : Optional.empty());
  }

  private void checkAfter(Duration allowance) {
    int before = handlers.size();
    owner.after(allowance, () -> {
      if (before - handlers.size() >= allowance.dividedBy(QUICK)) {
        checkAfter(NEXT_CHECK);
      } else if (!handlers.isEmpty()) {
        turn++;
        submit();
      }
    });
  }
}
