package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.Evaluator.FalseConjunct;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests log validation on the spec of a safe with a secret number. The logs omit the chosen number and the steps that
 * open doors, so the validator must infer them.
 */
class TraceValidatorTest {
  private static final String SAFE = """
      ---- MODULE Safe ----
      EXTENDS Naturals, FiniteSets
      CONSTANTS People
      VARIABLES number, doors, guarded, coins
      Rich(p) == coins[p] >= 2
      Init == number = 0 /\\ doors = {} /\\ guarded = FALSE /\\ coins = [p \\in People |-> 0]
      Choose == number = 0 /\\ number' \\in 1..9 /\\ UNCHANGED <<doors, guarded, coins>>
      Enter(p, n) ==
        /\\ number = n
        /\\ p \\in doors
        /\\ coins' = [coins EXCEPT ![p] = @ + 1]
        /\\ UNCHANGED <<number, doors, guarded>>
      OpenDoor(p) == ~guarded /\\ doors' = doors \\cup {p} /\\ UNCHANGED <<number, guarded, coins>>
      Guard == guarded' = TRUE /\\ UNCHANGED <<number, doors, coins>>
      Retire(p) ==
        /\\ IF guarded THEN Rich(p) ELSE Cardinality(doors) = 0
        /\\ coins' = [coins EXCEPT ![p] = 0]
        /\\ UNCHANGED <<number, doors, guarded>>
      Next == \\/ Choose \\/ Guard
              \\/ \\E p \\in People : OpenDoor(p) \\/ Retire(p) \\/ \\E n \\in 1..9 : Enter(p, n)
      Spec == Init /\\ [][Next]_<<number, doors, guarded, coins>>
      ====
      """;

  /**
   * The task queue of the shared validator. The tests share one validator because loading the spec is slow. Their logs
   * may omit the OpenDoor action.
   */
  private static final BlockingQueue<Consumer<TraceValidator>> LOGS = new LinkedBlockingQueue<>();
  private static Thread loaded;

  @TempDir
  private Path temp;

  private final List<TraceState> log = new ArrayList<>();

  @BeforeAll
  static void load(@TempDir Path shared) throws IOException {
    TlcRun run = safe(shared, SAFE);
    loaded = new Thread(() -> TraceValidator.load(run, Set.of("OpenDoor"), validator -> {
      while (true) {
        try {
          LOGS.take().accept(validator);
        } catch (InterruptedException e) {
          return null;
        }
      }
    }));
    loaded.setDaemon(true);
    loaded.start();
  }

  /** Stops the shared validator, because later tests in this JVM check that no TLC thread is left. */
  @AfterAll
  static void unload() throws InterruptedException {
    loaded.interrupt();
    loaded.join();
  }

  private static TlcRun safe(Path directory, String spec) throws IOException {
    Files.writeString(directory.resolve("Safe.tla"), spec);
    return TlcRun.of(directory, "Safe",
        Files.writeString(directory.resolve("Safe.cfg"), "SPECIFICATION Spec\nCONSTANT People = {ann, bob}\n"));
  }

  private TraceValidatorTest logged(String action, Map<String, Value> params, Map<String, Value> shown) {
    log.add(new TraceState(log.size() + 1, action, params, shown));
    return this;
  }

  private TraceValidatorTest logged(String action) {
    return logged(action, Map.of(), Map.of());
  }

  private TraceValidatorTest entered(String person, int number, Map<String, Value> shown) {
    return logged("Enter", Map.of("p", Value.of(person), "n", Value.of(number)), shown);
  }

  private Validation validate() {
    CompletableFuture<Validation> found = new CompletableFuture<Validation>().orTimeout(1, TimeUnit.MINUTES);
    LOGS.add(validator -> {
      try {
        found.complete(validator.validate(log.iterator()));
      } catch (RuntimeException e) {
        found.completeExceptionally(e);
      }
    });
    try {
      return found.join();
    } catch (CompletionException e) {
      throw (RuntimeException) e.getCause();
    }
  }

  private Validation validateSafe(String spec, String unlogged) throws IOException {
    return TraceValidator.load(safe(temp, spec), Set.of(unlogged), validator -> validator.validate(log.iterator()));
  }

  private static Map<String, Value> coins(String person, int count) {
    return Map.of("coins", Value.recOf(Map.of(person, Value.of(count))));
  }

