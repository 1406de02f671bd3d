package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.compare.CachedEquals;
import dev.rollcall.conformance.explore.compare.Divergences;
import dev.rollcall.conformance.explore.compare.PossibleStates.Move;
import dev.rollcall.conformance.explore.compare.Successors;
import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.explore.graph.CoveringSuite.Walk;
import dev.rollcall.conformance.explore.graph.TransitionGraph;
import dev.rollcall.conformance.explore.graph.TransitionGraph.TransitionGraphBuilder;
import dev.rollcall.conformance.replay.ActionCoverage.RefusalCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.PrefixShrinker.Failure;
import dev.rollcall.conformance.replay.RefusalPass;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.Replayer;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepCheck.Mismatch;
import dev.rollcall.conformance.replay.StepResult.Returned;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repeats every explored transition in long walks through the state graph, without restoring snapshots. Snapshots can
 * hide an aliasing bug, because copying turns a wrongly shared object into separate objects. Thread-safe.
 */
public final class LiveWalks {
  private static final String AFTER_REFUSALS =
      "In each state on the way, the same object was also asked for the"
          + " steps that the spec disables. One of these refusals may have changed it.";
  private static final int MAX_STATES = 100_000;
  private static final int MAX_REPLAYS = 200;

  private final TraceHeader header;
  private final ExplorableSystem.Factory factory;
  private final boolean triesRefusals;
  private final Map<Long, List<ActionInstance>> disabled = new HashMap<>();
  private final Map<Long, StateHandle> states = new HashMap<>();
  private final Map<String, Move> steps = new HashMap<>();
  private TransitionGraphBuilder graph = new TransitionGraphBuilder();
  private boolean isTooLarge;
  private int walks;
  private long taken;

  /**
   * Set {@code triesRefusals} to also try disabled steps during the walks. This is needed if internal state cannot be
   * inspected, because a side effect of a refused step then shows only in later steps.
   */
  public LiveWalks(TraceHeader header, ExplorableSystem.Factory factory, boolean triesRefusals) {
    this.triesRefusals = triesRefusals;
    this.header = header;
    this.factory = factory;
  }

  public synchronized void addInitial(StateHandle state) {
    states.put(state.fingerprint(), state);
    graph.initial(state.fingerprint());
  }

  synchronized void add(StateHandle from, ActionInstance step, ActionInstance request, StateHandle to) {
    if (!isTooLarge) {
      states.putIfAbsent(to.fingerprint(), to);
      steps.putIfAbsent(request.step(), new Move(step, request, Map.of()));
      graph.edge(from.fingerprint(), to.fingerprint(), request.step());
      if (states.size() > MAX_STATES) {
        isTooLarge = true;
        states.clear();
        graph = new TransitionGraphBuilder();
      }
    }
  }

  public synchronized Walked walked() {
    return new Walked(walks, taken,
        isTooLarge ? String.format(Locale.ROOT, "the model has more than %,d states", MAX_STATES) : "");
  }

  /** Runs the walks, and returns the first divergence. */
  public synchronized Optional<Divergence> take(ProgressListener progress) {
    if (isTooLarge || states.isEmpty()) {
      return Optional.empty();
    }
    TransitionGraph all = graph.build();
    return takeEach(all, progress, (walk, pass) -> {
      walks += pass.isFirst() ? 1 : 0;
      return take(walk, all, pass);
    });
  }

