package dev.rollcall.conformance.report;

import static dev.rollcall.conformance.report.TextLayout.count;
import static dev.rollcall.conformance.report.TextLayout.sum;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A short summary of a passed run. Its lines follow the path from the model to the implementation. Then come the other
 * kinds of checks that the run had, and all caveats. {@link Summary} has the full tables.
 */
final class Overview {
  private static final String OK = "ok   ";
  private static final String NOTE = "--   ";

  private final Verdict verdict;
  private final TextTable table = new TextTable().texts("", "");

  private Overview(Verdict verdict) {
    this.verdict = verdict;
  }

  static List<String> lines(Verdict verdict, List<String> headline) {
    Overview overview = new Overview(verdict);
    overview.models();
    overview.exports();
    overview.replays();
    headline.forEach(overview::property);
    overview.conformance();
    overview.proofs();
    overview.theorems();
    overview.mutants();
    verdict.simulations().forEach(row -> overview.row(row.name(), row.evidence()));
    List<String> lines = new ArrayList<>(overview.table.lines());
    lines.addAll(overview.notes());
    return lines;
  }

  private void models() {
    List<Verdict.ModelRow> models = verdict.models();
    long properties = models.stream().flatMap(row -> row.properties().stream()).distinct().count();
    row("models checked", ifAny(models.size(), (properties == 0 ? "no property" : count(properties, "property"))
        + " checked by TLC in " + states(models) + " of " + count(models.size(), "model")));
  }

  private void exports() {
    row("traces exported", verdict.exports().stream()
        .map(row -> count(row.traces(), "JSON trace") + " in " + row.directory()).toArray(String[]::new));
  }

  private void replays() {
    replays("traces replayed", verdict.suites());
    suitesByRequestedStore().forEach((store, rows) -> replays("on " + store, rows));
  }

  private void replays(String name, List<Verdict.SuiteRow> rows) {
    long samples = rows.stream().filter(Verdict.SuiteRow::sampled).count();
    row(name,
        ifAny(rows.size(), count(sum(rows, Verdict.SuiteRow::traces), "replay") + " with "
            + count(sum(rows, Verdict.SuiteRow::steps), "step") + " on the implementation"),
        ifAny(samples, count(samples, "suite") + " sampled"));
  }

  private Map<String, List<Verdict.SuiteRow>> suitesByRequestedStore() {
    return verdict.suites().stream().filter(row -> !row.requestedStore().isEmpty())
        .collect(Collectors.groupingBy(Verdict.SuiteRow::requestedStore, TreeMap::new, Collectors.toList()));
  }

  /** The implementation asserts a headline property in every state of each explored model that has the property. */
  private void property(String name) {
    List<Verdict.ModelRow> checked = verdict.models().stream().filter(row -> row.properties().contains(name)).toList();
    List<Verdict.ModelRow> asserted = checked.stream()
        .filter(model -> verdict.explorations().stream().anyMatch(row -> row.name().equals(model.name()))).toList();
    long proofs = verdict.proofs().stream().filter(row -> row.proved().contains(name)).count();
    // A port asserts nothing itself, but its states equal those that TLC has checked.
    String ofCode = verdict.concernsPort() ? "holds in " + states(asserted) + " of the port"
        : "asserted in " + states(asserted) + " of the implementation";
    row(name, ifAny(asserted.size(), ofCode),
        ifAny(checked.size(), "TLC: " + states(checked)), ifAny(proofs, "proved for any size"));
  }

  private void conformance() {
    List<Verdict.ExplorationRow> rows = verdict.explorations();
    long failures = sum(rows, row -> row.unknown() + row.torn());
    long covered = sum(rows, Verdict.ExplorationRow::covered);
    row("conformance",
        ifAny(rows.size(),
            count(sum(rows, Verdict.ExplorationRow::performed), "transition") + " of " + count(rows.size(), "model")),
        ifAny(failures, count(failures, "injected store failure")),
        ifAny(covered - failures, count(covered, "failure") + " covered"));
  }

