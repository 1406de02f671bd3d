package dev.rollcall.tools.cli;

import java.time.Duration;
import java.time.Instant;

/** The clock that a command reads and waits on. */
public interface CommandClock {
  CommandClock REAL = new CommandClock() {
    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public Instant now() {
      return Instant.now();
    }

    @Override
    public boolean pause(Duration time) {
      try {
        Thread.sleep(time.toMillis(), time.toNanosPart() % 1_000_000);
        return true;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  };

  /** Returns monotonic nanoseconds. */
  long nanos();

  /** Returns wall-clock time, for display. */
  Instant now();

  /** Waits for the given time; returns false if the command should stop. */
  boolean pause(Duration time);
}
