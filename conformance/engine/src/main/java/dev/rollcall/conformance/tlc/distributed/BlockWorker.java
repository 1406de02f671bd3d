package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.engine.ActionTable;
import dev.rollcall.conformance.tlc.engine.ActionTable.LabelledAction;
import dev.rollcall.conformance.tlc.engine.LoadedSpec;
import dev.rollcall.conformance.tlc.engine.PropertyChecker;
import dev.rollcall.conformance.tlc.engine.PropertyChecker.CheckFailure;
import dev.rollcall.conformance.tlc.engine.SpecErrors;
import dev.rollcall.conformance.tlc.engine.TlcHooks;
import dev.rollcall.conformance.tlc.engine.TlcVersion;
import java.io.IOException;
import java.net.URI;
import java.rmi.RemoteException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import tlc2.output.EC;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateVec;
import tlc2.tool.WorkerException;
import tlc2.tool.distributed.NextStateResult;
import tlc2.tool.distributed.TLCWorkerRMI;
import tlc2.tool.impl.FastTool;
import tlc2.util.BitVector;
import tlc2.util.LongVec;

/** A worker thread that computes the successors of the blocks of states that the server sends. */
final class BlockWorker implements TLCWorkerRMI {
  private final LoadedSpec spec;
  private final ActionTable actions;
  private final ServerApi serverApi;
  private final boolean checksDeadlock;
  /** Called with the number of expanded states after each block. */
  private final IntConsumer expanded;
  /** Called when the server ends the run. */
  private final Runnable ended;
  // TLC evaluates recursively, and would overflow the stack of an RMI thread.
  private final ExecutorService thread = Executors.newSingleThreadExecutor(TlcHooks::largeStackThread);

  BlockWorker(LoadedSpec spec, ActionTable actions, ServerApi serverApi, boolean checksDeadlock, IntConsumer expanded,
      Runnable ended) {
    this.spec = spec;
    this.actions = actions;
    this.serverApi = serverApi;
    this.checksDeadlock = checksDeadlock;
    this.expanded = expanded;
    this.ended = ended;
  }

  @Override
  public NextStateResult getNextStates(TLCState[] states) throws RemoteException, WorkerException {
    try {
      Block block = thread.submit(() -> new Expansion().of(states)).get();
      expanded.accept(states.length);
      return block;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WorkerException found) {
        throw found;
      }
      throw new RemoteException(e.getCause() instanceof OutOfMemoryError
          ? "out of memory, with " + states.length + " states to expand; give it a larger heap"
          : SpecErrors.message(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RemoteException("interrupted");
    }
  }

  @Override
  public boolean isAlive() {
    return true;
  }

  @Override
  public void exit() {
    ended.run();
  }

  void close() {
    thread.shutdownNow();
  }

  /** Unsupported and not needed: the server identifies a worker by the name that the worker sent when joining. */
  @Override
  public URI getURI() {
    throw new UnsupportedOperationException();
  }

  /** Returns 0, because this worker does not cache fingerprints. */
  @Override
  public double getCacheRateRatio() {
    return 0;
  }

  /** TLC's result for a block of states, extended with coverage counts. */
  static final class Block extends NextStateResult {
    /** The number of successors, including those that a CONSTRAINT excludes. */
    final long generated;

    /** The number of successors within the CONSTRAINTs, per row of the coverage table. */
    final long[] taken;

    Block(TLCStateVec states, LongVec fingerprints, long millis, long generated, long[] taken) {
      super(new TLCStateVec[] {states}, new LongVec[] {fingerprints}, millis, generated);
      this.generated = generated;
      this.taken = taken;
    }
  }

  private record Step(TLCState from, TLCState to) {}

  private final class Expansion {
    private final FastTool tool = spec.tool();
    private final PropertyChecker properties = new PropertyChecker(tool);
    private final long start = System.currentTimeMillis();
    private final long[] taken = new long[actions.rows()];
    // The successor states found, sorted by fingerprint because the server looks them up fastest in that order.
    private final Map<Long, Step> found = new TreeMap<>();
    private long generated;
    // The current step, kept for reporting evaluation errors.
    private TLCState from;
    private TLCState to;

    /** Expands the states. Checks every step, but checks a successor state only if it is new to the server. */
    Block of(TLCState[] states) throws CheckFailure, IOException {
      try {
        for (TLCState state : states) {
          expand(state);
        }
        return block();
      } catch (RuntimeException | StackOverflowError e) {
        throw new CheckFailure(EC.GENERAL, SpecErrors.message(e), from, to);
      }
    }

    private void expand(TLCState state) throws CheckFailure {
      from = state;
      long before = generated;
      for (LabelledAction action : actions.in(state)) {
        to = null;
        StateVec successors = tool.getNextStates(action.action(), state);
        for (int i = 0; i < successors.size(); i++) {
          to = successors.elementAt(i);
          step(action);
        }
      }
      if (checksDeadlock && generated == before) {
        throw new CheckFailure(EC.TLC_DEADLOCK_REACHED, "", state, null);
      }
    }

    private void step(LabelledAction action) throws CheckFailure {
      generated++;
      if (!tool.isGoodState(to)) {
        throw new CheckFailure(EC.GENERAL,
            "action " + action.label().action() + " leaves a variable unassigned", from, null);
      }
      TlcVersion.setPredecessor(to, from);
      properties.checkStep(from, to);
      if (tool.isInModel(to) && tool.isInActions(from, to)) {
        taken[action.row()]++;
        found.putIfAbsent(to.fingerPrint(), new Step(from, to));
      } else {
        properties.checkState(from, to);
      }
    }

    private Block block() throws CheckFailure, IOException {
      LongVec fingerprints = new LongVec();
      found.keySet().forEach(fingerprints::addElement);
      BitVector unseen = serverApi.unseen(fingerprints);
      TLCStateVec newStates = new TLCStateVec();
      LongVec newFingerprints = new LongVec();
      for (int i = 0; i < fingerprints.size(); i++) {
        if (unseen.get(i)) {
          Step step = found.get(fingerprints.elementAt(i));
          from = step.from;
          to = step.to;
          properties.checkState(from, to);
          // The server uses the predecessor's uid to reconstruct error traces.
          to.uid = from.uid;
          newStates.addElement(to);
          newFingerprints.addElement(fingerprints.elementAt(i));
        }
      }
      return new Block(newStates, newFingerprints, System.currentTimeMillis() - start, generated, taken);
    }
  }
}
