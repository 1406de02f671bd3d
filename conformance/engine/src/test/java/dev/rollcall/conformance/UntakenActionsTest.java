package dev.rollcall.conformance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks whether the model or the class is blamed for an action that is never taken. */
class UntakenActionsTest {
  private static final String OF_MODEL = "the model Safe never takes Cheat: no reachable state allows it with "
      + "Checked = TRUE, CONSTRAINT Small. Check the guards and Safe.cfg, or call withRareActions(\"Cheat\")";

  @TempDir
  private Path directory;

  /** Always throws a 1. */
  static final class Die {
    @SpecVariable
    int n;

    @SpecAction
    boolean roll() {
      return n == 0 && ++n > 0;
    }

    @SpecAction
    boolean win() {
      return false;
    }

    @SpecAction
    boolean cheat() {
      return false;
    }
  }

  private Conformance of(String faces) throws IOException {
    return Conformance.of(Files.writeString(directory.resolve("Die.tla"), """
        ---- MODULE Die ----
        EXTENDS Naturals
        CONSTANTS Checked, None
        VARIABLE n
        Init == n = 0
        Roll == n = 0 /\\ n' \\in %s
        Win == n = 6 /\\ n' = 0
        Cheat == ~Checked /\\ n' = 6
        Next == Roll \\/ Win \\/ Cheat
        Small == n < 9
        ====
        """.formatted(faces)), Files.writeString(directory.resolve("Safe.cfg"),
        "INIT Init NEXT Next CONSTANTS Checked = TRUE None = None CONSTRAINT Small CHECK_DEADLOCK FALSE"),
        AnnotatedSystem.of(Die::new));
  }

  @Test
  void the_class_is_blamed_only_for_an_action_that_the_model_allows() {
    assertThatThrownBy(() -> of("{1, 6}").check()).hasMessage("Die: " + OF_MODEL
        + "\nthe class never takes Win. Give the model larger bounds, or call withRareActions(\"Win\")");
  }

  @Test
  void a_replay_of_the_model_also_names_the_model_and_its_constants() throws IOException {
    DynamicTest cheat = ConformanceTests.replayPerAction(of("{1}"), List.of())
        .filter(test -> test.getDisplayName().equals("Cheat")).findFirst().orElseThrow();

    assertThatThrownBy(cheat.getExecutable()::execute).hasMessage("Die: " + OF_MODEL);
  }
}
