package dev.rollcall.conformance.report;

import static dev.rollcall.conformance.report.TextLayout.count;

import java.io.PrintStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a verdict as text or Markdown. The text form has only the first line of each problem, because the full
 * message is printed when the problem is found.
 */
public final class Summary {
  private static final String NOTE = "       ";
  private static final int NOTE_WIDTH = 120 - NOTE.length();

  private final Verdict verdict;
  private final PrintStream out;

  public Summary(Verdict verdict, PrintStream out) {
    this.verdict = verdict;
    this.out = out;
  }

  /** Prints all tables and the conclusion. */
  public void print() {
    for (TextTable table : tables()) {
      line("");
      table.lines().forEach(this::line);
    }
    printMessages();
    printConclusion();
  }

  /**
   * Prints a few lines instead of the tables: the evidence and conclusion of a passed run, or the root cause of a
   * failed one. Falls back to {@link #printProblems} if the verdict has no root cause.
   *
   * @param headline the properties that get a line of their own; see {@link ReportPage.Guarantee}
   */
  public void printBrief(List<String> headline) {
    if (!verdict.verified() && verdict.answer().text().isEmpty()) {
      printProblems();
      return;
    } else if (!verdict.verified()) {
      printMessages();
      printAnswer();
      line("");
      line(conclusion() + " " + verdict.answer().text().split("[:.]", 2)[0].toLowerCase(Locale.ROOT) + ".");
      verdict.notRun().stream().filter(part -> !part.isProof()).limit(2).forEach(part -> line(notRun(part)));
      return;
    }
    line("");
    Overview.lines(verdict, headline).forEach(this::line);
    printConclusion();
  }

  /** Prints the warnings about the spec, and its output. */
  public void printMessages() {
    if (!verdict.messages().isEmpty()) {
      line("");
      verdict.messages().forEach(message -> line("--   " + message));
    }
  }

  private void printAnswer() {
    if (!verdict.answer().text().isEmpty()) {
      line("");
      ((verdict.verified() ? "" : "FAIL ") + verdict.answer().text()).lines().forEach(this::line);
    }
  }

  private void printConclusion() {
    printAnswer();
    line("");
    line(conclusion());
    leftOut().ifPresent(this::line);
    verdict.problems().forEach(problem -> line("  - " + problem.lines().findFirst().orElse("")));
  }

  /** Prints only the conclusion, the problems, the skipped checks and the messages. */
  public void printProblems() {
    printConclusion();
    verdict.notRun().forEach(part -> line(notRun(part)));
    printMessages();
  }

  private static String notRun(Verdict.NotRun part) {
    return "  --   " + part.name() + " not run: " + part.reason();
  }

  /** Prints Markdown: the conclusion and all problems, then the tables in a collapsed section. */
  public void printMarkdown() {
    line("### " + TextTable.escapedMarkdown(conclusion()));
    line("");
    leftOut().ifPresent(text -> out.println(TextTable.escapedMarkdown(text) + "\n"));
    Stream.concat(Stream.of(verdict.answer().text()).filter(text -> !text.isEmpty()), verdict.problems().stream())
        .forEach(problem -> line("<pre>" + TextTable.escapedHtml(problem.strip()) + "</pre>\n"));
    if (!verdict.messages().isEmpty()) {
      String messages = verdict.messages().stream().map(MessageRow::toString).collect(Collectors.joining("\n"));
      line("<pre>" + TextTable.escapedHtml(messages) + "</pre>\n");
    }
    if (verdict.models().isEmpty()) {
      return;
    }
    line("<details><summary>All results</summary>");
    for (TextTable table : tables()) {
      line("");
      table.markdown().forEach(this::line);
    }
    line("");
    line("</details>");
  }

  private void line(String text) {
    out.println(text.stripTrailing());
  }

  private List<TextTable> tables() {
    return Stream.of(models(), properties(), proofs(), theorems(), explorations(), replays(), simulations(), coverage(),
        mutants()).filter(table -> !table.isEmpty()).toList();
  }

  private TextTable proofs() {
    TextTable table = new TextTable().texts("Proved for any size (Z3)").numbers("properties", "formulas", "time");
    for (Verdict.ProofRow row : verdict.proofs()) {
      table.row(marked(row.passed(), row.name()), row.proved().size(), row.formulas(), time(row.name(), row.seconds()));
      Map<String, List<String>> left = row.properties().stream().filter(Verdict.ProvedProperty::isLeft).collect(
          Collectors.groupingBy(property -> property.reason().replaceFirst(" \\(.*", ""), TreeMap::new,
              Collectors.mapping(Verdict.ProvedProperty::name, Collectors.toList())));
      left.forEach((reason, names) -> table.row(NOTE + "left to TLC (" + reason + "): " + String.join(", ", names)));
      row.hypotheses().forEach(hypothesis -> table.row(NOTE + "where " + hypothesis));
      table.row(NOTE + row.crossCheck().text());
      row.crossCheck().details().forEach(line -> table.row(NOTE + line));
    }
    if (!verdict.proofs().isEmpty()) {
      table.row(NOTE + "What is proved holds for systems of any size that satisfy the \"where\" lines.");
    }
    return table;
  }

