package dev.rollcall.runtime.loop;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** A member's thread and those that ask something of it or end it, interleaved at each access to what they share. */
class MemberThreadSchedulesTest {
  private static final int SCHEDULES = 500;

  /** When the driver wants to be run again. */
  private static final long NEVER = Long.MAX_VALUE;

  @Test
  void whatItHasHeardItDoesBeforeItEnds() {
    Lincheck.runConcurrentTest(SCHEDULES, () -> {
      AtomicInteger done = new AtomicInteger();
      AtomicInteger atEnd = new AtomicInteger();
      AtomicReference<Boolean> heard = new AtomicReference<>();
      AtomicReference<Thread> thread = new AtomicReference<>();
      MemberThread member = start(thread, () -> atEnd.set(done.get()));
      Thread asking = new Thread(() -> heard.set(member.request(done::incrementAndGet)));
      asking.start();
      member.end();
      join(asking);
      join(thread.get());
      must(atEnd.get() == (heard.get() ? 1 : 0), "what was heard was not done");
      must(!member.request(done::incrementAndGet), "heard after the end");
    });
  }

  /** If it did, the last join would never end, and Lincheck would say so. */
  @Test
  void itDoesNotSleepOverARequest() {
    Lincheck.runConcurrentTest(SCHEDULES, () -> {
      AtomicReference<Thread> thread = new AtomicReference<>();
      MemberThread member = start(thread, () -> {});
      must(member.request(member::end), "not heard");
      join(thread.get());
    });
  }

  private static MemberThread start(AtomicReference<Thread> thread, Runnable last) {
    MemberThread member = new MemberThread(work -> {
      thread.set(new Thread(work));
      return thread.get();
    }, new FailureLog(NOPLogger.NOP_LOGGER, "node=n1"));
    member.start(() -> NEVER, last);
    return member;
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** AssertJ does not run under Lincheck. */
  private static void must(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }
}
