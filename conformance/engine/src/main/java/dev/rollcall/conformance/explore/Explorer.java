package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.Exploration.StepCounts;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.TraceReconstruction.StepFinding;
import dev.rollcall.conformance.explore.VariantDriver.VariantKills;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Has an implementation take every transition of a model while TLC finds them. For each transition the snapshot that
 * execution left in its source is restored, the step is taken, and the result is compared with the spec. In each state, all
 * that the spec disables is tried too. Nothing is put into the system but steps and snapshots of its own. With SYMMETRY, too,
 * each state that TLC explores was reached by executing.
 */
public final class Explorer implements TransitionListener {
  // What the workers share.
  final ExplorableSystem.Factory factory;
  final ExploreOptions options;
  final Frontier frontier;
  final Optional<HiddenAudit> audit;
  /** Whether the spec's guards are read. Not for a verification, whose mutants show that each guard is tried. */
  final boolean readsGuards;
  /** What TLC checks in this run. Empty without TLC, where {@link ClosedWorker} evaluates the copies. */
  volatile List<String> properties = List.of();
  private final VariantKills kills;
  private final Map<Integer, ActionLabel> labels = new ConcurrentHashMap<>();
  private final Map<ActionLabel, Integer> numbers = new ConcurrentHashMap<>();
  private final AtomicReference<StepFinding> finding = new AtomicReference<>();
  private final AtomicInteger nextNumber = new AtomicInteger();
  private final AtomicReference<Throwable> broken = new AtomicReference<>();
  private final Queue<Driver> drivers = new ConcurrentLinkedQueue<>();
  private final Queue<ExplorableSystem> open = new ConcurrentLinkedQueue<>();
  @SuppressWarnings("ThreadLocalUsage") // One driver a thread and run.
  private final ThreadLocal<Driver> mine = ThreadLocal.withInitial(this::newDriver);

  private final String module;
  private final String model;
  private final Map<Long, StateHandle> initials = new LinkedHashMap<>();
  private final StepCounts counts = new StepCounts();
  private volatile TraceHeader header;
  private volatile Optional<LiveWalks> walks = Optional.empty();
  /** An initial state that the system can be in. */
  private volatile StateHandle first;
  private volatile boolean lacksStates;

  Explorer(String module, String model, ExplorableSystem.Factory factory, ExploreOptions options,
      List<Variant> variants, boolean readsGuards) {
    if (!variants.isEmpty() && !factory.unobserved().isEmpty()) {
      throw new IllegalArgumentException("variants can only be tried if every variable is observed");
    }
    this.readsGuards = readsGuards;
    this.module = module;
    this.model = model;
    this.factory = factory;
    this.options = options.without(factory.impossibleChecks().keySet().toArray(Check[]::new));
    this.kills = new VariantKills(variants);
    this.frontier = new Frontier(options);
    this.audit = this.options.has(Check.HIDDEN_STATE) ? Optional.of(new HiddenAudit()) : Optional.empty();
  }

  /**
   * Explores a model until its end or the first place where system and spec part. The way there is a shortest
   * one, or else its report says that this is not known.
   *
   * @param run the model, which is called like its configuration; its own listener of transitions is not called
   * @throws dev.rollcall.conformance.replay.UnreplayableTraceException if spec and adapter do not fit together
   * @throws OutOfMemoryException if the heap is too small even without snapshots
   */
  public static Exploration run(TlcRun run, ExplorableSystem.Factory factory, ExploreOptions options) {
    Exploration found = new Explorer(run.rootModule(), run.model(), factory, options, List.of(), true).run(run, true);
    if (run.workers() > 1 && found.unobserved().isEmpty()
        && found.divergence().filter(first -> first.check() != Check.LIVE_WALK).isPresent()) {
      // Several workers do not go strictly breadth first.
      Exploration again = run(run.withWorkers(1), factory, options);
      return again.divergence().isPresent() ? again : found;
    }
    return found;
  }

  /** Does the same under another name of the model, and only once, whatever the number of workers. */
  public static Exploration run(TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options) {
    return new Explorer(run.rootModule(), model, factory, options, List.of(), true).run(run);
  }

  /** Does the same, but tries variants of the system on the way, and does not read the spec's guards. */
  public static Exploration run(
      TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options, List<Variant> variants) {
    return new Explorer(run.rootModule(), model, factory, options, variants, false).run(run);
  }