  private TextTable theorems() {
    TextTable table = new TextTable().texts("Theorems");
    for (Verdict.TheoremRow row : verdict.claims().theorems()) {
      boolean holds = row.status().equals("proved") || row.status().equals("checked");
      table.row((holds ? "  ok   " : "  --   ") + "THEOREM " + row.name()
          + (row.status().equals("unchecked") ? " lacks evidence" : ""));
      note(table, "", List.of(row.statement()));
      note(table, row.status().equals("proved") ? "proved in " : "partly proved in ", row.proofs());
      note(table, "checked by TLC in ", row.models());
      note(table, "outside this run: ", row.elsewhere());
    }
    return table;
  }

  /** Adds a list below a row, unless it is empty. */
  private static void note(TextTable table, String lead, List<String> items) {
    if (!items.isEmpty()) {
      TextLayout.wrap(lead + String.join(", ", items), NOTE_WIDTH).forEach(line -> table.row(NOTE + line));
    }
  }

  /** Formats a job's duration, in parentheses if the result came from the cache. */
  private String time(String name, double seconds) {
    return verdict.kept().contains(name) ? "(" + seconds(seconds) + ")" : seconds(seconds);
  }

  private TextTable models() {
    TextTable table =
        new TextTable().texts("Model checking (TLC)").numbers("states", "transitions", "depth", "time").texts("");
    for (Verdict.ModelRow row : verdict.models()) {
      table.row(marked(row.passed(), row.name()), row.distinct(), row.transitions(), row.depth(),
          time(row.name(), row.seconds()), row.about());
      note(table, "proved, so TLC skipped: ", row.skipped());
    }
    for (Verdict.WalkRow row : verdict.walks()) {
      table.row(marked(row.passed(), row.name()), "", "", "", "", String.format(Locale.ROOT,
          "%s, %s, seed %d", count(row.traces(), "random walk"), count(row.steps(), "step"), verdict.seed()));
    }
    long reached = verdict.witnesses().stream().filter(Verdict.WitnessRow::passed).count();
    if (!verdict.witnesses().isEmpty()) {
      table.row(marked(reached == verdict.witnesses().size(), "witnesses"), "", "", "", "", reached + " of "
          + count(verdict.witnesses().size(), "scenario") + " reached, each as its committed trace shows");
    }
    if (!verdict.kept().isEmpty()) {
      table.row(
          "  --   cached results, with their times in parentheses: " + verdict.kept().size());
    }
    return table;
  }

  private TextTable properties() {
    TextTable table =
        new TextTable().texts("Properties").numbers("models", "states", "transitions").texts("kills mutants of");
    List<ViolatedProperty> violated = ViolatedProperty.in(verdict.problems());
    Set<String> names = new LinkedHashSet<>();
    violated.forEach(property -> names.add(property.name()));
    verdict.models().forEach(row -> names.addAll(row.properties()));
    for (String name : names) {
      List<Verdict.ModelRow> rows = verdict.models().stream().filter(r -> r.properties().contains(name)).toList();
      boolean refuted = rows.stream().anyMatch(r -> r.violated().equals(name))
          || violated.stream().anyMatch(property -> property.name().equals(name));
      // A model that TLC did not finish is no evidence that the property holds.
      boolean holds = rows.stream().allMatch(Verdict.ModelRow::explored);
      Set<String> killers = new TreeSet<>();
      verdict.specMutants().stream().filter(m -> m.killed() && m.by().equals(name))
          .forEach(m -> killers.add(m.name().substring(0, m.name().indexOf('.'))));
      table.row(refuted || holds ? marked(!refuted, name) : "  --   " + name, rows.size(),
          TextLayout.sum(rows, Verdict.ModelRow::distinct), TextLayout.sum(rows, Verdict.ModelRow::transitions),
          TextLayout.joinFirst(List.copyOf(killers), 3));
      if (violated.contains(new ViolatedProperty(name, true))) {
        table.row(NOTE + "violated by the implementation");
      } else if (!refuted && !holds) {
        table.row(NOTE + "not established, because TLC did not finish");
      }
    }
    return table;
  }

  private TextTable explorations() {
    TextTable table = new TextTable().texts("Conformance of the implementation")
        .numbers("performed", "refused", "unknown outcomes", "store failures", "hidden states", "failures covered");
    for (Verdict.ExplorationRow row : verdict.explorations()) {
      table.row(marked(row.passed(), row.name()), row.performed(), row.refused(), row.unknown(), row.torn(),
          row.hiddenStates(), row.covered());
      if (row.reachedAgain() > 0) {
        table.row(NOTE + count(row.reachedAgain(), "state") + " rebuilt by replay because the heap was too small");
      }
    }
    return table;
  }

