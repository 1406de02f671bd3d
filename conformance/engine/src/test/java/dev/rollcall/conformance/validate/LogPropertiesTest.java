package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a log is valid only if some matching behaviour keeps the invariants and action properties. */
class LogPropertiesTest {
  private static final String SPEC = """
      ---- MODULE Stairs ----
      EXTENDS Naturals
      CONSTANT People
      VARIABLE x
      Init == x \\in {0, 10}
      Up == x' = x + 1
      Leap == x' \\in {x + 2, x + 3}
      At(n) == x = n /\\ UNCHANGED x
      Next == Up \\/ Leap \\/ \\E n \\in 0..20 : At(n)
      Spec == Init /\\ [][Next]_x /\\ WF_x(Up)
      NotTwo == x # 2
      AlwaysNotTwo == []NotTwo
      EachNotTwo == \\A n \\in {2} : [](x # n)
      NotFromOne == [][x # 1]_x
      EachNotFromOne == \\A n \\in {1} : [][x # n]_x
      LetNotTwo == LET k == 2 IN [](x # k)
      LetNotFromOne == LET R == NotFromOne IN R /\\ <>(x = 99)
      Divides == 4 \\div (1 - x) # 99
      Refined == x \\in {0, 10} /\\ NotFromOne /\\ <>(x = 99)
      StartsLow == x = 0 /\\ [][TRUE]_x
      Negative == x < 0
      Arrives == <>(x = 99)
      Swap == {[p \\in People |-> CHOOSE q \\in People : q # p]}
      P == x = 1
      Q == x = 2
      RECURSIVE Visits(_)
      Visits(n) == IF n = 0 THEN TRUE ELSE <>(x = n) /\\ Visits(n - 1)
      Formula == %s
      ====
      """;

  @TempDir
  private Path temp;

  private TlcRun model(String properties) throws IOException {
    return model("TRUE", properties);
  }

  private TlcRun model(String formula, String properties) throws IOException {
    return TlcRun.of(Files.writeString(temp.resolve("Stairs.tla"), SPEC.formatted(formula)),
        Files.writeString(temp.resolve("Stairs.cfg"), "SPECIFICATION Spec CONSTANT People = {a, b} " + properties));
  }

  /** @param events each an action, followed by the value of x after it if the log shows that */
  private Validation validate(String properties, Set<String> unlogged, String... events) throws IOException {
    List<TraceState> log = new ArrayList<>();
    for (String event : events) {
      String[] words = event.split(" ", -1);
      log.add(new TraceState(log.size() + 1, words[0], Map.of(),
          words.length == 1 ? Map.of() : Map.of("x", Value.of(Long.parseLong(words[1])))));
    }
    return TraceValidator.load(model(properties), unlogged, validator -> validator.validate(log.iterator()));
  }

  private static void assertViolated(Validation found, String property, String place) {
    Rejection rejection = found.rejection().orElseThrow();
    assertThat(rejection.violated()).contains(property);
    assertThat(rejection.mismatch()).startsWith(property + " is violated " + place + ".");
    assertThat(rejection.text().lines().findFirst().orElseThrow()).endsWith(property + " is violated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INVARIANT NotTwo", "PROPERTY AlwaysNotTwo", "PROPERTY EachNotTwo", "PROPERTY NotFromOne",
      "PROPERTY EachNotFromOne", "PROPERTY Refined", "PROPERTY LetNotTwo", "PROPERTY LetNotFromOne"})
  void a_logged_step_that_violates_a_property_is_rejected_with_its_name(String property) throws IOException {
    Validation found = validate(property, Set.of(), "Up 1", "Up");
    assertThat(found.events()).isOne();
    assertViolated(found, property.split(" ", -1)[1], "by event 2");
  }

  @Test
  void an_inferred_step_must_keep_the_properties() throws IOException {
    assertViolated(validate("INVARIANT NotTwo", Set.of("Up"), "Init 0", "At 3"), "NotTwo",
        "by the unlogged step Up before event 2");
  }

  @Test
  void the_search_finds_the_inferred_steps_that_keep_the_properties() throws IOException {
    Validation found = validate("INVARIANT NotTwo", Set.of("Up", "Leap"), "Init 0", "At 4");
    assertThat(found.rejection()).isEmpty();
    assertThat(found.unlogged()).isEqualTo(Map.of("Leap", 1L, "Up", 1L));
  }

  @Test
  void one_matching_behaviour_that_keeps_the_properties_is_enough() throws IOException {
    assertThat(validate("INVARIANT NotTwo", Set.of(), "Init 0", "Leap", "Up").rejection()).isEmpty();
  }

  @Test
  void a_violation_that_only_a_later_event_reveals_is_named() throws IOException {
    Validation found = validate("INVARIANT NotTwo", Set.of(), "Init 0", "Leap", "Up", "At 3");
    assertThat(found.rejection().orElseThrow().event().index()).isEqualTo(4);
    assertViolated(found, "NotTwo", "by event 2");
    assertThat(found.rejection().orElseThrow().mismatch()).contains("Event 4 rules out");
  }

