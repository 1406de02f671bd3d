package dev.rollcall.conformance.prove.cover;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.GeneratedModule;
import dev.rollcall.conformance.tlc.NoStates;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a proof applies to a model, so that TLC may skip the proved properties. The proof and the model must
 * define the behavior spec and those properties identically, after overrides. The model's constants must also satisfy
 * the proof's types and assumptions. Thread-safe.
 */
public final class Covers {
  private static final String BOTH = "RollcallCovers";

  private final Path specDir;
  private final Path workDir;
  private final Map<Manifest.Proof, Spec> proofs = new ConcurrentHashMap<>();

  /** @param workDir the directory for generated modules */
  public Covers(Path specDir, Path workDir) {
    this.specDir = specDir;
    this.workDir = workDir;
  }

  /**
   * Returns why the proof does not apply to the model; empty if it applies. Does not evaluate the model's own
   * assumptions, because TLC does that when it checks the model.
   *
   * @param proved the names of the proved properties
   */
  public Optional<String> mismatch(Manifest.Proof proof, Set<String> proved, Manifest.Configured model)
      throws IOException {
    for (Path module : ModuleFiles.of(specDir, proof.module())) {
      if (ModuleFiles.outline(module).hasAxiom()) {
        return Optional.of(module.getFileName() + " has an AXIOM, which TLC does not evaluate; write ASSUME instead");
      }
    }
    try {
      Spec general = proofs.computeIfAbsent(proof, entry -> Tlc.read(entry.runIn(specDir)));
      Spec instance = Tlc.read(model.runIn(specDir));
      CoveredConstants constants = new CoveredConstants(general, instance);
      SameDefinitions same = new SameDefinitions(constants.takenAsEmpty());
      Optional<String> mismatch = constants.mismatch().or(() -> variables(general, instance))
          .or(() -> same.behavior(general, instance)).or(() -> properties(general, instance, proved, same));
      return mismatch.isPresent() || same.firstMissing(general.assumptions(), instance.assumptions()).isEmpty()
          ? mismatch : assumptions(proof, general, model, constants);
    } catch (SpecErrorException e) {
      return Optional.of("they cannot be compared: " + ModelCheck.describe(e.error()));
    }
  }

  private static Optional<String> variables(Spec general, Spec instance) {
    List<String> proved = general.variables().stream().map(Symbol::name).sorted().toList();
    List<String> checked = instance.variables().stream().map(Symbol::name).sorted().toList();
    return proved.equals(checked) ? Optional.empty()
        : Optional.of("its variables are " + checked + ", those of the proof " + proved);
  }

  private static Optional<String> properties(Spec general, Spec instance, Set<String> proved, SameDefinitions same) {
    return checkedIn(instance).filter(property -> proved.contains(property.name()))
        .flatMap(property -> checkedIn(general).filter(other -> other.name().equals(property.name())).findFirst()
            .map(other -> same.definition(other, property))
            .orElseGet(() -> Optional.of(property + " is in the model, but not in the proof")).stream())
        .findFirst();
  }

  private static Stream<Symbol> checkedIn(Spec spec) {
    return Stream.concat(spec.invariants().stream(), spec.properties().stream());
  }

  /** Has TLC evaluate the proof's ASSUME statements for the model's constants, in a module that extends both specs. */
  private Optional<String> assumptions(
      Manifest.Proof proof, Spec general, Manifest.Configured model, CoveredConstants constants) throws IOException {
    Path overlay = Files.createDirectories(workDir.resolve(model.name()));
    Files.writeString(overlay.resolve(BOTH + ".tla"), GeneratedModule.text(BOTH,
        model.module() + (model.module().equals(proof.module()) ? "" : ", " + proof.module()),
        // TLC refuses a constraint that is the constant FALSE.
        "RollcallNoStates == ENABLED FALSE"));
    String config = model.config(specDir).checkingNothing()
        + constants.undeclared().stream().map(line -> "CONSTANT " + line + "\n").collect(Collectors.joining())
        + "CONSTRAINT RollcallNoStates\n";
    TlcRun run = ModelCheck.variant(specDir, model, overlay, config).withRootModule(BOTH);
    Outcome outcome = Tlc.check(run).outcome();
    if (!(outcome instanceof Outcome.Passed) && !NoStates.isCauseOf(outcome)) {
      return Optional.of((outcome instanceof Outcome.Violated ? ""
          : "the proof's assumptions cannot be evaluated in a module that extends both modules: ")
          + ModelCheck.describe(outcome));
    }
    // The model's configuration may override a definition that one of the proof's ASSUME statements uses.
    return new SameDefinitions(Set.of()).firstMissing(general.assumptions(), Tlc.read(run).assumptions())
        .map(Expression::at).map(at -> "its configuration changes the meaning of an assumption (" + at + ")");
  }
}
