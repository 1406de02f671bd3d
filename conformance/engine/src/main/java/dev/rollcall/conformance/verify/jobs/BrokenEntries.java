package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Definitions;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.EntryNames;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the manifest entries that TLC cannot load, so that their jobs can fail ahead of their stages. Loading every
 * entry would take too long, so TLC loads only the {@link #suspects}. An accepted spec has none, unless
 * {@link EntryNames} cannot see one of its definitions. Thread-safe.
 */
public final class BrokenEntries {
  private final Path specDir;
  private final Path workDir;
  private final SpecMutants mutants;
  private final Set<String> changed;

  public BrokenEntries(RunFiles files, SpecEdits edits) {
    this.specDir = files.specDir();
    this.workDir = files.workDir().resolve("witnesses");
    this.mutants = new SpecMutants(specDir, files.workDir().resolve("mutants"));
    this.changed = edits.changes().stream().map(Change::name).collect(Collectors.toSet());
  }

  /** Returns the entries whose names do not match their modules, and the mutants that an edit may have broken. */
  public List<Manifest.Configured> suspects(List<Manifest.Configured> entries) throws IOException {
    EntryNames names = new EntryNames(specDir);
    List<Manifest.Mutant> edited = Definitions.edited(
        entries.stream().filter(Manifest.Mutant.class::isInstance).map(Manifest.Mutant.class::cast).toList(), specDir);
    return entries.stream().filter(entry -> !names.match(entry) || (entry instanceof Manifest.Mutant mutant
        && (edited.contains(mutant) || !names.listsProperty(mutant) || isAffected(mutant)))).toList();
  }

  private boolean isAffected(Manifest.Mutant mutant) {
    try {
      return !changed.isEmpty() && mutants.touchesAny(mutant, changed);
    } catch (BadManifestException e) {
      return true;
    }
  }

  /** Has TLC load an entry, and returns whether that fails. */
  public boolean isBroken(Manifest.Configured entry) {
    if (entry instanceof Manifest.Mutant mutant) {
      return !mutants.loads(mutant);
    } else if (entry instanceof Manifest.Witness witness) {
      return !new Witnesses(specDir, workDir).loads(witness);
    }
    Outcome outcome = Tlc.walk(entry.runIn(specDir), new WalkOptions(1, 1, 1)).outcome();
    return outcome instanceof Outcome.SpecError && !NoStates.isCauseOf(outcome);
  }
}
