package dev.rollcall.conformance.mutate;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.model.BadManifestException;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.model.ModuleFiles.Definition;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Runs TLC on spec mutants. Each run checks only the property that the mutant must violate, so that a mutant cannot be
 * killed for an unrelated reason. Thread-safe.
 */
public final class SpecMutants {
  private final Path specDir;
  private final Path workDir;
  private final Baseline baseline;

  /** @param workDir the directory for mutated modules, one subdirectory per mutant; they remain for inspection */
  public SpecMutants(Path specDir, Path workDir) {
    this.specDir = specDir;
    this.workDir = workDir;
    this.baseline = new Baseline(specDir);
  }

  /**
   * The result of checking a mutant with TLC.
   *
   * @param killed whether the expected property is violated, and only because of the mutation
   * @param origin where a user edits the mutation
   * @param module the mutated copy of the module
   * @param unmutated the failure of the same check without the mutation; empty if that check passed or did not run
   */
  public record Result(
      Manifest.Mutant mutant, String what, boolean killed, CheckResult result, String origin, Path module,
      Optional<Outcome> unmutated) {
    /** Describes how the mutant was killed, or why it was not. */
    public String finding() {
      if (unmutated.isPresent()) {
        return "inconclusive: the unmutated spec does not pass " + mutant.cfg() + " either: "
            + ModelCheck.describe(unmutated.get()) + ". Correct the spec or the configuration first";
      } else if (result.outcome() instanceof Outcome.Violated violated) {
        return "TLC refuted " + violated.property() + " in " + count(violated.counterexample().steps().size(), "state");
      } else if (result.outcome() instanceof Outcome.SpecError error) {
        return describe(error, origin, module);
      } else if (!result.passed()) {
        return ModelCheck.describe(result.outcome());
      }
      return "survived: TLC found nothing wrong in " + count(result.stats().distinct(), "state")
          + ". The model " + mutant.cfg() + " may be too small for the guard to matter: try larger bounds or more "
          + "faults. Otherwise the guard is redundant, or a property is missing or vacuous";
    }
  }

  /**
   * Runs a mutant. It counts as killed only if the unmutated spec passes the same check.
   *
   * @throws BadManifestException if the mutant does not fit the spec
   */
  public Result run(Manifest.Mutant mutant) {
    Result found = runWithoutBaseline(mutant);
    if (!found.killed() || !(found.result().outcome() instanceof Outcome.Violated violated)) {
      return found;
    }
    Path directory = workDir.resolve(mutant.name()).resolve("unmutated");
    try {
      Optional<Outcome> failure = baseline.failure(mutant, violated.counterexample(), directory);
      return new Result(mutant, found.what(), failure.isEmpty(), found.result(), found.origin(), found.module(),
          failure);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot check the unmutated spec in " + directory, e);
    }
  }

  /**
   * Runs a mutant whose unmutated model is known to pass.
   *
   * @throws BadManifestException if the mutant does not fit the spec
   */
  public Result runWithoutBaseline(Manifest.Mutant mutant) {
    return check(mutant, UnaryOperator.identity());
  }

  /**
   * Follows a stored counterexample, with and without the mutation, instead of searching for one.
   *
   * @return the result if the steps still violate the property, and only because of the mutation; otherwise empty
   * @throws BadManifestException if the mutant does not fit the spec
   */
  public Optional<Result> follow(Manifest.Mutant mutant, List<String> steps) {
    Path unmutated = workDir.resolve(mutant.name()).resolve("unmutated");
    return followWithoutBaseline(mutant, steps)
        .filter(killed -> Tlc.check(query(mutant, unmutated).along(steps)).passed());
  }

  /** Like {@link #follow}, for a mutant whose unmutated model is known to pass. */
  public Optional<Result> followWithoutBaseline(Manifest.Mutant mutant, List<String> steps) {
    return Optional.of(check(mutant, run -> run.along(steps))).filter(Result::killed);
  }

  /** Returns the name of the definition that a mutant changes. */
  public String definitionOf(Manifest.Mutant mutant) {
    return Mutation.of(mutant, specDir).in();
  }

