package dev.rollcall.conformance.mutate;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.mutate.SpecMutants.Written;
import dev.rollcall.conformance.prove.MutantProof;
import dev.rollcall.conformance.prove.Proof.Gap;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs the proofs on spec mutants. Each proof stops at its first counterexample to induction. If a proof still holds,
 * it does not depend on the mutated guard. Thread-safe.
 */
public final class ProofMutants {
  private final Path specDir;
  private final List<Manifest.Proof> proofs;
  private final SpecMutants mutants;

  /** @param workDir the directory for mutated modules, with one subdirectory per mutant */
  public ProofMutants(Path specDir, List<Manifest.Proof> proofs, Path workDir) {
    this.specDir = specDir;
    this.proofs = List.copyOf(proofs);
    this.mutants = new SpecMutants(specDir, workDir);
  }

  /**
   * The result of running the proofs on one mutant.
   *
   * @param passed whether the outcome is the expected one: a proof fails, or all hold and the manifest explains why
   * @param finding a description of the outcome
   */
  public record Result(Manifest.Mutant mutant, boolean passed, String finding) {}

  /**
   * Runs the proofs and returns the results in mutant order. Skips a mutant if no proof uses its module. A mutant does
   * not count as killed if the same part of the proof also fails without the mutation.
   *
   * @param progress receives each result as soon as it is available
   */
  public List<Result> run(List<Manifest.Mutant> selected, int workers, Consumer<Result> progress) {
    return run(selected, workers, true, progress);
  }

  /** Runs the proofs only on the mutants, for callers that prove the unmutated spec themselves. */
  public List<Result> runWithoutBaseline(List<Manifest.Mutant> selected, int workers, Consumer<Result> progress) {
    return run(selected, workers, false, progress);
  }

  private List<Result> run(
      List<Manifest.Mutant> selected, int workers, boolean checksBaseline, Consumer<Result> progress) {
    Map<Manifest.Mutant, Result> found = new ConcurrentHashMap<>();
    Consumer<Result> ended = result -> {
      found.put(result.mutant, result);
      progress.accept(result);
    };
    Map<Manifest.Mutant, Written> written = new LinkedHashMap<>();
    for (Manifest.Mutant mutant : selected) {
      try {
        written.put(mutant, mutants.write(mutant));
      } catch (BadManifestException e) {
        ended.accept(failed(mutant, e));
      }
    }
    Set<Manifest.Mutant> tried = new LinkedHashSet<>();
    for (Manifest.Proof proof : proofs) {
      List<Path> modules = ModuleFiles.of(specDir, proof.module());
      Map<Manifest.Mutant, Written> left = new LinkedHashMap<>(written);
      left.keySet().removeAll(found.keySet());
      left.values().removeIf(mutant -> modules.stream().noneMatch(module -> module.endsWith(mutant.module() + ".tla")));
      run(proof, left, workers, checksBaseline, ended);
      tried.addAll(left.keySet());
    }
    tried.removeAll(found.keySet());
    tried.forEach(mutant -> ended.accept(result(mutant, Optional.empty())));
    return selected.stream().filter(found::containsKey).map(found::get).toList();
  }

  /**
   * Runs one proof on the mutants. Each proof needs its own TLC instance, because a shared one would confuse the names
   * in the modules of different proofs.
   */
  private void run(
      Manifest.Proof proof, Map<Manifest.Mutant, Written> selected, int workers, boolean checksBaseline,
      Consumer<Result> found) {
    if (selected.isEmpty()) {
      return;
    }
    TlcRun run = proof.runIn(specDir);
    Spec unmutated;
    MutantProof original;
    try {
      unmutated = Tlc.read(run);
      original = new MutantProof(unmutated, proof.left()::contains);
    } catch (SpecErrorException | UnprovableException e) {
      selected.keySet().forEach(mutant -> found.accept(failed(mutant, e)));
      return;
    }
    Map<String, Optional<Gap>> byDefinition = new ConcurrentHashMap<>();
    Function<String, Optional<Gap>> baseline = definition -> checksBaseline
        ? byDefinition.computeIfAbsent(definition, _ -> original.firstGap(unmutated, definition, ""))
        : Optional.empty();
    ConcurrentLinkedQueue<Manifest.Mutant> left = new ConcurrentLinkedQueue<>(selected.keySet());
    IntStream.range(0, Math.min(workers, selected.size())).parallel().forEach(worker -> Tlc.reading(read -> {
      Manifest.Mutant mutant = left.poll();
      while (mutant != null && !Thread.currentThread().isInterrupted()) {
        run(mutant, selected.get(mutant), run, read, original, baseline).ifPresent(found);
        mutant = left.poll();
      }
      return left;
    }));
  }

  private static Optional<Result> run(Manifest.Mutant mutant, Written written, TlcRun run,
      Function<TlcRun, Spec> read, MutantProof original, Function<String, Optional<Gap>> baseline) {
    try {
      Spec spec = read.apply(run.withOverlay(written.overlay()));
      // The manifest may expect the proof to hold, because the mutant violates a property that only TLC checks.
      Optional<Gap> found = mutant.unproved().isEmpty()
          ? original.firstGap(spec, written.definition(), mutant.violates())
          : original.firstRequiredGap(spec, written.definition(), mutant.violates());
      return found
          .map(gap -> baseline.apply(written.definition()).map(old -> inconclusive(mutant, old))
              .orElseGet(() -> result(mutant, Optional.of(gap))));
    } catch (SpecErrorException e) {
      return Optional.of(new Result(mutant, false, SpecMutants.describe(e.error(), written.origin(), written.file())));
    } catch (UnprovableException e) {
      return Optional.of(failed(mutant, e));
    }
  }

  private static Result inconclusive(Manifest.Mutant mutant, Gap unmutated) {
    return new Result(mutant, false, "inconclusive: the unmutated spec is not proved either: " + unmutated.property()
        + " may not hold after " + unmutated.action() + ". Complete that proof first");
  }

  private static Result failed(Manifest.Mutant mutant, RuntimeException e) {
    return new Result(mutant, false, e instanceof SpecErrorException error ? ModelCheck.describe(error.error())
        : "cannot be tried: " + e.getMessage());
  }

  private static Result result(Manifest.Mutant mutant, Optional<Gap> found) {
    String reason = mutant.unproved();
    if (found.isEmpty()) {
      return new Result(mutant, !reason.isEmpty(),
          reason.isEmpty() ? "proved, though it breaks " + mutant.violates() : "proved, too: " + reason);
    }
    String gap = found.get().property() + " may not hold after " + found.get().action();
    return new Result(mutant, reason.isEmpty(),
        reason.isEmpty() ? gap : gap + ", though " + Manifest.FILE + " says why it is proved: " + reason);
  }
}
