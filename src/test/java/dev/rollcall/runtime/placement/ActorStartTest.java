package dev.rollcall.runtime.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.ActorHost;
import dev.rollcall.ActorId;
import dev.rollcall.ActorRefusedException;
import dev.rollcall.Complaint.Code;
import dev.rollcall.Refusal;
import dev.rollcall.migration.MigrationQueue;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.status.ClusterStatus;
import dev.rollcall.status.StatusReader;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.Transaction;
import dev.rollcall.store.memory.MemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that an actor whose worker fails to open is retried on another host, or later. */
class ActorStartTest {
  private static final ActorId A = ActorId.of("a");
  private static final ActorId B = ActorId.of("b");
  private static final Duration POLL = ManualMember.SETTINGS.pollInterval();
  private static final Duration TIMEOUT = ManualMember.CONFIG.failureTimeout();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", store);
  private final ManualMember n2 = new ManualMember("n2", link);
  private final ManualMember n3 = new ManualMember("n3", store);

  private void joined(ManualMember... members) {
    for (ManualMember member : members) {
      member.driver().join();
      ManualMember.advance(POLL.multipliedBy(2), members);
    }
    assertThat(members[0].driver().primary().orElseThrow().node()).isEqualTo(members[0].context().self());
  }

  private static void cannotStart(ManualMember member, Throwable thrown) {
    cannotStart(member, () -> ActorStartTest.<RuntimeException>raise(thrown));
  }

