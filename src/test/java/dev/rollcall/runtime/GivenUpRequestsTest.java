package dev.rollcall.runtime;

import static dev.rollcall.runtime.TestMembers.MEDIUM_LEASE;
import static dev.rollcall.runtime.TestMembers.awaitActive;
import static dev.rollcall.runtime.TestMembers.plainMember;
import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

/** A member keeps nothing of a future that its caller has cancelled, while what was asked for still waits. */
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

  private static WeakReference<CompletableFuture<?>> givenUp(Supplier<CompletableFuture<?>> request) {
    CompletableFuture<?> future = request.get();
    assertThat(future.cancel(false)).as("it still waited").isTrue();
    return new WeakReference<>(future);
  }

  private static void assertNotKept(String what, Supplier<CompletableFuture<?>> request) {
    WeakReference<?> future = givenUp(request);
    Await.until("the future of " + what + " is collected", () -> {
      System.gc();
      return future.refersTo(null);
    });
  }

  @Test
  void when_a_join_is_cancelled_then_it_is_not_kept_and_the_member_still_joins() {
    ClusterMember n1 = checks.start(plainMember(cluster, "n1", link).config(MEDIUM_LEASE));
    link.cut();
    assertNotKept("join", n1::join);
    link.heal();
    awaitActive(n1, 1);
  }

  @Test
  void when_a_leave_is_cancelled_then_it_is_not_kept_and_the_member_still_leaves() throws Exception {
    ClusterMember n1 = cluster.start("n1", checks).member();
    cluster.node("n1").cutOff();
    assertNotKept("leave", n1::leave);
    cluster.node("n1").heal();
    checks.listener(n1).await("left n1");
  }

  @Test
  void when_requests_for_actors_are_cancelled_before_they_begin_then_their_futures_are_not_kept() {
    Actors actors = checks.start(plainMember(cluster, "n1").workers(task -> {})).actors();
    assertNotKept("activate", () -> actors.activate(A));
    assertNotKept("place", () -> actors.place(A));
    assertNotKept("locate", () -> actors.locate(A));
    assertNotKept("deactivate", () -> actors.deactivate(A));
  }

  @Test
  void when_requests_for_actors_are_cancelled_before_they_begin_then_only_deactivate_is_still_done() {
    List<Runnable> orders = new ArrayList<>();
    ManualMember n1 = new ManualMember("n1", cluster.store(), Runnable::run, orders::add, Runnable::run,
        new LeastLoaded());
    ManualMember.join(n1);
    Actors actors = n1.driver().actors();
    CompletableFuture<Long> activated = actors.activate(A);
    runAll(orders);
    assertThat(activated).isCompleted();
    actors.deactivate(A).cancel(false);
    actors.activate(ActorId.of("b")).cancel(false);
    runAll(orders);
    assertThat(actors.running()).isEmpty();
    assertThat(n1.listener().events()).contains("deactivated a 1").doesNotContain("activated b 1");
  }

  /** Also those that are added meanwhile. */
  private static void runAll(List<Runnable> orders) {
    while (!orders.isEmpty()) {
      orders.remove(0).run();
    }
  }
}
