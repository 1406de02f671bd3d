package dev.rollcall.conformance.adopting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rollcall.conformance.Conformance;
import dev.rollcall.conformance.ConformanceTests;
import dev.rollcall.conformance.adopt.AnnotatedSystem;
import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecStore;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.adopt.StoreFailures;
import dev.rollcall.conformance.adopt.Unobserved;
import dev.rollcall.conformance.adopt.Wanted;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Checks classes that do not expose every variable of their specification. */
class UnobservedTest {
  @TempDir
  private Path temp;

  enum Fault {
    NONE, OPENS_BOTH, OPENS_NEITHER, OPENS_UNHIDDEN, WRONG_ROOM_IF_RIGHT, PEEK_LIES, REFUSAL_MOVES_PRIZE
  }

  /** The class under test: a game that hides a prize behind one of two doors, and lets only that door open. */
  static class Game {
    final Fault fault;
    String phase = "start";
    String prize = "none";

    Game(Fault fault) {
      this.fault = fault;
    }

    boolean hide(String side) {
      if (!phase.equals("start")) {
        return false;
      }
      phase = "hidden";
      prize = side;
      return true;
    }

    boolean open(String door) {
      boolean isRight = fault == Fault.OPENS_BOTH || (fault != Fault.OPENS_NEITHER && door.equals(prize));
      if (phase.equals("hidden") ? !isRight : !(fault == Fault.OPENS_UNHIDDEN && phase.equals("start"))) {
        prize = fault == Fault.REFUSAL_MOVES_PRIZE && phase.equals("hidden") ? door : prize;
        return false;
      }
      phase = fault == Fault.WRONG_ROOM_IF_RIGHT && prize.equals("right") ? "start" : "won";
      return true;
    }

    String peek() {
      if (phase.equals("start")) {
        throw new IllegalStateException("nothing is hidden");
      }
      return fault == Fault.PEEK_LIES ? "left" : prize;
    }

    String phase() {
      return phase;
    }

    Game copy() {
      Game copy = new Game(fault);
      copy.phase = phase;
      copy.prize = prize;
      return copy;
    }
  }

  interface Undeclared {
    @SpecAction
    boolean hide(@Wanted("prize") String side);

    @SpecAction
    boolean open(@In("Doors") String d);

    @SpecAction(returns = "prize", refusedBy = IllegalStateException.class)
    String peek();

    @SpecVariable
    String phase();
  }

  @Unobserved("prize")
  interface Replayed extends Undeclared {}

  @SpecState(copy = "copy")
  interface Copied extends Replayed {}

  /** An adapter whose Peek action does not reveal the prize. Only an attempt to open a door does. */
  @Unobserved("prize")
  interface Blind {
    @SpecAction
    boolean hide(@Wanted("prize") String side);

    @SpecAction
    boolean open(@In("Doors") String d);

    @SpecAction("Peek")
    default boolean glance() {
      return !phase().equals("start");
    }

    @SpecVariable
    String phase();
  }

  @Unobserved("price")
  interface Misspelt extends Undeclared {}

  @Unobserved({"prize", "phase"})
  interface ShownToo extends Undeclared {}

  interface OpenedByEnvironment extends Replayed {
    @Override
    @SpecAction(environment = true)
    boolean open(String d);
  }

  interface WithStore extends Replayed {
    @SpecStore
    default StoreFailures store() {
      return new StoreFailures(IllegalStateException::new, IllegalStateException::new, IllegalStateException::new);
    }
  }

  private Conformance game(Class<?> adapter, Fault fault, String... config) throws IOException {
    return game(adapter, () -> new Game(fault), config);
  }

  private Conformance game(Class<?> adapter, Supplier<Game> games, String... config) throws IOException {
    Path spec = Files.write(temp.resolve("Game.tla"), List.of("---- MODULE Game ----", "VARIABLES phase, prize",
        "Doors == {\"left\", \"right\"}", "Init == phase = \"start\" /\\ prize = \"none\"",
        "Hide == phase = \"start\" /\\ phase' = \"hidden\" /\\ prize' \\in Doors",
        "Open(d) == phase = \"hidden\" /\\ prize = d /\\ phase' = \"won\" /\\ UNCHANGED prize",
        "Peek == phase # \"start\" /\\ UNCHANGED <<phase, prize>>",
        "Next == Hide \\/ Peek \\/ \\E d \\in Doors : Open(d)", "Phase == phase", "NotRight == prize # \"right\"",
        "===="));
    Path cfg = Files.write(temp.resolve("Game.cfg"), List.of("INIT Init NEXT Next", String.join("\n", config)));
    return Conformance.of(spec, cfg, adapter, games);
  }

