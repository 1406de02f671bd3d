package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests events that log the value of an existentially quantified variable inside their action. */
class LoggedChoicesTest {
  private static final String SPEC = """
      ---- MODULE Pick ----
      EXTENDS Naturals
      VARIABLES x, y
      Init == x = 0 /\\ y = 0
      Set(S) == \\E m \\in S : y' = m
      Guarded(p) == x = 0 /\\ x' = p /\\ \\E m \\in 1..3 : m # 3 /\\ y' = m
      Nested == x' = x /\\ \\E k \\in 1..2 : LET S == k..2 IN \\E m \\in S : y' = m
      Branch == x' = x /\\ IF x = 0 THEN Set({1, 2}) ELSE \\E m \\in {3} : y' = m
      Arm == x' = x /\\ CASE x = 1 -> Set({3}) [] OTHER -> Set({1, 2})
      Primed == x' = 2 /\\ \\E m \\in 1..x' : y' = m
      Either == x' = x /\\ (Set({1}) \\/ \\E <<k, m>> \\in {<<1, 2>>} : y' = m)
      Blocked == x = 9 /\\ x' = x /\\ Set({1, 2})
      Exists == (\\E m \\in 1..2 : m > x) /\\ UNCHANGED <<x, y>>
      Next == Guarded(1) \\/ Nested \\/ Branch \\/ Arm \\/ Primed \\/ Either \\/ Blocked \\/ Exists
      ====
      """;

  @TempDir
  Path directory;

  private TlcRun run() throws IOException {
    return TlcRun.of(Files.writeString(directory.resolve("Pick.tla"), SPEC),
        Files.writeString(directory.resolve("Pick.cfg"), "INIT Init NEXT Next"));
  }

  private void with(Consumer<TraceValidator> body) throws IOException {
    TraceValidator.load(run(), Set.of(), validator -> {
      body.accept(validator);
      return true;
    });
  }

  /** Returns the text of the rejection; empty if the event is accepted. */
  private static String verdict(TraceValidator of, String action, Map<String, Integer> params,
      Map<String, Integer> state) {
    return of.validate(List.of(new TraceState(1, action, values(params), values(state))).iterator()).rejection()
        .map(rejection -> rejection.text().replaceAll("\\s+", " ")).orElse("");
  }

  private static Map<String, Value> values(Map<String, Integer> numbers) {
    return numbers.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> Value.of(each.getValue())));
  }

  @Test
  void the_validator_checks_the_logged_value_of_a_quantified_variable_at_any_position_in_the_action()
      throws IOException {
    with(log -> {
      for (String action : List.of("Guarded", "Nested", "Branch", "Arm", "Primed", "Either")) {
        assertThat(verdict(log, action, Map.of("m", 2), Map.of("y", 2))).as(action).isEmpty();
        assertThat(verdict(log, action, Map.of(), Map.of("y", 2))).as(action).isEmpty();
        assertThat(verdict(log, action, Map.of("m", 1), Map.of("y", 2))).as(action).contains("After this step");
        assertThat(verdict(log, action, Map.of("m", 3), Map.of())).as(action).contains("m = 3", "makes this choice");
      }
      assertThat(verdict(log, "Nested", Map.of("k", 1, "m", 2), Map.of())).isEmpty();
      assertThat(verdict(log, "Nested", Map.of("k", 2, "m", 1), Map.of())).contains("makes this choice");
    });
  }

  @Test
  void a_rejection_blames_the_logged_value_of_a_quantified_variable_only_if_that_value_is_the_cause()
      throws IOException {
    with(log -> {
      assertThat(verdict(log, "Blocked", Map.of("m", 1), Map.of())).contains("x = 9").doesNotContain("no parameter");
      assertThat(verdict(log, "Guarded", Map.of("m", 1, "p", 5), Map.of())).contains("No step of Guarded has p = 5");
      assertThat(verdict(log, "Guarded", Map.of("q", 1), Map.of())).contains("has no parameter q");
      assertThat(verdict(log, "Exists", Map.of("m", 1), Map.of())).contains("has no parameter m");
    });
  }

  @Test
  void an_existential_quantifier_counts_as_a_nondeterministic_choice_only_outside_guards() throws IOException {
    List<String> choices = Tlc.evaluate(run(), spec -> {
      StateHandle state = spec.initialStates().get(0);
      return spec.actions(state).stream().filter(step -> Set.of("Nested", "Arm", "Exists").contains(step.action()))
          .flatMap(step -> Stream.of("k", "m", "q").filter(name -> spec.mayChoose(state, step, name))
              .map(name -> step.action() + "." + name))
          .toList();
    });

    assertThat(choices).containsExactlyInAnyOrder("Nested.k", "Nested.m", "Arm.m");
  }

  @Test
  void a_choice_is_rejected_if_only_a_disabled_use_of_the_action_allows_it() throws IOException {
    TlcRun run = run();
    Files.writeString(directory.resolve("Pick.tla"), SPEC.replaceFirst("Next == .*", Matcher.quoteReplacement("""
        Run(allowed(_)) == \\E m \\in 1..2 : allowed(m) /\\ UNCHANGED <<x, y>>
        Next == (x = 1 /\\ Run(LAMBDA m : TRUE)) \\/ (x = 0 /\\ Run(LAMBDA m : m = 1))""")));
    TraceValidator.load(run, Set.of(), validator -> {
      assertThat(verdict(validator, "Run", Map.of("m", 1), Map.of())).isEmpty();
      assertThat(verdict(validator, "Run", Map.of("m", 2), Map.of())).contains("REJECTED");
      return true;
    });
  }
}
