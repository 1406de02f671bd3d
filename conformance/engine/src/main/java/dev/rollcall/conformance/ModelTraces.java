package dev.rollcall.conformance;

import dev.rollcall.conformance.exec.ModelSteps;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.model.CoveringTraces;
import dev.rollcall.conformance.replay.ActionCoverage;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.ItfReader;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import java.io.IOException;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Has TLC check a model, and generates traces that together cover every transition. The traces are the same in each
 * run.
 */
final class ModelTraces {
  private final CoveringTraces covering = new CoveringTraces();
  private final CheckResult result;
  private final CoveringSuite suite;
  private final TraceHeader header;
  private final SystemUnderTest.Factory factory;
  private final List<ActionInstance> offered;
  private final TestFailures failures;

  /**
   * Runs TLC.
   *
   * @throws AssertionError if model checking fails or the model has no step
   */
  ModelTraces(Conformance conformance, TestFailures failures, ProgressLines progress) {
    this.failures = failures;
    // With several workers, the traces would differ from run to run.
    TlcRun run = progress.run().forImplementation().withWorkers(1).withSets(conformance.factory().sets());
    result = covering.explore(run);
    if (!result.passed()) {
      throw conformance.error(List.of(conformance.modelFailure(result, failures)));
    }
    run.progress().onPhase("selecting traces");
    suite = covering.suite();
    if (suite.walks().isEmpty()) {
      throw conformance.error(List.of(Conformance.NO_STEP));
    }
    header = TraceHeader.of(run.rootModule(), run.model(), "TLC", result.spec().variables())
        .withConstants(result.spec().constants());
    factory = conformance.factory();
    ModelSteps steps = ModelSteps.of(run); // Also refuses a step without a name, so every factory needs it.
    offered = conformance.factory().takesChoices() ? List.of() : steps.instances();
  }

  /** Returns a replayer that tries each of the model's steps in the states where the spec disables it. */
  Replayer replayer() {
    return new Replayer(factory, offered).assumingUnobserved();
  }

  boolean hasConstantsOf(TraceHeader trace) {
    return ModelSteps.agree(header.constants(), trace.constants());
  }

  CheckResult result() {
    return result;
  }

  CoveringSuite suite() {
    return suite;
  }

  /** Returns the actions that need not occur, because the traces omit their unnamed stuttering steps. */
  Set<String> stuttering() {
    return covering.stuttering();
  }

  static String name(int index) {
    return "trace " + (index + 1);
  }

  /** Returns one trace, which tests the refusals in all of its states. */
  Trace get(int index) {
    return covering.traces(suite, List.of(suite.walks().get(index)), header, CoveringTraces.Enabled.ALWAYS)
        .iterator().next();
  }

  /**
   * Replays the traces in order, and stops at the first divergence. Most traces begin with transitions that an earlier
   * trace has covered. The system executes those steps, but they are not exported and compared again. Refusals are
   * tested once per state.
   */
  Optional<SharedCheck.Failed> replayAll(ActionCoverage coverage, ProgressListener progress) throws IOException {
    BitSet compared = new BitSet();
    Iterator<Trace> traces =
        covering.traces(suite, suite.walks(), header, CoveringTraces.Enabled.ONCE_PER_STATE).iterator();
    for (int index = 0; traces.hasNext(); index++) {
      progress.onPhase("replaying " + name(index) + " of " + suite.walks().size());
      Trace trace = traces.next();
      String name = header.model() + " " + name(index);
      CoveringSuite.Walk walk = suite.walks().get(index);
      int known = (int) edges(walk).takeWhile(compared::get).count();
      Optional<Diverged> diverged = replayFrom(known, trace, name, coverage);
      if (diverged.isPresent()) {
        return Optional.of(new SharedCheck.Failed(diverged,
            failures.ofSharedReplay(name, trace.source(name), replayer(), diverged.get())));
      }
      edges(walk).forEach(compared::set);
    }
    return Optional.empty();
  }

  private static IntStream edges(CoveringSuite.Walk walk) {
    return IntStream.range(0, walk.length()).map(walk::edge);
  }

  /**
   * Writes the trace from state {@code start} onwards as JSON, and replays that JSON. The step number of a divergence
   * is relative to the whole trace.
   */
  private Optional<Diverged> replayFrom(int start, Trace trace, String name, ActionCoverage coverage)
      throws IOException {
    List<TraceState> rest = trace.states().stream().skip(start).map(state -> state.at(state.index() - start)).toList();
    String json = ItfWriter.toString(new Trace(trace.header(), rest), ItfWriter.Layout.COMPACT);
    Replayer replayer = new Replayer(new ResumingFactory(factory, trace.prefix(start)), offered).assumingUnobserved();
    if (replayer.replay(TraceSource.of(name, () -> ItfReader.of(name, json)), coverage) instanceof Diverged found) {
      int step = start + found.step();
      return Optional.of(new Diverged(step, found.kind(), trace.states().get(step), found.tried(), found.details()));
    }
    return Optional.empty();
  }
}
