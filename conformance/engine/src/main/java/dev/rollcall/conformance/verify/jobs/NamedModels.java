package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.model.Scope;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.verify.plan.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Searches the models that the user named for a violation that a {@link TraceRegression} found in some configuration.
 * A fail-fast run ends before it checks these models. The search is bounded by {@link ModelCheck#query}. Stateless.
 */
public final class NamedModels {
  private NamedModels() {}

  /**
   * Returns the problems, preceded by the violation in the first named model that has it.
   *
   * @param problems a run's problems, the root cause first
   * @param command the name of the command-line tool
   */
  public static List<Problem> withViolation(List<Problem> problems, JobFindings found, Scope scope, RunFiles files,
      String command) throws IOException {
    Optional<Problem> cause = problems.stream().findFirst().filter(first -> !first.trace().isEmpty()
        && found.regressions().stream().anyMatch(regression -> regression.problems().contains(first)));
    if (cause.isEmpty() || problems.stream()
        .anyMatch(problem -> problem.kind() == Problem.Kind.VIOLATED && scope.names().contains(problem.subject()))) {
      return problems;
    }
    String property = ItfReader.readAll(Path.of(cause.get().trace())).header().notes().getOrDefault("violates", "");
    for (Manifest.Model model : scope.names().stream().flatMap(name -> scope.whole().model(name).stream()).toList()) {
      Optional<Problem> violation = search(model, property, files, command);
      if (violation.isPresent()) {
        return Stream.concat(violation.stream(), problems.stream()).toList();
      }
    }
    return problems;
  }

  private static Optional<Problem> search(Manifest.Model model, String property, RunFiles files, String command)
      throws IOException {
    ConfigFile config = model.config(files.specDir());
    if (!config.properties().contains(property)) {
      return Optional.empty();
    }
    Path directory = Files.createDirectories(files.workDir().resolve("named").resolve(model.name()));
    CheckResult result =
        Tlc.check(ModelCheck.query(files.specDir(), model, directory, config.checkingOnly(property)));
    if (!(result.outcome() instanceof Outcome.Violated violated)) {
      return Optional.empty();
    }
    String text = "model " + model.name() + ": " + ModelCheck.describe(violated)
        + SpecJobs.counterexample(model, result.spec(), violated, files, command);
    return Optional.of(SpecJobs.refuted(model, violated, text, files));
  }
}
