package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.report.Progress;
import dev.rollcall.conformance.report.Verdict;
import dev.rollcall.conformance.tlc.TlcRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * A stage that runs the whole implementation in a simulation. Unlike exploration, it also tests the code that decides
 * when to take each step. It runs for every model set.
 *
 * <p>Its result is cached, so it may depend only on the class path, the spec, the witnesses, the model set and the
 * selected systems.
 */
public interface SimulationStage {
  /** The entry in {@link Result#missed} of a witness that no simulation can reach. It needs no reason in a file. */
  String IMPOSSIBLE = "a step that the simulator cannot take";

  String name();

  /** Returns why the stage does not apply to this specification, if it does not. It is then reported as not run. */
  default Optional<String> whyNot(VerifyOptions options) {
    return Optional.empty();
  }

  /**
   * Returns the specifications that this stage loads besides those of the manifest, so that errors in them can be
   * reported early.
   */
  default List<TlcRun> specifications(VerifyOptions options) throws IOException {
    return List.of();
  }

  /** Returns the part of this stage that tests the given systems. The default is the whole stage. */
  default SimulationStage shareOf(Set<String> systems) {
    return this;
  }

  /**
   * Runs the simulations.
   *
   * @param witnesses the current witness traces of the selected systems
   * @param progress opens the progress display, given the number of jobs
   */
  Result run(VerifyOptions options, List<Path> witnesses, IntFunction<Progress> progress) throws IOException;

  /**
   * @param failure a one-line summary, followed by details; empty if the stage passed. If the summary says
   *     {@code PROPERTY is violated}, reports mark that property
   * @param missed for each witness that was not reached, the first step that was not taken. If the trace directory has
   *     a file {@code missed-by-STAGE.txt}, it must explain each such witness in a line {@code WITNESS: REASON}
   * @param taken the actions that the implementation took while it followed the witnesses
   * @param otherFailures a short message for each further failure that {@code failure} names
   */
  record Result(Verdict.SimulationRow row, Optional<String> failure, Map<String, String> missed, Set<String> taken,
      List<String> otherFailures) {
    public Result {
      otherFailures = List.copyOf(otherFailures);
      missed = Map.copyOf(missed);
      taken = Set.copyOf(taken);
    }

    /** Creates a result with at most one failure. */
    public Result(Verdict.SimulationRow row, Optional<String> failure, Map<String, String> missed, Set<String> taken) {
      this(row, failure, missed, taken, List.of());
    }

    /** Creates the result of a stage that does not observe actions. */
    public Result(Verdict.SimulationRow row, Optional<String> failure, Map<String, String> missed) {
      this(row, failure, missed, Set.of());
    }

    /** Creates the result of a stage that has missed no witness. */
    public Result(Verdict.SimulationRow row, Optional<String> failure) {
      this(row, failure, Map.of());
    }
  }
}
