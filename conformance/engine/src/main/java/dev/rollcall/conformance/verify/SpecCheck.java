package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.SpecVariables;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessages;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.WalkOptions;
import dev.rollcall.conformance.tlc.WalkResult;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects a spec that does not parse, or in which an action leaves a variable undetermined. It runs before the
 * searches, which would otherwise all fail with the same error.
 */
final class SpecCheck {
  private final Plan plan;
  private final VerifyOptions options;
  private final List<SimulationStage> simulations;
  private boolean areEditsChecked;

  SpecCheck(Plan plan, List<SimulationStage> simulations) {
    this.plan = plan;
    this.options = plan.options();
    this.simulations = simulations;
  }

  /**
   * Has TLC load the first entry, and as many others as it takes to parse each edited module that they use.
   *
   * @throws BadSpecException if it cannot
   */
  void requireReadable(List<Manifest.Configured> entries) throws IOException {
    Set<Path> edited =
        plan.edits().changes().stream().map(Change::module).collect(Collectors.toCollection(HashSet::new));
    Set<String> roots = new HashSet<>();
    for (Manifest.Configured entry : entries) {
      boolean isFirst = roots.isEmpty();
      if ((isFirst || !edited.isEmpty()) && roots.add(entry.module())) {
        boolean usesEdited = edited.removeAll(ModuleFiles.of(options.specDir(), entry.module()));
        if (isFirst || usesEdited) {
          requireReadable(entry);
        }
      }
    }
  }

  /** Has TLC load an entry, and take a single step. */
  private void requireReadable(Manifest.Configured entry) throws IOException {
    TlcMessages messages = new TlcMessages();
    TlcRun run = entry.runIn(options.specDir()).withMessages(messages);
    WalkResult walk = Tlc.walk(run, new WalkOptions(options.seed(), 1, 1));
    // A module of assumptions has no step to take. Its own check decides whether it passes.
    boolean isConstant = NoStates.isCauseOf(walk.outcome()) && walk.spec().variables().isEmpty();
    if (!isConstant && walk.outcome() instanceof Outcome.SpecError error) {
      requireNoOmissions();
      throw new BadSpecException(ModelCheck.describe(error)
          + messages.all().stream().map(message -> "\n" + message).collect(Collectors.joining()));
    }
  }

  /**
   * Checks, without a state search, that no action in the modules affected by an edit leaves a variable undetermined.
   * The manifest must enable this check, because it is stricter than TLC, which ignores branches that are never taken.
   *
   * @throws BadSpecException if a variable is omitted
   */
  void requireNoOmissionsInEdits() throws IOException {
    if (areEditsChecked || !plan.scope().whole().actionsNeedEvidence() || !plan.edits().exist()) {
      return;
    }
    areEditsChecked = true;
    List<Manifest.Configured> edited = roots().filter(entry -> plan.edits().mayAffect(entry.module())).toList();
    ResultCache cache = plan.cache();
    CacheKeys keys = new CacheKeys(options.specDir());
    String key = Hash.of("no omissions", keys.ofAllModules(), edited.stream().map(keys::of).toList(),
        simulations.stream().map(SimulationStage::name).toList());
    if (cache.find(key, Boolean.class).isEmpty()) {
      requireNoOmissionsIn(edited);
      cache.put(key, true);
    }
  }

  /**
   * Lists all variables that an action leaves undetermined. Called after TLC has failed, because TLC reports only the
   * first omission, and not its line.
   *
   * @throws BadSpecException if a variable is omitted
   */
  void requireNoOmissions() throws IOException {
    requireNoOmissionsIn(roots().toList());
  }

  /** Returns one entry for each root module of the selected systems, in any set. */
  private Stream<Manifest.Configured> roots() {
    Manifest ofSystems = plan.scope().ofItsSystems(options.specDir());
    Map<String, Manifest.Configured> byModule = new LinkedHashMap<>();
    ofSystems.entries().forEach(entry -> byModule.putIfAbsent(entry.module(), entry));
    return byModule.values().stream();
  }

  private void requireNoOmissionsIn(List<Manifest.Configured> entries) throws IOException {
    List<TlcRun> runs = new ArrayList<>();
    entries.forEach(entry -> runs.add(entry.runIn(options.specDir())));
    for (SimulationStage stage : simulations) {
      runs.addAll(stage.whyNot(options).isEmpty() ? stage.specifications(options) : List.of());
    }
    String omissions = runs.stream().flatMap(SpecVariables::omissions).distinct().collect(Collectors.joining("\n"));
    if (!omissions.isEmpty()) {
      throw new BadSpecException(omissions);
    }
  }
}