  Exploration run(TlcRun run) {
    return run(run, replays());
  }

  private boolean replays() {
    return factory.impossibleChecks().containsKey(Check.HIDDEN_STATE);
  }

  /** @param searches whether other paths are searched for a shorter counterexample even if no walk has found it */
  private Exploration run(TlcRun run, boolean searches) {
    try {
      return Tlc.check(run.withSets(factory.sets()).withTransitions(this), result -> {
        if (!factory.unobserved().isEmpty()) {
          return trackPossibleStates(run, result);
        }
        Optional<Outcome> cut = result.passed() ? goOn(run, result.stats().seconds()) : Optional.empty();
        Exploration found = exploration(cut.map(result::withOutcome).orElse(result), Optional.empty());
        return found.divergence().map(first -> found.with(shortest(run, first, searches))).orElse(found);
      }).without(factory::skips);
    } finally {
      closeSystems();
    }
  }

  private Divergence shortest(TlcRun run, Divergence found, boolean searches) {
    int length = ShortestPath.length(found);
    if (length <= 1) {
      return found;
    } else if (found.check() == Check.LIVE_WALK) {
      return shorten(run, found, length);
    } else if (run.workers() > 1) {
      return ShortestPath.notKnown(found, "it was found with several workers");
    } else if (!frontier.hasDetours() && (audit.isPresent() || !searches)) {
      return found;
    }
    return searches && (found.check() == Check.TRANSITION || found.check() == Check.REFUSAL)
        ? shorten(run, found, length) : ShortestPath.notKnown(found, "only one path to each state was taken");
  }

  private Divergence shorten(TlcRun run, Divergence found, int length) {
    // What a walk finds is what hidden state does not show.
    boolean mergesPaths = audit.isPresent() && found.check() != Check.LIVE_WALK;
    return new ShortestPath(tracker(), mergesPaths, run.cancelled()).shorten(found, length);
  }

  private StateTracker tracker() {
    return new StateTracker(header, factory, initials.values(), options,
        readsGuards ? Optional.of(counts.guards) : Optional.empty());
  }

  /** Takes the steps of a system that leaves variables unobserved, once TLC has checked the model. */
  private Exploration trackPossibleStates(TlcRun run, CheckResult result) {
    if (broken.get() != null) {
      throw failure(broken.get(), result.spec());
    }
    Supplier<Optional<Outcome>> cut = limits(run, result.stats().seconds());
    AtomicReference<Optional<Outcome>> end = new AtomicReference<>(Optional.empty());
    UnobservedSteps steps = new UnobservedSteps(tracker(), options, counts, replays());
    Optional<Divergence> divergence;
    try {
      divergence = result.passed() && !initials.isEmpty()
          ? steps.explore(() -> end.updateAndGet(before -> before.or(cut)).isPresent()) : Optional.empty();
    } catch (UnknownActionException | OutOfMemoryError e) {
      throw failure(e, result.spec());
    }
    divergence = divergence.map(
        found -> audit.isPresent() && found.check() != Check.LIVE_WALK ? found : shorten(run, found, steps.length()));
    return new Exploration(end.get().map(result::withOutcome).orElse(result), divergence, counts.coverage,
        counts.faults, kills.all(), counts.choices, steps.walked(), steps.reached(), counts.excluded, 0, 0, 0,
        Optional.empty(), counts.effects, List.copyOf(factory.unobserved()), counts.guards.untried());
  }

  /** Closes the workers' systems. A failure to do so does not replace an earlier finding. */
  private void closeSystems() {
    for (ExplorableSystem system = open.poll(); system != null; system = open.poll()) {
      try {
        system.close();
      } catch (RuntimeException e) {
        if (finding.get() == null) {
          broken.compareAndSet(null, e);
        }
      }
    }
  }

  /**
   * Does the same without TLC: a closed system's own transitions stand for the spec's. The {@linkplain Exploration#digest
   * digest} tells whether they are the spec's.
   *
   * @param variants tried on the way
   */
  public static Exploration run(
      ClosedModel model, ExplorableSystem.Factory factory, ExploreOptions options, List<Variant> variants,
      ClosedExplorer.Options how) {
    if (!factory.unobserved().isEmpty()) {
      throw new UnreplayableTraceException("an exploration without TLC must observe every variable");
    } else if (variants.isEmpty() && ClosedExplorer.CHECKS.containsAll(options.checks())) {
      return ClosedExplorer.run(model, factory, options, how);
    }
    Explorer explorer =
        new Explorer(model.header().module(), model.header().model(), factory, options, variants, false);
    try (ClosedExplorer closed = new ClosedExplorer(
        model, factory, options.withChecks(Set.of()), how, Optional.of(explorer))) {
      return explorer.run(closed, model);
    }
  }