  private void assertDiverges(Fault fault, String... texts) {
    for (Class<?> adapter : List.of(Copied.class, Replayed.class)) {
      assertThatThrownBy(() -> game(adapter, fault).check()).as(adapter.getSimpleName())
          .isInstanceOf(AssertionError.class).hasMessageContainingAll(texts).hasMessageNotContaining("not known");
    }
  }

  @Test
  void a_correct_class_conforms_and_the_result_lists_the_unobserved_variables() throws IOException {
    for (Class<?> adapter : List.of(Copied.class, Replayed.class)) {
      Exploration found = game(adapter, Fault.NONE).check();

      assertThat(found.unobserved()).containsExactly("prize");
      assertThat(found.reached()).isEqualTo(5);
      assertThat(found.walked().steps()).isPositive();
    }
  }

  @Test
  void a_possible_spec_state_is_still_tracked_if_it_violates_the_state_constraint() throws IOException {
    assertThat(game(Copied.class, Fault.NONE, "CONSTRAINT NotRight").check().passed()).isTrue();
  }

  @Test
  void a_class_diverges_if_it_refuses_two_steps_although_the_spec_must_enable_one_of_them() {
    assertThatThrownBy(() -> game(Blind.class, Fault.OPENS_NEITHER).check()).isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("at step 2, Open(d = right)", "the implementation refuses it",
            "In state 1 the implementation refused Open(d = left), which ruled out 1 of 2 possible states");
  }

  @Test
  void a_correct_class_conforms_even_if_only_refused_steps_reveal_its_unobserved_variable() throws IOException {
    assertThat(game(Blind.class, Fault.NONE).check().passed()).isTrue();
  }

  @Test
  void a_class_diverges_if_it_performs_a_step_that_contradicts_a_value_that_it_returned_earlier() {
    assertDiverges(Fault.OPENS_BOTH, "in state 2, trying Open(", "did what the spec forbids");
  }

  @Test
  void a_class_diverges_if_it_performs_a_step_that_is_disabled_in_every_possible_current_state() {
    assertDiverges(Fault.OPENS_UNHIDDEN, "in state 0, trying Open(", "did what the spec forbids");
  }

  @Test
  void the_report_of_a_bug_that_depends_on_an_unobserved_variable_lists_the_possible_values() {
    assertDiverges(Fault.WRONG_ROOM_IF_RIGHT, "at step 2, Open(d = right)", "reaches a different state", "2 states",
        "prize = left", "prize = right");
  }

  @Test
  void a_return_value_that_contradicts_an_earlier_observation_diverges() {
    assertDiverges(Fault.PEEK_LIES, "DIVERGED", "Not observed: prize", "1 state was possible");
  }

  @Test
  void a_refusal_that_changes_an_unobserved_variable_diverges() {
    assertThatThrownBy(() -> game(Copied.class, Fault.REFUSAL_MOVES_PRIZE).check()).isInstanceOf(AssertionError.class)
        .hasMessageContaining("but changes its");
  }

  /** A correct game that ignores the engine's hint about where to hide the prize. Its own choice of door varies. */
  static class Unsteerable extends Game {
    private static final AtomicInteger LOTS = new AtomicInteger();

    Unsteerable() {
      super(Fault.NONE);
    }

    @Override
    boolean hide(String side) {
      return super.hide(phase.equals("start") && LOTS.getAndIncrement() % 3 == 0 ? "left" : "right");
    }

    @Override
    Unsteerable copy() {
      Unsteerable copy = new Unsteerable();
      copy.phase = phase;
      copy.prize = prize;
      return copy;
    }
  }

  @Test
  void a_correct_class_with_random_unobserved_choices_never_diverges() throws IOException {
    assertThat(game(Copied.class, Unsteerable::new).check().passed()).isTrue();
    assertThatThrownBy(() -> game(Replayed.class, Unsteerable::new).check())
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("not deterministic");
  }

  private void assertRejected(Class<?> adapter, String text, String... config) {
    assertThatThrownBy(() -> game(adapter, Fault.NONE, config).check()).isInstanceOf(UnreplayableTraceException.class)
        .hasMessageContaining(text);
  }

