package dev.rollcall.conformance.explore;

import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.compare.CanonicalHash;
import dev.rollcall.conformance.explore.compare.Divergences;
import dev.rollcall.conformance.explore.compare.HiddenStateCheck;
import dev.rollcall.conformance.explore.compare.StateTracker;
import dev.rollcall.conformance.explore.counterexample.CounterexampleSearch;
import dev.rollcall.conformance.explore.counterexample.TraceReconstruction;
import dev.rollcall.conformance.explore.mutant.VariantCheck;
import dev.rollcall.conformance.explore.mutant.VariantCheck.VariantKills;
import dev.rollcall.conformance.explore.search.Frontier;
import dev.rollcall.conformance.explore.search.LiveWalks;
import dev.rollcall.conformance.explore.search.StepCounts;
import dev.rollcall.conformance.explore.search.StepFinding;
import dev.rollcall.conformance.explore.search.TransitionWorker;
import dev.rollcall.conformance.explore.search.UnobservedExplorer;
import dev.rollcall.conformance.replay.ReplayResult.Kind;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.TaskFailures;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.RunStats;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.Remedy;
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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Runs every transition of a model on an implementation while TLC explores the model. For each transition, it restores
 * the source state's snapshot, performs the step, and compares the result with the spec. It also tries all disabled
 * steps in each state. The implementation receives only steps and its own snapshots. It therefore reaches every
 * explored state by real execution. The model's SYMMETRY is ignored, and a deadlock is an error; see
 * {@link TlcRun#forImplementation}.
 */
public final class Explorer implements TransitionListener {
  private final ExplorableSystem.Factory factory;
  private final ExploreOptions options;
  final Frontier frontier;
  private final Optional<HiddenStateCheck> audit;
  /** Whether to record guard coverage. Rollcall's own verification tests each guard by mutation instead. */
  private final boolean readsGuards;
  private final VariantKills kills;
  private final AtomicReference<StepFinding> finding = new AtomicReference<>();
  private final AtomicReference<Throwable> broken = new AtomicReference<>();
  private final Queue<TransitionWorker> workers = new ConcurrentLinkedQueue<>();
  private final Queue<ExplorableSystem> open = new ConcurrentLinkedQueue<>();
  @SuppressWarnings("ThreadLocalUsage") // One worker per thread and run.
  private final ThreadLocal<TransitionWorker> threadWorker = ThreadLocal.withInitial(this::newWorker);

  private final String module;
  private final String model;
  private final Map<Long, StateHandle> initials = new LinkedHashMap<>();
  private final StepCounts counts = new StepCounts();
  private volatile TraceHeader header;
  private volatile Optional<LiveWalks> walks = Optional.empty();
  /** An initial state in which the system can start. */
  private volatile StateHandle first;
  private volatile SpecInfo spec = SpecInfo.NONE;
  private volatile boolean isStoppedAtKill;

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
    this.audit = this.options.has(Check.HIDDEN_STATE) ? Optional.of(new HiddenStateCheck()) : Optional.empty();
  }

  /**
   * Explores a model to its end or its first divergence. A counterexample has minimal length, unless its report warns
   * that a shorter one may exist.
   *
   * @param run the model. Reports use its configuration's name, and its transition listener is ignored
   * @throws UnreplayableTraceException if the spec does not match the adapter, or changes a variable in a step that
   *     has no name
   * @throws OutOfMemoryException if the heap is too small even without snapshots
   */
  public static Exploration run(TlcRun run, ExplorableSystem.Factory factory, ExploreOptions options) {
    Exploration found = new Explorer(run.rootModule(), run.model(), factory, options, List.of(), true)
        .run(run.forImplementation(), true);
    if (run.workers() > 1 && found.unobserved().isEmpty()
        && found.divergence().filter(first -> first.check() != Check.LIVE_WALK).isPresent()) {
      // A parallel search is not strictly breadth first, so repeat with one worker for a shortest trace.
      Exploration again = run(run.withWorkers(1), factory, options);
      return again.divergence().isPresent() ? again : found;
    }
    return found;
  }

  /**
   * Explores a model. Reports use the given model name. This overload does not rerun a failed parallel search with one
   * worker to shorten the counterexample.
   */
  public static Exploration run(TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options) {
    return new Explorer(run.rootModule(), model, factory, options, List.of(), true).run(run.forImplementation());
  }

  /** Explores a model and tests the mutants, but records no guard coverage. Reports use the given model name. */
  public static Exploration run(
      TlcRun run, String model, ExplorableSystem.Factory factory, ExploreOptions options, List<Variant> variants) {
    return new Explorer(run.rootModule(), model, factory, options, variants, false).run(run.forImplementation());
  }

  Exploration run(TlcRun run) {
    return run(run, replays());
  }

  private boolean replays() {
    return factory.impossibleChecks().containsKey(Check.HIDDEN_STATE);
  }

  /**
   * Runs the exploration. {@code searches} enables the search for a shorter counterexample. That search always runs if
   * the failure came from a long walk without snapshots.
   */
  private Exploration run(TlcRun run, boolean searches) {
    try {
      return Tlc.check(run.withSets(factory.sets()).withTransitions(this), result -> {
        if (!factory.unobserved().isEmpty()) {
          return trackPossibleStates(run, result);
        }
        // TLC reports the exception that stops it after the last kill as a spec error. Report a cancellation instead.
        Optional<Outcome> cut = isStoppedAtKill ? Optional.of(new Outcome.Cancelled())
            : result.passed() ? exploreDetours(run, result.stats().seconds()) : Optional.empty();
        Exploration found = exploration(cut.map(result::withOutcome).orElse(result), Optional.empty(), run.progress());
        return found.divergence().map(first -> found.with(shortest(run, first, searches))).orElse(found);
      }).without(factory::skips);
    } finally {
      closeSystems();
    }
  }

  private Divergence shortest(TlcRun run, Divergence found, boolean searches) {
    int length = Divergences.length(found);
    if (length <= 1) {
      return found;
    } else if (found.check() == Check.LIVE_WALK) {
      return shorten(run, found, length);
    } else if (run.workers() > 1) {
      return CounterexampleSearch.markNotMinimal(found, "it was found with several workers");
    } else if (!frontier.hasDetours() && (audit.isPresent() || !searches)) {
      return found;
    }
    return searches && (found.check() == Check.TRANSITION || found.check() == Check.REFUSAL)
        ? shorten(run, found, length)
        : CounterexampleSearch.markNotMinimal(found, "only one path to each state was taken");
  }

  private Divergence shorten(TlcRun run, Divergence found, int length) {
    // The search may merge paths that end in equal internal states, except for a bug that appeared only in a walk
    // without snapshots. Such a bug depends on state that snapshots do not capture.
    boolean mergesPaths = audit.isPresent() && found.check() != Check.LIVE_WALK;
    run.progress().onPhase("searching for a shorter counterexample");
    return new CounterexampleSearch(tracker(), mergesPaths, run.cancelled()).shorten(found, length);
  }

  private StateTracker tracker() {
    return new StateTracker(header, factory, initials.values(), options,
        readsGuards ? Optional.of(counts.guards()) : Optional.empty());
  }

  /** Explores a system with unobserved variables, after TLC has checked the model. */
  private Exploration trackPossibleStates(TlcRun run, CheckResult result) {
    if (broken.get() != null) {
      throw failure(broken.get());
    }
    Supplier<Optional<Outcome>> cut = limits(run, result.stats().seconds());
    AtomicReference<Optional<Outcome>> end = new AtomicReference<>(Optional.empty());
    UnobservedExplorer steps = new UnobservedExplorer(tracker(), options, counts, replays(), run.progress());
    Optional<Divergence> divergence;
    try {
      divergence = result.passed() && !initials.isEmpty()
          ? steps.explore(() -> end.updateAndGet(before -> before.or(cut)).isPresent()) : Optional.empty();
    } catch (OutOfMemoryError e) {
      throw failure(e);
    }
    divergence = divergence.map(
        found -> audit.isPresent() && found.check() != Check.LIVE_WALK ? found : shorten(run, found, steps.length()));
    return steps.result(end.get().map(result::withOutcome).orElse(result), divergence, factory.unobserved());
  }

  /** Closes the workers' systems. An exception from closing does not mask an earlier failed check. */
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
   * Explores, without TLC, a system that simulates its own environment. The checks and mutants run on the transitions
   * that the system itself produces. The caller must compare the {@linkplain Exploration#digest digest} with the
   * spec's.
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
      return explorer.run(closed, model, how.progress());
    } finally {
      explorer.closeSystems();
    }
  }

  /**
   * Runs the exploration and builds its result. The given explorer must stay open throughout, because building a
   * counterexample runs more steps on the explorer's system.
   */
  private Exploration run(ClosedExplorer closed, ClosedModel model, ProgressListener progress) {
    try {
      Exploration found = closed.explore();
      return found.divergence().isPresent() ? found : exploration(found.tlc(), found.digest(), progress);
    } catch (Stop e) {
      return exploration(new CheckResult(model.spec(), new Outcome.Cancelled(), RunStats.none(0), List.of(), ""),
          Optional.empty(), progress);
    }
  }

  /**
   * Explores the deferred states, which the system and TLC reached by different steps. Returns an outcome only if the
   * run is cancelled or times out.
   */
  private Optional<Outcome> exploreDetours(TlcRun run, double seconds) {
    Supplier<Optional<Outcome>> limits = limits(run, seconds);
    try {
      for (StateHandle state = frontier.nextDetour(); state != null; state = frontier.nextDetour()) {
        run.progress().onPhase("exploring deferred states, " + frontier.reached() + " reached");
        Optional<Outcome> cut = limits.get();
        if (cut.isPresent()) {
          return cut;
        }
        threadWorker.get().explore(state, state.steps());
      }
    } catch (Stop e) {
      // A failed check stopped the search. The failure is already recorded, and will appear in the result.
    }
    return Optional.empty();
  }

  /** Returns a check for cancellation and timeout. TLC has already used {@code seconds} of the time limit. */
  private static Supplier<Optional<Outcome>> limits(TlcRun run, double seconds) {
    long start = System.nanoTime();
    double limit = run.timeLimit().map(Duration::toNanos).orElse(Long.MAX_VALUE) - seconds * 1e9;
    return () -> run.cancelled().getAsBoolean() ? Optional.of(new Outcome.Cancelled())
        : System.nanoTime() - start > limit ? Optional.of(new Outcome.TimedOut()) : Optional.empty();
  }

  private Exploration exploration(CheckResult result, Optional<GraphDigest> digest, ProgressListener progress) {
    List<ExplorableSystem> systems = List.copyOf(open);
    closeSystems();
    if (broken.get() != null) {
      throw failure(broken.get());
    }
    workers.forEach(worker -> counts.add(worker.counts()));
    Optional<Divergence> divergence = finding.get() != null
        ? Optional.of(new TraceReconstruction(header, frontier, frontier::label, initials).to(finding.get()))
        : result.passed() ? walks.flatMap(live -> live.take(progress)) : Optional.empty();
    systems.forEach(ExplorableSystem::checkRepeatable);
    String noWalks = options.has(Check.LIVE_WALK) && spec.lacksStates()
        ? "the configuration has a " + (spec.symmetry().isEmpty() ? "VIEW" : "SYMMETRY") + ", which merges states" : "";
    return counts.result(result, divergence, kills.all(),
        walks.map(LiveWalks::walked).orElse(new Walked(0, 0, noWalks)), frontier, audit, digest);
  }

  private static RuntimeException failure(Throwable broken) {
    return broken instanceof OutOfMemoryError ? new OutOfMemoryException() : TaskFailures.unchecked(broken);
  }

  @Override
  public void onLoaded(SpecInfo spec) {
    header = TraceHeader.of(module, model, "TLC", spec.variables()).withConstants(spec.constants());
    this.spec = spec;
    if (!factory.unobserved().isEmpty()) {
      try {
        UnobservedExplorer.validate(factory, spec);
      } catch (UnreplayableTraceException e) {
        broken.compareAndSet(null, e);
      }
    }
    if (options.has(Check.LIVE_WALK) && !spec.lacksStates()) {
      walks = Optional.of(new LiveWalks(header, factory, replays() && options.has(Check.REFUSAL)));
    }
  }

  @Override
  public void onInitial(StateHandle state) {
    initials.put(state.fingerprint(), state);
  }

  /** Checks all transitions of a state. Called by {@code tlc.engine.SearchObserver} or {@code ClosedWorker}. */
  @Override
  public void onExpanded(StateHandle state, List<Transition> steps) {
    UnnamedSteps.refusal(spec, state, steps).ifPresent(refusal -> broken.compareAndSet(null, refusal));
    if (finding.get() != null || broken.get() != null) {
      throw new Stop();
    } else if (!factory.unobserved().isEmpty()) {
      return;
    } else if (options.stopsAtKill() && kills.areAllKilled()) {
      isStoppedAtKill = true;
      throw new Stop();
    }
    try {
      if (first == null) {
        start();
      }
      threadWorker.get().explore(state, steps);
    } catch (Stop e) {
      throw e;
    } catch (RuntimeException | Error e) {
      // Record the exception before rethrowing it, because TLC would misreport it as an error in the spec.
      broken.compareAndSet(null, e);
      throw e;
    }
  }

  /** Asks a new system to start in each initial state of the spec, and queues the state that it actually starts in. */
  private synchronized void start() {
    if (first != null) {
      return;
    }
    Map<Map<String, Value>, StateHandle> byState = new HashMap<>();
    initials.values().forEach(initial -> byState.put(initial.values(), initial));
    Set<StateHandle> started = new LinkedHashSet<>();
    for (StateHandle wanted : initials.values()) {
      try (ExplorableSystem system = factory.start(header, traceOf(wanted))) {
        Optional<Mismatch> mismatch = new StepCheck(system).compare(wanted.values(), factory.adviceOnVariables());
        StateHandle at = mismatch.isEmpty() ? wanted
            : mismatch.get().kind() == Kind.STATE_DIFFERS && mismatch.get().details().violations().isEmpty()
                ? byState.get(system.project()) : null;
        if (at == null) {
          system.checkRepeatable();
          throw found(new StepFinding(Check.TRANSITION, wanted, Optional.empty(), Optional.empty(),
              spec.lacksStates() ? withViewNote(mismatch.orElseThrow()) : mismatch.orElseThrow()));
        }
        if (started.add(at)) {
          begin(at, system);
        }
      }
    }
    if (initials.size() > 1) {
      counts.choices().countInitial(initials.size(), started.size());
    }
    first = started.iterator().next();
  }

  private static Mismatch withViewNote(Mismatch mismatch) {
    return mismatch.withNote("The configuration merges states, so TLC keeps only some of the initial states."
        + " Start the implementation in the one above, "
        + Remedy.of("which each reset sends as \"initial\"", "as with @SpecInit") + ", or remove the VIEW.");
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

  private TransitionWorker newWorker() {
    TraceState start = traceOf(first);
    List<VariantCheck> variants = kills.variants().stream()
        .map(variant -> new VariantCheck(variant, variant.factory().start(header, start), kills, options)).toList();
    ExplorableSystem system = InstrumentedSystem.configured(factory.start(header, start), options);
    open.add(system);
    var shared = new TransitionWorker.Shared(factory, options, frontier, audit, walks, readsGuards, this::found);
    TransitionWorker worker = new TransitionWorker(shared, system, first.values(), variants);
    workers.add(worker);
    return worker;
  }

  /** Records a failed check, unless another worker already has. Returns the exception that the caller must throw. */
  private Stop found(StepFinding what) {
    finding.compareAndSet(null, what);
    return new Stop();
  }

  /** Aborts the search after a check has failed, or the last mutant is killed. */
  private static final class Stop extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Stop() {
      super("exploration stopped at a divergence", null, false, false);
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
