package dev.rollcall.conformance.report;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextLayout.sum;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A short summary of a passed run. It shows the main properties with their evidence, a line for each kind of check, and
 * all caveats. {@link Summary} has the full tables.
 */
final class Overview {
  private static final String OK = "ok   ";
  private static final String NOTE = "--   ";

  private final Verdict verdict;
  private final TextTable table = new TextTable().texts("", "");
  private final Set<String> assumed = new LinkedHashSet<>();

  private Overview(Verdict verdict) {
    this.verdict = verdict;
  }

  static List<String> lines(Verdict verdict, List<String> headline) {
    Overview overview = new Overview(verdict);
    headline.forEach(overview::property);
    overview.proofs();
    overview.models();
    overview.conformance();
    overview.traces();
    overview.mutants();
    verdict.simulations().forEach(row -> overview.row(row.name(), true, row.evidence()));
    List<String> lines = new ArrayList<>(overview.table.lines());
    lines.addAll(overview.assumed);
    lines.addAll(overview.notes());
    return lines;
  }

  private void property(String name) {
    List<Verdict.ModelRow> models = verdict.models().stream().filter(row -> row.properties().contains(name)).toList();
    boolean isProved = verdict.proofs().stream().anyMatch(row -> row.proved().contains(name));
    verdict.proofs().stream().filter(row -> row.proved().contains(name)).limit(1)
        .flatMap(row -> row.hypotheses().stream()).filter(text -> text.startsWith("ASSUME "))
        .forEach(text -> assumed.add(NOTE + "for any size only under " + text));
    long kills = verdict.specMutants().stream().filter(row -> row.killed() && row.by().equals(name)).count();
    row(name, isProved || !models.isEmpty(), (isProved ? "proved for any size" : "not proved") + "; holds in "
        + states(models) + "; kills " + count(kills, "mutant"));
  }

  private void proofs() {
    List<Verdict.ProofRow> proofs = verdict.proofs();
    Set<String> proved = proofs.stream().flatMap(row -> row.proved().stream()).collect(Collectors.toSet());
    long left = proofs.stream().flatMap(row -> row.properties().stream()).filter(Verdict.ProvedProperty::isLeft)
        .map(Verdict.ProvedProperty::name).filter(name -> !proved.contains(name)).distinct().count();
    row("proofs", !proofs.isEmpty(), count(proved.size(), "property") + " of " + count(proofs.size(), "specification")
        + " proved by Z3" + (left == 0 ? "" : "; " + left + " left to TLC")
        + (proofs.stream().allMatch(row -> row.hypotheses().isEmpty()) ? "" : "; --details lists the hypotheses"));
  }

  private void models() {
    long properties = verdict.models().stream().flatMap(row -> row.properties().stream()).distinct().count();
    row("models", !verdict.models().isEmpty(),
        count(properties, "property") + " checked by TLC in " + states(verdict.models()));
  }

  private void conformance() {
    List<Verdict.ExplorationRow> rows = verdict.explorations();
    row("conformance", !rows.isEmpty(), count(sum(rows, Verdict.ExplorationRow::performed), "transition") + " of "
        + count(rows.size(), "model") + "; "
        + count(sum(rows, row -> row.unknown() + row.torn()), "injected store failure"));
  }

  private void traces() {
    List<Verdict.SuiteRow> rows = verdict.suites();
    long samples = rows.stream().filter(row -> row.note().startsWith("a sample")).count();
    row("traces", !rows.isEmpty(), count(sum(rows, Verdict.SuiteRow::traces), "trace") + " with "
        + count(sum(rows, Verdict.SuiteRow::steps), "step") + " replayed" + (samples == 0 ? "" : "; "
            + count(samples, "suite") + " sampled"));
  }

  private void mutants() {
    row("mutants", !verdict.specMutants().isEmpty() || !verdict.productionMutants().isEmpty(),
        killed(verdict.specMutants()) + " killed in the spec, " + killed(verdict.productionMutants())
            + " in the implementation");
  }

  private void row(String name, boolean wasChecked, String evidence) {
    table.row((wasChecked ? OK : NOTE) + name, wasChecked ? evidence : "not checked in this run");
  }

  /** Returns a note for each warning, and for checks that were skipped, incomplete or cached. */
  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    verdict.models().forEach(row -> row.warnings().forEach(text -> notes.add("warning: " + row.name() + ": " + text)));
    Map<String, Long> incomplete = verdict.proofs().stream().map(row -> row.crossCheck().result())
        .filter(result -> !result.equals("complete"))
        .collect(Collectors.groupingBy(result -> result.replace('_', ' '), TreeMap::new, Collectors.counting()));
    if (!incomplete.isEmpty()) {
      notes.add("TLC cross-checks of the proofs: " + incomplete.entrySet().stream()
          .map(each -> each.getValue() + " " + each.getKey()).collect(Collectors.joining(", ")));
    }
    verdict.notRun().stream().collect(Collectors.groupingBy(Verdict.NotRun::reason, TreeMap::new,
        Collectors.mapping(Verdict.NotRun::name, Collectors.toList())))
        .forEach((reason, names) -> notes.add(
            TextLayout.joinFirst(names, names.toString().length() > 80 ? 1 : names.size()) + " not run: " + reason));
    if (!verdict.kept().isEmpty()) {
      notes.add(count(verdict.kept().size(), "cached result") + " reused; --fresh checks everything again");
    }
    return notes.stream().map(note -> NOTE + note).toList();
  }

  private static String states(List<Verdict.ModelRow> models) {
    return count(sum(models, Verdict.ModelRow::distinct), "state") + " of " + count(models.size(), "model");
  }

  private static String killed(List<Verdict.MutantRow> mutants) {
    return String.format(Locale.ROOT, "%,d of %,d", mutants.stream().filter(Verdict.MutantRow::killed).count(),
        mutants.size());
  }
}
