package dev.rollcall.runtime.loop;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Calls a driver whenever its work is due, and runs requests from other threads between those calls. Thread-safe. */
public interface EventLoop {
  /** The driver returns the nanoseconds until its next call. {@code last} runs once, before the loop ends. */
  void start(LongSupplier driver, Runnable last);

  /** Returns whether the loop was started and has ended, for any reason. */
  boolean isDead();

  /** Requests another iteration. Never waits for the current one. */
  void wake();

  /** Runs a request in the loop soon. Returns false if the loop has ended, so the request will not run. */
  boolean request(Runnable request);

  /** Ends the loop after the current iteration and all requests submitted so far. */
  void end();

  boolean isCurrent();

  /** Waits until the loop has ended. Returns at once if called in the loop. */
  void awaitEnd(Duration atMost) throws InterruptedException;
}
