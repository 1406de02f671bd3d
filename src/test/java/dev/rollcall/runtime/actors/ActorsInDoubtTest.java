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

/** Whatever requests meet one whose outcome is unknown, the actor does not stay at a member that does not run it. */
class ActorsInDoubtTest {
  private static final ActorId A = ActorId.of("a");
  private static final Duration LEASE = ManualMember.CONFIG.leaseDuration();

  private final MemoryStore store = new MemoryStore();
  private final HookedLink way = new HookedLink(store);
  private final ManualMember n1 = new ManualMember("n1", way);
  private final ManualMember n2 = new ManualMember("n2", store);
  private final Actors actors = n1.driver().actors();

  @BeforeEach
  void both_are_members() {
    ManualMember.join(n2, n1);
  }

  /** The member does not learn what came of the commits of this request. */
  private void withoutAnswer(Runnable request) {
    way.tells(outcome -> CommitOutcome.Unknown.INSTANCE);
    request.run();
    way.tells(outcome -> outcome);
  }

  /** As {@link #withoutAnswer}, and they are not applied. */
  private void lost(Runnable request) {
    Bytes key = n1.context().keys().actors().placement(A);
    way.onCall(call -> {
      if (call.name().equals("tryCommit")) {
        StoreFixture.commit(store, transaction -> transaction.set(key, transaction.get(key)));
      }
    });
    withoutAnswer(request);
    way.onCall(call -> {});
  }

  /** The actor runs here, and its deactivation waits for its second try. */
  private void betweenTwoTriesOfADeactivation(Runnable meanwhile) {
    n1.triesAgain();
    actors.activate(A).join();
    way.cut();
    assertThat(actors.deactivate(A)).isNotDone();
    way.heal();
    meanwhile.run();
  }

  private void runsWhereItIsPlaced() {
    way.heal();
    ManualMember.pass(LEASE.multipliedBy(10), n1, n2);
    actors.locate(A).join().ifPresent(placement -> {
      ManualMember host = placement.host().node().equals(n1.context().self()) ? n1 : n2;
      assertThat(host.driver().actors().runs(A)).as("runs at %s", placement).isTrue();
    });
    assertThat(n1.driver().health().complaints()).isEmpty();
  }

  @Test
  void when_a_deactivation_follows_a_deactivation_and_an_activation_in_doubt_then_the_actor_has_no_host() {
    actors.activate(A).join();
    withoutAnswer(() -> actors.deactivate(A));
    withoutAnswer(() -> actors.activate(A));
    assertThat(actors.locate(A).join()).as("the activation waited for the deactivation, and was refused").isEmpty();
    n1.pass(Duration.ofSeconds(1));
    withoutAnswer(() -> actors.activate(A));
    assertThat(actors.locate(A).join().orElseThrow().epoch()).isEqualTo(2);
    CompletableFuture<Void> deactivated = actors.deactivate(A);
    runsWhereItIsPlaced();
    assertThat(deactivated).isCompleted();
    assertThat(actors.locate(A).join()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void when_an_activation_comes_between_two_tries_of_a_deactivation_then_it_is_the_last_and_wins(boolean isInDoubt) {
    betweenTwoTriesOfADeactivation(() -> actors.activate(A));
    if (isInDoubt) {
      withoutAnswer(() -> n1.pass(Duration.ofMillis(100)));
    }

    runsWhereItIsPlaced();
    assertThat(actors.running()).containsEntry(A, 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void when_giving_an_actor_up_comes_into_doubt_before_its_activation_has_ended_then_it_is_given_up(boolean moves) {
    n1.listener().onEvent(event -> {
      if (event.equals("activated a 1")) {
        lost(moves ? () -> actors.move(A, n2.context().self()) : () -> actors.deactivate(A));
      }
    });
    actors.activate(A);
    runsWhereItIsPlaced();
    assertThat(actors.locate(A).join().isPresent()).isEqualTo(moves);
  }

  @Test
  void when_a_deactivation_is_tried_again_then_it_does_not_stop_a_later_activation_before_its_turn() {
    betweenTwoTriesOfADeactivation(() -> {
      actors.activate(A);
      actors.move(A, n2.context().self());
    });
    n1.pass(Duration.ofMillis(100));

    assertThat(n1.listener().events()).filteredOn(event -> event.contains("activated"))
        .containsExactly("activated a 1", "deactivated a 1", "activated a 2", "deactivated a 2");
    runsWhereItIsPlaced();
  }
}