  /** While the closed system can still show the way to a finding. */
  private Exploration run(ClosedExplorer closed, ClosedModel model) {
    try {
      Exploration found = closed.explore();
      return found.divergence().isPresent() ? found : exploration(found.tlc(), found.digest());
    } catch (Stop e) {
      return exploration(
          new CheckResult(model.spec(), new Outcome.Cancelled(), RunStats.none(0), List.of(), ""), Optional.empty());
    }
  }

  /** Explores what the system reached only by its own choice. Returns why it ended too early, if it did. */
  private Optional<Outcome> goOn(TlcRun run, double seconds) {
    Supplier<Optional<Outcome>> limits = limits(run, seconds);
    try {
      for (StateHandle state = frontier.nextDetour(); state != null; state = frontier.nextDetour()) {
        Optional<Outcome> cut = limits.get();
        if (cut.isPresent()) {
          return cut;
        }
        mine.get().explore(state, state.steps());
      }
    } catch (Stop e) {
      // The finding is kept.
    }
    return Optional.empty();
  }

  /** Tells why work that follows TLC's, which took so many seconds, has to end now, if it has to. */
  private static Supplier<Optional<Outcome>> limits(TlcRun run, double seconds) {
    long start = System.nanoTime();
    double limit = run.timeLimit().map(Duration::toNanos).orElse(Long.MAX_VALUE) - seconds * 1e9;
    return () -> run.cancelled().getAsBoolean() ? Optional.of(new Outcome.Cancelled())
        : System.nanoTime() - start > limit ? Optional.of(new Outcome.TimedOut()) : Optional.empty();
  }

  private Exploration exploration(CheckResult result, Optional<GraphDigest> digest) {
    List<ExplorableSystem> systems = List.copyOf(open);
    closeSystems();
    if (broken.get() != null) {
      throw failure(broken.get(), result.spec());
    }
    drivers.forEach(driver -> counts.add(driver.counts()));
    Optional<Divergence> divergence = finding.get() != null
        ? Optional.of(new TraceReconstruction(header, frontier, labels::get, initials).to(finding.get()))
        : result.passed() ? walks.flatMap(LiveWalks::take) : Optional.empty();
    systems.forEach(ExplorableSystem::checkRepeatable);
    String noWalks = options.has(Check.LIVE_WALK) && lacksStates
        ? "the configuration uses SYMMETRY or a VIEW, under which TLC leaves states out" : "";
    return new Exploration(result, divergence, counts, kills.all(),
        walks.map(LiveWalks::walked).orElse(new Walked(0, 0, noWalks)), frontier, audit, digest);
  }

  private static RuntimeException failure(Throwable broken, SpecInfo spec) {
    if (broken instanceof OutOfMemoryError) {
      return new OutOfMemoryException();
    } else if (broken instanceof UnknownActionException unknown) {
      return spec.actions().stream()
          .filter(action -> action.name().equals(unknown.action()) && !action.unnamedAt().isEmpty()).findFirst()
          .map(action -> new UnknownActionException(unknown, action.unnamedAt())).orElse(unknown);
    } else if (broken instanceof Error error) {
      throw error;
    }
    return (RuntimeException) broken;
  }

  @Override
  public void onLoaded(SpecInfo spec) {
    header = TraceHeader.of(module, model, "TLC", spec.variables()).withConstants(spec.constants());
    lacksStates = spec.lacksStates();
    properties = spec.properties();
    if (!factory.unobserved().isEmpty()) {
      try {
        UnobservedSteps.validate(factory, spec);
      } catch (UnreplayableTraceException e) {
        broken.compareAndSet(null, e);
      }
    }
    if (options.has(Check.LIVE_WALK) && !lacksStates) {
      walks = Optional.of(new LiveWalks(header, factory, replays() && options.has(Check.REFUSAL)));
    }
  }

  @Override
  public void onInitial(StateHandle state) {
    initials.put(state.fingerprint(), state);
  }

