package dev.rollcall.conformance.explore.search;

import dev.rollcall.conformance.explore.Check;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.Exploration;
import dev.rollcall.conformance.explore.Exploration.Divergence;
import dev.rollcall.conformance.explore.Exploration.Walked;
import dev.rollcall.conformance.explore.ExploreOptions;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.compare.Divergences;
import dev.rollcall.conformance.explore.compare.PossibleStates;
import dev.rollcall.conformance.explore.compare.PossibleStates.Move;
import dev.rollcall.conformance.explore.compare.PossibleStates.Possible;
import dev.rollcall.conformance.explore.compare.StateTracker;
import dev.rollcall.conformance.explore.compare.StateTracker.Observation;
import dev.rollcall.conformance.explore.graph.TransitionGraph;
import dev.rollcall.conformance.explore.graph.TransitionGraph.TransitionGraphBuilder;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.RefusalPass;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.UnreplayableTraceException;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.trace.Remedy;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Explores a system that does not expose all spec variables. Its exact spec state is unknown, so the search cannot
 * follow TLC state by state. Instead, after TLC has finished, it searches breadth first over the sets of states that
 * the system may be in ({@link PossibleStates}). Used once, by one thread.
 */
public final class UnobservedExplorer {
  private static final int MAX_TRACKED = 1_000_000;
  private static final int MAX_SETS = 100_000;

  private final StateTracker tracker;
  private final ExploreOptions options;
  private final StepCounts counts;
  private final boolean seesHiddenState;
  private final boolean replays;
  private final ProgressListener progress;
  private final Map<Object, Long> numbers = new HashMap<>();
  private final Queue<Node> queue = new ArrayDeque<>();
  private final Set<Long> reached = new HashSet<>();
  private final Set<String> withoutStore = new HashSet<>();

  // The explored graph, kept for the walks without snapshots. Each edge label is an index into the list of steps.
  private final TransitionGraphBuilder graph = new TransitionGraphBuilder();
  private final Map<Long, StateHandle> starts = new HashMap<>();
  private final List<Move> moves = new ArrayList<>();
  private int walks;
  private long walked;

  private long tracked;
  private int length;

  /**
   * Set {@code replays} if states are restored by replay. Each replay may then give the unobserved variables of a
   * nondeterministic system different values.
   */
  public UnobservedExplorer(StateTracker tracker, ExploreOptions options, StepCounts counts, boolean replays,
      ProgressListener progress) {
    this.progress = progress;
    this.replays = replays;
    this.tracker = tracker;
    this.options = options;
    this.counts = counts;
    this.seesHiddenState = options.has(Check.HIDDEN_STATE);
  }

  /**
   * A queued search node, which holds the system's possible spec states. {@code steered} is the target state that the
   * engine last requested.
   */
  private record Node(long number, PossibleStates possible, Possible steered, Object snapshot, MoveChain path) {}

  /**
   * The steps requested since an initial state, as a linked list. {@code before} and {@code last} are null at its root.
   */
  private record MoveChain(StateHandle initial, MoveChain before, Move last) {
    MoveChain then(Move move) {
      return new MoveChain(initial, this, move);
    }

    List<Move> moves() {
      Deque<Move> moves = new ArrayDeque<>();
      for (MoveChain at = this; at.before != null; at = at.before) {
        moves.push(at.last);
      }
      return List.copyOf(moves);
    }
  }

  /** Throws if the unobserved variables are declared incorrectly, or if the model has a VIEW. */
  public static void validate(SystemUnderTest.Factory factory, SpecInfo spec) {
    Set<String> shown = new TreeSet<>(spec.variables());
    for (String name : new TreeSet<>(factory.unobserved())) {
      if (!shown.remove(name)) {
        throw new UnreplayableTraceException(
            name + " is declared as unobserved, but the spec has no such variable; it has " + spec.variables());
      } else if (factory.variables().contains(name)) {
        throw new UnreplayableTraceException(name + " is declared as unobserved, but the adapter shows it");
      }
    }
    StepCheck.checkVariables(shown, factory);
    if (spec.lacksStates()) {
      throw new UnreplayableTraceException(
          "variables cannot be left unobserved with a VIEW, under which TLC"
              + " leaves out states that may be possible. Remove it from the configuration");
    }
  }

