package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Engine;
import dev.rollcall.conformance.trace.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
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
 * The methods that patched TLC code calls. Unpatched, TLC exits the JVM on fatal errors, leaks threads and ports,
 * misses some violations, and does not report transitions. At load time, {@code ClassPatcher} redirects each affected
 * call to the method of the same name here. The receiver of an instance call becomes the first argument.
 *
 * <p>Numbers in parentheses are issues of tlaplus/tlaplus. Names such as tlc-020 are findings of
 * tlaplus/model-checker-hardening. The engine also handles these bugs, which have no method of their own here:
 * <ul>
 * <li>A constant that is overridden with a random value has several values (648). The override is rejected.
 * <li>Fingerprints keep only the low byte of each character, so different states can count as one.
 * <li>An evaluation error in a liveness property goes unreported in an initial state (1440, tlc-008).
 * <li>A product in a temporal formula is treated as a constant (tlc-015).
 * <li>A counterexample lacks its last state if another step cannot be evaluated (tlc-024). A distributed run reports
 *     that step's error instead.
 * <li>Some errors have a wrong position or no message (tlc-001 to 003, 007, 009, 010, 019, 021).
 * </ul>
 *
 * <p>Each loaded copy of this class serves one run at a time, so its static fields belong to that run.
 */
public final class TlcHooks {
  private static volatile Recorder recorder;
  private static volatile SearchObserver observer;
  private static MBeanServer beans;

  private TlcHooks() {}

  /** Resets the hooks for a new run, whose messages go to the given recorder. */
  static synchronized void reportTo(Recorder target) {
    recorder = target;
    beans = null;
  }

  static void reportTo(SearchObserver target) {
    observer = target;
  }

  /** Returns the recorder of the current run. */
  static Recorder recorder() {
    return recorder;
  }

  /**
   * Replaces the {@code InputStreamReader} of TLC's lexer for modules and configurations. That one uses the JVM's
   * default encoding, and in ASCII all accented letters are equal.
   */
  public static final class SourceReader extends StringReader {
    public SourceReader(InputStream source) throws IOException {
      super(text(source));
    }

    public SourceReader(InputStream source, String unusedEncoding) throws IOException {
      this(source);
    }

    private static String text(InputStream source) throws IOException {
      try (source) {
        return TextFile.decodeSource(source.readAllBytes());
      }
    }
  }

  /** Replaces {@link System#exit}, which TLC calls on fatal errors. */
  @SuppressWarnings("DoNotCallSuggester") // Called by patched TLC code.
  public static void exit(int code) {
    throw new IllegalStateException("TLC aborted with exit code " + code);
  }

  /** Replaces the {@code Executors} method for TLC. TLC leaks some pools, so this pool lets idle threads exit. */
  public static ExecutorService newFixedThreadPool(int threads) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(threads, threads, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            work -> largeStackThread(work, Engine.POOL_THREAD));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  /** Replaces TLC's calls of this {@code Executors} method. The executor's thread exits when it is idle. */
  public static ExecutorService newSingleThreadExecutor() {
    return newFixedThreadPool(1);
  }

  /** Creates a daemon thread with a stack large enough for TLC's recursive evaluation. */
  public static Thread largeStackThread(Runnable work) {
    return largeStackThread(work, "tlc-worker");
  }

  private static Thread largeStackThread(Runnable work, String name) {
    Thread thread = new Thread(null, work, name, 64L << 20);
    thread.setDaemon(true);
    return thread;
  }

  /** Returns a per-run MBean server. In the platform's server, TLC's beans would clash and outlive their runs. */
  public static synchronized MBeanServer getPlatformMBeanServer() {
    if (beans == null) {
      beans = MBeanServerFactory.newMBeanServer();
    }
    return beans;
  }

  /**
   * Replaces {@code UnicastRemoteObject} as the superclass of TLC's fingerprint set. Otherwise each set would open a
   * port and start a non-daemon thread that accepts remote calls.
   */
  public static class Local {
    protected Local() {}

    protected Local(int port) {}

    /** Does nothing, because the object was never exported through RMI. */
    public static boolean unexportObject(Remote object, boolean force) {
      return true;
    }
  }

  /** Receives each message that TLC composes. TLC's own recorder is bypassed, as its type varies by version. */
  public static void record(Object tlcRecorder, int code, Object[] parameters) {
    recorder.record(code, parameters);
  }

  /** Receives each initial state within the constraints. Replaces TLC's call to its state graph writer. */
  public static void writeState(IStateWriter writer, TLCState state) {
    observer.initial(state);
  }

