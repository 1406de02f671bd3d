package dev.rollcall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class AwaitilityDefaultsTest {
  @Test
  void a_wait_starts_at_once_and_lasts_up_to_a_minute() {
    assertThat(Awaitility.getDefaultPollDelay()).isZero();
    assertThat(Awaitility.getDefaultTimeout()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void a_condition_is_evaluated_on_the_thread_that_waits() {
    assertThat(await().until(Thread::currentThread, _ -> true)).isSameAs(Thread.currentThread());
  }

  @Test
  void a_wait_installs_no_handler_for_uncaught_exceptions() {
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    await().untilAsserted(() -> assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(before));
  }

  @Test
  void the_copy_in_the_engine_is_identical() {
    Path source = Path.of("test/java/dev/rollcall/AwaitilityDefaults.java");
    assertThat(Path.of("../conformance/engine/src").resolve(source)).hasSameTextualContentAs(source);
  }
}
