package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.ProgressListener.Progress;
import dev.rollcall.conformance.tlc.distributed.BlockWorker.Block;
import dev.rollcall.conformance.tlc.engine.Properties;
import dev.rollcall.conformance.tlc.engine.Properties.RunFinding;
import dev.rollcall.conformance.tlc.engine.QueueThreads;
import dev.rollcall.conformance.tlc.engine.SpecErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.rmi.NotBoundException;
import tlc2.output.EC;
import tlc2.tool.IStateFunctor;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.distributed.TLCApp;
import tlc2.tool.distributed.TLCServer;
import tlc2.tool.distributed.fp.IFPSetManager;
import tlc2.tool.distributed.fp.NonDistributedFPSetManager;
import tlc2.tool.fp.FPSet;
import tlc2.tool.fp.FPSetFactory;
import tlc2.util.BitVector;
import tlc2.util.LongVec;

/**
 * TLC's server: the queue, the fingerprints, the way back from each state, and a thread for each worker. It is not
 * exported, and its own procedure is not used: that opens ports on every address, evaluates no ASSUME, and reports a
 * violation without its name. Thread-safe.
 */
final class StateServer extends TLCServer {
  private final long[] taken;
  private long generated;
  private long initial;
  private long atWorkers;
  // Assigned while the superclass is constructed: an initializer here would undo that.
  private FPSet fingerprints;

  StateServer(TLCApp app, int rows) throws IOException, NotBoundException {
    super(app);
    this.taken = new long[rows];
  }

  @Override
  protected IFPSetManager getFPSetManagerImpl(TLCApp app, String directory, int servers) throws IOException {
    fingerprints = FPSetFactory.getFPSet(app.getFPSetConfiguration());
    fingerprints.init(1, directory, app.getFileName());
    return new NonDistributedFPSetManager(fingerprints, "", trace);
  }

  /** Queues the initial states, up to the first that is wrong. */
  void queueInitial(ITool tool) throws RunFinding {
    RunFinding[] finding = new RunFinding[1];
    tool.getInitStates(new IStateFunctor() {
      /** TLC computes them all, whatever this returns. */
      @Override
      public Object addElement(TLCState state) {
        try {
          generated++;
          if (finding[0] == null) {
            add(state, tool);
          }
        } catch (RunFinding e) {
          finding[0] = e;
        } catch (IOException e) {
          throw new UncheckedIOException("cannot write what TLC finds", e);
        } catch (RuntimeException | StackOverflowError e) {
          finding[0] = new RunFinding(EC.GENERAL, SpecErrors.message(e), state, null);
        }
        return this;
      }
    });
    if (finding[0] != null) {
      throw finding[0];
    }
  }

  private void add(TLCState state, ITool tool) throws RunFinding, IOException {
    if (!tool.isGoodState(state)) {
      throw new RunFinding(EC.GENERAL, "an initial state leaves a variable without value", state, null);
    }
    if (tool.isInModel(state)) {
      long fingerprint = state.fingerPrint();
      if (fingerprints.put(fingerprint)) {
        return; // It was known.
      }
      state.uid = trace.writeState(fingerprint);
      stateQueue.enqueue(state);
      initial++;
    }
    new Properties(tool).checkInitial(state);
  }

  long initial() {
    return initial;
  }

  BitVector unseen(LongVec candidates) throws IOException {
    return fingerprints.containsBlock(candidates);
  }

  /** Counts states that a worker has received or, if negative, no longer has. */
  synchronized void addAtWorkers(int states) {
    atWorkers += states;
  }

  /** Returns the states left to expand. TLC's own count throws while a worker's thread ends. */
  @Override
  public synchronized long getNewStates() {
    return stateQueue.size() + atWorkers;
  }

  synchronized void count(Block block) {
    generated += block.generated;
    for (int row = 0; row < taken.length; row++) {
      taken[row] += block.taken[row];
    }
  }

  /** Transitions within the CONSTRAINTs by the row of their action. */
  synchronized long[] taken() {
    return taken.clone();
  }

  synchronized Progress progress(double seconds) {
    int depth = 0;
    try {
      // The level of the states last found, or the highest so far: near the depth, not always equal to it.
      depth = trace.getLevelForReporting();
    } catch (IOException e) {
      // Only this number is missing then.
    }
    return new Progress(generated, fingerprints.size(), getNewStates(), depth, seconds);
  }

  /** Ends the queue's threads and, once they ask for more, those of the workers. */
  void finish() {
    setDone();
    QueueThreads.end(stateQueue);
  }

  void closeFiles() throws IOException {
    trace.close();
    fingerprints.close();
  }
}
