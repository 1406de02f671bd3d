package dev.rollcall.runtime.actors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.ActorId;
import dev.rollcall.Actors;
import dev.rollcall.runtime.ManualMember;
import dev.rollcall.runtime.HookedLink;
import dev.rollcall.store.Bytes;
import dev.rollcall.store.CommitOutcome;
import dev.rollcall.store.StoreFixture;
import dev.rollcall.store.memory.MemoryStore;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests requests made while a commit outcome is unknown. If the actor ends up placed, it must also run. */
class ActorsInDoubtTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink link = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", link);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Actors actors = n1.driver().actors();

  @BeforeEach
  void joinMembers() {
    ManualMember.join(n2, n1);
  }

  /** Runs the request, and reports the outcome of its commits as unknown. */
  private void withUnknownOutcome(Runnable request) {
    link.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    request.run();
    link.tells(outcome -> outcome);
  }

  /** Like {@link #withUnknownOutcome}, but the commits are not applied. */
  private void withLostCommits(Runnable request) {
    Bytes key = n1.context().keys().actors().placement(A);
    link.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        StoreFixture.commit(store, transaction -> transaction.set(key, transaction.get(key)));
      }
    });
    withUnknownOutcome(request);
    link.onCall(call -> {});
  }

  /** Activates the actor, fails the first attempt to deactivate it, and runs the action before the retry. */
  private void betweenTwoTriesOfADeactivation(Runnable meanwhile) {
    n1.triesAgain();
    actors.activate(A).join();
    link.cut();
    assertThat(actors.deactivate(A)).isNotDone();
    link.heal();
    meanwhile.run();
  }

  private void assertRunsWherePlaced() {
    link.heal();
    ManualMember.advance(LEASE.multipliedBy(10), n1, n2);
    actors.locate(A).join().ifPresent(placement -> {
      ManualMember host = placement.host().node().equals(n1.context().self()) ? n1 : n2;
      assertThat(host.driver().actors().runs(A)).as("runs at %s", placement).isTrue();
    });
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void a_final_deactivation_removes_the_actor_after_earlier_requests_had_unknown_outcomes() {
    actors.activate(A).join();
    withUnknownOutcome(() -> actors.deactivate(A));
    withUnknownOutcome(() -> actors.activate(A));
    assertThat(actors.locate(A).join()).as("the activation waited for the deactivation, and was refused").isEmpty();
    n1.advance(Duration.ofSeconds(1));
    withUnknownOutcome(() -> actors.activate(A));
    assertThat(actors.locate(A).join().orElseThrow().epoch()).isEqualTo(2);
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    assertRunsWherePlaced();
    assertThat(deactivated).isCompleted();
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_activation_waits_for_the_retry_of_an_earlier_deactivation(boolean isInDoubt) {
    betweenTwoTriesOfADeactivation(() -> actors.activate(A));
    if (isInDoubt) {
      withUnknownOutcome(() -> n1.advance(Duration.ofMillis(100)));
    }

    assertRunsWherePlaced();
    assertThat(actors.running()).containsEntry(A, 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_move_or_deactivation_from_an_open_is_retried_if_its_commit_is_lost(boolean moves) {
    n1.listener().onEvent(event -> {
      if (event.equals("activated a 1")) {
        withLostCommits(moves ? () -> actors.move(A, n2.context().self()) : () -> actors.deactivate(A));
      }
    });
    actors.activate(A);
    assertRunsWherePlaced();
    assertThat(actors.locate(A).join().isPresent()).isEqualTo(moves);
  }

  @Test
  void requests_for_an_actor_stay_in_order_when_a_deactivation_is_retried() {
    betweenTwoTriesOfADeactivation(() -> {
      actors.activate(A);
      actors.move(A, n2.context().self());
    });
    n1.advance(Duration.ofMillis(100));

    assertThat(n1.listener().events()).filteredOn(event -> event.contains("activated"))
        .containsExactly("activated a 1", "deactivated a 1", "activated a 2", "deactivated a 2");
    assertRunsWherePlaced();
  }
}
