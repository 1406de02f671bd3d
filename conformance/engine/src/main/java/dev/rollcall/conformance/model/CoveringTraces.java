package dev.rollcall.conformance.model;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.rollcall.conformance.explore.graph.CoveringSuite;
import dev.rollcall.conformance.explore.graph.CoveringSuite.Walk;
import dev.rollcall.conformance.explore.graph.TransitionGraph;
import dev.rollcall.conformance.explore.graph.TransitionGraph.TransitionGraphBuilder;
import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.ProgressListener;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.StepResults;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceFiles;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

/**
 * Generates traces that together cover every transition of a model. An instance serves one TLC run; only its listener
 * methods are thread-safe.
 *
 * <p>The traces have the steps that exploration takes, with their choices. So they omit a stuttering step that has no
 * name, such as {@code UNCHANGED vars} in {@code Next}.
 */
public final class CoveringTraces implements TransitionListener {
  /**
   * Selects the trace states that get a list of enabled steps. In those states, a replay checks that the implementation
   * refuses every unlisted step.
   */
  public enum Enabled {
    /** Every state of every trace lists its enabled steps. */
    ALWAYS,
    /** The enabled steps of a state are listed only the first time that the state occurs in the suite of traces. */
    ONCE_PER_STATE
  }

  private final TransitionGraphBuilder builder = new TransitionGraphBuilder();
  private final Map<Long, StateHandle> states = new ConcurrentHashMap<>();
  private final Map<String, ActionLabel> labels = new ConcurrentHashMap<>();
  private final Map<Integer, String> names = new ConcurrentHashMap<>();
  private final Map<Long, List<String>> enabled = new ConcurrentHashMap<>();
  private final Map<Long, StateHandle> initial = new ConcurrentSkipListMap<>();
  /** Has only the edges with choices or alternatives. */
  private final Map<Edge, Nondeterminism> nondeterministic = new ConcurrentHashMap<>();
  private final Set<String> stuttering = ConcurrentHashMap.newKeySet();
  private volatile boolean lacksStates;

  private record Edge(long source, String step, long target) {}

  /**
   * Records the model's state graph, which is complete only if the result has passed.
   *
   * @throws IllegalArgumentException for a model with symmetry or a view: its graph lacks states and transitions
   */
  public CheckResult explore(TlcRun run) {
    CheckResult result = Tlc.check(
        run.withTransitions(this).withCancellation(() -> lacksStates || run.cancelled().getAsBoolean()));
    if (lacksStates) {
      throw new IllegalArgumentException(ModelCheck.describe(run.atOrigin(new Outcome.SpecError(
          "it uses SYMMETRY or a VIEW: the graph would lack states and transitions. Use a configuration without it.",
          Optional.of(run.configFile().toFile().getName()), 0, 0, List.of()))));
    }
    return result;
  }

  /**
   * Records the complete state graph of a manifest model, with its symmetry disabled.
   *
   * @param workDir the directory for the modified configuration
   * @throws IllegalArgumentException for a model with a view
   */
  public CheckResult explore(Path specDir, Manifest.Model model, Path workDir, ProgressListener progress)
      throws IOException {
    Path config = Files.createDirectories(workDir).resolve(model.name() + ".cfg");
    Files.writeString(config, model.config(specDir).withoutSymmetry());
    return explore(ModelCheck.runOf(specDir, model, progress).withoutProperties().withConfigFile(config));
  }

  @Override
  public void onLoaded(SpecInfo spec) {
    lacksStates = spec.lacksStates();
  }

  @Override
  public void onInitial(StateHandle state) {
    states.put(state.fingerprint(), state);
    initial.put(state.fingerprint(), state);
    builder.initial(state.fingerprint());
  }

  @Override
  public void onExpanded(StateHandle state, List<Transition> steps) {
    enabled.put(state.fingerprint(), steps.stream().map(step -> name(step.label())).distinct().toList());
    Map<String, StepResults> results = steps.stream().collect(groupingBy(step -> name(step.label()),
        mapping(Transition::to, collectingAndThen(toList(), StepResults::new))));
    for (Transition step : steps) {
      String name = name(step.label());
      if (step.label().anonymous() && step.to().values().equals(state.values())) {
        stuttering.add(step.label().action());
      } else if (!step.isExcluded()) {
        if (step.isNew()) {
          states.put(step.to().fingerprint(), step.to());
        }
        builder.edge(state.fingerprint(), step.to().fingerprint(), name);
        Edge edge = new Edge(state.fingerprint(), name, step.to().fingerprint());
        // TLC reports an edge once for each choice that leads along it.
        if (!nondeterministic.containsKey(edge)) {
          Nondeterminism open = results.get(name).ofStep(state, step.label(), step.to());
          if (!open.equals(Nondeterminism.NONE)) {
            nondeterministic.put(edge, open);
          }
        }
      }
    }
  }

  /** Returns the name of a step, interned so that all states share one string. */
  private String name(ActionLabel label) {
    return names.computeIfAbsent(label.id(), id -> {
      String name = label.step();
      labels.put(name, label);
      return name;
    });
  }

  /** Returns the names under which TLC reports the stuttering steps that the traces omit. */
  public Set<String> stuttering() {
    return Set.copyOf(stuttering);
  }

  /** Computes walks that cover every edge of the recorded graph. */
  public CoveringSuite suite() {
    return CoveringSuite.of(builder.build(), CoveringSuite.Options.DEFAULT);
  }

  /** Writes a trace file for each given walk, replacing the earlier export, and returns the files in order. */
  public List<Path> write(CoveringSuite suite, List<Walk> walks, TraceHeader header, Path directory,
      Enabled listsEnabled) throws IOException {
    return TraceFiles.write(directory, traces(suite, walks, header, listsEnabled));
  }

  /** Returns the traces of the given walks, built lazily. */
  public Iterable<Trace> traces(CoveringSuite suite, List<Walk> walks, TraceHeader header, Enabled listsEnabled) {
    return () -> {
      Set<Long> visited = new HashSet<>();
      StepResults starts = new StepResults(initial.values());
      return walks.stream()
          .map(walk -> trace(walk, suite.graph(), starts, header,
              key -> visited.add(key) || listsEnabled == Enabled.ALWAYS))
          .iterator();
    };
  }

  private Trace trace(Walk walk, TransitionGraph graph, StepResults starts, TraceHeader header,
      Predicate<Long> listsEnabled) {
    List<TraceState> steps = new ArrayList<>();
    long start = graph.key(walk.start());
    steps.add(starts.ofInitial(states.get(start)).recordedIn(state(0, TraceState.INIT, Map.of(), start, listsEnabled)));
    for (int step = 0; step < walk.length(); step++) {
      int edge = walk.edge(step);
      ActionLabel label = labels.get(graph.label(edge));
      Edge taken = new Edge(graph.key(graph.source(edge)), graph.label(edge), graph.key(graph.target(edge)));
      TraceState reached = state(step + 1, label.action(), label.params(), taken.target, listsEnabled);
      steps.add(nondeterministic.getOrDefault(taken, Nondeterminism.NONE).recordedIn(reached));
    }
    return new Trace(Nondeterminism.covering(header), steps);
  }

  private TraceState state(
      int index, String action, Map<String, Value> params, long key, Predicate<Long> listsEnabled) {
    StateHandle state = states.get(key);
    TraceState reached = new TraceState(index, action, params, state.values());
    return listsEnabled.test(key) ? reached.withEnabled(enabled.get(key)) : reached;
  }
}