  /** A worker calls this for each step within the constraints, before it shares a new state with other workers. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, boolean isNew, Action action) {
    observer.found(to, isNew);
  }

  /** The overload that newer TLC versions call for each step; {@code flags} is 0 for a new state. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, short flags, Action action) {
    observer.found(to, flags == 0);
  }

  /** Ignores the stuttering steps that TLC adds, which are not steps of the next-state relation. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, boolean isNew, Visualization how) {}

  /** The overload that newer TLC versions call for stuttering steps, which are ignored. */
  public static void writeState(IStateWriter writer, TLCState from, TLCState to, short flags, Visualization how) {}

  /** Replaces a worker's successor computation, so that listeners can observe each transition. */
  public static boolean getNextStates(ITool tool, INextStateFunctor worker, TLCState state) {
    observer.expand(worker, state);
    return false;
  }

  /**
   * Adds a node to TLC's liveness graph, preserving the state's "explored" mark. Before release 1.7.4, TLC clears the
   * mark and never examines the node's successors (971).
   */
  public static void recordNode(TableauDiskGraph graph, long state, int node) {
    boolean isExplored = graph.isDone(state);
    graph.recordNode(state, node);
    if (isExplored) {
      graph.setDone(state);
    }
  }

  /** Copies EXCEPT clauses before applying them. Functions share them, and TLC before 1.8.0 mutates them (1302). */
  public static Value takeExcept(Value function, ValueExcept[] excepts) {
    return function.takeExcept(
        Arrays.stream(excepts).map(except -> new ValueExcept(except, except.idx)).toArray(ValueExcept[]::new));
  }

  public static Value takeExcept(Value function, ValueExcept except) {
    return function.takeExcept(new ValueExcept(except, except.idx));
  }

  /** Converts a function to a sequence, or returns null. Before release 1.8.0, TLC drops EXCEPT updates (1145). */
  public static Value toTuple(Value function) {
    return function.toFcnRcd().toTuple();
  }

  /**
   * Evaluates the body of a LAMBDA, preserving TLC's "inside ENABLED" flag. Before release 1.8.0, TLC drops the flag,
   * and then confuses the variables of an action imported by INSTANCE (725).
   */
  public static IValue eval(ITool tool, SemanticNode body, Context context, TLCState from, TLCState to, int control) {
    return tool.eval(body, context, from, to, to instanceof TLCStateFun ? EvalControl.setEnabled(control) : control);
  }

  /** Detects equal function sets with an empty domain or range, which TLC compares incorrectly (1407, tlc-022). */
  public static boolean areEqual(Object functions, Object other) {
    return other instanceof SetOfFcnsValue those && SetSizes.areTriviallyEqual((SetOfFcnsValue) functions, those);
  }

  /** Detects finite sets with an infinite operand. TLC would wrongly treat them as infinite. */
  public static boolean isFinite(Object set) {
    return SetSizes.isTriviallyFinite(set);
  }

  /**
   * Simplifies a liveness formula after pushing its negations to the leaves. Otherwise TLC's tableau ignores a negated
   * temporal formula under another temporal operator, and finds spurious counterexamples (tlc-014).
   */
  public static LiveExprNode simplify(LiveExprNode formula) {
    return formula.pushNeg(false).simplify();
  }

  /** Detects FALSE in a tableau node, as produced by {@code FALSE ~> P}. Older TLC versions accept it (604). */
  public static boolean containsFalse(Object node) {
    TBPar formulas = (TBPar) node;
    return IntStream.range(0, formulas.size()).mapToObj(formulas::exprAt)
        .anyMatch(formula -> formula.getLevel() == 0 && !formula.eval(null, null, null));
  }

  /**
   * Multiplies the numbers of disjuncts of two temporal formulas, and throws on overflow. Before release 1.8.0, TLC
   * lets the product overflow to 0 and drops the formula as unsatisfiable (742).
   */
  public static int countDisjuncts(int these, int those) {
    if ((long) these * those > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "a temporal formula is too large for TLC: its disjunctive normal form has 2^31 or"
              + " more terms. Each strong fairness condition doubles them: use fewer");
    }
    return these * those;
  }

  /**
   * Binds a parameter of a temporal formula. Normalizes (sorts) the value now, as all TLC workers will share it (1445,
   * tlc-020).
   */
  public static Context cons(Context context, SymbolNode name, Object value) {
    return shared(context.cons(name, value));
  }

  /** Advances a quantifier that encloses a temporal formula. Returns the normalized binding, or null at the end. */
  public static Context nextElement(IContextEnumerator bindings) {
    Context next = bindings.nextElement();
    return next == null ? null : shared(next);
  }

  private static Context shared(Context context) {
    new SharedValues().normalize(context);
    return context;
  }
}
