package dev.rollcall.store.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Virtual time, which passes when a caller sleeps. Not thread-safe. */
public final class ManualTimer implements DelayedStore.Timer {
  private final List<Scheduled> scheduled = new ArrayList<>();
  private long now;

  private record Scheduled(long nanos, Runnable action) {}

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public void sleep(long nanos) {
    now += nanos;
    List<Scheduled> due = scheduled.stream().filter(each -> each.nanos <= now).toList();
    scheduled.removeAll(due);
    due.forEach(each -> each.action.run());
  }

  @Override
  public void after(long nanos, Runnable action) {
    scheduled.add(new Scheduled(now + nanos, action));
  }

  /** Runs the task and returns the elapsed virtual time. */
  public Duration time(Runnable work) {
    long began = now;
    work.run();
    return Duration.ofNanos(now - began);
  }
}
