package dev.rollcall.runtime;

import dev.rollcall.ActorFactory;
import dev.rollcall.ActorListener;
import dev.rollcall.ClusterMember;
import dev.rollcall.LeastLoaded;
import dev.rollcall.MemberMetrics;
import dev.rollcall.MemberSettings;
import dev.rollcall.MembershipConfig;
import dev.rollcall.MembershipListener;
import dev.rollcall.NodeId;
import dev.rollcall.PeerProbes;
import dev.rollcall.PlacementStrategy;
import dev.rollcall.Tags;
import dev.rollcall.protocol.NodeContext;
import dev.rollcall.protocol.Protocol;
import dev.rollcall.protocol.journal.Journal;
import dev.rollcall.protocol.schema.Hosting;
import dev.rollcall.protocol.schema.Keys;
import dev.rollcall.runtime.loop.FailureLog;
import dev.rollcall.runtime.loop.MemberBasics;
import dev.rollcall.runtime.loop.MemberThread;
import dev.rollcall.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Builds members that run by themselves. Not thread-safe. */
public final class MemberBuilder implements ClusterMember.Builder {
  private static final long IDLE_SECONDS = 10;
  private static final int WORKERS = 4;
  private static final int OPENING_THREADS = 16;
  /** More than open, because all workers close at once when the lease expires, and no other member waits for them. */
  private static final int CLOSING_THREADS = 64;
  /** How often a request is tried before its future fails. */
  private static final int MOST_TRIES = 10;

  private final Keys keys;
  private final NodeId node;
  private final Store store;
  private String address = "";
  private Tags tags = Tags.NONE;
  private MembershipConfig config = MembershipConfig.DEFAULT;
  private @Nullable MemberSettings settings;
  private MembershipListener listener = MembershipListener.SILENT;
  private MemberMetrics metrics = MemberMetrics.NONE;
  private ActorListener actorListener = ActorListener.SILENT;
  private @Nullable ActorFactory actorFactory;
  private Optional<Boolean> hostsActors = Optional.empty();
  private PlacementStrategy placement = new LeastLoaded();
  private Optional<Boolean> rebalance = Optional.empty();
  private PeerProbes probes = PeerProbes.NONE;
  private @Nullable Executor callbackExecutor;
  private Optional<Executor> actorExecutor = Optional.empty();
  private @Nullable Executor workers;
  private Journal journal = Journal.OFF;
  private Duration leaveOnClose = Duration.ZERO;
  private Supplier<CompletionStage<?>> drain = () -> CompletableFuture.completedFuture(null);
  private boolean warmsUp = true;
  private LongSupplier clock = System::nanoTime;
  private InstantSource wallClock = InstantSource.system();

  /** Creates a builder; {@link ClusterMember#builder} explains the parameters. */
  public MemberBuilder(String cluster, NodeId node, Store store) {
    this.keys = new Keys(cluster);
    this.node = Objects.requireNonNull(node, "node");
    this.store = Objects.requireNonNull(store, "store");
  }

  @Override
  public MemberBuilder address(String address) {
    this.address = Objects.requireNonNull(address, "address");
    return this;
  }

  @Override
  public MemberBuilder tag(String name, String value) {
    tags = tags.with(name, value);
    return this;
  }

  @Override
  public MemberBuilder config(MembershipConfig config) {
    this.config = Objects.requireNonNull(config, "config");
    return this;
  }

  @Override
  public MemberBuilder settings(MemberSettings settings) {
    this.settings = Objects.requireNonNull(settings, "settings");
    return this;
  }

  @Override
  public MemberBuilder listener(MembershipListener listener) {
    this.listener = Objects.requireNonNull(listener, "listener");
    return this;
  }

  @Override
  public MemberBuilder actorListener(ActorListener listener) {
    this.actorListener = Objects.requireNonNull(listener, "listener");
    return this;
  }

  @Override
  public MemberBuilder actorFactory(ActorFactory factory) {
    this.actorFactory = Objects.requireNonNull(factory, "factory");
    return this;
  }

  @Override
  public MemberBuilder hostsActors(boolean hosts) {
    this.hostsActors = Optional.of(hosts);
    return this;
  }

  private Hosting hosting() {
    Hosting usual = actorListener == ActorListener.SILENT && actorFactory == null ? Hosting.LAST_RESORT : Hosting.ANY;
    return hostsActors.map(hosts -> hosts ? Hosting.ANY : Hosting.NONE).orElse(usual);
  }

  @Override
  public MemberBuilder placement(PlacementStrategy placement) {
    this.placement = Objects.requireNonNull(placement, "placement");
    return this;
  }

  @Override
  public MemberBuilder rebalance(boolean moves) {
    this.rebalance = Optional.of(moves);
    return this;
  }

  @Override
  public MemberBuilder probes(PeerProbes probes) {
    this.probes = Objects.requireNonNull(probes, "probes");
    return this;
  }

  @Override
  public MemberBuilder metrics(MemberMetrics metrics) {
    this.metrics = Objects.requireNonNull(metrics, "metrics");
    return this;
  }

  @Override
  public MemberBuilder executor(Executor executor) {
    this.callbackExecutor = elsewhere(Objects.requireNonNull(executor, "executor"));
    return this;
  }

  @Override
  public MemberBuilder actorExecutor(Executor executor) {
    this.actorExecutor = Optional.of(elsewhere(Objects.requireNonNull(executor, "executor")));
    return this;
  }

  @Override
  public MemberBuilder workers(Executor workers) {
    this.workers = elsewhere(Objects.requireNonNull(workers, "workers"));
    return this;
  }

