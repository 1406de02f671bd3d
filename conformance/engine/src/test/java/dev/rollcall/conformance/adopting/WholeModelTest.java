package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.Explorer;
import dev.rollcall.conformance.explore.SymmetricExplorer;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no SYMMETRY, deadlock or step without a name lets a class pass a model that was not wholly checked. */
class WholeModelTest {
  private static final String NEXT = "\\E c \\in Clients : Acquire(c) \\/ Release(c)";

  @TempDir
  private Path temp;

  static class Lock {
    private final Set<String> holders = new HashSet<>();
    private final String careless;

    /** @param careless the client whose lock anybody can release */
    Lock(String careless) {
      this.careless = careless;
    }

    @SpecVariable
    Set<String> holders() {
      return Set.copyOf(holders);
    }

    @SpecAction
    boolean acquire(@In("Clients") String c) {
      return holders.isEmpty() && holders.add(c);
    }

    @SpecAction
    boolean release(@In("Clients") String c) {
      return holders.remove(c) || holders.remove(careless);
    }
  }

  private TlcRun model(String next, String config) throws IOException {
    return TlcRun.of(Files.writeString(temp.resolve("Lock.tla"), """
        ---- MODULE Lock ----
        EXTENDS TLC
        CONSTANT Clients
        VARIABLE holders
        Init == holders = {}
        Acquire(c) == holders = {} /\\ holders' = {c}
        Release(c) == c \\in holders /\\ holders' = {}
        Next == %s
        Alike == Permutations(Clients)
        IsFree == holders = {}
        ====
        """.formatted(next)),
        Files.writeString(temp.resolve("Lock.cfg"), "INIT Init NEXT Next CONSTANT Clients = {a, b} " + config));
  }

  private Conformance check(String next, String config, String careless) throws IOException {
    return Conformance.of(temp.resolve("Lock.tla"), model(next, config).configFile(), Lock.class,
        () -> new Lock(careless));
  }

  private static void replay(Conformance check) throws Throwable {
    for (DynamicTest test : ConformanceTests.perTrace(check).toList()) {
      test.getExecutable().execute();
    }
  }

  @Test
  void a_fault_for_one_of_several_symmetric_values_fails() throws IOException {
    Conformance faulty = check(NEXT, "SYMMETRY Alike", "b");
    assertThatThrownBy(faulty::check).hasMessageContaining("trying Release(c = a)");
    assertThatThrownBy(() -> replay(faulty)).hasMessageContaining("trying Release(c = a)");
    assertThat(check(NEXT, "SYMMETRY Alike", "nobody").check().reached()).isEqualTo(3);
  }

  @Test
  void only_the_internal_explorer_keeps_the_symmetry() throws IOException {
    TlcRun run = model(NEXT, "SYMMETRY Alike");
    ExplorableSystem.Factory faulty = AnnotatedSystem.of(() -> new Lock("b"));

    assertThat(Explorer.run(run, "Lock", faulty, ExploreOptions.ALL).divergence()).isPresent();
    assertThat(Explorer.run(run, "Lock", faulty, ExploreOptions.ALL, List.of()).divergence()).isPresent();
    assertThat(SymmetricExplorer.run(run, "Lock", faulty, ExploreOptions.ALL).passed()).isTrue();
  }

  @Test
  void a_deadlock_fails_with_its_trace_and_the_line_that_allows_it() throws IOException {
    Conformance stuck = check("\\E c \\in Clients : Acquire(c)", "", "nobody");
    String[] message = {"no step is possible after 1 step", "Acquire(c = a)",
        "add CHECK_DEADLOCK FALSE to " + temp.resolve("Lock.cfg")};

    assertThatThrownBy(stuck.without(Check.REFUSAL)::check).hasMessageContainingAll(message);
    assertThatThrownBy(() -> replay(stuck)).hasMessageContainingAll(message);
    assertThat(stuck.without(Check.REFUSAL).withoutProperties().check().reached()).isEqualTo(3);
  }

  @Test
  void a_state_whose_steps_all_leave_a_constraint_is_no_deadlock() throws IOException {
    assertThat(check(NEXT, "CONSTRAINT IsFree", "nobody").withRareActions("Release").check().excluded()).isEqualTo(2);
  }

  @Test
  void a_step_without_a_name_is_refused_if_it_changes_a_variable() throws IOException {
    Conformance inline = check(NEXT + " \\/ (c \\in holders /\\ holders' = {})", "", "nobody");
    String message = "a step that changes holders has no name, so its guards cannot be tested. It is written out in "
        + "Next, at line 8";

    assertThatThrownBy(inline::check).isInstanceOf(UnreplayableTraceException.class).hasMessageStartingWith(message)
        .hasMessageNotContaining("single action");
    assertThatThrownBy(() -> replay(inline)).hasMessageStartingWith(message);
    assertThat(check(NEXT + " \\/ UNCHANGED holders", "", "nobody").check().reached()).isEqualTo(3);
  }

  @Test
  void a_relation_without_any_name_is_refused_with_advice_for_a_single_action() throws IOException {
    assertThatThrownBy(check("IF holders = {} THEN holders' = Clients ELSE holders' = {}", "", "nobody")::check)
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("`Step == Next`");
  }
}
