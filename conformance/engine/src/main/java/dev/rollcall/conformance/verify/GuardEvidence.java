package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.model.DeclaredRefusal;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.RequiredMutants;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.model.Witnesses;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.JobFindings;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.jobs.Problem.Kind;
import dev.rollcall.conformance.verify.jobs.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Fails a {@link Verification} if a guard or a property is untested. There are four rules:
 *
 * <ol>
 *   <li>Each witness still shows the {@link DeclaredRefusal refusals} that it declares.
 *   <li>Each guard of an edited action has a spec mutant. The manifest can extend this to all actions.
 *   <li>After an edit, a trace kills each implementation mutant that lacks a guard. This also applies to unedited
 *       actions, because an edit can change the only trace that killed a mutant.
 *   <li>Each property of the modules that the manifest lists has a spec mutant that violates it.
 * </ol>
 */
final class GuardEvidence {
  private final Plan plan;
  private final VerifyOptions options;
  private final Scope scope;
  private final Problems problems;
  private final JobScheduler jobs;
  private final TraceReplays replays;
  private final Verification.Advice advice;
  /** The witnesses that {@link #requireRefusalsAfterEdit} has reported. */
  private final Set<String> reported = new HashSet<>();

  /** The cached result of a witness that shows all its refusals. */
  record Shown(String witness) {}

  GuardEvidence(Plan plan, Problems problems, JobScheduler jobs, TraceReplays replays, Verification.Advice advice) {
    this.plan = plan;
    this.options = plan.options();
    this.scope = plan.scope();
    this.problems = problems;
    this.jobs = jobs;
    this.replays = replays;
    this.advice = advice;
  }

  /** Returns the systems to which the third rule applies. */
  List<String> witnessedSystems() {
    return scope.wholeSystems().stream().filter(advice.witnessed()::contains).toList();
  }

  /** Applies the second and the fourth rule, which need only the manifest. */
  void requireMutants() {
    guardsWithoutMutant().forEach(guard -> problems.add(missingSpecMutant(guard)));
    requireMutantsOfProperties();
  }

  private List<String> guardsWithoutMutant() {
    return advice.unmatched().apply(scope.whole()).stream().filter(this::isInScope)
        .filter(guard -> scope.whole().guardsNeedMutants() || isOfEditedAction(guard)).toList();
  }

  /** Applies the first and the third rule. */
  void requireTested() throws IOException, InterruptedException {
    JobFindings found = jobs.findings();
    requireRefusals(found);
    if (plan.edits().exist() || found.witnesses().stream().anyMatch(JobFindings.Witness::hasNewTrace)) {
      List<String> withoutMutant = guardsWithoutMutant();
      try {
        for (String system : witnessedSystems()) {
          requireKillingTraces(system, withoutMutant, found);
        }
      } catch (UnreplayableTraceException e) {
        problems.add(plan.unreplayable("", e));
      }
    }
  }

  private boolean isOfEditedAction(String guard) {
    return plan.edits().changes().stream().anyMatch(change -> guard.startsWith(change.name() + "."));
  }

  private void requireMutantsOfProperties() {
    List<String> systems = plan.fullyCheckedSystems();
    List<Manifest.Model> models =
        scope.whole().models().stream().filter(model -> systems.contains(model.system())).toList();
    for (String property : RequiredMutants.propertiesWithoutMutant(scope.whole(), models, options.specDir())) {
      problems.add(Kind.WEAK_SPEC.of("", "no spec mutant violates the property " + property
          + "\nAdd a mutant that violates it to \"mutants\" in " + Manifest.FILE + ":\n{\"name\": \"ACTION.GUARD\", "
          + "\"drops\": \"FORMULA\", \"module\": ..., \"cfg\": ..., \"violates\": \"PROPERTY\"}"));
    }
  }

  /**
   * Applies the first rule ahead of its step, to each witness that the edited spec can still follow. A committed trace
   * may be outdated, so it only selects the witnesses that TLC follows again.
   */
  void requireRefusalsAfterEdit() throws IOException {
    Witnesses tlc = new Witnesses(options.specDir(), options.files().workDir().resolve("witnesses"));
    for (Manifest.Witness witness : scope.whole().witnesses()) {
      if (!witness.refuses().isEmpty() && plan.edits().mayAffect(witness.module())) {
        List<Problem> missing = options.files().witnesses().read(witness)
            .filter(committed -> !shows(witness, committed))
            .flatMap(committed -> tlc.along(witness, committed).trace())
            .map(current -> missingRefusals(witness, current)).orElse(List.of());
        missing.forEach(problem -> reported.add(problem.subject()));
        problems.add(missing);
      }
    }
  }

  private boolean shows(Manifest.Witness witness, Trace committed) {
    try {
      return missingRefusals(witness, committed).isEmpty();
    } catch (RuntimeException e) {
      return false; // The trace has outdated variables or values, on which an evaluation can fail in any way.
    }
  }