  @Test
  void an_impossible_event_is_not_blamed_on_a_property_that_another_behaviour_violates() throws IOException {
    Rejection rejection = validate("INVARIANT NotTwo", Set.of(), "Init 0", "Leap", "At 9").rejection().orElseThrow();
    assertThat(rejection.violated()).isEmpty();
    assertThat(rejection.text()).contains("no behaviour of the spec has it here").doesNotContain("NotTwo");
  }

  @Test
  void the_initial_state_must_keep_the_properties() throws IOException {
    assertViolated(validate("INVARIANT Negative", Set.of(), "Up"), "Negative", "in the initial state");
    assertViolated(validate("PROPERTY StartsLow", Set.of(), "Up 11"), "StartsLow", "in the initial state");
  }

  @Test
  void a_given_value_must_keep_the_invariants_but_is_no_step() throws IOException {
    assertViolated(validate("INVARIANT NotTwo", Set.of(), "Given 2", "Up"), "NotTwo", "by event 1");
    assertThat(validate("PROPERTY NotFromOne", Set.of(), "Up 1", "Given 5", "Up").rejection()).isEmpty();
  }

  @Test
  void a_rejection_does_not_let_the_next_log_violate_a_property() throws IOException {
    List<TraceState> log = List.of(new TraceState(1, "Leap", Map.of(), Map.of("x", Value.of(2))));
    List<Validation> both = TraceValidator.load(model("INVARIANT NotTwo"), Set.of(),
        validator -> List.of(validator.validate(log.iterator()), validator.validate(log.iterator())));
    both.forEach(found -> assertViolated(found, "NotTwo", "by event 1"));
  }

  @Test
  void liveness_is_listed_as_not_checked_even_with_a_symmetry() throws IOException {
    String properties = "SYMMETRY Swap PROPERTIES Arrives EachNotTwo NotFromOne Refined";
    assertThat(validate(properties, Set.of(), "Up").rejection()).isEmpty();
    assertThat(TraceValidator.load(model(properties), Set.of(), TraceValidator::uncheckedLiveness))
        .containsExactly("Arrives", "Refined");
  }

  @ParameterizedTest
  @ValueSource(strings = {"~<>P", "People # {} => NotFromOne", "[](P => []Q)", "~(<>P /\\ <>Q)", "~(<>P \\/ []Q)",
      "~<>(P /\\ <>Q)", "~~[]P", "~(P => []Q)", "~(<>P => <>Q)", "<>P => Q", "<>P => []Q", "<>P => FALSE",
      "[](<>P => Q)", "[](P => Q /\\ <>P)", "P => Q /\\ <>P", "P <=> <>Q", "[]P <=> <>Q", "~(<>P <=> <>Q)",
      "~\\E n \\in {1, 2} : <>(x = n)", "~\\A n \\in {1, 2} : <>(x = n)", "\\E n \\in {1, 2} : x = n /\\ <>P",
      "[](\\E n \\in 1..x : <>(x = n))", "~(\\A n \\in 1..x : [](x # n))", "IF P THEN <>Q ELSE x = 3",
      "CASE P -> <>Q [] OTHER -> ~<>Q", "~Visits(2)", "\\EE y : [](y = x /\\ y < 2)", "[]P -+-> []Q",
      "[](IF P THEN FALSE ELSE <>Q)", "IF <>P THEN FALSE ELSE TRUE", "[](CASE P -> FALSE [] OTHER -> <>Q)"})
  void a_safety_property_of_another_form_is_refused_and_not_listed_as_liveness(String formula) {
    assertThatThrownBy(() -> uncheckedLiveness(formula)).isInstanceOf(SpecErrorException.class)
        .hasMessageContaining("this part of Formula forbids states or steps");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<>P", "~[]P", "P ~> Q", "[]<>P", "<>[]P", "~<>[]P", "[](P => <>Q)", "<>(P /\\ []Q)",
      "~([]P /\\ <>Q)", "[]P \\/ <>Q", "[]P => []Q", "<>P => <>Q", "<>P <=> <>Q", "WF_x(Up) => []<><<Leap>>_x",
      "\\E n \\in {1, 2} : <>(x = n)", "IF People = {} THEN TRUE ELSE SF_x(Up)", "CASE P -> <>Q [] OTHER -> TRUE",
      "Visits(2)", "[](P => \\E n \\in {1, 2} : n # 1 /\\ <>(x = n))", "IF People # {} THEN <>P ELSE FALSE",
      "[](IF P THEN <>Q ELSE TRUE)"})
  void a_property_that_no_finite_log_can_violate_is_listed_as_liveness(String formula) throws IOException {
    assertThat(uncheckedLiveness(formula)).containsExactly("Formula");
  }

  private List<String> uncheckedLiveness(String formula) throws IOException {
    return TraceValidator.load(model(formula, "PROPERTY Formula"), Set.of(), TraceValidator::uncheckedLiveness);
  }

  @Test
  void an_error_in_a_property_names_it() {
    assertThatThrownBy(() -> validate("INVARIANT Divides", Set.of(), "Up 1")).isInstanceOf(SpecErrorException.class)
        .hasMessageStartingWith("cannot evaluate Divides: ");
  }

  @Test
  void a_property_that_would_not_be_checked_as_written_is_refused() {
    assertThatThrownBy(() -> validate("PROPERTY NotTwo", Set.of(), "Up")).isInstanceOf(SpecErrorException.class)
        .hasMessageContaining("under INVARIANT");
  }
}