  /** Takes walks that cover a graph, each in all its passes, up to the first divergence. */
  static Optional<Divergence> takeEach(
      TransitionGraph graph, ProgressListener progress, BiFunction<Walk, RefusalPass, Optional<Divergence>> take) {
    progress.onPhase("planning live walks");
    List<Walk> planned = CoveringSuite.of(graph, CoveringSuite.Options.DEFAULT).walks();
    for (int i = 0; i < planned.size(); i++) {
      Walk walk = planned.get(i);
      String phase = String.format(Locale.ROOT, "live walk %,d of %,d", i + 1, planned.size());
      AtomicInteger passes = new AtomicInteger();
      Optional<Divergence> found = RefusalPass.runAll(pass -> {
        progress.onPhase(passes.incrementAndGet() == 1 ? phase : phase + ", pass " + passes.get());
        return take.apply(walk, pass);
      });
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Divergence> take(Walk walk, TransitionGraph all, RefusalPass pass) {
    List<TraceState> path = new ArrayList<>();
    // Close the walk's system before shrinking the counterexample, because the next instance may need the same files or
    // ports.
    return take(walk, all, pass, path).map(diverged -> shrunk(path, pass.noted(diverged)));
  }

  /** Runs one walk on a new system, and appends the visited states to {@code path}. */
  private synchronized Optional<Diverged> take(
      Walk walk, TransitionGraph all, RefusalPass pass, List<TraceState> path) {
    StateHandle at = states.get(all.key(walk.start()));
    path.add(state(0, TraceState.INIT, Map.of(), at));
    try (SystemUnderTest system = factory.start(header, path.get(0))) {
      StepCheck check = new StepCheck(system, new CachedEquals());
      for (int i = 0; i < walk.length(); i++) {
        Optional<Diverged> notRefused = tryDisabled(system, check, at, pass, path);
        if (notRefused.isPresent()) {
          return notRefused;
        }
        int edge = walk.edge(i);
        ActionInstance step = steps.get(all.label(edge)).step();
        Map<String, Value> params = steps.get(all.label(edge)).request().params();
        StateHandle to = states.get(all.key(all.target(edge)));
        if (at.fingerprint() != all.key(all.source(edge))) {
          Optional<Transition> other = allowed(at, step, system).filter(next -> !next.isExcluded()).findFirst();
          if (other.isEmpty()) {
            continue; // An earlier choice of the system led to a state without this step.
          }
          to = other.get().to();
          params = Successors.requests(factory, step, at, other.get()).get(0).params();
        }
        Optional<Mismatch> mismatch = check.take(step.action(), params, to.values());
        Optional<Transition> choice = mismatch.isPresent() ? choice(at, step, system, mismatch) : Optional.empty();
        if (choice.isPresent()) {
          to = choice.get().to();
          mismatch = Optional.empty();
        }
        if (mismatch.isEmpty() && check.returned().isPresent()) {
          List<Transition> allowed = allowed(at, step, system).toList();
          mismatch = Successors.compare(check.returned().get(), allowed, to);
          params = factory.takesChoices() ? params : params(allowed, to, check.returned().get());
        }
        path.add(state(path.size(), step.action(), params, to));
        if (mismatch.isPresent()) {
          return Optional.of(Diverged.at(path.getLast(), noted(mismatch.get(), pass)));
        }
        taken += pass.isFirst() ? 1 : 0;
        if (choice.isPresent() && choice.get().isExcluded()) {
          return Optional.empty();
        }
        at = to;
      }
    }
    return Optional.empty();
  }

  /**
   * Builds a trace state. If this walk tests disabled steps, a replay must test them too. The state then lists its
   * enabled steps, so that the replay can derive the disabled ones.
   */
  private TraceState state(int index, String action, Map<String, Value> params, StateHandle at) {
    TraceState state = new TraceState(index, action, params, at.values());
    return triesRefusals ? state.withEnabled(at.enabled()) : state;
  }

  /** Checks that disabled steps are refused. Later steps reuse the instance, to expose any side effect of a refusal. */
  private Optional<Diverged> tryDisabled(
      SystemUnderTest system, StepCheck check, StateHandle at, RefusalPass pass, List<TraceState> path) {
    if (!triesRefusals) {
      return Optional.empty();
    }
    List<ActionInstance> all = disabled.computeIfAbsent(at.fingerprint(), _ -> disabled(at, system));
    return pass.tryDisabled(all, step -> check.refuse(step, system.fingerprint(), at.values(), new RefusalCounts())
        .map(mismatch -> Diverged.trying(step, path.getLast(), noted(mismatch, pass))));
  }

  private static List<ActionInstance> disabled(StateHandle at, SystemUnderTest system) {
    Set<ActionInstance> enabled = at.steps().stream()
        .map(to -> ActionInstance.asked(system, to.label().action(), to.label().params())).collect(Collectors.toSet());
    return system.instances().stream().filter(step -> !enabled.contains(step)).toList();
  }

  private Mismatch noted(Mismatch mismatch, RefusalPass pass) {
    return triesRefusals && pass.isFirst() ? mismatch.withNote(AFTER_REFUSALS) : mismatch;
  }

  /**
   * Returns the parameter values that the system chose. The trace records them, so that a replay can check the step's
   * return value.
   */
  private static Map<String, Value> params(List<Transition> allowed, StateHandle to, Returned returned) {
    List<Map<String, Value>> all = allowed.stream().filter(step -> step.to().values().equals(to.values()))
        .map(step -> step.label().params()).toList();
    return all.stream().filter(params -> returned.expected(params, to.values()).equals(returned.value())).findFirst()
        .orElse(all.get(0));
  }

  /**
   * The system may choose a different valid successor than it did during exploration. If so, returns that transition.
   */
  private static Optional<Transition> choice(
      StateHandle at, ActionInstance step, SystemUnderTest system, Optional<Mismatch> mismatch) {
    List<Transition> allowed = allowed(at, step, system).toList();
    return new Successors(allowed.get(0), Successors.byState(allowed)).choice(system, mismatch);
  }

  private static Stream<Transition> allowed(StateHandle at, ActionInstance step, SystemUnderTest system) {
    return at.steps().stream()
        .filter(to -> ActionInstance.asked(system, to.label().action(), to.label().params()).equals(step));
  }

  private Divergence shrunk(List<TraceState> path, Diverged diverged) {
    Failure shortest = new PrefixShrinker(new Replayer(factory), MAX_REPLAYS)
        .shrink(Divergences.trace(header, path), diverged);
    return new Divergence(Check.LIVE_WALK, shortest.trace(), shortest.diverged());
  }
}