  @Test
  void an_adapter_with_a_missing_or_misspelt_variable_is_rejected() {
    assertRejected(Undeclared.class, "only in the trace: prize");
    assertRejected(Misspelt.class, "price is declared as unobserved, but the spec has no such variable");
    assertRejected(ShownToo.class, "phase is declared as unobserved, but the adapter shows it");
  }

  @Test
  void using_unobserved_variables_with_a_feature_that_does_not_support_them_is_an_error() {
    assertRejected(Copied.class, "with a VIEW", "VIEW Phase");
    assertRejected(OpenedByEnvironment.class, "some of the possible states allow this step and others do not");
    assertRejected(WithStore.class, "store failures cannot be injected");
    assertThatThrownBy(() -> game(Copied.class, Fault.NONE).withEverySuccessor().check())
        .hasMessageContaining("withEverySuccessor() cannot be checked");
  }

  @Test
  void a_model_is_rejected_if_its_unobserved_variables_leave_too_many_candidate_states_to_track() throws IOException {
    Path spec = Files.write(temp.resolve("Wide.tla"), List.of("---- MODULE Wide ----", "EXTENDS Naturals",
        "VARIABLES phase, prize", "Doors == {\"left\"}", "Init == phase = \"start\" /\\ prize \\in 0..1000",
        "Next == UNCHANGED <<phase, prize>>", "===="));
    Path cfg = Files.writeString(temp.resolve("Wide.cfg"), "INIT Init NEXT Next");

    assertThatThrownBy(() -> Conformance.check(spec, cfg, Copied.class, () -> new Game(Fault.NONE)))
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("more than 1,000 states");
  }

  @Test
  void a_trace_cannot_be_replayed_if_the_adapter_does_not_expose_one_of_its_variables() {
    Trace trace = new Trace(TraceHeader.of("Game", "", "", List.of("phase", "prize")), List.of(
        new TraceState(0, TraceState.INIT, Map.of(), Map.of("phase", Value.of("start"), "prize", Value.of("none")))));
    Replayer replayer = new Replayer(AnnotatedSystem.forReplay(Replayed.class, () -> new Game(Fault.NONE)));

    assertThatThrownBy(() -> replayer.replay(trace.stream("game"), new ActionCoverage()))
        .isInstanceOf(UnreplayableTraceException.class).hasMessageContaining("does not observe [prize]");
  }

  @Test
  @Tag("slow")
  void the_tests_of_traces_pass_for_a_correct_class_and_find_each_fault() throws IOException {
    for (Fault fault : Fault.values()) {
      Conformance game = game(Copied.class, fault);
      for (var tests : List.of(ConformanceTests.perTrace(game), ConformanceTests.replayPerAction(game, List.of()))) {
        List<Throwable> failures = tests.map(test -> catchThrowable(test.getExecutable()::execute))
            .filter(thrown -> thrown != null && !(thrown instanceof TestAbortedException)).toList();

        assertThat(failures.isEmpty()).as("%s: %s", fault, failures).isEqualTo(fault == Fault.NONE);
        assertThat(failures).allSatisfy(failure -> assertThat(failure).isInstanceOf(AssertionError.class)
            .hasMessageContaining("assumed to be as in the trace: prize"));
      }
    }
  }

  @Test
  void a_walk_through_the_state_graph_detects_a_refused_step_that_changes_unobserved_state() throws IOException {
    Conformance sticking = game(Replayed.class, () -> new Game(Fault.NONE) {
      private boolean isStuck;

      @Override
      boolean open(String door) {
        isStuck |= phase.equals("start");
        return !isStuck && super.open(door);
      }
    });

    assertThatThrownBy(sticking::check).isInstanceOf(AssertionError.class).hasMessageContaining("Open(");
  }

  @Test
  void tracking_the_possible_states_is_reported() throws IOException {
    List<String> phases = new ArrayList<>();
    Conformance game = game(Copied.class, Fault.NONE).withTlc(run -> run.withProgress(new ProgressListener() {
      @Override
      public void onProgress(ProgressListener.Progress progress) {}

      @Override
      public void onPhase(String description) {
        phases.add(description);
      }
    }));

    game.check();

    assertThat(phases).startsWith("tracking possible states, set 1, queue 0");
  }
}
