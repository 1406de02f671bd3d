package dev.rollcall.tools.stress;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rollcall.AwaitilityDefaults;
import dev.rollcall.ClusterMember;
import dev.rollcall.NodeId;
import dev.rollcall.runtime.TestMembers;
import dev.rollcall.store.OutcomeUnknownException;
import dev.rollcall.store.memory.MemoryStore;
import dev.rollcall.tools.history.Event.Method;
import dev.rollcall.tools.history.Guarantee;
import dev.rollcall.tools.history.Name;
import dev.rollcall.tools.stress.StressMember.ActorStyle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Negative controls for {@link StressTest}: a deliberate violation must reach the history. */
class StressControlTest {
  private static final Duration LEASE = TestMembers.LONG_LEASE.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final Occurrences occurrences = new Occurrences();
  private final Chaos chaos = new Chaos(1, occurrences);
  private StressCluster cluster;

  @AfterEach
  void close() {
    try (store; chaos) {
      cluster.close();
    }
  }

  /** Starts a cluster without faults, and returns its primary. */
  private StressMember start(int nodes, Duration lease) {
    chaos.end();
    cluster = new StressCluster(store, new Shape(nodes, 1, List.of(lease), lease, Duration.ZERO, lease, 0), chaos);
    cluster.shape().nodes().forEach(cluster::start);
    new Recovery(cluster, AwaitilityDefaults.TIMEOUT).awaitRest();
    assertThat(violations()).isEmpty();
    return cluster.running().stream().filter(process -> process.api().isPrimary()).findFirst().orElseThrow();
  }

  private Map<Guarantee, String> violations() {
    return cluster.history().violations();
  }

  @Test
  @Tag("realtime")
  void excessive_clock_drift_is_detected_as_two_primaries_and_a_misplaced_actor() throws Exception {
    StressMember primary = start(4, TestMembers.MEDIUM_LEASE.leaseDuration());
    primary.call(Method.ACTIVATE, Name.actor("actor1")).future().get(1, MINUTES);
    primary.call(Method.RESIGN, StressCluster.STEADY).future().get(1, MINUTES);

    primary.clock().run(0.1, 0.1);
    primary.link().cut();

    await("both are detected").timeoutMessage(() -> "Violations: " + violations()).until(() -> {
      cluster.history().sample();
      return violations().keySet().containsAll(Set.of(Guarantee.NO_SPLIT_BRAIN, Guarantee.RUNS_ONLY_WHILE_PLACED));
    });
  }

  @Test
  void a_join_must_not_have_an_unknown_outcome() {
    start(1, LEASE).join(() -> CompletableFuture.failedFuture(new OutcomeUnknownException("not yet")));

    assertThat(violations()).containsOnlyKeys(Guarantee.FUTURES_TELL_THE_TRUTH);
  }

  @Test
  void a_request_that_is_pending_after_close_is_detected() {
    StressMember process = start(1, LEASE);
    process.join(CompletableFuture::new);

    process.close();

    assertThat(violations()).containsOnlyKeys(Guarantee.FUTURES_COMPLETE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void overlapping_callbacks_are_detected(boolean isOnSameThread) {
    StressMember process = start(1, LEASE);
    HostileCallbacks callbacks = new HostileCallbacks(cluster, process, ActorStyle.FACTORY);
    Executor executor = isOnSameThread ? Runnable::run : chaos::execute;

    callbacks.requireSerial("left", () -> CompletableFuture.runAsync(callbacks.listener()::evicted, executor).join());

    assertThat(violations()).containsOnlyKeys(Guarantee.CALLBACKS_ARE_SERIAL);
  }

  @Test
  void a_member_that_does_not_recover_is_detected() {
    start(1, LEASE).api().close();

    new Recovery(cluster, Duration.ZERO).awaitRest();

    assertThat(violations()).containsKey(Guarantee.RECOVERY);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("realtime")
  void a_cluster_recovers_although_none_of_its_survivors_is_a_host(int survivors) throws Exception {
    StressMember host = start(3, TestMembers.MEDIUM_LEASE.leaseDuration());
    host.call(Method.ACTIVATE, Name.actor("actor1")).future().get(1, MINUTES);
    cluster.running().forEach(StressMember::close);
    cluster.shape().nodes().subList(0, survivors).forEach(node -> cluster.start(node, Default.ACTOR_FACTORY));

    new Recovery(cluster, AwaitilityDefaults.TIMEOUT).awaitRest();

    assertThat(violations()).isEmpty();
    await("the actor runs again")
        .until(() -> cluster.running().stream().anyMatch(process -> !process.api().actors().running().isEmpty()));
  }

  @Test
  void a_thread_that_outlives_its_member_is_detected() {
    StressMember process = start(1, LEASE);
    process.close();

    try (ClusterMember leaked =
        ClusterMember.builder(process.api().cluster(), process.node(), store).warmUp(false).start()) {
      await("no call is pending").until(() -> process.pendingCalls().isEmpty());
      new Recovery(cluster, Duration.ZERO).awaitShutdown();

      assertThat(violations().get(Guarantee.CLOSE_ENDS_THREADS)).contains(leaked.node().value());
    }
  }

  @Test
  void a_fault_that_never_occurred_is_missing() {
    start(1, LEASE);

    assertThat(occurrences.missing()).contains(Trouble.CUT).doesNotContain(Method.RESIGN);
  }

  @Test
  void a_report_has_the_events_of_the_nodes_that_it_mentions_up_to_the_violation() {
    StressMember process = start(1, LEASE);
    process.log("before");
    cluster.events().add(NodeId.of("n11"), "elsewhere");
    cluster.violated(Guarantee.RECOVERY, "n1/1 does not answer");
    process.log("afterwards");

    assertThat(cluster.events().ofNodesIn(violations().toString())).contains("n1/1 before")
        .doesNotContain("elsewhere", "afterwards");
  }
}