  /** Makes actor A fail to start on the member. The action runs just before each failure. */
  private static void cannotStart(ManualMember member, Runnable meanwhile) {
    member.listener().onEvent(event -> {
      if (event.startsWith("activated a ")) {
        meanwhile.run();
        throw new IllegalStateException("injected failure");
      }
    });
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void raise(Throwable thrown) throws T {
    throw (T) thrown;
  }

  /** Makes every start of actor A fail on these members, and returns a live list of the attempts' times. */
  private static List<Duration> tries(ManualMember... members) {
    List<Duration> tries = new ArrayList<>();
    for (ManualMember member : members) {
      member.listener().onEvent(event -> {
        if (event.startsWith("activated a ")) {
          tries.add(Duration.ofNanos(members[0].context().clock().getAsLong()));
          throw new IllegalStateException("injected failure");
        }
      });
    }
    return tries;
  }

  private static boolean runs(ManualMember member) {
    return member.driver().actors().runs(A);
  }

  private ClusterStatus status() {
    return new StatusReader(store, "test").read().orElseThrow();
  }

  static Stream<Throwable> failures() {
    return Stream.of(new IllegalStateException("no licence"), new NoClassDefFoundError("Cart"),
        new StackOverflowError(),
        new IOException("disk full"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void an_actor_whose_start_throws_moves_to_another_host_without_a_close(Throwable thrown) {
    joined(n1, n2, n3);
    cannotStart(n2, thrown);
    n2.driver().actors().activate(A).join();
    assertThat(n2.driver().actors().locate(A).join().orElseThrow().host()).as("it is released")
        .isEqualTo(new ActorHost(n2.context().self(), n2.driver().process().incarnation()).released());
    assertThat(runs(n2)).isFalse();
    assertThat(n2.driver().actors().fence(A)).isEmpty();
    assertThat(n2.driver().actors().running()).isEmpty();
    assertThat(n2.driver().actors().count()).isZero();
    ManualMember.advance(POLL.multipliedBy(2), n1, n2, n3);
    assertThat(runs(n1) || runs(n3)).isTrue();
    assertThat(n2.listener().events()).contains("activated a 1").noneMatch(event -> event.startsWith("deactivated"));
    assertThat(n2.driver().health().complaints()).singleElement().satisfies(complaint -> {
      assertThat(complaint.code()).isEqualTo(Code.ACTOR_START_FAILED);
      assertThat(complaint.text()).contains("the actor factory threw for a", thrown.toString());
    });
    ManualMember.advance(TIMEOUT, n1, n2, n3);
    assertThat(List.of(n1, n2, n3)).allMatch(member -> member.driver().health().isHealthy());
  }

  @Test
  void a_single_node_retries_a_failed_actor_start_after_a_delay() {
    joined(n1);
    cannotStart(n1, new IllegalStateException("not yet"));
    n1.driver().actors().activate(A).join();
    n1.advance(POLL.dividedBy(2));
    n1.listener().onEvent(event -> {});
    assertThat(n1.listener().events()).doesNotContain("activated a 2");
    assertThat(status().actorsReleased()).isEqualTo(1);
    n1.advance(POLL.multipliedBy(2));
    assertThat(n1.listener().events()).contains("activated a 2");
    assertThat(runs(n1)).isTrue();
    assertThat(status().actorsReleased()).isZero();
    n1.advance(TIMEOUT);
    assertThat(n1.driver().health().isHealthy()).isTrue();
  }

  @Test
  @Tag("slow")
  void an_actor_that_fails_on_every_host_is_retried_with_backoff_and_does_not_affect_other_actors() {
    joined(n1, n2, n3);
    List<Duration> tries = tries(n1, n2, n3);
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL.multipliedBy(3).dividedBy(2), n1, n2, n3);
    assertThat(tries).as("a second node tries at the primary's next poll").hasSize(2);
    ManualMember.advance(Duration.ofMinutes(30), n1, n2, n3);
    List<Duration> pauses = new ArrayList<>();
    for (int i = 2; i < tries.size(); i++) {
      pauses.add(tries.get(i).minus(tries.get(i - 1)));
    }
    for (int i = 1; i < pauses.size(); i++) {
      assertThat(pauses.get(i)).as("pauses %s", pauses).isGreaterThan(pauses.get(i - 1).minus(POLL));
    }
    assertThat(pauses.get(0)).isLessThan(POLL.multipliedBy(3));
    assertThat(pauses.getLast()).isBetween(RestartDelay.MAX_BACKOFF,
        RestartDelay.MAX_BACKOFF.plus(POLL.multipliedBy(2)));
    assertThat(status().actorsReleased()).isEqualTo(1);
    assertThat(n1.driver().health().complaints()).singleElement()
        .satisfies(complaint -> assertThat(complaint.toString()).matches(
            "ACTOR_START_FAILED: actors cannot be started \\(1\\); a has failed \\d+ times, .*injected failure"));
    n3.driver().actors().activate(B).join();
    n3.driver().close();
    ManualMember.advance(TIMEOUT.plus(POLL.multipliedBy(4)), n1, n2);
    assertThat(n1.driver().actors().runs(B) || n2.driver().actors().runs(B)).isTrue();
    n1.driver().leave();
    ManualMember.advance(TIMEOUT.multipliedBy(2), n1, n2);
    assertThat(n1.driver().health().complaints()).as("another node is primary").isEmpty();
  }

  @Test
  void an_actor_that_fails_to_start_is_tried_on_every_host_regardless_of_load() {
    joined(n1, n2, n3);
    n3.driver().actors().activate(B).join();
    n3.driver().actors().activate(ActorId.of("c")).join();
    cannotStart(n1, new IllegalStateException("injected failure"));
    cannotStart(n2, new IllegalStateException("injected failure"));
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2, n3);
    assertThat(runs(n3)).isTrue();
  }

  @Test
  @Tag("slow")
  void the_restart_delay_of_an_actor_has_random_jitter() {
    assertThat(sixthTry(0.1)).isLessThan(sixthTry(0.5));
    assertThat(sixthTry(0.5)).isLessThan(sixthTry(0.9));
  }

  /** Returns the delay between the fifth and the sixth start attempt, for the given random value. */
  private static Duration sixthTry(double random) {
    ManualMember alone = new ManualMember("n1", new MemoryStore());
    alone.setRandom(random);
    alone.driver().join();
    alone.advance(POLL.multipliedBy(2));
    List<Duration> tries = tries(alone);
    alone.driver().actors().activate(A).join();
    alone.advance(Duration.ofMinutes(5));
    return tries.get(5).minus(tries.get(4));
  }

  @Test
  void an_actor_that_fails_to_start_during_an_outage_is_released_when_the_store_recovers() {
    joined(n1, n2, n3);
    cannotStart(n2, link::cut);
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL.multipliedBy(2), n1, n2, n3);
    assertThat(status().actorsReleased()).isZero();
    assertThat(runs(n2)).isFalse();
    assertThat(n2.complainsOf(Code.ACTOR_START_FAILED)).isTrue();
    link.heal();
    ManualMember.advance(POLL.multipliedBy(3), n1, n2, n3);
    assertThat(runs(n1) || runs(n3)).isTrue();
    assertThat(n2.listener().events()).noneMatch(event -> event.startsWith("deactivated"));
  }

  @Test
  void a_refused_reactivation_does_not_keep_a_host_from_releasing_a_failed_actor() {
    joined(n1, n2, n3);
    cannotStart(n2, link::cut);
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL, n1, n2, n3);
    assertThatThrownBy(() -> n2.driver().actors().activate(A).join()).hasCauseInstanceOf(ActorRefusedException.class)
        .hasMessageContaining("STORE_UNAVAILABLE");
    link.heal();
    ManualMember.advance(POLL.multipliedBy(4), n1, n2, n3);
    assertThat(runs(n1) || runs(n3)).isTrue();
  }

