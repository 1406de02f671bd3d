package dev.rollcall.conformance.verify.evidence;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Manifest.Configured;
import dev.rollcall.conformance.model.ModelSet;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.TheoremMatch;
import dev.rollcall.conformance.report.Verdict.TheoremRow;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Theorem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Matches each THEOREM in the scope of a run with the proofs and models that check its properties. For a property that
 * the run did not check, it searches the whole manifest. Not thread-safe.
 */
public final class TheoremEvidence {
  private final Path specDir;
  private final Manifest selected;
  private final Manifest whole;
  private final Meanings meanings;
  private final List<Source> proofs = new ArrayList<>();
  private final List<Source> models = new ArrayList<>();
  private final List<Source> outsideRun = new ArrayList<>();

  private record Source(Configured entry, TheoremMatch match) {}

  /** @param established the properties that hold, for each proof and model that has run, by its name */
  public TheoremEvidence(Path specDir, Manifest selected, Manifest whole, Meanings meanings,
      Map<String, Collection<String>> established) {
    this.specDir = specDir;
    this.selected = selected;
    this.whole = whole;
    this.meanings = meanings;
    Configurations configs = Configurations.in(specDir);
    // TLC never runs the models of the deep set.
    Stream<Manifest.Model> checkable =
        whole.modelsOf(ModelSet.FULL).stream().sorted(Comparator.comparing(Manifest.Model::set));
    for (Configured entry : Stream.concat(whole.proofsOf(ModelSet.FULL).stream(), checkable).toList()) {
      String config = configs.text(entry.cfg());
      Collection<String> checked = established.get(entry.name());
      List<Source> kind = checked == null ? outsideRun : entry instanceof Manifest.Proof ? proofs : models;
      try {
        kind.add(new Source(entry, new TheoremMatch(config, checked == null ? required(entry, config) : checked)));
      } catch (IllegalArgumentException e) {
        // Ignore a malformed configuration. A run that includes its entry reports the error.
      }
    }
  }

  /** Returns the properties that must hold for the entry to pass. */
  private static List<String> required(Configured entry, String config) {
    return ConfigFile.of(config).properties().stream()
        .filter(name -> !(entry instanceof Manifest.Proof proof && proof.left().contains(name))).toList();
  }

  /**
   * Returns a row for each theorem.
   *
   * @param unchecked receives the name of each theorem without evidence in any set, and the reason
   */
  public List<TheoremRow> rows(BiConsumer<String, String> unchecked) throws IOException {
    Map<String, Theorem> theorems = new LinkedHashMap<>();
    for (Configured entry : Stream.of(selected.models(), selected.walks(), selected.proofs())
        .<Configured>flatMap(List::stream).toList()) {
      theoremsOf(entry, false).forEach(theorem -> theorems.putIfAbsent(theorem.name(), theorem));
    }
    List<TheoremRow> rows = new ArrayList<>();
    for (Theorem theorem : theorems.values()) {
      rows.add(row(theorem, unchecked));
    }
    if (selected.equals(whole) && whole.theoremsNeedEvidence()) {
      locations().filter(place -> theorems.keySet().stream().noneMatch(name -> name.endsWith(place))).forEach(
          place -> unchecked.accept(place, "no model or proof extends its module, or that module does not parse"));
    }
    return rows;
  }

  /** Returns the locations of the theorems in all modules, also in those that nothing loads. */
  private Stream<String> locations() throws IOException {
    return ModuleFiles.in(specDir).stream().flatMap(module -> ModuleFiles.outline(module).theoremLines().stream()
        .map(line -> Theorem.location(module.toFile().getName(), line)));
  }

  private TheoremRow row(Theorem theorem, BiConsumer<String, String> unchecked) throws IOException {
    Set<String> open = new LinkedHashSet<>(theorem.conclusions());
    List<String> provedIn = discharge(theorem, proofs, open);
    boolean isProved = open.isEmpty();
    List<String> checkedIn = discharge(theorem, models, open);
    List<String> elsewhere = new ArrayList<>();
    for (Source source : outsideRun) {
      if (source.match().conclusions(theorem).stream().anyMatch(open::contains)) {
        elsewhere.addAll(discharge(theorem, List.of(source), open));
      }
    }
    if (!open.isEmpty()) {
      unchecked.accept(theorem.name(), theorem.premises().isEmpty() ? "it does not have the form Spec => Properties"
          : "no model or proof of its specification checks " + String.join(", ", open)
              + (theorem.hypotheses().isEmpty() ? "" : " under its hypotheses"));
    }
    String status =
        !open.isEmpty() ? "unchecked" : !elsewhere.isEmpty() ? "elsewhere" : isProved ? "proved" : "checked";
    return new TheoremRow(theorem.name(), theorem.statement(), status, provedIn, checkedIn, elsewhere);
  }

  /**
   * Removes from {@code open} the theorem's conclusions that the sources check. Returns the names of the sources that
   * check at least one.
   */
  private List<String> discharge(Theorem theorem, List<Source> sources, Set<String> open) throws IOException {
    List<String> names = new ArrayList<>();
    for (Source source : sources) {
      List<String> conclusions = source.match().conclusions(theorem);
      if (!conclusions.isEmpty() && isInstance(source.entry(), theorem)) {
        conclusions.forEach(open::remove);
        names.add(source.entry().name());
      }
    }
    return names;
  }

  /**
   * Returns whether the theorem applies to the entry. The entry's module must include the theorem, so that its names
   * refer to the same definitions, and the entry's constants must satisfy the hypotheses.
   */
  private boolean isInstance(Configured entry, Theorem theorem) throws IOException {
    return theoremsOf(entry, !theorem.hypotheses().isEmpty())
        .anyMatch(own -> own.name().equals(theorem.name()) && !own.hypotheses().contains(false));
  }

  /**
   * @param evaluatesHypotheses whether to load the entry's own configuration, because hypotheses depend on its
   *     constants
   */
  private Stream<Theorem> theoremsOf(Configured entry, boolean evaluatesHypotheses) throws IOException {
    try {
      return (evaluatesHypotheses ? meanings.of(entry) : meanings.ofModule(entry)).theorems().stream();
    } catch (SpecErrorException | IllegalArgumentException e) {
      // Ignore an entry that fails to load. A run that includes it reports the error.
      return Stream.empty();
    }
  }
}
