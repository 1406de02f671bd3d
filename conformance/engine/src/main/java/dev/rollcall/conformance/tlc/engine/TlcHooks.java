package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Engine;
import java.rmi.Remote;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.TBPar;
import tlc2.tool.liveness.TableauDiskGraph;
import tlc2.util.Context;
import tlc2.util.IStateWriter;
import tlc2.util.IStateWriter.Visualization;
import tlc2.value.IValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueExcept;

/**
 * All that TLC's classes call here in place of something else. TLC would end the JVM where it gives up, leave threads and
 * open ports behind, miss violations, and say nothing of the steps that it finds, and only its bytes can be changed.
 * {@code ClassPatcher} does so while a class is loaded: it leads each call to the method of the same name here. Where the
 * method of an object was called, that object comes first.
 *
 * <p>A copy of this class serves one run at a time: its fields stand for that run.
 */
public final class TlcHooks {
  private static volatile Recorder recorder;
  private static volatile SearchObserver observer;
  private static MBeanServer beans;

  private TlcHooks() {}

  /** Begins a run. */
  static synchronized void reportTo(Recorder target) {
    recorder = target;
    beans = null;
  }

  static void reportTo(SearchObserver target) {
    observer = target;
  }

  /** Replaces {@link System#exit}, which TLC calls where it gives up. */
  @SuppressWarnings("DoNotCallSuggester") // Called by what was TLC's System.exit.
  public static void exit(int code) {
    throw new IllegalStateException("TLC gave up with exit code " + code);
  }