  @Override
  public MemberBuilder journal(Duration retention) {
    this.journal = Journal.keeping(retention);
    return this;
  }

  @Override
  public MemberBuilder drain(Supplier<CompletionStage<?>> drain) {
    this.drain = Objects.requireNonNull(drain, "drain");
    return this;
  }

  @Override
  public MemberBuilder leaveOnClose(Duration atMost) {
    if (atMost == null || atMost.isNegative()) {
      throw new IllegalArgumentException(
          "leaveOnClose is " + atMost + ", but must not be negative. Use zero to close without leaving");
    }
    this.leaveOnClose = atMost;
    return this;
  }

  @Override
  public MemberBuilder warmUp(boolean warmsUp) {
    this.warmsUp = warmsUp;
    return this;
  }

  @Override
  public MemberBuilder clock(LongSupplier clock) {
    this.clock = Objects.requireNonNull(clock, "clock");
    return this;
  }

  @Override
  public MemberBuilder wallClock(InstantSource wallClock) {
    this.wallClock = Objects.requireNonNull(wallClock, "wallClock");
    return this;
  }

  @Override
  public ClusterMember start() {
    if (actorFactory != null && actorListener != ActorListener.SILENT) {
      throw new IllegalStateException(node + " has both an actorFactory and an actorListener, but only one of them can "
          + "start and stop its actors. Move the listener's code into the factory and its workers' close()");
    }
    if (actorFactory != null && hosting() == Hosting.NONE) {
      throw new IllegalStateException(node + " has an actorFactory, but hostsActors(false): remove one of them");
    }
    NodeContext context = new NodeContext(
        node, address, tags, hosting(), keys, store, clock, wallClock, peer -> true, config, UUID::randomUUID, journal);
    ThreadPoolExecutor ownTellers = threads("listener", 1);
    ThreadPoolExecutor ownWorkers = threads("actors", WORKERS);
    ThreadPoolExecutor forActors = threads("moves", WORKERS);
    ThreadPoolExecutor forElections = threads("campaigns", WORKERS);
    ThreadPoolExecutor opening = threads("open", OPENING_THREADS);
    ThreadPoolExecutor closing = threads("close", CLOSING_THREADS);
    // Their listeners may block for long, so none may wait for another.
    ThreadPoolExecutor ownServices = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
        new SynchronousQueue<>(), work -> daemons(threadName() + "-elections").newThread(work));
    FailureLog failures = new FailureLog(LoggerFactory.getLogger(ClusterMember.class), MemberBasics.logId(context));
    MemberThread thread = new MemberThread(daemons(threadName()), failures);
    MemberThread timer = new MemberThread(daemons(threadName() + "-timer"), failures);
    MemberEnvironment environment = new MemberEnvironment(listener, actorListener, metrics,
        callbackExecutor != null ? callbackExecutor : ownTellers, actorExecutor, ownServices,
        workers != null ? workers : ownWorkers, forActors, forElections, ownWorkers, tries -> tries < MOST_TRIES,
        probes, placement,
        rebalance.orElse(placement instanceof LeastLoaded), drain, () -> ThreadLocalRandom.current().nextDouble(),
        thread::wake, timer::wake);
    if (actorFactory != null) {
      environment = environment.withFactory(actorFactory, actorExecutor.orElse(opening), actorExecutor.orElse(closing));
    }
    MemberDriver driver = new MemberDriver(
        context, Protocol.standard(), settings != null ? settings : MemberSettings.of(config), environment);
    ClusterMember member = new RunningMember(
        context, driver, thread, probes, leaveOnClose, daemons(threadName() + "-closing"));
    metrics.started(member);
    if (warmsUp) {
      Rehearsal.begin();
    }
    timer.start(driver::runTimers, () -> {});
    thread.start(driver::run, () -> {
      try {
        // Closes the driver, so that the member claims nothing and no caller waits for it forever.
        driver.close();
      } finally {
        // Pending calls to the listener run before the thread ends.
        timer.end();
        List.of(opening, closing).forEach(ThreadPoolExecutor::shutdown);
        List.of(ownTellers, ownWorkers, forActors, forElections, ownServices).forEach(ThreadPoolExecutor::shutdown);
      }
    });
    return member;
  }

  private String threadName() {
    return "rollcall-" + keys.cluster() + "-" + node;
  }

  /** Creates an executor whose threads exist only while they are needed. */
  private ThreadPoolExecutor threads(String purpose, int most) {
    AtomicInteger number = new AtomicInteger();
    ThreadPoolExecutor pool = new ThreadPoolExecutor(
        most, most, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
          String which = most == 1 ? "" : "-" + number.incrementAndGet();
          return daemons(threadName() + "-" + purpose + which).newThread(work);
        });
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  private static ThreadFactory daemons(String name) {
    return work -> {
      Thread thread = new Thread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /**
   * Wraps an executor of the application that may run tasks on the calling thread, which may be the member's own. Such
   * a task counts as refused.
   */
  private static Executor elsewhere(Executor executor) {
    return task -> {
      Thread giving = Thread.currentThread();
      AtomicBoolean given = new AtomicBoolean();
      AtomicBoolean doneHere = new AtomicBoolean();
      executor.execute(() -> {
        if (Thread.currentThread() == giving && !given.get()) {
          doneHere.set(true);
        } else {
          task.run();
        }
      });
      given.set(true);
      if (doneHere.get()) {
        throw new RejectedExecutionException("it runs them on the thread that submits them");
      }
    };
  }
}