  @Test
  void the_validator_infers_steps_missing_from_the_log_where_an_event_requires_them() throws IOException {
    Validation found =
        logged("Choose").entered("ann", 1, coins("ann", 1)).entered("ann", 1, coins("ann", 2)).validate();
    assertThat(found.rejection()).isEmpty();
    assertThat(found.events()).isEqualTo(3);
    assertThat(found.unlogged()).containsExactly(Map.entry("OpenDoor", 1L));
  }

  @Test
  void the_validator_backtracks_if_a_later_event_contradicts_the_nondeterministic_choice_it_assumed()
      throws IOException {
    logged("Choose").logged("Guard");
    for (int i = 0; i < 4; i++) {
      logged("Guard");
    }
    assertThat(entered("bob", 7, coins("bob", 1)).validate().rejection()).as("the door, too, was opened before")
        .isEmpty();
  }

  @Test
  void log_events_with_the_same_index_count_as_one_towards_the_backtracking_limit() throws IOException {
    logged("Choose").logged("Guard");
    log.addAll(Collections.nCopies(700, new TraceState(3, "Guard", Map.of(), Map.of())));
    assertThat(entered("bob", 7, coins("bob", 1)).validate().rejection()).isEmpty();
  }

  @Test
  void a_pseudo_event_in_the_log_can_assign_variables_directly_before_the_next_event() throws IOException {
    Map<String, Value> rich = Map.of("coins", Value.recOf(Map.of("ann", Value.of(5), "bob", Value.of(1))));
    Map<String, Value> ann = Map.of("p", Value.of("ann"));
    logged("Guard").logged(TraceValidator.GIVEN, Map.of(), rich).logged("Retire", ann, coins("ann", 0));
    assertThat(validate().events()).isEqualTo(2);
    Validation found = logged(TraceValidator.GIVEN, Map.of(), rich)
        .logged("Retire", Map.of("p", Value.of("bob")), Map.of()).validate();
    assertThat(found.events()).isEqualTo(2);
    assertThat(found.rejection().orElseThrow().guards().get(0).values()).containsEntry("coins[p]", Value.of(1));
  }

  @Test
  void a_false_guard_is_reported_with_its_operand_values() throws IOException {
    Rejection found = logged("Choose").entered("ann", 4, Map.of()).logged("Guard")
        .logged("Retire", Map.of("p", Value.of("ann")), Map.of()).validate().rejection().orElseThrow();
    assertThat(found.event().index()).isEqualTo(4);
    assertThat(found.guards())
        .containsExactly(new FalseConjunct("Rich(p)", "Safe", 16, Map.of("coins[p]", Value.of(1)), Set.of("coins")));
    assertThat(found.text()).contains("event 4, Retire(p = ann)", "Rich(p)", "Safe.tla, line 16", "coins[p] = 1");
  }

  @Test
  void a_false_guard_is_reported_even_if_the_next_state_relation_adds_a_conjunct_to_every_action() throws IOException {
    String counted = SAFE.replace("guarded, coins\n", "guarded, coins, steps\n")
        .replace("Init == ", "Init == steps = 0 /\\ ").replace("Next == ", "Step == ")
        .replace("Spec ==", "Next == Step /\\ steps' = steps + 1\nSpec ==")
        .replace("coins>>\n====", "coins, steps>>\n====");
    Rejection found = logged("Choose").entered("ann", 4, Map.of()).logged("Guard")
        .logged("Retire", Map.of("p", Value.of("ann")), Map.of()).validateSafe(counted, "OpenDoor").rejection()
        .orElseThrow();
    assertThat(found.text()).contains("Rich(p)", "coins[p] = 1");
  }

  @Test
  void a_variable_that_differs_from_the_spec_after_a_step_is_reported_with_its_logged_and_expected_value()
      throws IOException {
    Rejection found = logged("Choose").entered("ann", 4, coins("ann", 1)).entered("ann", 4, coins("ann", 3)).validate()
        .rejection().orElseThrow();
    assertThat(found.event().index()).isEqualTo(3);
    assertThat(found.guards()).isEmpty();
    assertThat(found.text()).containsPattern("coins.ann. +2 +3").doesNotContain("bob");
  }

