package dev.rollcall.conformance.model;

import static dev.rollcall.conformance.report.TextLayout.count;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the shortest trace that reaches a witness, which is a scenario that must be reachable. TLC checks the claim
 * that the scenario never occurs, and its counterexample is the trace. TLC uses one worker, so the trace is
 * deterministic. Thread-safe.
 */
public final class Witnesses {
  private static final String GENERATED = "Never.tla";
  private static final Pattern SUBSCRIPT = Pattern.compile("]_(\\w+|<<[^>]*>>)");

  private final Path specDir;
  private final Path workDir;

  /** @param workDir the directory for generated modules and configurations, which remain there for inspection */
  public Witnesses(Path specDir, Path workDir) {
    this.specDir = specDir;
    this.workDir = workDir;
  }

  /**
   * The result of a witness search.
   *
   * @param trace the trace that reaches the scenario; empty if TLC finds none
   * @param problems the differences from the manifest's expectations
   */
  public record Result(Manifest.Witness witness, Optional<Trace> trace, CheckResult result, List<String> problems) {
    public boolean passed() {
      return problems.isEmpty();
    }
  }

  /** Searches for the shortest trace. */
  public Result find(Manifest.Witness witness) {
    return result(witness, Tlc.check(query(witness)));
  }

  /**
   * Replays a stored witness trace with TLC. Searches for a new trace only if the stored one no longer reaches the
   * scenario at the expected depth. A shorter trace may therefore go unnoticed.
   */
  public Result follow(Manifest.Witness witness, Trace earlier) {
    Result followed = along(witness, earlier);
    return followed.passed() ? followed : find(witness);
  }

  /** Has TLC take the steps of a stored trace, and no others. */
  public Result along(Manifest.Witness witness, Trace earlier) {
    return result(witness, Tlc.check(query(witness).along(TraceState.steps(earlier.states()))));
  }

  /** Returns whether TLC can load the search for a witness. */
  public boolean loads(Manifest.Witness witness) {
    try {
      return Tlc.evaluate(query(witness), _ -> true);
    } catch (SpecErrorException e) {
      return false;
    }
  }

  private static Result result(Manifest.Witness witness, CheckResult result) {
    List<String> problems = new ArrayList<>();
    Optional<Trace> trace = Optional.empty();
    if (result.outcome() instanceof Outcome.Violated violated
        && violated.kind() != Outcome.Kind.ASSUMPTION && violated.kind() != Outcome.Kind.ASSERTION) {
      trace = Optional.of(new Trace(witness.header(result.spec()), violated.counterexample().steps()));
      int depth = trace.get().states().size();
      if (depth != witness.depth()) {
        problems.add("reached in " + count(depth, "state") + ", the manifest says " + witness.depth());
      }
    } else if (result.passed()) {
      problems.add("not reachable: TLC explored all " + count(result.stats().distinct(), "state"));
    } else if (result.outcome() instanceof Outcome.SpecError error && error.file().equals(Optional.of(GENERATED))) {
      problems.add("TLC cannot use it as a formula. Define it in " + witness.module() + ".tla, without parameters, or "
          + "delete its entry in " + Manifest.FILE + "\n" + error.message());
    } else {
      problems.add(ModelCheck.describe(result.outcome()));
    }
    return new Result(witness, trace, result, List.copyOf(problems));
  }

  private TlcRun query(Manifest.Witness witness) {
    ConfigFile config = witness.config(specDir);
    boolean isState = witness.kind() == Manifest.Kind.state;
    String never = isState ? "~" + witness.name()
        : "[][~" + witness.name() + "]_" + variables(witness.module(), config);
    try {
      Path directory = Files.createDirectories(workDir.resolve(witness.name()));
      Files.writeString(directory.resolve(GENERATED),
          "---- MODULE Never ----\nEXTENDS " + witness.module() + "\nNever == " + never + "\n====\n");
      return ModelCheck.query(specDir, witness, directory, config.checkingOnly("Never", isState))
          .withRootModule("Never");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the TLC model for " + witness.name() + " below " + workDir, e);
    }
  }

  /** Returns the subscript of the specification formula: {@code vars} in {@code Init /\ [][Next]_vars}. */
  private String variables(String module, ConfigFile config) {
    return config.specification().flatMap(name -> ModuleFiles.definition(specDir, module, name)).stream()
        .flatMap(spec -> SUBSCRIPT.matcher(spec.text()).results())
        .map(subscript -> subscript.group(1)).findFirst().orElse("vars");
  }
}
