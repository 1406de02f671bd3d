package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.testkit.TestCluster;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a member drops its reference to a request's future when the caller cancels the request. */
@Tag("realtime")
class GivenUpRequestsTest {
  private static final ActorId A = ActorId.of("a");

  private final TestCluster cluster = new TestCluster(MEDIUM_LEASE);
  private final MemberChecks checks = new MemberChecks();
  private final HookedLink link = new HookedLink(cluster.store());

  @AfterEach
  void close() {
    try (cluster) {
      checks.close();
    }
  }

  private static WeakReference<CompletableFuture<?>> cancelled(Supplier<CompletableFuture<?>> request) {
    CompletableFuture<?> future = request.get();
    assertThat(future.cancel(false)).as("it still waited").isTrue();
    return new WeakReference<>(future);
  }

  private static void assertNotKept(String what, Supplier<CompletableFuture<?>> request) {
    WeakReference<?> future = cancelled(request);
    await("the future of " + what + " is collected").until(() -> {
      System.gc();
      return future.refersTo(null);
    });
  }

  @Test
  void a_cancelled_join_future_is_garbage_collected_and_the_member_still_joins() {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1", link).config(MEDIUM_LEASE));
    link.cut();
    assertNotKept("join", n1::join);
    link.heal();
    awaitActive(n1, 1);
  }

  @Test
  void a_cancelled_leave_future_is_garbage_collected_and_the_member_still_leaves() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks).member();
    cluster.node("n1").cutOff();
    assertNotKept("leave", n1::leave);
    cluster.node("n1").heal();
    checks.listener(n1).await("left n1");
  }

  @Test
  void the_futures_of_cancelled_actor_requests_are_garbage_collected() {
    Actors actors = checks.start(plainMember(cluster, "n1").workers(task -> {})).actors();
    assertNotKept("activate", () -> actors.activate(A));
    assertNotKept("place", () -> actors.place(A));
    assertNotKept("locate", () -> actors.locate(A));
    assertNotKept("deactivate", () -> actors.deactivate(A));
  }

  @Test
  void a_cancelled_deactivation_still_runs_but_a_cancelled_activation_does_not() {
    List<Runnable> tasks = new ArrayList<>();
    ManualMember n1 = new ManualMember("n1", cluster.store(), Runnable::run, tasks::add, Runnable::run,
        new LeastLoaded());
    ManualMember.join(n1);
    Actors actors = n1.driver().actors();
    CompletableFuture<Long> activated = actors.activate(A);
    runAll(tasks);
    assertThat(activated).isCompleted();
    actors.deactivate(A).cancel(false);
    actors.activate(ActorId.of("b")).cancel(false);
    runAll(tasks);
    assertThat(actors.running()).isEmpty();
    assertThat(n1.listener().events()).contains("deactivated a 1").doesNotContain("activated b 1");
  }

  /** Runs the queued tasks, including those that they enqueue. */
  private static void runAll(List<Runnable> tasks) {
    while (!tasks.isEmpty()) {
      tasks.remove(0).run();
    }
  }
}