  @Test
  void a_log_rejection_names_the_unknown_action_or_parameter_or_value() throws IOException {
    assertThat(logged("Rob").validate().rejection().orElseThrow().text())
        .contains("The spec has no action Rob. It has Choose, Enter,");
    log.clear();
    assertThat(logged("Enter", Map.of("who", Value.of("ann")), Map.of()).validate().rejection().orElseThrow().text())
        .contains("Enter has no parameter who. It has p, n.");
    log.clear();
    assertThat(entered("eve", 1, Map.of()).validate().rejection().orElseThrow().text())
        .contains("No step of Enter has p = eve");
  }

  @Test
  void log_validation_fails_if_a_logged_variable_or_an_omittable_action_is_not_in_the_spec() {
    assertThatThrownBy(() -> logged("Choose", Map.of(), Map.of("coin", Value.of(1))).validate())
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("event 1 shows coin, but the variables");
    assertThatThrownBy(() -> validateSafe(SAFE, "OpenDoors")).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no action OpenDoors");
  }

  @Test
  void log_validation_picks_the_initial_state_that_matches_the_log_if_the_spec_has_several() throws IOException {
    String spec = SAFE.replace("Init == number = 0", "Init == number \\in 3..5");
    assertThat(entered("ann", 5, coins("ann", 1)).validateSafe(spec, "OpenDoor").rejection()).isEmpty();
    log.clear();
    log.add(new TraceState(0, TraceState.INIT, Map.of(), Map.of("number", Value.of(4))));
    assertThat(entered("ann", 5, coins("ann", 1)).validateSafe(spec, "OpenDoor").rejection()).isPresent();
    log.clear();
    log.add(new TraceState(0, TraceState.INIT, Map.of(), Map.of("number", Value.of(7))));
    assertThat(validate().rejection().orElseThrow().text()).contains("Init", "number");
  }

  @Test
  void each_validation_restarts_from_the_initial_state() {
    logged("Choose").entered("ann", 9, coins("ann", 1));
    assertThat(validate().rejection()).isEmpty();
    assertThat(validate()).isEqualTo(validate());
  }

  @Test
  void a_spec_with_a_syntax_error_fails_to_load() throws IOException {
    assertThatThrownBy(() -> validateSafe(SAFE.replace("Rich(p) ==", "Rich(p) = "), "OpenDoor"))
        .isInstanceOf(SpecErrorException.class).hasMessageContaining("line 5");
  }

  /**
   * Validates a log against a one-variable spec. Each event is an action name, optionally followed by the value of its
   * parameter {@code k}, as in "Is 2".
   */
  private Validation validate(String definitions, String config, String... steps) throws IOException {
    Files.writeString(temp.resolve("One.tla"),
        "---- MODULE One ----\nEXTENDS Naturals, Sequences, TLC\nCONSTANT P\nVARIABLE x\n" + definitions
            + "\nSpec == Init /\\ [][Next]_x\n====\n");
    Files.writeString(temp.resolve("One.cfg"), "SPECIFICATION Spec\nCONSTANT P = {a, b, c}\n" + config);
    for (String step : steps) {
      String[] parts = step.split(" ");
      logged(parts[0], parts.length < 2 ? Map.of()
          : Map.of("k", parts[1].matches("[0-9]+") ? Value.of(Long.parseLong(parts[1])) : Value.of(parts[1])),
          Map.of());
    }
    return validator(Set.of());
  }

  private Validation validator(Set<String> unlogged) {
    return TraceValidator.load(TlcRun.of(temp, "One", temp.resolve("One.cfg")), unlogged,
        validator -> validator.validate(log.iterator()));
  }

  @Test
  void log_validation_tries_every_disjunct_of_an_action() throws IOException {
    assertThat(validate("""
        Init == x = 0
        Go == \\/ x = 0 /\\ x' = 1
              \\/ x = 0 /\\ x' = 2
        Is(k) == x = k /\\ UNCHANGED x
        Next == Go \\/ \\E k \\in 1..2 : Is(k)""", "", "Go", "Is 2").rejection()).isEmpty();
  }

  @Test
  void consecutive_log_events_can_each_narrow_down_an_earlier_nondeterministic_choice() throws IOException {
    assertThat(validate("""
        Init == x = 0
        Choose == x = 0 /\\ x' \\in 1..9
        AtLeast(k) == x >= k /\\ UNCHANGED x
        Is(k) == x = k /\\ UNCHANGED x
        Next == Choose \\/ \\E k \\in 1..9 : AtLeast(k) \\/ Is(k)""", "", "Choose", "AtLeast 4", "Is 7").rejection())
        .isEmpty();
  }