  private void proofs() {
    List<Verdict.ProofRow> proofs = verdict.proofs();
    Set<String> proved = proofs.stream().flatMap(row -> row.proved().stream()).collect(Collectors.toSet());
    long left = proofs.stream().flatMap(row -> row.properties().stream()).filter(Verdict.ProvedProperty::isLeft)
        .map(Verdict.ProvedProperty::name).filter(name -> !proved.contains(name)).distinct().count();
    row("proofs",
        ifAny(proofs.size(),
            count(proved.size(), "property") + " of " + count(proofs.size(), "specification") + " proved by Z3"),
        ifAny(left, left + " left to TLC"));
  }

  private void theorems() {
    long proved = countTheorems("proved");
    long checked = countTheorems("checked");
    long elsewhere = countTheorems("elsewhere");
    if (proved + checked > 0) {
      row("theorems", ifAny(proved, proved + " proved"), ifAny(checked, checked + " checked by TLC"),
          ifAny(elsewhere, elsewhere + " left to checks outside this run"));
    }
  }

  private long countTheorems(String status) {
    return verdict.claims().theorems().stream().filter(row -> row.status().equals(status)).count();
  }

  private void mutants() {
    row("mutants", killed(verdict.specMutants(), "the spec"),
        killed(verdict.productionMutants(), "the implementation"));
  }

  /** Adds a row with the parts that are not empty, if there are any. */
  private void row(String name, String... parts) {
    String evidence = Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    if (!evidence.isEmpty()) {
      table.row(OK + name, evidence);
    }
  }

  private static String ifAny(long number, String text) {
    return number == 0 ? "" : text;
  }

  /** Only counts pinned assumptions, because a change of one fails the run. Any other ASSUME is shown in full. */
  private List<String> assumptions() {
    List<String> all = verdict.proofs().stream().flatMap(row -> row.hypotheses().stream()).distinct().toList();
    if (all.isEmpty()) {
      return List.of();
    }
    boolean isPinned = verdict.claims().pinned();
    Stream<String> inFull = all.stream().filter(text -> !isPinned && text.startsWith("ASSUME "))
        .map(text -> "for any size only under " + text);
    return Stream.concat(Stream.of("what is proved rests on "
        + count(all.size(), isPinned ? "pinned assumption" : "assumption") + "; --details has the list"), inFull)
        .toList();
  }

  /** Returns a note for the assumptions, for each message, and for checks that were skipped, incomplete or cached. */
  private List<String> notes() {
    List<String> notes = new ArrayList<>(assumptions());
    verdict.messages().forEach(message -> notes.add(message.toString()));
    List<Verdict.ModelRow> covered = verdict.models().stream().filter(row -> !row.skipped().isEmpty()).toList();
    if (!covered.isEmpty()) {
      long skipped = covered.stream().flatMap(row -> row.skipped().stream()).distinct().count();
      notes.add("TLC skipped " + count(skipped, "proved property") + " in " + count(covered.size(), "model")
          + " that a proof covers; --details has the list");
    }
    Map<String, Long> incomplete = verdict.proofs().stream().map(row -> row.crossCheck().result())
        .filter(result -> !result.equals("complete"))
        .collect(Collectors.groupingBy(result -> result.replace('_', ' '), TreeMap::new, Collectors.counting()));
    if (!incomplete.isEmpty()) {
      notes.add("TLC cross-checks of the proofs: " + incomplete.entrySet().stream()
          .map(each -> each.getValue() + " " + each.getKey()).collect(Collectors.joining(", ")));
    }
    suitesByRequestedStore().forEach((store, rows) -> notes.add("only these replays ran on " + store + ", none cached: "
        + rows.stream().map(row -> row.name().replace(store + " ", "")).collect(Collectors.joining(", "))));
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
    return count(sum(models, Verdict.ModelRow::distinct), "state");
  }

  /** Gives no total. A system passes only if it kills every mutant, and a single model lists only those it kills. */
  private static String killed(List<Verdict.MutantRow> mutants, String side) {
    long killed = mutants.stream().filter(Verdict.MutantRow::killed).count();
    return ifAny(killed, String.format(Locale.ROOT, "%,d killed in %s", killed, side));
  }
}
