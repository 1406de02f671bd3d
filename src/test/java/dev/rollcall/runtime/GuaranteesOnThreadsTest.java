package dev.rollcall.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.ClusterMember;
import dev.rollcall.Election;
import dev.rollcall.ElectionListener;
import dev.rollcall.MembershipConfig;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guarantees of docs/concepts/guarantees.md that are about threads. Each test blocks one for good, and measures no time. */
class GuaranteesOnThreadsTest {
  /** Outlasts each test, so that others lead only if a leader resigns. */
  private static final MembershipConfig CALM = MembershipConfig.builder().leaseDuration(Duration.ofMinutes(5)).build();

  private final CountDownLatch testEnds = new CountDownLatch(1);

  private static Election reports(ThreadedMember member) {
    return member.member().election("reports");
  }

  /** Returns once the job runs. The future completes when it is interrupted. */
  private static CompletableFuture<Void> lead(Election election, Runnable afterInterrupt) {
    CountDownLatch begun = new CountDownLatch(1);
    CompletableFuture<Void> interrupted = new CompletableFuture<>();
    election.whileLeading(() -> {
      try {
        begun.countDown();
        Thread.sleep(Long.MAX_VALUE);
      } finally {
        interrupted.complete(null);
        afterInterrupt.run();
      }
    });
    Await.opened(begun);
    return interrupted;
  }

  @Test
  void when_a_call_to_the_store_hangs_then_the_job_is_interrupted_as_the_lease_expires() throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster()) {
      ThreadedMember n1 = cluster.joined(1).get(0);
      CompletableFuture<Void> interrupted = lead(reports(n1), () -> {});

      n1.link().pause();

      Await.result(interrupted);
      n1.listener().await("leaseLost");
      n1.link().resume();
    }
  }

  @Test
  void when_a_job_is_slow_to_end_then_other_jobs_are_interrupted_and_listeners_notified() throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster(new MemoryStore(), CALM)) {
      Election reports = reports(cluster.joined(1).get(0));
      lead(reports, () -> Await.opened(testEnds));
      CompletableFuture<Void> second = lead(reports, () -> {});
      CompletableFuture<Long> lost = new CompletableFuture<>();
      reports.listen(new ElectionListener() {
        @Override
        public void lost(long term) {
          lost.complete(term);
        }
      });

      CompletableFuture<Void> resigned = reports.resign();

      Await.result(second);
      assertThat(Await.result(lost)).isEqualTo(1);
      assertThat(resigned).isNotDone();
      testEnds.countDown();
      Await.result(resigned);
    }
  }

  @Test
  void when_the_workers_are_busy_then_elections_and_hand_overs_go_on() throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster(new MemoryStore(), CALM)) {
      ThreadedMember n1 = cluster.start("n1", builder -> builder.workers(task -> {}));
      ThreadedMember n2 = cluster.start("n2", builder -> builder.hostsActors(true));
      ThreadedMember n3 = cluster.start("n3", builder -> builder.workers(task -> {}).hostsActors(true));
      for (ThreadedMember member : cluster.members()) {
        Await.result(member.member().join());
      }
      Await.result(n2.member().actors().activate(ActorId.of("a")));
      Await.result(n2.member().actors().move(ActorId.of("a"), n3.id()));
      Await.until("it runs at n3", () -> n3.member().actors().count() == 1);
      Await.result(reports(n3).campaign());
      CompletableFuture<Long> next = reports(n1).campaign();

      n3.member().leave();

      assertThat(Await.result(next)).isEqualTo(2);
      Await.until("it runs at n2", () -> n2.member().actors().count() == 1);
    }
  }

  @Test
  void when_a_callback_closes_its_member_and_waits_for_requests_then_they_end() throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster(new MemoryStore(), CALM)) {
      ThreadedMember n1 = cluster.start("n1");
      ClusterMember member = n1.member();
      CompletableFuture<Long> earlier = member.election("bills").campaign();
      CompletableFuture<List<Boolean>> failed = new CompletableFuture<>();
      n1.listener().onEvent(event -> {
        if (event.equals("joined n1")) {
          member.close();
          failed.complete(Stream.of(member.actors().deactivate(ActorId.of("a")), reports(n1).campaign(),
              reports(n1).resign()).map(future -> future.handle((value, failure) -> failure != null).join()).toList());
        }
      });

      member.join();

      assertThat(Await.result(failed)).containsExactly(true, true, false);
      Await.until("the earlier campaign has ended", earlier::isDone);
    }
  }

  @Test
  void when_a_callback_waits_for_the_activation_of_another_actor_then_that_starts_only_afterwards() throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster(new MemoryStore(), CALM)) {
      RecordingListener heard = new RecordingListener();
      ThreadedMember n1 = cluster.start("n1", builder -> builder.actorListener(heard));
      Actors actors = n1.member().actors();
      Await.result(n1.member().join());
      heard.onEvent(event -> {
        if (event.startsWith("activated parent")) {
          actors.activate(ActorId.of(event.split(" ", -1)[1].replace("parent", "child"))).join();
        }
      });

      for (int i = 0; i < 50; i++) {
        actors.activate(ActorId.of("parent" + i));
        heard.await("activated child" + i + " 1");
      }

      assertThat(heard.wasToldTwoThingsAtOnce()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"after resign", "in a job", "in a callback"})
  void when_a_leader_is_closed_then_another_leads_without_waiting_for_the_lease(String when) throws Exception {
    try (ThreadedCluster cluster = new ThreadedCluster(new MemoryStore(), CALM)) {
      ThreadedMember n1 = cluster.joined(2).get(0);
      lead(reports(n1), () -> {});
      CompletableFuture<Long> next = reports(cluster.members().get(1)).campaign();

      switch (when) {
        case "after resign" -> {
          reports(n1).resign();
          n1.member().close();
        }
        case "in a job" -> reports(n1).whileLeading(n1.member()::close);
        default -> reports(n1).listen(new ElectionListener() {
          @Override
          public void gained(long term) {
            n1.member().close();
          }
        });
      }

      assertThat(Await.result(next)).isEqualTo(2);
    }
  }
}
