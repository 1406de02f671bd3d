package dev.rollcall.conformance;

import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.model.OutdatedTraces;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.trace.TraceSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The result of one check of a whole model. The generated tests, one per action, all derive their results from it. */
sealed interface SharedCheck {

  /**
   * Nothing diverged.
   *
   * @param taken the actions that the implementation took
   * @param gaps returns a message for each coverage gap in the selected actions
   */
  record Passed(Set<String> taken, Function<Predicate<String>, List<String>> gaps) implements SharedCheck {}

  /**
   * The check stopped at its first failure.
   *
   * @param diverged empty if the model itself is at fault
   */
  record Failed(Optional<Diverged> diverged, AssertionError error) implements SharedCheck {}

  /** Explores the model, and runs each of its transitions on the implementation. */
  static SharedCheck explore(Conformance conformance, TestFailures failures, ProgressLines progress) {
    Optional<Failed> saved = failures.replaySaved();
    if (saved.isPresent()) {
      return saved.get();
    }
    Exploration found = conformance.explore(progress);
    if (!found.passed()) {
      return new Failed(found.divergence().map(Exploration.Divergence::diverged),
          conformance.error(List.of(conformance.failure(found, failures))));
    }
    if (conformance.coverageGaps(found, action -> true).isEmpty()) {
      conformance.printSummary(found, progress.seconds());
    }
    return new Passed(found.coverage().counts().keySet(), selected -> conformance.coverageGaps(found, selected));
  }

  /** Checks the model with TLC, replays its covering traces from JSON, and then replays the given files. */
  static SharedCheck replay(Conformance conformance, List<String> actions, List<Path> files, TestFailures failures,
      ProgressLines progress) throws IOException {
    Optional<Failed> saved = failures.replaySaved();
    if (saved.isPresent()) {
      return saved.get();
    }
    ModelTraces model;
    try {
      model = new ModelTraces(conformance, failures, progress);
    } catch (AssertionError e) {
      return new Failed(Optional.empty(), e);
    }
    ActionCoverage coverage = new ActionCoverage();
    Optional<Failed> failed = model.replayAll(coverage, progress.run().progress());
    if (failed.isPresent()) {
      return failed.get();
    }
    // A trace file has its own constants, so do not try the model's steps on it: they may not exist there.
    Replayer replayer = new Replayer(conformance.factory()).assumingUnobserved();
    OutdatedTraces outdated = OutdatedTraces.of(header -> Optional.of(conformance.run())
        .filter(run -> !run.model().equals(header.model()) || model.hasConstantsOf(header)));
    for (Path file : files) {
      progress.run().progress().onPhase("replaying " + file);
      TraceSource source = TraceSource.file(file);
      outdated.requireCurrent(source);
      if (replayer.replay(source, coverage) instanceof Diverged diverged) {
        return new Failed(Optional.of(diverged),
            failures.ofSharedReplay(String.valueOf(file.getFileName()), source, replayer, diverged));
      }
    }
    Set<String> neverTaken = coverage.missing(actions);
    neverTaken.removeAll(model.stuttering());
    CheckResult checked = model.result();
    if (conformance.actionGaps(neverTaken, checked, action -> true).isEmpty()) {
      CoveringSuite suite = model.suite();
      System.out.printf(Locale.ROOT, "%s conforms: %,d states and %,d transitions, replayed in %,d traces%n",
          conformance.run().model(), suite.graph().states(), suite.graph().edges(), suite.walks().size());
      conformance.printBounds();
    }
    return new Passed(coverage.counts().keySet(), selected -> conformance.actionGaps(neverTaken, checked, selected));
  }
}
