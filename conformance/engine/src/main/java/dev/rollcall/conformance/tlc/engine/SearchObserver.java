package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.CheckResult.ActionCount;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.tlc.engine.ActionTable.Named;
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
 * Counts the steps that TLC's workers find, and reports them to a listener, if there is one, with those that a CONSTRAINT
 * excludes. {@link TlcHooks} has the workers come here for the successors of each state.
 */
final class SearchObserver {
  private static final long PAUSE_NANOS = 20_000;

  private final FastTool tool;
  private final ActionTable actions;
  private final Optional<TransitionListener> listener;
  private final Optional<Route> route;
  private final Queue<Worker> workers = new ConcurrentLinkedQueue<>();
  private final ThreadLocal<Worker> mine = ThreadLocal.withInitial(Worker::new);
  private final Set<Long> initials = ConcurrentHashMap.newKeySet();
  private final AtomicLong initialStates = new AtomicLong();
  private volatile boolean isStopped;

  /**
   * States that were found and are not reported yet. Another worker may take one of them from TLC's queue at once. It then
   * waits before it reports steps from there, as a listener first hears how a state is reached. A state waits only for one
   * that was found before it, so there is no deadlock.
   */
  private final Set<Long> unreported = ConcurrentHashMap.newKeySet();
  /** The run ends, so some states will never be reported. */
  private volatile boolean isOver;

  SearchObserver(FastTool tool, ActionTable actions, Optional<TransitionListener> listener, Optional<Route> route) {
    this.route = route;
    this.tool = tool;
    this.actions = actions;
    this.listener = listener;
  }

  /** Makes TLC fail at the next initial state, where it looks at no other sign to stop. */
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
    mine.get().expand(worker, state);
  }

  /** Counts the step that this thread's worker is checking. */
  void found(TLCState to, boolean isNew) {
    mine.get().found(to, isNew);
  }

  /** Counts the steps of all workers. Call it when none runs any more. */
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

  /** One worker's steps. Counters of its own cost no lock and no shared cache line. */
  private final class Worker implements INextStateFunctor {
    private final long[] taken = new long[actions.rows()];
    private final long[] newStates = new long[actions.rows()];
    private INextStateFunctor tlcWorker;
    // The state whose steps are being found, and the latest of them.
    private TlcStateHandle source;
    private List<Transition> steps;
    private Named action;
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
          isOver = true;
        }
      }
    }

    private void findSuccessors(TLCState state, INextStateFunctor to) {
      for (Named next : route.isEmpty() ? actions.in(state) : route.get().from(state)) {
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
      // Unless TLC's worker says that it has found it.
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
        if (isOver) {
          return;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
      listener.orElseThrow().onExpanded(source, steps);
      steps.stream().filter(Transition::isNew).forEach(step -> unreported.remove(step.to().fingerprint()));
    }
  }
}
