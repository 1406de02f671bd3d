package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.explore.ClosedSystem;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.model.Definitions.Change;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModuleFiles;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.tlc.Evaluator;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.verify.jobs.Problem;
import dev.rollcall.conformance.verify.plan.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the actions and variables that a spec edit adds and the implementation lacks, without exploring a state. Only a
 * {@link ClosedSystem} must know every action; for other systems, exploration finds the missing ones. Immutable.
 */
final class MissingCode {
  static final String GUIDE = "docs/changing-the-specification.md";

  private final VerifyOptions options;
  private final Systems systems;
  private final Explorations explorations;

  MissingCode(Plan plan) {
    this.options = plan.options();
    this.systems = plan.systems();
    this.explorations = new Explorations(plan);
  }

  /**
   * Loads one model for each edited module. Reports the first model with an action or variable that the implementation
   * lacks.
   */
  Optional<Problem> find(Manifest manifest, List<Change> changes) throws IOException {
    List<String> edited = changes.stream().map(Change::name).toList();
    List<Manifest.Model> models = changes.stream().map(Change::module).distinct()
        .flatMap(module -> firstUsing(module, manifest).stream()).distinct()
        .sorted(Comparator.comparingInt(manifest.models()::indexOf)).toList();
    for (Manifest.Model model : models) {
      Optional<String> missing = missingIn(model, edited);
      if (missing.isPresent()) {
        return Optional.of(Problem.Kind.DIVERGED.of(model.name(), missing.get()
            + "\nTo check only the specification: " + options.command() + " check " + model.name()));
      }
    }
    return Optional.empty();
  }

  static String describe(List<String> actions) {
    return "it has no class for the " + (actions.size() == 1 ? "action " : "actions ") + String.join(", ", actions)
        + "\nWrite and register it as in \"How to add an action\": " + GUIDE + "#how-to-add-an-action";
  }

  private Optional<Manifest.Model> firstUsing(Path module, Manifest manifest) {
    return manifest.modelsOf(options.set()).stream().filter(Manifest.Model::conformance)
        .filter(model -> ModuleFiles.of(options.specDir(), model.module()).contains(module)).findFirst();
  }

  private Optional<String> missingIn(Manifest.Model model, List<String> edited) throws IOException {
    ExplorableSystem.Factory factory = systems.of(model).factory();
    try {
      return explorations.read(model, factory.sets())
          .flatMap(read -> missingActions(model, read, edited).or(() -> missingVariables(read, factory)));
    } catch (SpecErrorException | UnreplayableTraceException e) {
      // The model's own jobs report these errors, with more context.
      return Optional.empty();
    }
  }

  private Optional<String> missingActions(Manifest.Model model, ClosedModel read, List<String> edited) {
    ExplorableSystem.Factory factory = systems.of(model).factory();
    List<String> missing = read.actions().stream().distinct().filter(edited::contains)
        .filter(action -> !factory.skips(action) && lacks(factory, read, action) && isNamed(model, action)).toList();
    List<String> removed =
        edited.stream().filter(name -> model.actions().containsKey(name) && !read.actions().contains(name)).toList();
    String rename = removed.isEmpty() ? ""
        : "\nIf you renamed " + String.join(", ", removed) + ", see \"Renaming and merging\" in that guide instead.";
    return missing.isEmpty() ? Optional.empty() : Optional.of(describe(missing) + rename);
  }

  /** Skips ports. A port that lacks a variable violates its contract, and its exploration reports that as bad input. */
  private static Optional<String> missingVariables(ClosedModel read, ExplorableSystem.Factory factory) {
    if (factory instanceof Port) {
      return Optional.empty();
    }
    List<String> missing = read.first().vars().keySet().stream()
        .filter(name -> !factory.variables().contains(name) && !factory.unobserved().contains(name)).toList();
    return missing.isEmpty() ? Optional.empty()
        : Optional.of("it has no value for the " + (missing.size() == 1 ? "variable " : "variables ")
            + String.join(", ", missing) + "\n" + factory.adviceOnVariables());
  }

  /**
   * Returns whether the action has a definition of its own. An unnamed step gets the name of the next-state relation.
   * Exploration refuses such steps, so they do not count as missing code.
   */
  private boolean isNamed(Manifest.Model model, String action) {
    return Tlc.evaluate(model.runIn(options.specDir()), Evaluator::spec).actions().stream()
        .anyMatch(each -> each.name().equals(action) && each.unnamedAt().isEmpty());
  }

  private static boolean lacks(ExplorableSystem.Factory factory, ClosedModel model, String action) {
    try (ExplorableSystem system = factory.start(model.header(), model.first())) {
      if (system instanceof ClosedSystem closed && !hasStep(closed, action)) {
        // An action also has no steps if a parameter ranges over an empty set. Call it to find out if it is unknown.
        system.perform(action, Map.of());
      }
      return false;
    } catch (BadParameterException e) {
      return false;
    } catch (UnknownActionException e) {
      return true;
    }
  }

  private static boolean hasStep(ClosedSystem system, String action) {
    return Stream.concat(system.instances().stream(), system.environment().stream())
        .anyMatch(step -> step.action().equals(action));
  }
}