  /** Returns false if an edit has changed or removed a mutant's line or property. Runs no TLC. */
  public boolean fits(Manifest.Mutant mutant) {
    try {
      requireProperty(mutant);
      write(mutant);
      return true;
    } catch (BadManifestException e) {
      return false;
    }
  }

  /** Returns whether TLC can load a mutant. */
  public boolean loads(Manifest.Mutant mutant) {
    return fits(mutant) && loadError(query(mutant, write(mutant).overlay)).isEmpty();
  }

  /** Returns whether a mutant changes one of these definitions, or its new line names one. */
  public boolean touchesAny(Manifest.Mutant mutant, Set<String> definitions) {
    Mutation mutation = Mutation.of(mutant, specDir);
    return definitions.contains(mutation.in())
        || Stream.of(mutation.replacement().split("\\W+")).anyMatch(definitions::contains);
  }

  private TlcRun query(Manifest.Mutant mutant, Path overlay) {
    try {
      return ModelCheck.query(specDir, mutant, Files.createDirectories(overlay),
          mutant.config(specDir).checkingOnly(mutant.violates()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot check the mutant " + mutant.name() + " in " + overlay, e);
    }
  }

  private void requireProperty(Manifest.Mutant mutant) {
    ConfigFile config = mutant.config(specDir);
    if (!config.properties().contains(mutant.violates())) {
      throw new BadManifestException(specDir.resolve(Manifest.FILE), mutant.name() + ": " + mutant.cfg()
          + " does not check " + mutant.violates() + "; it checks " + config.properties());
    }
  }

  private Result check(Manifest.Mutant mutant, UnaryOperator<TlcRun> how) {
    requireProperty(mutant);
    Written written = write(mutant);
    CheckResult result = Tlc.check(how.apply(query(mutant, written.overlay)));
    boolean killed = result.outcome() instanceof Outcome.Violated violated
        && violated.property().equals(mutant.violates());
    Optional<Outcome> unmutated = result.outcome() instanceof Outcome.SpecError
        ? loadError(query(mutant, workDir.resolve(mutant.name()).resolve("unmutated"))) : Optional.empty();
    return new Result(mutant, written.what, killed, result, written.origin, written.file(), unmutated);
  }

  private static Optional<Outcome> loadError(TlcRun run) {
    try {
      return Tlc.evaluate(run, _ -> Optional.empty());
    } catch (SpecErrorException e) {
      return Optional.of(e.error());
    }
  }

  /** Describes an error in a mutated spec. A line of the mutated module is located in the copy, not in the original. */
  static String describe(Outcome.SpecError error, String origin, Path copy) {
    String name = copy.toFile().getName();
    String text = ModelCheck.describe(error);
    return origin + ": TLC could not check the mutated text in " + copy + ": "
        + (text.startsWith(name + ", ") ? text.substring(name.length() + 2) : text);
  }

  /**
   * A mutated module that has been written to disk for TLC.
   *
   * @param what a one-sentence description of the fault
   * @param origin where a user edits the mutation
   * @param module name of the module that is changed
   * @param definition name of the definition that is changed
   * @param overlay directory with only that module
   */
  record Written(String what, String origin, String module, String definition, Path overlay) {
    Path file() {
      return overlay.resolve(module + ".tla");
    }
  }

  /** @throws BadManifestException if the mutant does not fit the spec */
  Written write(Manifest.Mutant mutant) {
    Mutation mutation = Mutation.of(mutant, specDir);
    try {
      Path overlay = Files.createDirectories(workDir.resolve(mutant.name()));
      Definition changed = ModuleFiles.definition(specDir, mutant.module(), mutation.in()).orElseThrow(
          () -> mutation.error("no module that " + mutant.module() + " uses defines " + mutation.in()
              + "; if the spec has changed, change the mutant with it"));
      String file = changed.module().getFileName().toString();
      Files.writeString(overlay.resolve(file), mutation.applyTo(changed));
      return new Written(mutation.what(), mutation.origin(), file.replace(".tla", ""), mutation.in(), overlay);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the mutant " + mutant.name() + " below " + workDir, e);
    }
  }
}
