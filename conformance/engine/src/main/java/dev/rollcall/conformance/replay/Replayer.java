package dev.rollcall.conformance.replay;

import dev.rollcall.conformance.replay.ReplaySession.DivergenceException;
import dev.rollcall.conformance.replay.ReplaySession.Setup;
import dev.rollcall.conformance.trace.TraceSource;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.TraceStream;
import java.io.IOException;
import java.util.List;

/**
 * Replays a trace on a new system under test. For each state of the trace, it takes the step, compares the system's
 * variables with the spec's, asserts the invariants on the system, and tries the steps that the spec disables.
 *
 * <p>The system must refuse the disabled steps. A trace contains only allowed steps, so following it alone cannot
 * reveal a missing guard. No state is ever copied into the system. Thread-safe if the factory is.
 */
public final class Replayer {
  private final Setup setup;

  /** The replay loop. A check that fails throws {@link DivergenceException}. */
  private ReplayResult replayOnce(TraceStream trace, ActionCoverage coverage, RefusalPass pass) {
    TraceState state = trace.next();
    try (ReplaySession session = ReplaySession.start(setup, trace.header(), state, coverage, pass)) {
      session.compareState();
      session.assertInvariants();
      session.tryDisabledSteps();

      while (trace.hasNext()) {
        state = trace.next();
        session.takeStep(state);
        session.compareState();
        session.assertInvariants();
        session.compareReturnValue();
        coverage.count(state.action());
        session.tryDisabledSteps();
      }
      return session.finish(trace);
    } catch (DivergenceException e) {
      return e.result();
    } catch (UnreplayableTraceException e) {
      e.locate(trace.name(), state.index());
      throw e;
    }
  }

  public Replayer(SystemUnderTest.Factory factory) {
    this(factory, List.of());
  }

  /**
   * Creates a replayer that also tries the {@code offered} steps wherever the spec disables them. The adapter does not
   * have to list these steps.
   */
  public Replayer(SystemUnderTest.Factory factory, List<ActionInstance> offered) {
    this(new Setup(factory, List.copyOf(offered), false));
  }

  private Replayer(Setup setup) {
    this.setup = setup;
  }

  /**
   * Returns a replayer that assumes the trace's values for {@linkplain SystemUnderTest.Factory#unobserved unobserved}
   * variables. Use it only if the steps determine those values, or if the system makes the same choices as the trace.
   */
  public Replayer assumingUnobserved() {
    return new Replayer(new Setup(setup.factory(), setup.offered(), true));
  }

  /**
   * Replays a trace to its end or its first divergence. Keeps two states in memory, unless the trace must be
   * {@linkplain RefusalPass repeated}.
   *
   * @param coverage receives the counts of matching steps and of refusals
   * @throws UnreplayableTraceException if the trace does not match the adapter, or if the spec leaves a choice to the
   *     system, and the system's result is not the one in the trace
   * @throws dev.rollcall.conformance.trace.TraceFormatException if the trace is malformed
   * @throws IOException if the trace cannot be opened
   */
  public ReplayResult replay(TraceSource source, ActionCoverage coverage) throws IOException {
    try (TraceStream stream = source.open()) {
      return replay(stream, coverage);
    }
  }

  /** Like {@link #replay(TraceSource, ActionCoverage)}, for a stream from which no state has been read. */
  public ReplayResult replay(TraceStream trace, ActionCoverage coverage) {
    RefusalPass first = new RefusalPass();
    ReplayResult result = replayOnce(trace, coverage, first);
    // If the system has state that cannot be inspected, further passes try the disabled steps one at a time.
    return first.repeatIfNeeded(result, trace, (states, pass) -> replayOnce(states, new ActionCoverage(), pass));
  }
}