  private void requireRefusals(JobFindings found) throws IOException {
    for (Manifest.Witness witness : scope.selected().witnesses()) {
      Optional<Path> trace = replays.currentTrace(witness, found.witnesses());
      if (!witness.refuses().isEmpty() && trace.isPresent() && !reported.contains(witness.name())) {
        problems.add(missingRefusals(witness, trace.get()));
      }
    }
  }

  private List<Problem> missingRefusals(Manifest.Witness witness, Path file) throws IOException {
    String key = new CacheKeys(options.specDir()).of(witness, "refusals", file);
    if (plan.cache().find(key, Shown.class).isPresent()) {
      return List.of();
    }
    List<Problem> missing = missingRefusals(witness, ItfReader.readAll(file));
    if (missing.isEmpty()) {
      plan.cache().put(key, new Shown(witness.name()));
    }
    return missing;
  }

  private List<Problem> missingRefusals(Manifest.Witness witness, Trace trace) {
    return Tlc.evaluate(witness.runIn(options.specDir()), spec -> DeclaredRefusal.of(witness).stream()
        .flatMap(refusal -> refusal.whyNotShown(spec, witness, trace).stream().map(why -> Kind.WEAK_SPEC.of(
            witness.name(), "witness " + witness.name() + " (" + witness.module() + ".tla) does not test the guard "
                + refusal.guard() + ": " + why
                + "\nChange the witness so that only this guard is false, or correct its field \"refuses\" in "
                + Manifest.FILE + ".")))
        .toList());
  }

  private boolean isInScope(String guard) {
    return scope.isAll()
        || scope.wholeSystems().stream().flatMap(system -> plan.systems().of(system).mutants().stream())
            .anyMatch(mutant -> mutant.name().equals(guard));
  }

  private Problem missingSpecMutant(String guard) {
    return Kind.WEAK_SPEC.of(guard, "no property is shown to need the guard " + guard
        + "\nAdd a mutant of that name to \"mutants\" in " + Manifest.FILE + ":\n{\"name\": \"" + guard
        + "\", \"drops\": \"FORMULA\", \"module\": ..., \"cfg\": ..., \"violates\": \"PROPERTY\"}"
        + "\nTo find a model that needs the guard: " + options.command() + " mutants " + guard + " --in production");
  }

  /** A guard's trace comes from its spec mutant. So if that mutant is missing or survives, no witness is demanded. */
  private void requireKillingTraces(String system, List<String> withoutMutant, JobFindings found)
      throws IOException, InterruptedException {
    List<String> survivors = found.mutants().stream().map(JobFindings.Mutant::row).filter(row -> !row.killed())
        .map(Verdict.MutantRow::name).toList();
    List<Problem> missing = new ArrayList<>();
    for (Implementation.Mutant mutant : plan.systems().of(system).mutants()) {
      // Use one thread: the replay stops at the first trace that kills the mutant, so more would waste work.
      if (mutant.replayable() && !withoutMutant.contains(mutant.name())
          && CodeMutants.replay(mutant.variant().factory(), replays.witnesses(system), 1).isEmpty()) {
        missing.add(survivors.contains(mutant.name()) ? missingCounterexample(mutant.name(), found)
            : missingWitness(mutant.name(), system));
      }
    }
    problems.add(missing);
  }

  private Problem missingCounterexample(String guard, JobFindings found) {
    return Kind.WEAK_SPEC.of(guard, "no trace tests the guard " + guard + ", because its spec mutant is not refuted"
        + modelThatNeeds(guard, found).map(model -> "\nThe model " + model.name() + " has a step that only this guard "
            + "refuses. Try the mutant with " + fieldsOf(model) + ", and with a property that this configuration "
            + "checks.").orElse(""));
  }

  private static Problem missingWitness(String guard, String system) {
    return Kind.WEAK_SPEC.of(guard, "no witness trace kills the mutant " + guard
        + "\nDefine a state in which only that guard is false in Witnesses*.tla, and add it to \"witnesses\" in "
        + Manifest.FILE + ":\n{\"name\": \"DEFINITION\", \"system\": \"" + system + "\", \"module\": ..., "
        + "\"cfg\": ..., \"kind\": \"state\", \"depth\": 1, \"refuses\": {\"STEP\": \"GUARD\"}}"
        + "\nAccepting the change writes its trace and its depth.");
  }

  /** Returns the first model whose exploration killed the implementation's mutant without this guard. */
  private Optional<Manifest.Model> modelThatNeeds(String guard, JobFindings found) {
    return found.explorations().stream().filter(explored -> !explored.kills().getOrDefault(guard, Map.of()).isEmpty())
        .flatMap(explored -> scope.whole().model(explored.row().name()).stream()).findFirst();
  }

  private static String fieldsOf(Manifest.Model model) {
    return "\"module\": \"" + model.module() + "\", \"cfg\": \"" + model.cfg() + "\"";
  }
}