  /**
   * Explores until the first divergence, or until {@code shouldStop} returns true. That callback is polled before each
   * set of states is expanded.
   */
  public Optional<Divergence> explore(BooleanSupplier shouldStop) {
    for (StateHandle initial : tracker.initials()) {
      try (ExplorableSystem system = tracker.start(initial)) {
        Observation begun = tracker.begin(system, initial);
        if (begun.divergence().isPresent()) {
          system.checkRepeatable();
          return begun.divergence();
        }
        long number = add(system, begun.next(), initial.values(), new MoveChain(initial, null, null));
        graph.initial(number);
        starts.putIfAbsent(number, initial);
      }
    }
    try (ExplorableSystem system = tracker.start(tracker.initials().iterator().next())) {
      for (Node node = queue.poll(); node != null && !shouldStop.getAsBoolean(); node = queue.poll()) {
        progress.onPhase("tracking possible states, set " + (node.number + 1) + ", queue " + queue.size());
        for (Move move : moves(system, node)) {
          Optional<Divergence> divergence = take(system, node, move);
          if (divergence.isPresent()) {
            length = node.possible.length() + 1;
            system.checkRepeatable();
            return replays ? Optional.of(confirmed(divergence.get(), node.path.then(move))) : divergence;
          }
        }
      }
      system.checkRepeatable();
    }
    return options.has(Check.LIVE_WALK) && !shouldStop.getAsBoolean() ? walk() : Optional.empty();
  }

  /**
   * Returns the requests to try. If the system's internal state cannot be inspected, prefers transitions that start in
   * the last requested target state.
   */
  private List<Move> moves(ExplorableSystem system, Node node) {
    List<Move> all = tracker.moves(system, node.possible);
    return seesHiddenState ? all : all.stream().filter(move -> {
      List<Move> own = tracker.moves(system, List.of(node.steered), move.step());
      return own.isEmpty() || move.wanted().isEmpty() || own.contains(move);
    }).toList();
  }

  private Optional<Divergence> take(ExplorableSystem system, Node node, Move move) {
    ActionInstance step = move.step();
    try {
      if (!tracker.canTake(system, node.possible, step)) {
        throw new UnreplayableTraceException("some of the possible states allow this step and others do not, and the"
            + " implementation is not asked to refuse it. Observe the variables of its guard, or let the implementation"
            + " refuse it: it must not be an environment action, and the check of refusals must be on");
      }
      system.restore(node.snapshot);
      Observation seen = tracker.take(system, node.possible, move);
      if (seen.divergence().isPresent()) {
        return seen.divergence();
      }
      PossibleStates next = seen.next();
      if (seen.refusal().isPresent()) {
        counts.coverage.refusals().count(step.action(), seen.refusal().get());
        if (move.wanted().isEmpty()) {
          tracker.recordRefusal(system, node.possible, step);
        }
      } else {
        counts.coverage.count(step.action());
        if (!move.request().equals(step) && tracker.moves(system, node.possible.states().values(), step).stream()
            .noneMatch(other -> other.request().equals(move.request()) && next.states().containsKey(other.wanted()))) {
          counts.choices.countIgnored(move.request());
        }
        counts.excluded += next.isInModel() ? 0 : 1;
      }
      if (next.length() > node.possible.length() && next.isInModel()) {
        long number = add(system, next, seen.refusal().isPresent() ? node.steered.state.values() : move.wanted(),
            node.path.then(move));
        graph.edge(node.number, number, Integer.toString(moves.size()));
        moves.add(move);
      }
      if (seen.refusal().isEmpty() && withoutStore.add(step.action())) {
        rejectStore(system, node, move);
      }
      return Optional.empty();
    } catch (UnreplayableTraceException e) {
      List<String> path = TraceState.steps(node.steered.behaviour());
      e.locate("trying " + step + (path.isEmpty() ? " at the start" : " after " + String.join(", ", path)),
          path.size());
      throw e;
    }
  }

  /**
   * Confirms a divergence by running its whole path on one new instance, because the exploration may have run each step
   * on a different instance.
   */
  private Divergence confirmed(Divergence found, MoveChain path) {
    return follow(path.initial, path.moves(), new RefusalPass())
        .orElseThrow(() -> new UnreplayableTraceException("a divergence at step " + Divergences.length(found)
            + " does not recur on a new instance, so the implementation is not deterministic in its unobserved state."
            + Remedy.of(" Make its choices depend only on the requests, and put all its state in its snapshots",
                " Let the engine steer its choices with @Wanted, or copy its state with @SpecState")));
  }

