package dev.rollcall.conformance.tlc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Stream;

/**
 * A copy of TLC's classes that serves one run at a time. Class loading and JIT compilation take longer than most runs,
 * so copies are pooled, and their static state is reset before each reuse. A copy is discarded if the reset might be
 * incomplete: if TLC is not the bundled version, the run has libraries, a class with unknown static state was loaded,
 * or a thread of the last run is still busy.
 */
final class TlcCopy implements AutoCloseable {
  /** The TLC classes that have static state and are loaded by a typical run. */
  private static final List<String> STATEFUL = Stream.of(
      in("util", "UniqueString ToolIO TLCRuntime NamedInputStream StringHelper FilenameToStream$TLAFile"),
      in("tlc2", "TLCGlobals TLC"),
      in("tlc2.output", "MP OutputCollector EC$ExitStatus"),
      in("tlc2.input", "AbstractMCOutputConsumer"),
      in("pcal", "Validator AST"),
      in("tla2sany.st", "SyntaxTreeConstants Location"),
      in("tla2sany.utilities", "Strings Vector"),
      in("tla2sany.parser", "TLAplusParser TLAplusParserTokenManager TLAplusParserConstants Operator Operators"),
      in("tla2sany.parser", "SyntaxTreeNode"),
      in("tla2sany.configuration", "ConfigConstants ASCII_CharStream ConfigurationTokenManager Configuration"),
      in("tla2sany.semantic", "ASTConstants SemanticNode StandardModules Generator LevelConstants BuiltInLevel"),
      in("tla2sany.semantic", "Context FrontEnd"),
      in("tla2sany.drivers", "SANY"),
      in("tlc2.util", "Combinatorics IdThread List BufferedRandomAccessFile Context BigInt FP64 RandomGenerator"),
      in("tlc2.value", "RandomEnumerableValues"),
      in("tlc2.value.impl", "Value FcnRcdValue ModelValue UndefValue TupleValue SetEnumValue RecordValue BoolValue"),
      in("tlc2.value.impl", "IntValue ValueVec"),
      in("tlc2.tool", "ToolGlobals BuiltInOPs Action AbstractChecker StateVec TLCState TLCStateFun TLCStateMut"),
      in("tlc2.tool", "TLCTrace TLAPlusExecutorState Simulator coverage.CostModel"),
      in("tlc2.tool.impl", "Tool ActionItemList TLARegistry SpecProcessor ModelConfig"),
      in("tlc2.tool.fp", "DiskFPSet OffHeapDiskFPSet dfid.FPIntSet management.DiskFPSetMXWrapper"),
      in("tlc2.tool.liveness", "LNBool LiveWorker TBGraphNode GraphNode BEGraphNode"),
      in("tlc2.module", "AnySet Strings Naturals Integers Sequences Bags TLC"),
      in(TlcCopy.class.getPackageName() + ".engine", "TlcHooks ValueConverter"))
      .flatMap(names -> names).toList();

  /** The pool of idle copies of TLC. The most recently used comes first, because the JIT has optimized it most. */
  private static final Deque<TlcCopy> IDLE = new ConcurrentLinkedDeque<>();
  private static final int MAX_IDLE = Math.max(2, Runtime.getRuntime().availableProcessors());
  private static final int THREAD_EXIT_MILLIS = 200;

  private final IsolatedLoader loader;
  private final boolean mayBeReused;
  /** The checkpoint of TLC's static state before the first run; null until it is taken. */
  private volatile StaticState pristine;
  private ThreadGroup threads;

  private TlcCopy(List<Path> libraries, boolean mayBeReused) {
    this.loader = new IsolatedLoader(libraries);
    this.mayBeReused = mayBeReused;
  }

  private static Stream<String> in(String prefix, String names) {
    return Arrays.stream(names.split(" ")).map(name -> prefix + "." + name);
  }

  /** Returns a copy of TLC that is never shared or reused. Use it if states must outlive their run. */
  static TlcCopy exclusive(List<Path> libraries) {
    return new TlcCopy(libraries, false);
  }

  /** Borrows a loaded copy of TLC. Closing the copy returns it to the pool and invalidates the run's TLC objects. */
  static TlcCopy borrow(List<Path> libraries) {
    if (!libraries.isEmpty() || !IsolatedLoader.isBundled()) {
      return exclusive(libraries);
    }
    TlcCopy idle = IDLE.poll();
    return idle == null ? new TlcCopy(libraries, true) : idle;
  }

  /**
   * Starts the first thread of a run. All later threads join its thread group. Call this on the thread that acquired
   * this copy of TLC, so that {@link #close} sees the new thread even before it is scheduled.
   */
  void launch(Thread first) {
    threads = first.getThreadGroup();
    first.start();
  }

  /** Resets TLC's static state and returns an engine. Must run on the thread passed to {@link #launch}. */
  Engine start() {
    try {
      if (pristine != null) {
        pristine.restore();
      } else if (IsolatedLoader.isBundled()) {
        // Initialize these classes even if this copy of TLC is not reused: their initializers intern strings, and the
        // interning order determines the order of set elements.
        List<Class<?>> stateful = new ArrayList<>();
        for (String name : STATEFUL) {
          stateful.add(Class.forName(name, true, loader));
        }
        pristine = mayBeReused ? new StaticState(loader, stateful) : null;
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load TLC; is the TLA+ tools jar on the class path?", e);
    }
    return loader.newEngine();
  }

  /** Returns the engine for a distributed run, after {@link #start}. */
  DistributedEngine distributedEngine() {
    return loader.newDistributedEngine();
  }

  @Override
  public void close() {
    try {
      loader.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the libraries of a run of TLC", e);
    }
    if (pristine != null && IDLE.size() < MAX_IDLE && haveThreadsEnded() && !hasUnknownState()) {
      IDLE.push(this);
    }
  }

  /** Checks the TLC classes loaded since the last call. Returns true if one has static state that is never reset. */
  private boolean hasUnknownState() {
    return loader.takeDefined().stream().anyMatch(type -> !STATEFUL.contains(type.getName()) && !type.isEnum()
        && Arrays.stream(type.getDeclaredFields()).anyMatch(TlcCopy::isState));
  }

  /** Returns whether a field may hold mutable static state. In TLC, even final fields refer to mutable objects. */
  private static boolean isState(Field field) {
    boolean isConstant = Modifier.isFinal(field.getModifiers()) && (field.getType().isPrimitive()
        || field.getType() == String.class || !IsolatedLoader.isTlc(field.getDeclaringClass().getName()));
    return Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !isConstant;
  }

  private boolean haveThreadsEnded() {
    Thread[] all = new Thread[2 * threads.activeCount() + 1];
    try {
      for (Thread thread : Arrays.copyOf(all, threads.enumerate(all))) {
        for (int waited = 0; isBusy(thread); waited++) {
          if (waited == THREAD_EXIT_MILLIS) {
            return false;
          }
          thread.join(1);
        }
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns whether a thread may still run TLC code. Idle pool threads do not: they get no further tasks. */
  private static boolean isBusy(Thread thread) {
    return thread.isAlive() && !(thread instanceof ForkJoinWorkerThread)
        && !(thread.getName().equals(Engine.POOL_THREAD) && thread.getState() == Thread.State.TIMED_WAITING);
  }
}
