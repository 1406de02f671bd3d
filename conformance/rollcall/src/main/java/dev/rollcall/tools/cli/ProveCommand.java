package dev.rollcall.tools.cli;

import dev.rollcall.conformance.Proofs;
import dev.rollcall.conformance.model.BadSpecException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.prove.GapReport;
import dev.rollcall.conformance.prove.Proof;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "prove",
    description = {
        "Proves safety with Z3, for any number of nodes.",
        "",
        "Proves that the properties of the specification hold for all values of its constants. TLC cross-checks "
            + "each proof on the same module and configuration, within a bound.",
        "",
        "If a proof fails, the command prints the counterexample to induction, which is a step that may break the "
            + "property, and writes it as an ITF trace for 'report'."},
    footer = {
        "", "Exit codes: 0 proved; 1 a proof or its cross-check failed; 2 bad usage or input, or Z3 is unavailable.",
        "", "Example:",
        "  scripts/rollcall prove ClusterMembership"})
final class ProveCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NAME", arity = "0..*",
      description = "Names of proofs in models.json, or of their modules (default: all proofs).")
  private List<String> names = List.of();

  @Mixin
  private ListOption list;

  @Mixin
  private Workspace workspace;

  @Override
  public Integer call() throws IOException {
    Manifest manifest = Manifest.read(workspace.specDir());
    if (list.isWanted()) {
      return ListOption.print(manifest.proofs().stream().map(Manifest.Proof::name).toList());
    }
    boolean holds = true;
    for (Manifest.Proof entry : proofs(manifest)) {
      Proof proof = prove(entry);
      List<String> unlisted = GapReport.unlisted(entry, proof);
      print(entry, proof);
      unlisted.forEach(problem -> System.out.println("FAIL " + problem));
      holds &= proof.holds() && unlisted.isEmpty();
    }
    return Rollcall.exitCode(holds);
  }

  private Set<Manifest.Proof> proofs(Manifest manifest) {
    List<Manifest.Proof> all = manifest.proofs();
    if (all.isEmpty()) {
      throw new BadInputException(workspace.specDir().resolve(Manifest.FILE)
          + " lists no proofs; docs/guides/own-proofs.md shows an entry");
    }
    Set<Manifest.Proof> chosen = new LinkedHashSet<>(names.isEmpty() ? all : List.of());
    for (String name : names) {
      List<Manifest.Proof> named =
          all.stream().filter(proof -> name.equals(proof.name()) || name.equals(proof.module())).toList();
      if (named.isEmpty()) {
        throw ListOption.unknown("proof", name,
            all.stream().flatMap(proof -> Stream.of(proof.name(), proof.module())).toList(), "prove");
      }
      chosen.addAll(named);
    }
    return chosen;
  }

  private Proof prove(Manifest.Proof entry) {
    TlcRun run = entry.runIn(workspace.specDir());
    try (Progress progress = Workspace.progress("prove", 1)) {
      progress.at(entry.name(), "");
      Proof proof = Proofs.prove(run, workspace.threads(),
          (done, all) -> progress.at(entry.name(), done + " of " + all + " steps"));
      progress.done(entry.name());
      return proof;
    } catch (SpecErrorException e) {
      throw new BadSpecException(entry.name() + ": " + ModelCheck.describe(e.error()));
    } catch (UnprovableException e) {
      throw new BadInputException(entry.name() + " cannot be proved: " + e.getMessage());
    }
  }

  private void print(Manifest.Proof entry, Proof proof) throws IOException {
    System.out.println((proof.holds() ? "ok   " : "FAIL ") + entry.name() + ": " + proof.text().indent(5).strip());
    Set<String> problems = new LinkedHashSet<>();
    Path traces = workspace.outDir().resolve("counterexamples");
    proof.crossCheck().write(entry, traces).ifPresent(problems::add);
    String again = Rollcall.COMMAND + " prove " + entry.name() + workspace.specOption();
    problems.addAll(GapReport.write(entry, proof.gaps(), traces, again));
    problems.forEach(problem -> System.out.println("\n" + problem.indent(5).stripTrailing()));
    if (!problems.isEmpty()) {
      System.out.println("\n     to see it again: " + again);
    }
  }
}