  /** Runs a sequence of steps on a new system, without restoring snapshots. */
  private Optional<Divergence> follow(StateHandle initial, List<Move> path, RefusalPass pass) {
    try (ExplorableSystem system = tracker.start(initial)) {
      Observation seen = tracker.begin(system, initial);
      for (int i = 0; i < path.size() && seen.divergence().isEmpty() && seen.next().isInModel(); i++) {
        Optional<Divergence> notRefused =
            walks > 0 && replays ? tryDisabled(system, seen.next(), pass) : Optional.empty();
        if (notRefused.isPresent()) {
          length = seen.next().length() + 1;
          return notRefused;
        }
        // A nondeterministic system may leave the path that it took during exploration. Skip steps it cannot take now.
        if (tracker.canTake(system, seen.next(), path.get(i).step())) {
          length = seen.next().length() + 1;
          seen = tracker.take(system, seen.next(), path.get(i));
          walked += walks > 0 && pass.isFirst() ? 1 : 0;
        }
      }
      return seen.divergence();
    }
  }

  /**
   * Tries the steps that are disabled in every possible current state. If a refusal has a side effect, later steps can
   * expose it.
   */
  private Optional<Divergence> tryDisabled(ExplorableSystem system, PossibleStates possible, RefusalPass pass) {
    // The system must stay in its current state here. Skip requests that are invalid only in a nondeterministic choice,
    // because the system may ignore the choice and perform the step.
    List<ActionInstance> disabled = tracker.moves(system, possible).stream()
        .filter(move -> move.wanted().isEmpty() && move.request().equals(move.step())).map(Move::step).toList();
    return pass.tryDisabled(disabled,
        step -> tracker.take(system, possible, new Move(step, step, Map.of())).divergence());
  }

  private void rejectStore(ExplorableSystem system, Node node, Move move) {
    boolean injects = options.has(Check.UNKNOWN_OUTCOME) || options.has(Check.TORN_STEP);
    String action = move.step().action();
    Map<String, Value> params = move.step().params();
    system.restore(node.snapshot);
    if ((injects && system.performUnder(StoreFault.CONFLICT, action, params, move.wanted()).isPresent())
        || (options.has(Check.LATE_SETTLEMENT)
            && system.performUnder(StoreFault.UNKNOWN_COMMITTED, action, params, () -> {}).isPresent())) {
      throw new UnreplayableTraceException("store failures cannot be injected while variables are unobserved. Observe"
          + " all variables, or skip those checks: without(UNKNOWN_OUTCOME, TORN_STEP, LATE_SETTLEMENT)");
    }
  }

  /**
   * Queues a search node if it is new, and returns its id. The same set of spec states may have several nodes, one for
   * each internal state of the system.
   */
  private long add(ExplorableSystem system, PossibleStates possible, Map<String, Value> wanted, MoveChain path) {
    Possible steered = possible.states().getOrDefault(wanted, possible.states().values().iterator().next());
    Object key = List.of(possible.key(), seesHiddenState ? system.hiddenState() : steered.state.values());
    long next = numbers.size();
    Long known = numbers.putIfAbsent(key, next);
    if (known != null) {
      return known;
    }
    tracked += possible.states().size();
    if (tracked > MAX_TRACKED || numbers.size() > MAX_SETS) {
      throw new UnreplayableTraceException(String.format(Locale.ROOT,
          "the limit for unobserved variables is %,d sets of possible states, with %,d states in all. Observe more"
              + " variables or use smaller constants. If the implementation has a field that no step depends on,"
              + " such as a counter, %s",
          MAX_SETS, MAX_TRACKED, Remedy.of("leave it out of the snapshot", "annotate it with @MayDiffer")));
    }
    possible.states().values().stream().filter(each -> each.isInModel)
        .forEach(each -> reached.add(each.state.fingerprint()));
    queue.add(new Node(next, possible, steered, system.snapshot(), path));
    return next;
  }

  /**
   * Runs long walks without snapshots, like {@link LiveWalks}. Here, each node of the graph is a set of spec states
   * that the system may be in.
   */
  private Optional<Divergence> walk() {
    TransitionGraph all = graph.build();
    return LiveWalks.takeEach(all, progress, (walk, pass) -> {
      walks += pass.isFirst() ? 1 : 0;
      List<Move> path =
          IntStream.range(0, walk.length()).mapToObj(i -> moves.get(Integer.parseInt(all.label(walk.edge(i)))))
              .toList();
      return follow(starts.get(all.key(walk.start())), path, pass)
          .map(found -> new Divergence(Check.LIVE_WALK, found.trace(), pass.noted(found.diverged())));
    });
  }

  /** Returns the counterexample's length. A refused step counts if it ruled out any possible spec states. */
  public int length() {
    return length;
  }

  public Exploration result(CheckResult tlc, Optional<Divergence> divergence, Set<String> unobserved) {
    return new Exploration(tlc, divergence, counts.coverage, counts.faults, new TreeMap<>(), counts.choices,
        new Walked(walks, walked, ""), reached.size(), counts.excluded, 0, 0, 0, Optional.empty(), counts.effects,
        List.copyOf(unobserved), counts.guards.untried());
  }
}
