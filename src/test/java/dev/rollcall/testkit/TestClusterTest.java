package dev.rollcall.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorId;
import dev.rollcall.Election;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.Latches;
import dev.rollcall.status.StatusReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how {@link TestCluster} waits, reports timeouts, rejects misuse and closes. */
@Tag("realtime")
class TestClusterTest {
  private static final ActorId CART = ActorId.of("cart");
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final Duration LONG = Duration.ofSeconds(60);

  private final TestCluster cluster = new TestCluster();
  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  @AfterEach
  void closeCluster() {
    released.countDown();
    cluster.setTimeout(LONG);
    cluster.close();
  }

  private void stuckInApplication() {
    entered.countDown();
    Latches.await(released);
  }

  private static ActorFactory onOpen(Consumer<ActorId> callback) {
    return (actor, fence) -> {
      callback.accept(actor);
      return () -> {};
    };
  }

  private List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
        .filter(name -> name.startsWith("rollcall-" + cluster.name() + "-")).toList();
  }

  /**
   * Asserts that the cluster fails to settle, with a timeout message that contains all given strings. Retries, because
   * on a busy machine the message can briefly list other reasons.
   */
  private void assertUnsettledBecause(String... parts) {
    cluster.setTimeout(SHORT);
    await("a timeout names " + List.of(parts)).timeoutMessage(cluster::toString).until(() -> {
      try {
        cluster.awaitSettled();
        return false;
      } catch (AssertionError e) {
        return Stream.of(parts).allMatch(e.getMessage()::contains);
      }
    });
    cluster.setTimeout(LONG);
  }

  @Test
  void the_test_cluster_settles_only_after_pending_actor_placement_requests_have_completed() {
    try (TestCluster stable = new TestCluster(TestNodeTest.LONG_LEASE)) {
      TestNode host = stable.start("a", (builder, store) -> builder.hostsActors(true).start());
      IntStream.range(0, 50).forEach(i -> host.member().actors().place(ActorId.of("shard-" + i)));
      stable.awaitSettled();
      assertThat(new StatusReader(stable.store(), stable.name()).read().orElseThrow().actorsPlaced()).isEqualTo(50);
    }
  }

  @Test
  void all_actors_have_started_once_the_cluster_has_settled_even_after_a_crash() {
    Set<ActorId> started = ConcurrentHashMap.newKeySet();
    TestNode first = cluster.start("a", (builder, store) -> builder.hostsActors(true).start());
    IntStream.range(0, 50)
        .forEach(i -> TestNodeTest.retry(() -> first.member().actors().place(ActorId.of("shard-" + i))));
    cluster.awaitSettled();
    assertThat(new StatusReader(cluster.store(), cluster.name()).read().orElseThrow().actorsPlaced()).isEqualTo(50);
    cluster.start(2, (builder, store) -> builder.actorFactory(onOpen(started::add)).start());
    first.crash();
    cluster.awaitSettled();
    assertThat(started).hasSize(50);
  }

  @Test
  void the_view_of_a_settled_test_cluster_excludes_departed_and_closed_members() {
    List<TestNode> nodes = cluster.start(3, (builder, store) -> builder.leaveOnClose(Duration.ZERO).start());
    nodes.get(0).member().leave();
    cluster.awaitSettled();
    assertThat(nodes.get(2).member().view().contains(nodes.get(0).id())).isFalse();
    nodes.get(1).member().close();
    cluster.awaitSettled();
    assertThat(nodes.get(2).member().view().members()).containsExactly(nodes.get(2).id());
  }

  @Test
  void an_observer_that_is_cut_off_sees_no_changes_until_it_is_healed() {
    cluster.start(1);
    TestObserver router = cluster.observe();
    cluster.awaitSettled();
    router.link().cutOff();
    cluster.start(1);
    cluster.awaitSettled();
    assertThat(router.observer().view().contains(NodeId.of("n2"))).isFalse();
    router.link().heal();
    cluster.awaitSettled();
    assertThat(router.observer().view().size()).isEqualTo(2);
    router.close();
    cluster.awaitSettled();
  }

  @Test
  void the_timeout_message_shows_each_node_and_the_stack_of_a_blocked_open() {
    TestNode host =
        cluster.start("host",
            (builder, store) -> builder.actorFactory(onOpen(a -> stuckInApplication())).start());
    List<TestNode> others = cluster.start(2);
    TestNodeTest.retry(() -> host.member().actors().activate(CART));
    Latches.await(entered);
    others.get(0).cutOff();
    others.get(1).crash();
    assertUnsettledBecause("timed out after 50 ms waiting until the cluster has settled: ",
        "host is starting or stopping cart", "host: no fault, ACTIVE, primary, lease ", "LISTENER_BLOCKED: ",
        "actors starting or stopping: cart", "n1: cut off, ACTIVE, no lease", "STORE_UNREACHABLE: ", "n2: crashed",
        "thread rollcall-" + cluster.name() + "-host-open is TIMED_WAITING", "stuckInApplication");
    assertThat(cluster.toString()).as("idle threads").doesNotContain("getTask");
    released.countDown();
    cluster.awaitSettled();
  }

  @Test
  void the_test_cluster_does_not_settle_while_the_leader_callback_of_the_only_candidate_is_blocked() {
    Election election = cluster.start(1).get(0).member().election("job");
    election.openWhileLeading(() -> {
      stuckInApplication();
      return () -> {};
    });
    assertUnsettledBecause("no live node leads job", "campaigns for: job");
    released.countDown();
    cluster.awaitSettled();
  }

  @Test
  void the_cluster_does_not_settle_while_no_node_can_host_an_actor() {
    TestNode host = cluster.start("host", (builder, store) -> builder.hostsActors(true).start());
    cluster.start("gateway", (builder, store) -> builder.hostsActors(false).start());
    TestNodeTest.retry(() -> host.member().actors().place(CART));
    host.crash();
    assertUnsettledBecause("1 actor(s) wait to move");
  }

  @Test
  void an_interrupted_thread_stops_waiting_for_a_condition_but_can_still_close_the_test_cluster() {
    cluster.start(1);
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> cluster.await("never", () -> false)).isInstanceOf(AssertionError.class)
        .hasMessageContaining("interrupted while waiting until never\nn1: ");
    cluster.close();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(threads()).isEmpty();
  }

  @Test
  void closing_the_cluster_ends_hung_calls_and_blocked_callbacks_and_leaks_no_thread() {
    TestNode host =
        cluster.start("host",
            (builder, store) -> builder.actorFactory(onOpen(a -> stuckInApplication())).start());
    TestNodeTest.retry(() -> host.member().actors().activate(CART));
    host.member().election("job").whileLeading(() -> TimeUnit.DAYS.sleep(1));
    Latches.await(entered);
    List<TestNode> others = cluster.start(2);
    others.get(0).hang();
    others.get(1).pause();
    // The test needs a hanging store call, and a paused node sends no heartbeats, so start a call explicitly.
    others.get(1).member().actors().locate(CART);
    cluster.observe().link().hang();
    await("calls hang").until(() -> others.stream().allMatch(node -> node.link().hasHeldTransactions()));
    assertThat(threads()).isNotEmpty();
    cluster.close();
    assertThat(threads()).isEmpty();
  }

  @Test
  void closing_the_cluster_throws_and_shows_the_stack_trace_of_a_job_that_ignores_interrupts() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    cluster.start(1).get(0).member().election("job").whileLeading(() -> {
      entered.countDown();
      end.join();
    });
    Latches.await(entered);
    cluster.setTimeout(SHORT);
    try {
      assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class).hasMessageContaining("-n1-job is ")
          .hasMessageContaining("a_job_that_ignores_interrupts");
    } finally {
      end.complete(null);
    }
  }

  @Test
  void misuse_of_the_test_cluster_fails_with_a_helpful_message() {
    TestNode node = cluster.start(1).get(0);
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.start("n1", (builder, store) -> builder.start()))
        .withMessageContaining("restart()");
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.node("n2"))
        .withMessage("there is no node n2; the nodes are [n1]");
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.start(0));
    assertThatIllegalArgumentException().isThrownBy(() -> cluster.start("a", (builder, store) -> node.member()))
        .withMessageContaining("must return the result of start()");
    assertThatIllegalStateException().isThrownBy(() -> cluster.start("a", (builder, store) -> {
      throw new IOException("no file");
    })).withMessageContaining("a did not start").withCauseInstanceOf(IOException.class);
    assertThat(cluster.nodes()).containsExactly(cluster.node("n1"));
    cluster.close();
    for (Runnable call : List.<Runnable>of(() -> cluster.start(1), cluster::awaitSettled, cluster::awaitPrimary,
        cluster::observe, node::restart, node::heal)) {
      assertThatIllegalStateException().isThrownBy(call::run).withMessage("the test cluster is closed");
    }
  }
}
