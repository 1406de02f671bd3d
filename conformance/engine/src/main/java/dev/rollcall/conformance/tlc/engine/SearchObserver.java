package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.tlc.engine.ActionTable.LabelledAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import tlc2.tool.Action;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;

/**
 * Counts the transitions that TLC's workers find, and reports them to an optional listener. The listener also receives
 * transitions that a CONSTRAINT excludes. {@link TlcHooks} redirects the workers' successor computation to this class.
 */
final class SearchObserver {
  private static final long PAUSE_NANOS = 20_000;

  private final FastTool tool;
  private final ActionTable actions;
  private final Optional<TransitionListener> listener;
  private final Optional<Route> route;
  private final Queue<Worker> workers = new ConcurrentLinkedQueue<>();
  private final ThreadLocal<Worker> currentWorker = ThreadLocal.withInitial(Worker::new);
  private final Set<Long> initials = ConcurrentHashMap.newKeySet();
  private final AtomicLong initialStates = new AtomicLong();
  private volatile boolean isStopped;

  /**
   * The fingerprints of states that were discovered but not yet reported. A worker that dequeues such a state waits, so
   * that the listener sees the incoming transition before the outgoing ones. This cannot deadlock, because each wait
   * depends only on a state discovered earlier.
   */
  private final Set<Long> unreported = ConcurrentHashMap.newKeySet();
  /** Set when a worker aborts, so that the other workers stop waiting for its unreported states. */
  private volatile boolean isAborted;

  SearchObserver(FastTool tool, ActionTable actions, Optional<TransitionListener> listener, Optional<Route> route) {
    this.route = route;
    this.tool = tool;
    this.actions = actions;
    this.listener = listener;
  }

  /** Aborts the run at the next initial state, because TLC ignores stop requests while it computes those. */
  void stop() {
    isStopped = true;
  }

  void initial(TLCState state) {
    if (isStopped) {
      throw new IllegalStateException("stopped");
    }
    initialStates.incrementAndGet();
    route.ifPresent(steps -> steps.beginAt(state));
    if (listener.isPresent() && initials.add(state.fingerPrint())) {
      listener.get().onInitial(new TlcStateHandle(state, null, tool, actions));
    }
  }

  /** Finds the successors of a state, and has TLC's worker check and queue them. */
  void expand(INextStateFunctor worker, TLCState state) {
    currentWorker.get().expand(worker, state);
  }

  /** Counts a transition for the current worker thread. */
  void found(TLCState to, boolean isNew) {
    currentWorker.get().found(to, isNew);
  }

  /** Sums the action counts of all workers. Call it only after the workers have stopped. */
  List<ActionCount> coverage() {
    long[] taken = new long[actions.rows()];
    long[] newStates = new long[actions.rows()];
    for (Worker worker : workers) {
      for (int row = 0; row < taken.length; row++) {
        taken[row] += worker.taken[row];
        newStates[row] += worker.newStates[row];
      }
    }
    return actions.coverage(taken, newStates);
  }

  long initialStates() {
    return initialStates.get();
  }

  /** The state of one worker thread. Per-thread counters avoid locks and shared cache lines. */
  private final class Worker implements INextStateFunctor {
    private final long[] taken = new long[actions.rows()];
    private final long[] newStates = new long[actions.rows()];
    private INextStateFunctor tlcWorker;
    // The state being expanded, and the transition being processed.
    private TlcStateHandle source;
    private List<Transition> steps;
    private LabelledAction action;
    private boolean isExcluded;
    private boolean isNew;
    private long fingerprint;

    Worker() {
      workers.add(this);
    }

    void expand(INextStateFunctor to, TLCState state) {
      tlcWorker = to;
      if (listener.isEmpty()) {
        findSuccessors(state, to);
        return;
      }
      boolean isComplete = false;
      try {
        source = new TlcStateHandle(state, null, tool, actions);
        steps = new ArrayList<>();
        findSuccessors(state, this);
        report();
        isComplete = true;
      } finally {
        if (!isComplete) {
          isAborted = true;
        }
      }
    }

    private void findSuccessors(TLCState state, INextStateFunctor to) {
      for (LabelledAction next : route.isEmpty() ? actions.in(state) : route.get().from(state)) {
        action = next;
        StateVec found = tool.getNextStates(next.action(), state);
        for (int i = 0; i < found.size(); i++) {
          to.addElement(state, next.action(), found.elementAt(i));
        }
      }
    }

    @Override
    public Object addElement(TLCState state) {
      return tlcWorker.addElement(state);
    }

    @Override
    public Object addElement(TLCState state, Action tlcAction, TLCState successor) {
      // Assume at first that a CONSTRAINT excludes the successor. If TLC accepts the state, found() clears the flag.
      isExcluded = true;
      isNew = false;
      Object result = tlcWorker.addElement(state, tlcAction, successor);
      TlcStateHandle to = source.successor(successor);
      steps.add(new Transition(isNew ? to.withFingerprint(fingerprint) : to, action.label(), isNew, isExcluded));
      return result;
    }

    void found(TLCState to, boolean isFirst) {
      taken[action.row()]++;
      isExcluded = false;
      isNew = isFirst;
      if (isFirst) {
        newStates[action.row()]++;
        if (listener.isPresent()) {
          fingerprint = to.fingerPrint();
          unreported.add(fingerprint);
        }
      }
    }

    private void report() {
      while (unreported.contains(source.fingerprint())) {
        if (isAborted) {
          return;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      source.sharingChoices(() -> listener.orElseThrow().onExpanded(source, steps));
      steps.stream().filter(Transition::isNew).forEach(step -> unreported.remove(step.to().fingerprint()));
    }
  }
}