  private TextTable replays() {
    TextTable table = new TextTable().texts("Trace replay").numbers("traces", "steps", "refusals", "time");
    for (Verdict.SuiteRow row : verdict.suites()) {
      table.row(marked(row.passed(), row.name()), row.traces(), row.steps(), row.refused(),
          time(row.name(), row.seconds()));
      if (!row.note().isEmpty()) {
        table.row(NOTE + row.note());
      }
    }
    verdict.exports().forEach(row -> table.row(NOTE + count(row.traces(), "JSON trace") + " in " + row.directory()));
    verdict.notRun().forEach(part -> table.row(notRun(part)));
    return table;
  }

  private TextTable simulations() {
    TextTable table = new TextTable().texts("Simulation").numbers("schedules", "states", "time").texts("");
    for (Verdict.SimulationRow row : verdict.simulations()) {
      table.row(marked(row.passed(), row.name()), row.schedules(), row.states(), time(row.name(), row.seconds()),
          row.note());
      row.requests().forEach(
          (action, times) -> table.row(NOTE + "random schedules performed " + action + " " + count(times, "time")));
    }
    return table;
  }

  private TextTable coverage() {
    TextTable table = new TextTable().texts("Actions").numbers("spec", "implementation", "refusals", "refusal reasons");
    Set<String> actions = new TreeSet<>(verdict.specTaken().keySet());
    actions.addAll(verdict.productionTaken().keySet());
    for (String action : actions) {
      long spec = verdict.specTaken().getOrDefault(action, 0L);
      long production = verdict.productionTaken().getOrDefault(action, 0L);
      Map<String, Long> refused = verdict.refusals().containsKey(action) ? verdict.refusals().get(action) : Map.of();
      // No mark for an environment action that occurs only in witness traces, or for one that a pass did not require.
      boolean isMarked = verdict.specTaken().containsKey(action) && (!verdict.verified() || production > 0);
      // TLC does not count a step that leaves the model's bounds, although the implementation is checked on it.
      boolean isCovered = production > 0 && (spec > 0 || !verdict.neverTaken().contains(action));
      table.row(isMarked ? marked(isCovered, action) : NOTE + action, spec, production,
          refused.isEmpty() ? "" : refused.values().stream().mapToLong(Long::longValue).sum(),
          refused.isEmpty() ? "" : refused.size());
    }
    return table;
  }

  private TextTable mutants() {
    TextTable table = new TextTable().texts("", "");
    killed(table, "the spec", verdict.specMutants(), "each by the one property it must break");
    killed(table, "the implementation", verdict.productionMutants(), "each by exploration");
    Map<String, Long> byCheck = new TreeMap<>();
    verdict.productionMutants().forEach(m -> m.checks().forEach(check -> byCheck.merge(check, 1L, Long::sum)));
    byCheck.forEach((check, count) -> table.row(NOTE + count + " killed by " + CheckNames.of(check)));
    return table;
  }

  private void killed(TextTable table, String world, List<Verdict.MutantRow> mutants, String how) {
    if (mutants.isEmpty()) {
      return;
    }
    long killed = mutants.stream().filter(Verdict.MutantRow::killed).count();
    // A single model lists only the mutants that it killed, so the pass of a part has no total.
    String total = verdict.scope().names().isEmpty() || killed < mutants.size() ? " of " + mutants.size() : "";
    table.row(marked(killed == mutants.size(), "mutants of " + world), "killed " + killed + total + ", " + how);
  }

  private String conclusion() {
    boolean lacksProgram = verdict.notRun().stream().anyMatch(part -> part.name().equals("conformance"));
    boolean selectsNoCode = !verdict.scope().names().isEmpty() && verdict.explorations().isEmpty()
        && verdict.suites().isEmpty();
    String claim = lacksProgram || selectsNoCode ? "TLC found no violation"
        : "every checked step of " + (verdict.concernsPort() ? "the port" : "production") + " is a step of the spec";
    String line = String.format(Locale.ROOT, "%sVERIFIED (%s) in %.1f s:%s", verdict.verified() ? "" : "NOT ",
        verdict.extent(), verdict.seconds(), verdict.verified() ? " within these bounds, " + claim + "." : "");
    return line + verdict.notRun().stream().filter(Verdict.NotRun::isProof).findFirst()
        .map(proof -> " The proofs did not run: " + proof.reason() + ".").orElse("");
  }

  /** Lists what a pass of some systems or models does not apply to. */
  private Optional<String> leftOut() {
    return Optional.of(verdict.scope().leftOut()).filter(parts -> verdict.verified() && !parts.isEmpty())
        .map(parts -> "Left out: " + String.join(", ", parts) + ".");
  }

  private static String marked(boolean good, String name) {
    return (good ? "  ok   " : "  FAIL ") + name;
  }

  private static String seconds(double seconds) {
    return TextTable.decimal(seconds, 1) + "s";
  }
}
