package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.Exploration.Walked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a nondeterministic class, and configurations in which a VIEW merges states. */
class DiceTest {
  @TempDir
  private Path temp;

  /** A deliberately faulty die: it fails to count its third throw. Copying it between throws hides the bug. */
  static class Die {
    /** How often each die has been thrown. Static, so that copies and snapshots of a die do not include its count. */
    private static final Map<Die, Integer> WORN = new WeakHashMap<>();
    private static int lots;
    private String shown = "b";
    private int throwsSoFar;

    /** Throws the die. The result depends on state outside the object, so a copy may show a different side. */
    boolean toss() {
      if (throwsSoFar == 3) {
        return false;
      }
      throwsSoFar += WORN.merge(this, 1, Integer::sum) < 3 ? 1 : 0;
      shown = lots++ % 3 == 0 ? "a" : "b";
      return true;
    }

    String shown() {
      return shown;
    }

    int count() {
      return throwsSoFar;
    }

    Die copy() {
      Die copy = new Die();
      copy.shown = shown;
      copy.throwsSoFar = throwsSoFar;
      return copy;
    }
  }

  /** Maps the die to the actions and variables of its specification. */
  @SpecState(copy = "copy")
  interface DiceSpec {
    @SpecAction(value = "Throw", refusal = "it was thrown often enough")
    boolean toss();

    @SpecVariable
    String shown();

    @SpecVariable
    int count();
  }

  @BeforeEach
  void writeSpec() throws IOException {
    Files.write(temp.resolve("Dice.tla"), List.of("---- MODULE Dice ----", "EXTENDS Naturals", "CONSTANT Sides",
        "VARIABLES shown, count", "Init == shown \\in Sides /\\ count = 0", "Begin == shown = \"b\" /\\ count = 0",
        "Throw == count < 3 /\\ shown' \\in Sides /\\ count' = count + 1", "Next == Throw",
        "Count == count", "===="));
  }

  private Conformance dice(String... config) throws IOException {
    Path cfg = Files.write(temp.resolve("Dice.cfg"), List.of("NEXT Next", "CHECK_DEADLOCK FALSE",
        String.join("\n", config)));
    return Conformance.of(temp.resolve("Dice.tla"), cfg, DiceSpec.class, Die::new);
  }

  @Test
  void a_walk_through_the_state_graph_continues_if_the_class_chooses_an_unplanned_but_valid_next_state()
      throws IOException {
    assertThatThrownBy(() -> dice("INIT Begin", "CONSTANT Sides = {\"a\", \"b\"}").check())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("at step 3, Throw: the implementation reaches a different state",
            "count             3      2");
  }

  @Test
  void walks_without_snapshots_are_skipped_if_the_tlc_configuration_has_a_view() throws IOException {
    Walked walked = dice("INIT Begin", "CONSTANT Sides = {\"a\", \"b\"}", "VIEW Count").check().walked();
    assertThat(walked.walks()).isZero();
    assertThat(walked.notTaken()).contains("VIEW");
  }

  @Test
  void if_a_view_removed_the_initial_state_of_the_class_then_the_error_explains_the_cause()
      throws IOException {
    assertThatThrownBy(() -> dice("INIT Init", "CONSTANT Sides = {a, b}", "VIEW Count").check())
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("VIEW", "@SpecInit");
  }
}