  @Test
  void log_validation_keeps_states_distinct_that_symmetry_reduction_would_merge() throws IOException {
    assertThat(validate("""
        Init == x = {}
        Add == \\E p \\in P : x' = x \\cup {p}
        Has(k) == k \\in x /\\ UNCHANGED x
        Same == Permutations(P)
        Next == Add \\/ \\E k \\in P : Has(k)""", "SYMMETRY Same\n", "Add", "Has c").rejection()).isEmpty();
  }

  @Test
  void a_rejected_log_event_is_explained_even_if_a_guard_is_undefined_or_recursive() throws IOException {
    assertThat(validate("""
        Init == x = <<>>
        Take(k) == x # <<>> /\\ Head(x) = k /\\ x' = Tail(x)
        Next == \\E k \\in 1..3 : Take(k)""", "", "Take 1").rejection().orElseThrow().text()).contains("x # <<>>");
    log.clear();
    assertThat(validate("""
        RECURSIVE Below(_)
        Below(k) == k = x \\/ (k > 0 /\\ Below(k - 1))
        Init == x = 9
        Go(k) == Below(k) /\\ UNCHANGED x
        Next == \\E k \\in 1..3 : Go(k)""", "", "Go 2").rejection().orElseThrow().text()).contains("Below(k)");
  }

  @Test
  void an_event_blocked_by_another_process_is_rejected_unless_an_inferred_step_can_unblock_it() throws IOException {
    String queue = """
        Init == x = [p \\in P |-> 0]
        Take(k, n) == /\\ \\A p \\in P : x[p] # n
                      /\\ x[k] = 0
                      /\\ x' = [x EXCEPT ![k] = n]
        TimeOut(p) == x[p] > 0 /\\ x' = [x EXCEPT ![p] = 0]
        Next == \\E k \\in P : TimeOut(k) \\/ \\E n \\in 1..3 : Take(k, n)""";
    for (String[] taken : new String[][] {{"a", "1"}, {"b", "2"}, {"a", "2"}}) {
      logged("Take", Map.of("k", Value.of(taken[0]), "n", Value.of(Long.parseLong(taken[1]))), Map.of());
    }
    assertThat(validate(queue, "", new String[0]).rejection().orElseThrow().text()).contains("p = b", "x[p] = 2",
        "x[k] = 1");
    assertThat(validator(Set.of("TimeOut")).unlogged()).containsExactly(Map.entry("TimeOut", 2L));
  }

  @Test
  void a_log_may_omit_entries_of_a_function_but_not_elements_of_a_sequence() {
    Value whole = Value
        .funOf(Map.of(Value.of(1), Value.of(5), Value.of(2), Value.recOf(Map.of("a", Value.of(1), "b", Value.of(2)))));
    assertThat(PartialValue.isPart(Value.funOf(Map.of(Value.of(2), Value.recOf(Map.of("b", Value.of(2))))), whole))
        .isTrue();
    assertThat(PartialValue.isPart(Value.funOf(Map.of(Value.of(2), Value.recOf(Map.of("b", Value.of(3))))), whole))
        .isFalse();
    Value sequence = Value.seqOf(Value.of(7), Value.of(8));
    assertThat(PartialValue.isPart(Value.funOf(Map.of(Value.of(2), Value.of(8))), sequence)).isTrue();
    assertThat(PartialValue.isPart(Value.seqOf(Value.of(7)), sequence)).isFalse();
  }

  @Test
  void a_pseudo_event_that_assigns_some_entries_of_a_function_keeps_the_other_entries() throws IOException {
    logged("Choose").entered("bob", 1, coins("bob", 1)).logged(TraceValidator.GIVEN, Map.of(), coins("ann", 0));
    logged(TraceValidator.GIVEN, Map.of(), coins("eve", 0));
    assertThat(entered("bob", 1, coins("bob", 2)).validate().rejection()).isEmpty();
  }

  @Test
  void the_validation_result_counts_how_often_the_log_assigns_each_variable_directly() throws IOException {
    logged(TraceValidator.GIVEN, Map.of(), coins("ann", 3)).logged(TraceValidator.GIVEN, Map.of(), coins("bob", 3));
    assertThat(logged("Guard").validate().given()).isEqualTo(Map.of("coins", 2L));
  }
}
