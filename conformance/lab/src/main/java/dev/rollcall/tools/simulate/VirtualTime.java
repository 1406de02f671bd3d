package dev.rollcall.tools.simulate;

import java.time.Duration;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * A clock that jumps from one appointment to the next.
 *
 * <p>An appointment may {@linkplain #sleep sleep} in the middle, for example in a call to a slow store. Its stack then
 * stays on its thread, and another thread goes on with the next appointment. Only one of these threads runs at a time,
 * and the appointments alone decide which one, so the order is the same in each run. Not thread-safe otherwise.
 */
public final class VirtualTime {
  private static final ExecutorService THREADS = Executors.newCachedThreadPool(work -> {
    Thread thread = new Thread(work, "virtual-time");
    thread.setDaemon(true);
    return thread;
  });

  private final PriorityQueue<Appointment> appointments = new PriorityQueue<>();
  private final Semaphore finished = new Semaphore(0);
  private boolean sleepers;
  private boolean maySleep;
  private Throwable failure;
  private long nowNanos;
  private long endNanos;
  private long made;

  /** Either does something, or lets a stack go on that sleeps. */
  private record Appointment(long atNanos, long number, Runnable action, Semaphore sleeper)
      implements Comparable<Appointment> {
    @Override
    public int compareTo(Appointment other) {
      return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(number, other.number);
    }
  }

  /** Returns the nanoseconds since the beginning. */
  public long nowNanos() {
    return nowNanos;
  }

  public Duration now() {
    return Duration.ofNanos(nowNanos);
  }

  /** Returns a moment as people read it: minutes and seconds. */
  public static String clock(Duration at) {
    return String.format(Locale.ROOT, "%02d:%02d", at.toMinutes(), at.toSecondsPart());
  }

  /** Returns a time in seconds, as timelines have it. */
  public static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.2f", time.toNanos() / 1e9);
  }

  /** Has something done at an instant; at once, after what is due already, if that is past. */
  public void at(long atNanos, Runnable action) {
    appointments.add(new Appointment(Math.max(atNanos, nowNanos), made++, action, null));
  }

  /** Allows appointments to sleep from the next {@link #pass} on, which then costs some microseconds more. */
  public void allowSleep() {
    sleepers = true;
  }

  /** Lets the others go on for so long. Only an appointment may call this. */
  void sleep(long nanos) {
    Semaphore self = new Semaphore(0);
    wake(self, nowNanos + nanos);
    sleep(self);
  }

  /** Lets the others go on until one of them calls {@link #wake} for this sleeper. */
  void sleep(Semaphore self) {
    if (!maySleep) {
      throw new IllegalStateException("only an appointment may sleep, and only if allowSleep was called before pass");
    }
    // A sleeper that is next, often this one, needs no other thread to wake it.
    if (!appointments.isEmpty() && appointments.peek().sleeper != null && appointments.peek().atNanos <= endNanos) {
      keepUntilEnd();
    } else {
      THREADS.execute(this::keepAppointments);
    }
    self.acquireUninterruptibly();
  }

  void wake(Semaphore sleeper, long atNanos) {
    appointments.add(new Appointment(Math.max(atNanos, nowNanos), made++, null, sleeper));
  }

  /** Lets so much time pass. An appointment that still sleeps at the end goes on in the next call. */
  public void pass(Duration time) {
    endNanos = nowNanos + time.toNanos();
    if (sleepers) {
      maySleep = true;
      THREADS.execute(this::keepAppointments);
      finished.acquireUninterruptibly();
      maySleep = false;
      if (failure != null) {
        throw new IllegalStateException("an appointment failed at " + now(), failure);
      }
    } else {
      keepUntilEnd();
    }
    nowNanos = endNanos;
  }

  private void keepAppointments() {
    try {
      if (!keepUntilEnd()) {
        return;
      }
    } catch (Throwable e) {
      failure = e;
    }
    finished.release();
  }

  /** Returns false if a sleeper goes on with the appointments, on its own thread. */
  private boolean keepUntilEnd() {
    while (!appointments.isEmpty() && appointments.peek().atNanos <= endNanos) {
      Appointment next = appointments.remove();
      nowNanos = next.atNanos;
      if (next.sleeper != null) {
        next.sleeper.release();
        return false;
      }
      next.action.run();
    }
    return true;
  }
}
