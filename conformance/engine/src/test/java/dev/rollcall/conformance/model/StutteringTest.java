package dev.rollcall.conformance.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StutteringTest {
  private static final String MAIL = """
      ---- MODULE Mail ----
      EXTENDS Naturals
      VARIABLES open, inbox, read
      vars == <<open, inbox, read>>
      Init == open = FALSE /\\ inbox = {} /\\ read = 0
      Open == ~open /\\ open' = TRUE /\\ UNCHANGED <<inbox, read>>
      Send(n) == n > 1 /\\ open /\\ inbox' = {n} /\\ UNCHANGED <<open, read>>
      Read(m) == read' = m /\\ UNCHANGED <<open, inbox>>
      Drop == read = 0 /\\ \\E m \\in inbox : inbox' = inbox \\ {m} /\\ UNCHANGED <<open, read>>
      Poll == read = 0 /\\ UNCHANGED vars
      Next == Open \\/ Drop \\/ Poll \\/ (\\E n \\in 1..6 : Send(n)) \\/ \\E m \\in inbox : Read(m)
      Fair(n) == WF_vars(Send(n))
      Spec == Init /\\ [][Next]_vars /\\ FAIRNESS
      Delivered == <>(read > 0)
      Bound == BOUND
      ====
      """;

  @TempDir
  private Path temp;

  /** @param bound a state constraint that leaves TLC no choice between counterexamples */
  private String counterexample(String bound, String fairness) throws IOException {
    String module = MAIL.replace("/\\ FAIRNESS", fairness).replace("BOUND", bound);
    TlcRun run = TlcRun.of(Files.writeString(temp.resolve("Mail.tla"), module),
        Files.writeString(temp.resolve("Mail.cfg"), "SPECIFICATION Spec PROPERTY Delivered CONSTRAINT Bound"));
    CheckResult result = Tlc.check(run);
    assertThat(result.outcome()).isInstanceOf(Outcome.Violated.class);
    return Counterexamples.write(new Manifest.Proof("Mail", "Mail", "Mail.cfg", ModelSet.QUICK), run, result.spec(),
        result.outcome(), temp, "").orElseThrow().replaceAll("(?m)^ +", "");
  }

  @Test
  void the_last_state_is_followed_by_the_false_guards_and_the_enabled_actions() throws IOException {
    assertThat(counterexample("~open", "/\\ WF_vars(Poll \\/ Drop \\/ \\E m \\in inbox : Read(m)) "
        + "/\\ WF_vars(read > 0 /\\ Open) /\\ \\A n \\in 1..6 : Fair(n) /\\ SF_open(Poll \\/ Send(n))"))
        .contains("""
            then it stutters forever in this state:
            inbox = {}
            open = FALSE
            read = 0
            No fair action can take a step:
            Poll cannot change vars
            """, """
            Drop needs inbox # {} (Mail.tla, line 9)
            Read needs inbox # {} (Mail.tla, line 13)
            Open needs read > 0 (Mail.tla, line 13)
            Send(n = 1) needs n > 1 (Mail.tla, line 7)
            Send(n = 2), (n = 3), (n = 4) and 2 more needs open (Mail.tla, line 7)
            Enabled, but not fair:
            Open
            counterexample:""").doesNotContain("no fairness");
  }

  @Test
  void the_guards_are_evaluated_in_the_last_state() throws IOException {
    assertThat(counterexample("inbox = {}", "/\\ WF_vars(Open) /\\ WF_vars(IF open THEN Poll ELSE Drop)")).contains(
        "open = TRUE", "Open needs ~open (Mail.tla, line 6)", "Drop needs ~(open) (Mail.tla, line 13)",
        "Enabled, but not fair:\nSend(n = 2), (n = 3), (n = 4) and 2 more\n");
  }

  @Test
  void a_specification_without_fairness_is_reported_as_such() throws IOException {
    assertThat(counterexample("~open", "")).contains("has no fairness condition", "Enabled, but not fair:\nOpen\n");
  }

  @Test
  void a_temporal_condition_other_than_wf_and_sf_counts_as_fairness() throws IOException {
    assertThat(counterexample("~open", "/\\ []<>(read = 0)")).contains("[]<>(read = 0) holds without a step")
        .doesNotContain("no fairness");
  }
}
