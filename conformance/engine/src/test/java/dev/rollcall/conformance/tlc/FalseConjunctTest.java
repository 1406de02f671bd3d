package dev.rollcall.conformance.tlc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FalseConjunctTest {
  private static final String GUARDS = """
      ---- MODULE Guards ----
      EXTENDS Naturals, FiniteSets
      CONSTANTS Nodes, Faults, Limit
      VARIABLES lease, cut, rec, leader, closed
      Other(p) == CHOOSE q \\in Nodes : q # p
      Holds(p) == lease[p] \\/ "pause" \\in Faults
      Has(S, x) == x \\in S
      Count(p) == rec[p].count
      RECURSIVE Sum(_)
      Sum(n) == IF n = 0 THEN Cardinality(cut) ELSE Sum(n - 1) + Sum(n - 1)
      Init == /\\ lease = [p \\in Nodes |-> FALSE] /\\ cut = {"b"} /\\ leader = "b" /\\ closed = TRUE
              /\\ rec = [p \\in Nodes |-> [count |-> 1, other |-> 0]]
      Step(d) ==
        /\\ Holds(d)
        /\\ Holds(d) \\/ Holds(Other(d))
        /\\ Has(cut, d)
        /\\ ~closed
        /\\ Count(d) > Limit
        /\\ lease[leader]
        /\\ Cardinality(cut) > Limit
        /\\ \\E q \\in cut : lease[q]
        /\\ \\A q \\in cut : lease[q]
        /\\ (closed /\\ leader = d) \\/ Limit = 0
        /\\ Sum(1) = 0
        /\\ "pause" \\in Faults
        /\\ (leader # d) = (Cardinality(cut) > Limit)
        /\\ Has(cut, d) = closed
        /\\ Count(d) = IF closed THEN 2 ELSE 3
        /\\ UNCHANGED <<lease, cut, rec, leader, closed>>
      Next == \\E d \\in {"a"} : Step(d)
      ====
      """;

  @Test
  void a_false_guard_is_reported_with_the_variable_values_that_make_it_false(@TempDir Path temp) throws IOException {
    TlcRun run = TlcRun.of(Files.writeString(temp.resolve("Guards.tla"), GUARDS),
        Files.writeString(temp.resolve("Guards.cfg"),
            "INIT Init NEXT Next CONSTANTS Nodes = {\"a\", \"b\"} Faults = {\"crash\"} Limit = 2"));
    List<String> shown = Tlc.evaluate(run, spec -> {
      StateHandle state = spec.initialStates().get(0);
      return spec.falseConjuncts(state, spec.actions(state).get(0)).stream()
          .map(guard -> guard.formula() + " " + guard.values()).toList();
    });
    assertThat(shown).containsExactly(
        "Holds(d) {lease[a]=FALSE}",
        "Holds(d) \\/ Holds(Other(d)) {lease[a]=FALSE, lease[b]=FALSE}",
        "Has(cut, d) {cut={b}}",
        "~closed {closed=TRUE}",
        "Count(d) > Limit {rec[a].count=1}",
        "lease[leader] {lease[b]=FALSE, leader=b}",
        "Cardinality(cut) > Limit {Cardinality(cut)=1, cut={b}}",
        "\\E q \\in cut : lease[q] {lease=[a |-> FALSE, b |-> FALSE], cut={b}}",
        "\\A q \\in cut : lease[q] {q=b, lease[q]=FALSE, cut={b}}",
        "(closed /\\ leader = d) \\/ Limit = 0 {leader=b}",
        "Sum(1) = 0 {Sum(1)=2, cut={b}}",
        "\"pause\" \\in Faults {Faults={crash}}",
        "(leader # d) = (Cardinality(cut) > Limit) "
            + "{(leader # d)=TRUE, (Cardinality(cut) > Limit)=FALSE, leader=b, cut={b}}",
        "Has(cut, d) = closed {Has(cut, d)=FALSE, cut={b}, closed=TRUE}",
        "Count(d) = IF closed THEN 2 ELSE 3 {(IF closed THEN 2 ELSE 3)=2, rec[a].count=1, closed=TRUE}");
  }
}
