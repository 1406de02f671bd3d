package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.Unobserved;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the engine also tries arguments that the adapter does not list. Here, a guard in Next always rejects
 * those arguments.
 */
class OfferedStepsTest {
  @TempDir
  Path directory;

  static class Disk {
    boolean isWiped;
    boolean checksUser = true;

    @SpecAction
    boolean wipe(@In("{1}") int u) {
      boolean isAllowed = u == 1 || !checksUser;
      isWiped |= isAllowed;
      return isAllowed;
    }
  }

  static class Replayed extends Disk {
    @SpecVariable
    boolean wiped() {
      return isWiped;
    }
  }

  @SpecState(copy = "copy")
  static final class Copied extends Replayed {
    Copied copy() {
      Copied copy = new Copied();
      copy.isWiped = isWiped;
      copy.checksUser = checksUser;
      return copy;
    }
  }

  @Unobserved("wiped")
  static final class Hidden extends Disk {}

  static final class Choosing extends Replayed {
    @SpecAction(value = "Wipe", chooses = "how")
    @Override
    boolean wipe(@In("{1, 10}") int u) {
      isWiped = true;
      return true;
    }
  }

  /**
   * Creates the conformance check. The spec's step Wipe("guest") counts as refused, because the Java method takes an
   * int.
   */
  private Conformance of(Supplier<Disk> disks, boolean checksUser) throws IOException {
    return Conformance.of(Files.writeString(directory.resolve("Disk.tla"), """
        ---- MODULE Disk ----
        VARIABLE wiped
        Init == wiped = FALSE
        Wipe(u) == wiped' = TRUE
        Next == (\\E u \\in {1, 2} : u = 1 /\\ Wipe(u)) \\/ (FALSE /\\ Wipe("guest"))
        ====
        """), Files.writeString(directory.resolve("Disk.cfg"), "INIT Init NEXT Next"), AnnotatedSystem.of(() -> {
      Disk disk = disks.get();
      disk.checksUser = checksUser;
      return disk;
    }));
  }

  @Test
  void exploration_with_or_without_snapshots_tries_a_step_that_the_spec_disables_in_every_state() throws IOException {
    for (Supplier<Disk> disks : List.<Supplier<Disk>>of(Replayed::new, Copied::new, Hidden::new)) {
      assertThat(of(disks, true).check().coverage().refusals().total()).isEqualTo(4);
      assertThatThrownBy(of(disks, false)::check).hasMessageContaining("trying Wipe(u = 2)");
    }
  }

  @Test
  void trace_replay_with_a_model_also_tries_a_step_that_the_spec_disables_in_every_state() throws Throwable {
    ConformanceTests.perTrace(of(Replayed::new, true)).toList().get(0).getExecutable().execute();
    assertThatThrownBy(ConformanceTests.perTrace(of(Replayed::new, false)).toList().get(0).getExecutable()::execute)
        .hasMessageContaining("trying Wipe(u = 2)");
  }

  @Test
  void trace_replay_does_not_mistake_a_disabled_step_with_argument_1_for_an_enabled_one_with_argument_10()
      throws IOException {
    Conformance check = Conformance.of(Files.writeString(directory.resolve("Ten.tla"), """
        ---- MODULE Ten ----
        VARIABLE wiped
        Init == wiped = FALSE
        Wipe(u, how) == u = 10 /\\ wiped' = TRUE
        Next == \\E u \\in {1, 10} : Wipe(u, "fast")
        ====
        """), Files.writeString(directory.resolve("Ten.cfg"), "INIT Init NEXT Next"),
        AnnotatedSystem.of(Choosing::new));
    assertThatThrownBy(ConformanceTests.perTrace(check).toList().get(0).getExecutable()::execute)
        .hasMessageContaining("trying Wipe(u = 1)");
  }
}