  @Test
  void an_actor_that_failed_to_start_moves_even_if_its_host_fails_before_releasing_it() {
    joined(n1, n2, n3);
    cannotStart(n2, link::cut);
    n2.driver().actors().activate(A).join();
    ManualMember.advance(TIMEOUT.plus(POLL.multipliedBy(6)), n1, n2, n3);
    assertThat(n2.listener().events()).contains("leaseLost");
    assertThat(runs(n1) || runs(n3)).isTrue();
    link.heal();
    ManualMember.advance(TIMEOUT.multipliedBy(3), n1, n2, n3);
    assertThat(List.of(n1, n2, n3)).allMatch(member -> member.driver().health().isHealthy());
    assertThat(n2.listener().events()).noneMatch(event -> event.startsWith("deactivated"));
  }

  static Stream<Consumer<ManualMember>> endings() {
    return Stream.of(member -> member.driver().leave(), member -> member.driver().close());
  }

  @ParameterizedTest
  @MethodSource("endings")
  void an_actor_that_failed_to_start_moves_even_if_its_host_leaves_or_closes_before_releasing_it(
      Consumer<ManualMember> ending) {
    joined(n1, n2, n3);
    cannotStart(n2, () -> ending.accept(n2));
    try {
      n2.driver().actors().activate(A).join();
    } catch (CompletionException | CancellationException e) {
      // Expected if the member was closed during the activation.
    }
    ManualMember.advance(TIMEOUT.plus(POLL.multipliedBy(6)), n1, n2, n3);
    assertThat(runs(n1) || runs(n3)).isTrue();
    assertThat(n2.listener().events()).noneMatch(event -> event.startsWith("deactivated"));
  }

  @Test
  void an_actor_that_failed_to_start_can_be_deactivated_and_later_activated_again() {
    joined(n1, n2, n3);
    cannotStart(n2, link::cut);
    n2.driver().actors().activate(A).join();
    link.heal();
    n2.driver().actors().deactivate(A).join();
    ManualMember.advance(TIMEOUT.multipliedBy(2), n1, n2, n3);
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    assertThat(n2.driver().health().isHealthy()).isTrue();
    n2.listener().onEvent(event -> {});
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL, n1, n2, n3);
    assertThat(runs(n2)).isTrue();
  }

  @Test
  void only_the_primary_can_deactivate_a_failed_actor_that_awaits_a_restart() {
    joined(n1, n2);
    cannotStart(n2, new IllegalStateException("not yet"));
    n2.driver().actors().activate(A).join();
    assertThatThrownBy(() -> n2.driver().actors().deactivate(A).join()).cause()
        .isInstanceOfSatisfying(ActorRefusedException.class,
            refused -> assertThat(refused.reason()).isEqualTo(Refusal.NOT_PLACED_HERE));
    n1.driver().actors().deactivate(A).join();
    assertThat(n1.driver().actors().locate(A).join()).isEmpty();
    n1.driver().actors().activate(A).join();
    assertThat(runs(n1)).isTrue();
  }

  @Test
  @Tag("slow")
  void the_primary_reports_a_health_issue_and_does_not_busy_loop_when_many_actors_fail_to_start() {
    joined(n1);
    n1.listener().onEvent(event -> {
      if (event.startsWith("activated ")) {
        throw new IllegalStateException("injected failure");
      }
    });
    int many = 2 * MigrationQueue.BATCH + 1;
    for (int i = 0; i < many; i++) {
      n1.driver().actors().activate(ActorId.of("a" + i)).join();
    }
    n1.advance(POLL.multipliedBy(8));
    assertThat(n1.driver().health().complaints()).anyMatch(complaint -> complaint.code() == Code.ACTOR_START_FAILED
        && complaint.text().contains("(" + many + ")"));
    n1.advance(ManualMember.SETTINGS.drainTimeout().plus(ManualMember.CONFIG.leaseDuration().multipliedBy(3)));
    assertThat(n1.complainsOf(Code.MIGRATION_STUCK)).as("an actor in restart backoff is not stuck").isFalse();
  }

  @Test
  void an_actor_that_failed_to_start_is_released_once_its_damaged_placement_is_repaired() {
    joined(n1, n2);
    Bytes key = new Keys("test").actors().placement(A);
    List<Bytes> original = new ArrayList<>();
    cannotStart(n2, () -> original.add(put(key, Bytes.of((byte) 9))));
    n2.driver().actors().activate(A).join();
    ManualMember.advance(POLL.multipliedBy(2), n1, n2);
    assertThat(n2.driver().health().complainsOf(Code.DAMAGED_KEY)).isTrue();
    put(key, original.get(0));
    ManualMember.advance(TIMEOUT, n1, n2);
    assertThat(runs(n1)).isTrue();
  }

  private Bytes put(Bytes key, Bytes value) {
    try (Transaction transaction = store.begin()) {
      Bytes before = transaction.get(key);
      transaction.set(key, value);
      transaction.tryCommit();
      return before;
    }
  }
}
