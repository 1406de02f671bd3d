package dev.rollcall.comparison.run;

import dev.rollcall.comparison.candidate.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** The events that the candidate processes of one product have reported. Thread-safe. */
final class EventLog {
  private final List<Event> events = new ArrayList<>();

  synchronized void add(Event event) {
    events.add(event);
    notifyAll();
  }

  synchronized void clear() {
    events.clear();
  }

  synchronized List<Event> snapshot() {
    return List.copyOf(events);
  }

  /** Returns the first matching event, and waits for one if necessary. The log must not be cleared meanwhile. */
  synchronized Event await(String description, Duration timeout, Predicate<Event> wanted)
      throws InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (int next = 0;; next++) {
      while (next >= events.size()) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          throw new TimeoutException("waited " + timeout.toSeconds() + " s for " + description);
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      if (wanted.test(events.get(next))) {
        return events.get(next);
      }
    }
  }
}
