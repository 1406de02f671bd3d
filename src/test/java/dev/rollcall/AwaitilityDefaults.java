package dev.rollcall;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Configures Awaitility for all tests. A {@code main} method that uses Awaitility must call {@link #apply} itself.
 *
 * <p>The engine depends on no other module, so it has a copy of this file. {@code AwaitilityDefaultsTest} compares the
 * two.
 */
public final class AwaitilityDefaults {
  /** Long enough for an overloaded machine. Use a shorter one if even faulty code would eventually pass. */
  public static final Duration TIMEOUT = Duration.ofMinutes(1);

  private AwaitilityDefaults() {}

  public static void apply() {
    Awaitility.setDefaultTimeout(TIMEOUT);
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(2));
    // Conditions count threads, and use state that is confined to the caller's thread.
    Awaitility.pollInSameThread();
    // Tests let other threads fail on purpose, which must not end a wait.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }

  /** Registered as a service, so that it also runs in an IDE. */
  public static final class Listener implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
      apply();
    }
  }
}
