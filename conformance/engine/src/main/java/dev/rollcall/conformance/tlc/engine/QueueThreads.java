package dev.rollcall.conformance.tlc.engine;

import java.util.Arrays;
import tlc2.tool.queue.IStateQueue;

/** Stops the background threads that read and write the files of TLC's state queue. */
public final class QueueThreads {
  private QueueThreads() {}

  /**
   * Shuts down TLC's state queue and waits for its I/O threads, which are in the caller's thread group. TLC signals
   * shutdown only once, so a thread could miss the signal while starting or writing, and wait forever. This method
   * therefore repeats the signal.
   */
  public static void end(IStateQueue queue) {
    queue.finishAll();
    boolean interrupted = false;
    Thread[] all = new Thread[2 * Thread.activeCount() + 1];
    for (Thread thread : Arrays.copyOf(all, Thread.currentThread().getThreadGroup().enumerate(all, false))) {
      while (thread.getClass().getName().contains("StatePool") && thread.isAlive()) {
        try {
          queue.finishAll();
          thread.join(1);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