  /** Called for each state, by {@code tlc.engine.SearchObserver} or by {@link ClosedWorker}. */
  @Override
  public void onExpanded(StateHandle state, List<Transition> steps) {
    if (finding.get() != null) {
      throw new Stop();
    } else if (!factory.unobserved().isEmpty()) {
      if (broken.get() != null) {
        throw new Stop();
      }
      return;
    }
    try {
      if (first == null) {
        start();
      }
      mine.get().explore(state, steps);
    } catch (Stop e) {
      throw e;
    } catch (RuntimeException | Error e) {
      // It must not look like a fault of the spec.
      broken.compareAndSet(null, e);
      throw e;
    }
  }

  /** Starts the system in each initial state that it can be in. */
  private synchronized void start() {
    if (first != null) {
      return;
    }
    Map<Map<String, Value>, StateHandle> byState = new HashMap<>();
    initials.values().forEach(initial -> byState.put(initial.values(), initial));
    Set<StateHandle> started = new LinkedHashSet<>();
    for (StateHandle wanted : initials.values()) {
      try (ExplorableSystem system = factory.start(header, traceOf(wanted))) {
        Optional<Mismatch> mismatch = new StepCheck(system).compare(wanted.values());
        StateHandle at = mismatch.isEmpty() ? wanted
            : mismatch.get().kind() == Kind.STATE_DIFFERS && mismatch.get().details().violations().isEmpty()
                ? byState.get(system.project()) : null;
        if (at == null) {
          system.checkRepeatable();
          throw found(new StepFinding(Check.TRANSITION, wanted, Optional.empty(), Optional.empty(),
              lacksStates ? elsewhere(mismatch.orElseThrow()) : mismatch.orElseThrow()));
        }
        if (started.add(at)) {
          begin(at, system);
        }
      }
    }
    if (initials.size() > 1) {
      counts.choices.countInitial(initials.size(), started.size());
    }
    first = started.iterator().next();
  }

  private static Mismatch elsewhere(Mismatch mismatch) {
    return mismatch.withNote("The configuration uses SYMMETRY or a VIEW, so that TLC keeps only some of the initial"
        + " states. Start the implementation in the one above, as with @SpecInit, or leave them out.");
  }

  private void begin(StateHandle at, ExplorableSystem system) {
    audit.ifPresent(hidden -> {
      CanonicalHash hash = new CanonicalHash(List.of());
      hash.state(at.values());
      hidden.check(hash.plain(), system.hiddenState());
    });
    frontier.addInitial(at.fingerprint(), system.snapshot());
    walks.ifPresent(all -> all.addInitial(at));
  }

  private static TraceState traceOf(StateHandle initial) {
    return new TraceState(0, TraceState.INIT, Map.of(), initial.values());
  }

  private Driver newDriver() {
    TraceState start = traceOf(first);
    List<VariantDriver> variants = kills.variants().stream()
        .map(variant -> new VariantDriver(variant, variant.factory().start(header, start), kills, options)).toList();
    ExplorableSystem system = factory.start(header, start);
    open.add(system);
    Driver driver = new Driver(this, system, first.values(), variants);
    drivers.add(driver);
    return driver;
  }

  /** Keeps a label, which may have choices among its parameters, under a number, which is returned. */
  int remember(ActionLabel label) {
    int number = numbers.computeIfAbsent(label, any -> nextNumber.getAndIncrement());
    labels.put(number, label);
    return number;
  }

  ActionLabel label(int id) {
    return labels.get(id);
  }

  /** The walks to be taken in the end, if there will be any. */
  Optional<LiveWalks> walks() {
    return walks;
  }

  /** Keeps the first finding of all workers; what is returned is to be thrown. */
  Stop found(StepFinding what) {
    finding.compareAndSet(null, what);
    return new Stop();
  }

  /** Ends a search from within, once something is found. */
  static final class Stop extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Stop() {
      super("exploration has found what it looks for", null, false, false);
    }
  }

  /** The heap is too small to explore a model, even if no snapshot is kept. */
  public static final class OutOfMemoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OutOfMemoryException() {
      super(String.format(Locale.ROOT,
          "the heap of %,d MiB is too small for this model, even without snapshots; give the JVM more (-Xmx), use a"
              + " model with smaller bounds, or check the spec alone on several machines",
          Runtime.getRuntime().maxMemory() >> 20));
    }
  }
}
