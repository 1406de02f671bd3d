package dev.rollcall.conformance.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limit on the search for one event, and what the validator says about a search that is wide or slow. */
class SearchBudgetTest {
  /** Each action but Stop has 200 results, which lead to few states, so that a wide search is cheap. */
  private static final String SPEC = """
      ---- MODULE Dial ----
      EXTENDS Naturals
      VARIABLE x
      Init == x = 0
      Turn(hand, n) == x' = (x + n) % 30
      Spin == x >= 0 /\\ \\E n \\in 1..200 : x' = (x + n) % 30
      Slip == x' \\in 100..299
      Stop == x = 99 /\\ x' = x
      Next == Spin \\/ Slip \\/ Stop \\/ \\E hand \\in {0}, n \\in 1..200 : Turn(hand, n)
      Known == x >= 0
      Low == x < 2
      ====
      """;

  @TempDir
  private Path temp;

  private final AtomicLong now = new AtomicLong();
  private final List<String> warnings = new ArrayList<>();
  private final SearchBudget budget =
      new SearchBudget(new TraceState(7, "Stop", Map.of(), Map.of()), now::get, warnings::add, () -> "Log more");

  @Test
  void a_slow_search_is_reported_once_with_the_advice() {
    now.set(SearchBudget.SLOW.toNanos() - 1);
    budget.warnIfSlow();
    assertThat(warnings).isEmpty();
    now.incrementAndGet();
    budget.warnIfSlow();
    budget.warnIfSlow();
    assertThat(warnings).containsExactly("the search for event 7, Stop, is slow. Log more");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"Turn | Add these parameters to the log: n of Turn",
      "Spin | Add these parameters to the log: n of Spin",
      "Slip | Log the values of more variables"})
  void a_search_past_the_limit_names_what_the_log_omits(String action, String advice) {
    Map<String, Value> params = action.equals("Turn") ? Map.of("hand", Value.of(0)) : Map.of();
    assertThatThrownBy(() -> validate("Known", log(action, params, 200))).isInstanceOf(IllegalArgumentException.class)
        .hasMessage("no verdict: the search for event 201, Stop, stopped after 1,000,000 steps for ambiguous events. "
            + advice);
  }

  @Tag("slow")
  @Test
  void a_rejection_without_a_violation_or_unlogged_actions_is_searched_only_once() throws IOException {
    // One search tries 200 steps in 30 states for each of 150 events, so any repetition would pass the limit.
    assertThat(validate("Known", log("Turn", Map.of(), 150)).rejection().orElseThrow().text())
        .contains("x = 99").doesNotContain("limit");
  }

  @Tag("slow")
  @Test
  void a_rejection_stands_if_only_the_search_for_its_cause_reaches_the_limit() throws IOException {
    assertThat(validate("Low", log("Turn", Map.of(), 200)).rejection().orElseThrow().mismatch())
        .contains("the search for one reached its limit");
  }

  @Tag("slow")
  @Test
  void steps_that_the_logged_state_rules_out_do_not_count_towards_the_limit() throws IOException {
    List<TraceState> log = new ArrayList<>(List.of(new TraceState(1, "Pick", Map.of(), Map.of())));
    for (int i = 2; i <= 250; i++) {
      log.add(new TraceState(i, "Show", Map.of(), Map.of("shown", Value.of(1))));
    }
    log.add(new TraceState(251, "Show", Map.of(), Map.of("x", Value.of(2))));
    String module = """
        ---- MODULE Dial ----
        EXTENDS Naturals
        VARIABLES x, shown
        Init == x = 0 /\\ shown = 0
        Pick == x' \\in {1, 2} /\\ shown' = shown
        Show == shown' \\in 1..(IF x = 2 THEN 5000 ELSE 1) /\\ x' = x
        Next == Pick \\/ Show
        ====
        """;
    assertThat(validate(module, "", log).rejection()).isEmpty();
  }

  private static List<TraceState> log(String action, Map<String, Value> params, int count) {
    List<TraceState> log = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      log.add(new TraceState(i, action, params, Map.of()));
    }
    log.add(new TraceState(count + 1, "Stop", Map.of(), Map.of()));
    return log;
  }

  private Validation validate(String invariant, List<TraceState> log) throws IOException {
    return validate(SPEC, "INVARIANT " + invariant, log);
  }

  private Validation validate(String module, String checked, List<TraceState> log) throws IOException {
    TlcRun run = TlcRun.of(Files.writeString(temp.resolve("Dial.tla"), module),
        Files.writeString(temp.resolve("Dial.cfg"), "INIT Init NEXT Next " + checked));
    return TraceValidator.load(run, Set.of(), validator -> validator.validate(log.iterator()));
  }
}
