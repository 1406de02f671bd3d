package dev.rollcall.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorId;
import dev.rollcall.MemberMetrics;
import dev.rollcall.runtime.loop.Diagnostics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what becomes of the exceptions of a process that the test kit has ended. */
class CrashFailuresTest {
  private static final ActorId CART = ActorId.of("cart");

  private final TestCluster cluster = new TestCluster(TestNodeTest.LONG_LEASE);
  private final AtomicInteger closes = new AtomicInteger();

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private TestNode hostWhoseWorkerCloses(Runnable close) {
    cluster.start(1, (builder, store) -> builder.requiredActors(List.of(CART)).actorFactory((actor, fence) -> () -> {
      closes.incrementAndGet();
      close.run();
    }).start());
    return cluster.awaitHost(CART);
  }

  private static void fail(boolean isAssertion) {
    if (isAssertion) {
      throw new AssertionError("injected");
    }
    throw new IllegalStateException("injected");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nothing_that_a_crashed_process_throws_is_recorded(boolean isAssertion) {
    hostWhoseWorkerCloses(() -> fail(isAssertion)).crash();
    cluster.await("the worker is closed", () -> closes.get() == 1);
    cluster.close();

    assertThat(cluster.failures()).isEmpty();
  }

  @Test
  void after_a_restart_only_the_failures_of_the_new_process_are_recorded() {
    AtomicInteger processes = new AtomicInteger();
    TestNode node = cluster.start("n1", (builder, store) -> {
      if (processes.incrementAndGet() == 2) {
        builder.metrics(new MemberMetrics() {
          @Override
          public void step(String action, String result, Duration took) {
            throw new IllegalStateException("of the new process");
          }
        });
      }
      return builder.requiredActors(List.of(CART)).actorFactory((actor, fence) -> () -> fail(false)).start();
    });
    cluster.awaitHost(CART);

    node.restart();

    cluster.await("a failure is recorded", () -> !cluster.failures().isEmpty());
    assertThat(cluster.failures()).extracting(Throwable::getMessage).containsOnly("of the new process");
  }

  @Test
  void closing_the_cluster_records_no_exception() {
    hostWhoseWorkerCloses(() -> fail(false));
    cluster.close();

    assertThat(closes).hasValue(1);
    assertThat(cluster.failures()).isEmpty();
  }

  @Test
  void an_assertion_that_fails_while_the_cluster_closes_still_fails_the_test() {
    hostWhoseWorkerCloses(() -> fail(true));

    assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class).hasMessageContaining("injected");
  }

  /** The tests have no SLF4J provider, so this writes to the queue through which a member logs its exceptions. */
  @Test
  void a_crashed_process_logs_nothing() {
    TestNode node = cluster.start(1).get(0);
    Diagnostics log = assertThat(node.member())
        .extracting("diagnostics", InstanceOfAssertFactories.type(Diagnostics.class)).actual();
    List<String> lines = new CopyOnWriteArrayList<>();

    log.execute(() -> lines.add("before"));
    node.crash();
    log.execute(() -> lines.add("after"));
    log.flush().join();

    assertThat(lines).containsExactly("before");
  }
}
