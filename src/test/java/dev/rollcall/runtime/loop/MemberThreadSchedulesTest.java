package dev.rollcall.runtime.loop;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Uses Lincheck to interleave a member's thread with threads that submit requests to it or stop it. */
@Tag("slow")
class MemberThreadSchedulesTest {
  private static final int SCHEDULES = 500;

  private static final long NEVER = Long.MAX_VALUE;

  @Test
  void every_accepted_request_runs_before_the_member_thread_ends() {
    Lincheck.runConcurrentTest(SCHEDULES, () -> {
      AtomicInteger done = new AtomicInteger();
      AtomicInteger atEnd = new AtomicInteger();
      AtomicReference<Boolean> accepted = new AtomicReference<>();
      AtomicReference<Thread> thread = new AtomicReference<>();
      MemberThread member = start(thread, () -> atEnd.set(done.get()));
      Thread requester = new Thread(() -> accepted.set(member.request(done::incrementAndGet)));
      requester.start();
      member.end();
      join(requester);
      join(thread.get());
      check(atEnd.get() == (accepted.get() ? 1 : 0), "a request must run if and only if it was accepted");
      check(!member.request(done::incrementAndGet), "a request was accepted after the end");
    });
  }

  /** A lost wakeup would block the final {@code join} forever, which Lincheck reports. */
  @Test
  void a_request_always_wakes_the_member_thread() {
    Lincheck.runConcurrentTest(SCHEDULES, () -> {
      AtomicReference<Thread> thread = new AtomicReference<>();
      MemberThread member = start(thread, () -> {});
      check(member.request(member::end), "the request was rejected");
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

  /** Asserts the condition without AssertJ, which does not run under Lincheck. */
  private static void check(boolean condition, String message) {
    if (!condition) {
      throw new AssertionError(message);
    }
  }
}
