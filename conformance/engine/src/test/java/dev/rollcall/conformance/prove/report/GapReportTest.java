package dev.rollcall.conformance.prove.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Proof.Verdict;
import dev.rollcall.conformance.tlc.Expression.Place;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GapReportTest {
  private static final Manifest.Proof LOCK = new Manifest.Proof("Lock", "MCLock", "Lock.cfg", ModelSet.QUICK);
  private static final Place PLACE = new Place("LockProperties", 33);
  private static final TraceState BEFORE =
      new TraceState(0, TraceState.INIT, Map.of(), Map.of("holder", Value.of("c1")));
  private static final TraceState AFTER =
      new TraceState(1, "Acquire", Map.of("c", Value.of("c2")), Map.of("holder", Value.of("c2")));

  @TempDir
  private Path temp;

  private String write(String action, List<TraceState> counterexample) throws IOException {
    return write(new Gap(action, "Safe", PLACE, counterexample));
  }

  private String write(Gap gap) throws IOException {
    return GapReport.write(LOCK, gap, temp.resolve("new"), "rollcall prove");
  }

  @Test
  void a_counterexample_to_induction_is_printed_and_written_as_a_trace() throws IOException {
    Path file = temp.resolve("new/Lock.Acquire.Safe.33.itf.json");
    Gap gap = new Gap("Acquire(c = c2)", "Safe", PLACE, List.of(BEFORE, AFTER), Verdict.CONFIRMED, "Verdict.\nAdvice.");
    assertThat(write(gap).lines()).containsExactly(
        "Lock is not proved: after Acquire(c = c2), Safe may not hold (LockProperties.tla, line 33)",
        "a state in which all invariants hold:", "        holder = c1", "Acquire(c = c2):", "        holder: c1 -> c2",
        "Verdict.", "Advice.", "counterexample: " + file);
    Trace trace = ItfReader.readAll(file);
    assertThat(trace.states()).containsExactly(BEFORE, AFTER);
    assertThat(trace.header().notes()).containsEntry("command", "rollcall prove").containsKey("unproved")
        .containsEntry("story", "Verdict. Advice.").containsEntry("evaluation", "confirmed");
  }

  @Test
  void the_report_does_not_label_a_counterexample_state_as_initial_if_tlc_has_not_evaluated_it() throws IOException {
    assertThat(write("Init", List.of(BEFORE)))
        .startsWith(
            "Lock is not proved: in an initial state, Safe may not hold (LockProperties.tla, line 33)\nthe state:")
        .contains("TLC has not evaluated this counterexample.");
  }

  @Test
  void no_trace_is_written_without_a_counterexample() throws IOException {
    assertThat(write("Acquire", List.of())).startsWith("Lock is not proved: after Acquire, Safe may not hold")
        .contains("There is no counterexample.");
    assertThat(temp.resolve("new")).doesNotExist();
  }

  @Test
  void only_a_few_distinct_counterexamples_are_printed_but_all_are_written() throws IOException {
    List<Gap> gaps = IntStream.range(0, 30).mapToObj(i -> new Gap("Acquire", "Safe" + i, PLACE,
        List.of(BEFORE, new TraceState(1, "Acquire", Map.of(), Map.of("holder", Value.of(i / 2)))), Verdict.SPURIOUS,
        "Spurious.")).toList();
    List<String> texts = GapReport.write(LOCK, gaps, temp, "rollcall prove");
    assertThat(texts).hasSize(4);
    assertThat(texts.get(1)).contains("Safe2 may not hold", "the first state:");
    assertThat(texts.get(3).lines()).hasSize(12).startsWith("also not proved:",
        "        after Acquire, Safe1 may not hold (LockProperties.tla, line 33): spurious")
        .endsWith("        and 17 more");
    assertThat(temp.toFile().list()).hasSize(30);
  }
}