  /** Replaces that of {@code Executors}: TLC never shuts some of these pools down. */
  public static ExecutorService newFixedThreadPool(int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(threads, threads, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            work -> deepThread(work, Engine.POOL_THREAD));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Replaces that of {@code Executors}, for the same reason. */
  public static ExecutorService newSingleThreadExecutor() {
    return newFixedThreadPool(1);
  }

  /** A thread that ends with the JVM, with the stack that TLC needs: it evaluates recursively. */
  public static Thread deepThread(Runnable work) {
    return deepThread(work, "tlc-worker");
  }

  private static Thread deepThread(Runnable work, String name) {
    Thread thread = new Thread(null, work, name, 64L << 20);
    thread.setDaemon(true);
    return thread;
  }

  /** Replaces that of {@code ManagementFactory}: beans of several runs would share their names, and outlive them. */
  public static synchronized MBeanServer getPlatformMBeanServer() {
    if (beans == null) {
      beans = MBeanServerFactory.newMBeanServer();
    }
    return beans;
  }

  /**
   * Replaces {@code UnicastRemoteObject}, which the set of fingerprints extends: each one would open a port, and a thread
   * that is no daemon would wait for callers from other machines.
   */
  public static class Local {
    protected Local() {}

    protected Local(int port) {}

    /** Nothing was exported. */
    public static boolean unexportObject(Remote object, boolean force) {
      return true;
    }
  }

  /** Called by {@code MP} for each message, in place of a recorder whose type depends on the version. */
  public static void record(Object tlcRecorder, int code, Object[] parameters) {
    recorder.record(code, parameters);
  }

  /** Called by the checker for each initial state within the constraints, in place of a writer of state graphs. */
  public static void writeState(IStateWriter writer, TLCState state) {
    observer.initial(state);
  }

  /** Called by a worker for each step within the constraints, before other workers can see a new state. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, boolean isNew, Action action) {
    observer.found(to, isNew);
  }

  /** Called by newer versions of TLC, where 0 stands for a new state. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, short flags, Action action) {
    observer.found(to, flags == 0);
  }

  /** Called by a worker for steps that change nothing, which are none of the spec. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, boolean isNew, Visualization how) {}

  /** Called by newer versions of TLC. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, short flags, Visualization how) {}

  /** Called by a worker for each state that it takes from the queue: from here, listeners hear of each step. */
  public static boolean getNextStates(ITool tool, INextStateFunctor worker, TLCState state) {
    observer.expand(worker, state);
    return false;
  }

  /**
   * Adds a node to the graph in which TLC looks for behaviours that violate a temporal property. Before release 1.7.4, TLC
   * then forgets that the state of the node is explored already, and never looks at what follows the node.
   */
  public static void recordNode(TableauDiskGraph graph, long state, int node) {
    boolean isExplored = graph.isDone(state);
    graph.recordNode(state, node);
    if (isExplored) {
      graph.setDone(state);
    }
  }

  /** Applies EXCEPTs to a function. Before release 1.8.0, that uses them up, though other functions may share them. */
  public static Value takeExcept(Value function, ValueExcept[] excepts) {
    return function.takeExcept(
        Arrays.stream(excepts).map(except -> new ValueExcept(except, except.idx)).toArray(ValueExcept[]::new));
  }

  public static Value takeExcept(Value function, ValueExcept except) {
    return function.takeExcept(new ValueExcept(except, except.idx));
  }

  /**
   * Replaces the body of a function's own method, which returns it as a sequence, or null if it is none. Before release
   * 1.8.0, TLC leaves out its EXCEPTs.
   */
  public static Value toTuple(Value function) {
    return function.toFcnRcd().toTuple();
  }

  /**
   * Evaluates the body of a LAMBDA. Before release 1.8.0, TLC forgets on the way that it is within an ENABLED, and takes
   * one variable for another if the action is of an INSTANCE.
   */
  public static IValue eval(ITool tool, SemanticNode body, Context context, TLCState from, TLCState to, int control) {
    return tool.eval(body, context, from, to, to instanceof TLCStateFun ? EvalControl.setEnabled(control) : control);
  }

  /**
   * Asked before TLC compares a set of functions by its domain and its range, which is wrong if one of them is empty.
   */
  public static boolean areEqual(Object functions, Object other) {
    return other instanceof SetOfFcnsValue those && SetSizes.areTriviallyEqual((SetOfFcnsValue) functions, those);
  }

  /** Asked before TLC calls a set infinite because a part of it is. */
  public static boolean isFinite(Object set) {
    return SetSizes.isTriviallyFinite(set);
  }

  /**
   * Prepares the formula whose models are counterexamples. TLC's tableau ignores a negated temporal formula below
   * another temporal operator, and so finds counterexamples that are none. Here all negations are moved to the leaves
   * first.
   */
  public static LiveExprNode simplify(LiveExprNode formula) {
    return formula.pushNeg(false).simplify();
  }

  /** Asked before TLC accepts a node of the tableau. Older versions overlook FALSE in it, as of {@code FALSE ~> P}. */
  public static boolean containsFalse(Object node) {
    TBPar formulas = (TBPar) node;
    return IntStream.range(0, formulas.size()).mapToObj(formulas::exprAt)
        .anyMatch(formula -> formula.getLevel() == 0 && !formula.eval(null, null, null));
  }

  /** Replaces a multiplication. Before release 1.8.0 it overflows to 0, and TLC drops the formula as unsatisfiable. */
  public static int countDisjuncts(int these, int those) {
    if ((long) these * those > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "a temporal formula is too large for TLC: its disjunctive normal form has 2^31 or"
              + " more terms. Each strong fairness condition doubles them: use fewer");
    }
    return these * those;
  }

  /** Binds a parameter of a temporal formula, which all workers then share. */
  public static Context cons(Context context, SymbolNode name, Object value) {
    return shared(context.cons(name, value));
  }

  /** Binds the variables of a quantifier around a temporal formula; null after the last binding. */
  public static Context nextElement(IContextEnumerator bindings) {
    Context next = bindings.nextElement();
    return next == null ? null : shared(next);
  }

  private static Context shared(Context context) {
    new SharedValues().normalize(context);
    return context;
  }
}
