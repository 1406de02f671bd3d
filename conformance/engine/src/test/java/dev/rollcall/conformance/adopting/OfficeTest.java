package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecInit;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Wanted;
import dev.rollcall.conformance.explore.ChoiceCounts.Choice;
import dev.rollcall.conformance.explore.Exploration;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks common specification idioms: several initial states, state-dependent sets and nondeterministic steps. */
class OfficeTest {
  private static final Path SPEC = Path.of("src/test/resources/adopting/Office.tla");
  private static final Path CFG = Path.of("src/test/resources/adopting/Office.cfg");

  static class Office {
    private Set<Integer> rooms = new TreeSet<>(Set.of(1, 2));
    private String coin = "none";
    private int clock;

    void start(Set<Integer> open) {
      rooms = new TreeSet<>(open);
    }

    private boolean tick() {
      return clock < 2 && clock++ >= 0;
    }

    boolean toss(String side) {
      boolean inTime = tick();
      coin = inTime ? side : coin;
      return inTime;
    }

    boolean close(int room) {
      return rooms.contains(room) && tick() && rooms.remove(room);
    }

    boolean reopen() {
      return rooms.isEmpty() && tick() && rooms.add(1);
    }

    Set<Integer> open() {
      return rooms;
    }

    String coin() {
      return coin;
    }

    int clock() {
      return clock;
    }

    Office copy() {
      Office copy = new Office();
      copy.start(rooms);
      copy.coin = coin;
      copy.clock = clock;
      return copy;
    }
  }

  /** The actions and variables that all adapters of this test share. */
  @SpecState(copy = "copy")
  interface OfficeSpec {
    @SpecAction(refusal = "it is closed, or late")
    boolean close(@In("Rooms") int r);

    @SpecAction(refusal = "a room is open, or it is late")
    boolean reopen();

    boolean toss(String side);

    @SpecVariable
    Set<Integer> open();

    @SpecVariable
    String coin();

    @SpecVariable
    int clock();
  }

  /** An adapter whose coin toss always yields heads. */
  interface LuckyOffice extends OfficeSpec {
    @SpecAction(refusal = "it is late")
    default boolean toss() {
      return toss("heads");
    }
  }

  /** An adapter whose coin toss yields a value that the specification forbids. */
  interface CheatingOffice extends OfficeSpec {
    @SpecAction(refusal = "it is late")
    default boolean toss() {
      return toss("edge");
    }
  }

  /** An adapter that lets the explorer choose the initial state and the result of each coin toss. */
  interface SteeredOffice extends OfficeSpec {
    @SpecInit
    void start(Set<Integer> open);

    @Override
    @SpecAction(refusal = "it is late")
    boolean toss(@Wanted("coin") String side);
  }

  @Test
  void a_deterministic_class_conforms_and_the_report_lists_allowed_outcomes_that_it_never_produced() {
    // After both rooms are closed, the model's clock is at its limit, so the action Reopen is never enabled.
    Conformance lucky = Conformance.of(SPEC, CFG, LuckyOffice.class, Office::new).withRareActions("Reopen");
    Exploration found = lucky.check();
    assertThat(found.choices().counts()).containsEntry("Init", new Choice(3, 1, "it starts in 1 of 3 initial states"));
    assertThat(found.choices().counts().get("Toss").missed()).isEqualTo("Toss: clock: 0 -> 1, coin: none -> tails");
    assertThat(found.coverage().counts()).containsOnlyKeys("Close", "Toss");
    assertThatThrownBy(() -> lucky.withEverySuccessor().check())
        .hasMessageContainingAll("it starts in 1 of 3 initial states", "coin: none -> tails");
  }

  @Test
  void a_class_reaches_every_allowed_next_state_if_the_engine_can_steer_its_choices() {
    Exploration found =
        Conformance.of(SPEC, CFG, SteeredOffice.class, Office::new).withEverySuccessor().check();
    assertThat(found.choices().counts().values()).allSatisfy(
        choice -> assertThat(choice.produced()).isEqualTo(choice.allowed()));
    assertThat(found.performed()).isEqualTo(found.tlc().stats().transitions());
  }

  @Test
  void an_outcome_that_the_spec_does_not_allow_diverges() {
    assertThatThrownBy(() -> Conformance.check(SPEC, CFG, CheatingOffice.class, Office::new))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("coin", "edge", "The spec lets this step lead to 2 states.");
  }
}
