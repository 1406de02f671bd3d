package dev.rollcall.tools.verify;

import dev.rollcall.conformance.Proofs.MissingProverException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.mutate.ProofMutants;
import dev.rollcall.conformance.mutate.SpecMutants;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.replay.ReplaySuite;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.verify.CodeMutants;
import dev.rollcall.conformance.verify.Implementation;
import dev.rollcall.conformance.verify.Systems;
import dev.rollcall.tools.cli.BadInputException;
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
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (pins && (proves || target == MutationTarget.PRODUCTION)) {
      throw new BadInputException("--pin stores what TLC finds in the spec; leave out --prove and --in production");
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
    if (pins && spec.isEmpty() && all.stream().anyMatch(this::isWanted)) {
      throw new BadInputException("only mutants of the spec have a counterexample to store; leave out --pin");
    } else if (spec.isEmpty() && production.isEmpty() && names.isEmpty()) {
      throw new BadInputException(workspace.specDir().resolve(Manifest.FILE) + " lists no mutants");
    } else if (spec.isEmpty() && production.isEmpty()) {
      throw ListOption.unknown("mutant", String.join(" ", names), all, "mutants");
    }
    Path workDir = workspace.files().workDir().resolve("mutants");
    if (proves) {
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

  private boolean spec(Manifest manifest, List<Manifest.Mutant> mutants, SpecMutants runner) throws IOException {
    Optional<StoredCounterexamples> stored =
        pins ? Optional.of(StoredCounterexamples.read(workspace.specDir())) : Optional.empty();
    Map<String, Outcome.Counterexample> found = new HashMap<>();
    for (Manifest.Mutant mutant : mutants) {
      SpecMutants.Result verdict = stored.flatMap(routes -> routes.of(mutant.name()))
          .flatMap(steps -> runner.follow(mutant, steps)).orElseGet(() -> runner.run(mutant));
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
    return names.isEmpty() || names.stream().anyMatch(name -> mutant.matches(
        Stream.of(name.split("\\*", -1)).map(Pattern::quote).reduce((a, b) -> a + ".*" + b).orElseThrow()));
  }
}
