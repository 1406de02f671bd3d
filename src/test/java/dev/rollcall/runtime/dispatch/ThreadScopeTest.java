package dev.rollcall.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreadScopeTest {
  private final ThreadScope<String> scope = new ThreadScope<>();
  private final List<String> seen = new ArrayList<>();

  @Test
  void a_subtask_does_not_see_the_value_of_the_thread_that_forked_it() {
    scope.run("handler", () -> {
      forkAndJoin(() -> seen.add(scope.get()));
      seen.add(scope.get());
    });
    assertThat(seen).containsExactly(null, "handler");
  }

  /** Uses reflection, because {@code StructuredTaskScope} is a preview API in Java 25. */
  private static void forkAndJoin(Runnable subtask) {
    try {
      Class<?> type = Class.forName("java.util.concurrent.StructuredTaskScope");
      try (AutoCloseable tasks = (AutoCloseable) type.getMethod("open").invoke(null)) {
        type.getMethod("fork", Runnable.class).invoke(tasks, subtask);
        type.getMethod("join").invoke(tasks);
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}
