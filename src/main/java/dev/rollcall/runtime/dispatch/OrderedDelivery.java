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
 * Runs the handlers of the requests that have waited for one worker. They run in order on one thread, within a budget
 * of time that grows with each handler. When that is used up, another thread takes over, so that the quick handlers
 * behind a blocked one stay in order. If that does not help, all remaining handlers get their own threads.
 */
@UnderOwner
final class OrderedDelivery {
  private static final Duration INITIAL_BUDGET = Duration.ofMillis(40);
  private static final Duration PER_TAKEOVER = Duration.ofMillis(5);
  private static final int MAX_TAKEOVERS = 2;
  /** Quick handlers add more to the budget than they use, so that a backlog of any length stays in order. */
  private static final Duration PER_HANDLER = Duration.ofNanos(100_000);

  private final Owner owner;
  private final Executor threads;
  private final Queue<Runnable> handlers;
  /** The number of takeovers so far, which identifies the thread that may begin handlers. */
  private int turn;

  /** When the budget is used up, unless further handlers end. */
  private long budgetEndNanos;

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
    Optional<Runnable> next = owner.decide(this::begin);
    while (next.isPresent()) {
      next.get().run();
      next = owner.decide(() -> own == turn ? takeNext() : Optional.empty());
    }
  }

  /** The budget runs only from now on, because waiting for a thread says nothing about the handlers. */
  private Optional<Runnable> begin() {
    Duration budget = turn == 0 ? INITIAL_BUDGET : PER_TAKEOVER;
    budgetEndNanos = owner.nanos() + budget.toNanos();
    owner.after(budget, this::checkBudget);
    return Optional.ofNullable(handlers.poll());
  }

  private Optional<Runnable> takeNext() {
    budgetEndNanos += PER_HANDLER.toNanos();
    return Optional.ofNullable(handlers.poll());
  }

  private void checkBudget() {
    if (handlers.isEmpty()) {
      return;
    }
    long left = budgetEndNanos - owner.nanos();
    if (left > 0) {
      owner.after(Duration.ofNanos(left), this::checkBudget);
    } else {
      turn++;
      submit();
    }
  }
}
