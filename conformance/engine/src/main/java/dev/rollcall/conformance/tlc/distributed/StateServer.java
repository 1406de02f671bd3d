package dev.rollcall.conformance.tlc.distributed;

import dev.rollcall.conformance.tlc.ProgressListener.Progress;
import dev.rollcall.conformance.tlc.distributed.BlockWorker.Block;
import dev.rollcall.conformance.tlc.engine.PropertyChecker;
import dev.rollcall.conformance.tlc.engine.PropertyChecker.CheckFailure;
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
 * Extends TLC's server, which holds the state queue, the fingerprints, each state's predecessor, and a thread per
 * worker. This subclass is not exported through RMI, and bypasses TLC's main loop. That loop would listen on all
 * addresses, skip ASSUMEs, and fail to name the violated property. Thread-safe.
 */
final class StateServer extends TLCServer {
  private final long[] taken;
  private long generated;
  private long initial;
  private long inFlight;
  // The superclass constructor assigns this field, so an initializer here would overwrite the value.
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

  /** Checks and queues the initial states, up to the first violation or error. */
  void queueInitial(ITool tool) throws CheckFailure {
    CheckFailure[] finding = new CheckFailure[1];
    tool.getInitStates(new IStateFunctor() {
      // Called for every initial state; the return value cannot stop TLC's enumeration.
      @Override
      public Object addElement(TLCState state) {
        try {
          generated++;
          if (finding[0] == null) {
            add(state, tool);
          }
        } catch (CheckFailure e) {
          finding[0] = e;
        } catch (IOException e) {
          throw new UncheckedIOException("cannot write TLC's state files", e);
        } catch (RuntimeException | StackOverflowError e) {
          finding[0] = new CheckFailure(EC.GENERAL, SpecErrors.message(e), state, null);
        }
        return this;
      }
    });
    if (finding[0] != null) {
      throw finding[0];
    }
  }

  private void add(TLCState state, ITool tool) throws CheckFailure, IOException {
    if (!tool.isGoodState(state)) {
      throw new CheckFailure(EC.GENERAL, "an initial state leaves a variable unassigned", state, null);
    }
    if (tool.isInModel(state)) {
      long fingerprint = state.fingerPrint();
      if (fingerprints.put(fingerprint)) {
        return; // A duplicate initial state.
      }
      state.uid = trace.writeState(fingerprint);
      stateQueue.enqueue(state);
      initial++;
    }
    new PropertyChecker(tool).checkInitial(state);
  }

  long initial() {
    return initial;
  }

  BitVector unseen(LongVec candidates) throws IOException {
    return fingerprints.containsBlock(candidates);
  }

  /** Adjusts the number of states that workers are currently expanding. */
  synchronized void addInFlight(int states) {
    inFlight += states;
  }

  /** Returns the number of states left to expand. TLC's implementation throws while a worker's thread exits. */
  @Override
  public synchronized long getNewStates() {
    return stateQueue.size() + inFlight;
  }

  synchronized void count(Block block) {
    generated += block.generated;
    for (int row = 0; row < taken.length; row++) {
      taken[row] += block.taken[row];
    }
  }

  /** Returns the number of transitions within the CONSTRAINTs, per row of the coverage table. */
  synchronized long[] taken() {
    return taken.clone();
  }

  synchronized Progress progress(double seconds) {
    int depth = 0;
    try {
      // The highest level reported so far only approximates the search depth.
      depth = trace.getLevelForReporting();
    } catch (IOException e) {
      // The search depth is unavailable, so report the progress without it.
    }
    return new Progress(generated, fingerprints.size(), getNewStates(), depth, seconds);
  }

  /** Stops the queue's threads. Each worker's thread exits when it next requests states. */
  void finish() {
    setDone();
    QueueThreads.end(stateQueue);
  }

  void closeFiles() throws IOException {
    trace.close();
    fingerprints.close();
  }
}
