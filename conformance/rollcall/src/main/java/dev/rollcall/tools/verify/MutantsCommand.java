package dev.rollcall.tools.verify;

import dev.rollcall.conformance.Proofs.MissingProverException;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.mutate.ProofMutants;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.CodeMutants;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.Systems;
import dev.rollcall.tools.cli.BadInputException;
import dev.rollcall.tools.cli.Options;
import dev.rollcall.tools.cli.Rollcall;
import dev.rollcall.tools.workspace.ListOption;
import dev.rollcall.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "mutants",
    description = {
        "Removes one guard at a time and shows which check fails.",
        "",
        "Each mutant lacks one guard of the specification or of the implementation. A mutant is killed if a check "
            + "fails because of it. TLC checks the mutants of the specification. Mutants of the implementation are "
            + "checked as in scripts/verify --quick, by exploring the models that have \"mutants\": true."},
    footer = {
        "", Rollcall.EXIT_CODES,
        "", "Example:",
        "  scripts/rollcall mutants 'MarkNodeFailed.*' --in production"})
final class MutantsCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", arity = "0..*",
      description = "Names such as MarkNodeFailed.quorum, with * as a wildcard (default: all).")
  private List<String> names = List.of();

  /** Selects whether to mutate the specification, the implementation or both. */
  enum MutationTarget {
    SPEC, PRODUCTION, BOTH
  }

  @Option(names = "--in", paramLabel = "WORLD", defaultValue = "both",
      description = "Where to remove guards: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}). 'production' is "
          + "the implementation.")
  private MutationTarget target;

  @Option(names = "--replay", paramLabel = "DIR",
      description = "Also replay these traces on each mutant of the implementation, for example those from 'export "
          + "--covering'. If --traces is given, its traces are replayed too.")
  private List<Path> extraTraces = List.of();

  @Option(names = "--prove",
      description = "Use the proofs instead of TLC. Each mutant of the specification must cause a counterexample to "
          + "induction, unless models.json explains why it does not.")
  private boolean proves;

  @Option(names = "--pin",
      description = "Store the counterexample of each mutant of the specification, so that 'verify' replays it "
          + "instead of searching. Searches only if no stored one is valid. Runs no mutants of the implementation.")
  private boolean pins;

  @Mixin
  private ListOption list;

  @Mixin
  private Workspace workspace;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (pins) {
      Options.refuse(command, "with --pin", "--prove");
    }
    if ((pins || proves) && target != MutationTarget.SPEC) {
      Options.refuse(command, "with " + (pins ? "--pin" : "--prove") + ", which mutates only the specification",
          "--in");
    }
    Manifest manifest = workspace.manifest();
    List<String> all = Stream.concat(manifest.mutants().stream().map(Manifest.Mutant::name),
        Production.systems().mutants().stream().map(Implementation.Mutant::name)).toList();
    if (list.isWanted()) {
      return ListOption.print(all);
    }
    List<Manifest.Mutant> spec = target == MutationTarget.PRODUCTION ? List.of()
        : manifest.mutants().stream().filter(m -> isWanted(m.name())).toList();
    Systems systems = Production.systems();
    List<String> production = target == MutationTarget.SPEC || proves || pins ? List.of()
        : systems.byName().keySet().stream().filter(system -> !withWanted(systems.of(system)).mutants().isEmpty()
            && (!names.isEmpty() || manifest.systems().contains(system))).toList();
    if (spec.isEmpty() && production.isEmpty() && names.isEmpty()) {
      throw new BadInputException(workspace.specDir().resolve(Manifest.FILE) + " lists no mutants");
    }
    requireEachNameSelects(Stream.concat(spec.stream().map(Manifest.Mutant::name), production.stream()
        .flatMap(system -> systems.of(system).mutants().stream()).map(Implementation.Mutant::name)).toList(), all);
    if (production.isEmpty()) {
      Options.refuse(command, "without a mutant of the implementation", "--replay", "--traces");
    }
    Path workDir = workspace.files().workDir().resolve("mutants");
    if (proves) {
      manifest.proofs().forEach(this::requireValid);
      return Rollcall.exitCode(prove(spec, new ProofMutants(workspace.specDir(), manifest.proofs(), workDir)));
    }
    boolean killed = spec(manifest, spec, new SpecMutants(workspace.specDir(), workDir));
    List<Path> given = workspace.tracesOption().isEmpty() ? extraTraces
        : Stream.concat(Stream.of(workspace.tracesDir()), extraTraces.stream()).toList();
    Map<String, List<TraceSource>> traces = production.isEmpty() || given.isEmpty() ? Map.of()
        : workspace.bySystem(systems, Workspace.traces(given).stream().map(TraceSource::file).toList());
    for (String system : production) {
      killed &= production(system, withWanted(systems.of(system)), traces.getOrDefault(system, List.of()));
    }
    return Rollcall.exitCode(killed);
  }

  private void requireEachNameSelects(List<String> selected, List<String> all) {
    Optional<String> unused = nameWithoutMatch(selected);
    if (unused.isEmpty()) {
      return;
    }
    String name = unused.get();
    if (all.stream().noneMatch(mutant -> matches(name, mutant))) {
      throw ListOption.unknown("mutant", name, all, "mutants");
    }
    throw new BadInputException(name + " names no mutant of the "
        + (target == MutationTarget.PRODUCTION ? "implementation" : "specification") + "; leave out "
        + (pins ? "--pin" : proves ? "--prove" : "--in") + " or that name");
  }

  private void requireValid(Manifest.Proof proof) {
    try {
      Tlc.read(proof.runIn(workspace.specDir()));
    } catch (SpecErrorException e) {
      throw new BadSpecException(proof.name() + ": " + ModelCheck.describe(e.error()));
    }
  }

  private boolean spec(Manifest manifest, List<Manifest.Mutant> mutants, SpecMutants runner) throws IOException {
    Optional<StoredCounterexamples> stored =
        pins ? Optional.of(StoredCounterexamples.read(workspace.specDir())) : Optional.empty();
    Map<String, Outcome.Counterexample> found = new HashMap<>();
    for (Manifest.Mutant mutant : mutants) {
      SpecMutants.Result verdict = stored.flatMap(routes -> routes.of(mutant.name()))
          .flatMap(steps -> runner.follow(mutant, steps)).orElseGet(() -> runner.run(mutant));
      if (verdict.unmutated().orElse(verdict.result().outcome()) instanceof Outcome.SpecError error) {
        throw new BadSpecException(
            verdict.unmutated().isEmpty() ? verdict.finding() : mutant.name() + ": " + ModelCheck.describe(error));
      }
      System.out.printf("%s spec: %s %s%n     %s%n", verdict.killed() ? "ok  " : "FAIL", mutant.name(),
          verdict.finding(), verdict.what());
      if (verdict.killed() && verdict.result().outcome() instanceof Outcome.Violated violated) {
        found.put(mutant.name(), violated.counterexample());
      }
    }
    if (stored.isPresent()) {
      stored.get().write(found, manifest.mutants().stream().map(Manifest.Mutant::name).toList());
      System.out.println("pinned in " + stored.get().file());
    }
    return found.size() == mutants.size();
  }

  private boolean prove(List<Manifest.Mutant> mutants, ProofMutants runner) {
    List<ProofMutants.Result> results;
    try (Progress progress = Workspace.progress("mutants", mutants.size())) {
      results = runner.run(mutants, workspace.threads(), result -> progress.done(result.mutant().name()));
    } catch (LinkageError e) {
      throw new MissingProverException(e);
    }
    results.forEach(result -> System.out.printf("%s proof: %s %s%n", result.passed() ? "ok  " : "FAIL",
        result.mutant().name(), result.finding()));
    nameWithoutMatch(results.stream().map(result -> result.mutant().name()).toList()).ifPresent(name -> {
      throw new BadInputException("no proof of " + Manifest.FILE + " covers " + name + "; leave out that name");
    });
    if (results.isEmpty()) {
      throw new BadInputException("no proof of " + Manifest.FILE + " covers these mutants");
    }
    return results.stream().allMatch(ProofMutants.Result::passed);
  }

  /**
   * Runs the implementation mutants of one system. By default no traces are replayed: they may be out of date, and they
   * could hide that a mutant survives the verify command.
   */
  private boolean production(String system, Implementation implementation, List<TraceSource> traces)
      throws IOException, InterruptedException {
    if (!traces.isEmpty() && !passesUnmutated(system, implementation, traces)) {
      return false;
    }
    List<Verdict.MutantRow> rows;
    try (Progress progress = Workspace.progress("mutants", 1)) {
      rows = CodeMutants.run(workspace.specDir(), system, implementation, traces, workspace.threads(), progress);
    }
    rows.forEach(r -> System.out.printf("%s production: %s %s%n", r.killed() ? "ok  " : "FAIL", r.name(), r.by()));
    return rows.stream().allMatch(Verdict.MutantRow::killed);
  }

  /** Replays the traces on the unmutated code first, because a trace that diverges there would kill every mutant. */
  private boolean passesUnmutated(String system, Implementation implementation, List<TraceSource> traces)
      throws IOException, InterruptedException {
    List<ReplaySuite.Failure> failures = CodeMutants.replay(implementation.factory(), traces, workspace.threads());
    for (ReplaySuite.Failure failure : failures) {
      System.out.printf(Locale.ROOT,
          "FAIL production: no mutant of %s was run: the unmutated code diverges, %s at step %d of %s%n"
              + "     Correct the code, or export the trace again if the spec has changed. To see it: %s replay %4$s%n",
          system, failure.diverged().kind(), failure.diverged().step(), failure.trace().name(), Rollcall.COMMAND);
    }
    return failures.isEmpty();
  }

  private Implementation withWanted(Implementation all) {
    return new Implementation(all.factory(), all.mutants().stream().filter(m -> isWanted(m.name())).toList());
  }

  private boolean isWanted(String mutant) {
    return names.isEmpty() || names.stream().anyMatch(name -> matches(name, mutant));
  }

  private Optional<String> nameWithoutMatch(List<String> mutants) {
    return names.stream().filter(name -> mutants.stream().noneMatch(mutant -> matches(name, mutant))).findFirst();
  }

  private static boolean matches(String name, String mutant) {
    return mutant.matches(Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
  }
}
