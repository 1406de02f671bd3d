package dev.rollcall.conformance.verify.jobs;

import dev.rollcall.conformance.model.Configurations;
import dev.rollcall.conformance.model.Hash;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.mutate.StoredCounterexamples;
import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.StepResults;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.ItfWriter;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.verify.plan.RunFiles;
import dev.rollcall.conformance.verify.plan.SpecEdits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Uses committed traces as regression tests of an edited spec. The traces are the witnesses and the stored
 * counterexamples of spec mutants. TLC takes their steps in the unmutated spec. It checks the properties along each
 * trace, and on every other step that is enabled in one of its states. Each witness is also rewritten with its new
 * values and enabled steps, so that the implementation can replay it.
 *
 * <p>One instance handles all traces of one module and configuration, because loading a model takes longer than
 * following a trace. Immutable.
 */
public final class TraceRegression {
  private final RunFiles files;
  private final List<Committed> traces;
  private final String config;

  /** @param witness the states of a witness; empty for a counterexample, of which only the steps are stored */
  private record Committed(Manifest.Configured entry, List<String> steps, Optional<Trace> witness) {}

  /** Where a violation occurs: in the unmutated spec, whichever witness or mutant supplied the steps. */
  private record Configuration(String name, String module, String cfg) implements Manifest.Configured {}

  private TraceRegression(RunFiles files, List<Committed> traces, String config) {
    this.files = files;
    this.traces = traces;
    this.config = config;
  }

  /** Returns the tests of those witnesses and mutants that the edits may affect. */
  public static List<TraceRegression> of(List<Manifest.Configured> entries, Manifest manifest, SpecEdits edits,
      RunFiles files)
      throws IOException {
    StoredCounterexamples counterexamples = StoredCounterexamples.read(files.specDir());
    Map<List<String>, List<Committed>> byModel = entries.stream()
        .flatMap(entry -> read(entry, counterexamples, files).stream()).collect(Collectors.groupingBy(
            trace -> List.of(trace.entry.module(), trace.entry.cfg()), LinkedHashMap::new, Collectors.toList()));
    Configurations configs = Configurations.in(files.specDir());
    Set<String> claimed = claimedProperties(manifest, configs);
    List<TraceRegression> tests = new ArrayList<>();
    for (List<Committed> traces : byModel.values()) {
      Manifest.Configured first = traces.get(0).entry;
      if (edits.mayAffect(first.module())) {
        String config = ConfigFile.of(configs.text(first.cfg())).checkingUnmerged(claimed);
        tests.add(new TraceRegression(files, traces, config));
      }
    }
    return tests;
  }

  private static Optional<Committed> read(
      Manifest.Configured entry, StoredCounterexamples counterexamples, RunFiles files) {
    if (!(entry instanceof Manifest.Witness witness)) {
      return counterexamples.of(entry.name()).map(steps -> new Committed(entry, steps, Optional.empty()));
    }
    return files.witnesses().read(witness)
        .map(trace -> new Committed(entry, TraceState.steps(trace.states()), Optional.of(trace)));
  }

  /**
   * Returns the properties that are expected to hold. A witness's configuration may list others that are meant to be
   * false, such as the negation of its scenario.
   */
  private static Set<String> claimedProperties(Manifest manifest, Configurations configs) {
    Set<String> claimed = new HashSet<>();
    manifest.mutants().forEach(mutant -> claimed.add(mutant.violates()));
    Stream.concat(manifest.models().stream(), manifest.proofs().stream())
        .forEach(entry -> claimed.addAll(ConfigFile.of(configs.text(entry.cfg())).properties()));
    return claimed;
  }

  /** Returns the first trace's entry. All traces of this instance have its module and configuration. */
  public Manifest.Configured first() {
    return traces.get(0).entry;
  }

  public boolean follows(Manifest.Configured entry) {
    return traces.stream().anyMatch(trace -> trace.entry.equals(entry));
  }

  public String key(CacheKeys keys) {
    return keys.of(first(), "regression", config, traces.stream().map(trace -> Hash.of(trace.entry.name(),
        trace.entry instanceof Manifest.Witness witness ? files.witnesses().file(witness) : trace.steps)).toList());
  }

  static String hashOfRenewed(RunFiles files, List<String> witnesses) {
    return Hash.of(witnesses.stream().map(files::followedWitness).toArray());
  }

  /** @param command the name of the command-line tool */
  public JobFindings.Regression run(String command) throws IOException {
    Path directory = Files.createDirectories(files.workDir().resolve("followed").resolve(first().name()));
    RouteGraph graph = new RouteGraph();
    TlcRun run = ModelCheck.query(files.specDir(), first(), directory, config)
        .around(traces.stream().map(Committed::steps).toList()).withTransitions(graph);
    return Tlc.check(run, result -> {
      try {
        return result.passed() ? renewWitnesses(run, graph, result.spec()) : failure(result, command);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write the traces of " + first().cfg(), e);
      }
    });
  }

  private JobFindings.Regression renewWitnesses(TlcRun run, RouteGraph graph, SpecInfo spec) throws IOException {
    List<String> renewed = new ArrayList<>();
    Map<String, String> blocked = new TreeMap<>();
    Map<String, TraceState> outside = new TreeMap<>();
    for (Committed trace : traces.stream().filter(each -> each.witness.isPresent()).toList()) {
      String name = trace.entry.name();
      List<TraceState> committed = trace.witness.orElseThrow().states();
      Followed path = graph.follow(committed);
      List<TraceState> followed = path.states;
      if (followed.size() < committed.size()) {
        if (path.leavesBounds) {
          outside.put(name, followed.getLast());
        } else {
          blocked.put(name, committed.get(followed.size()).action());
        }
      }
      if (!followed.isEmpty()) {
        ItfWriter.write(new Trace(trace.entry.header(spec), followed), files.followedWitness(name),
            ItfWriter.Layout.COMPACT);
        renewed.add(name);
      }
    }
    return new JobFindings.Regression(renewed, hashOfRenewed(files, renewed), blocked,
        constraintsLeft(run, spec, outside), false, List.of());
  }

  /**
   * Names the constraint that excludes each state. TLC does not say which one it is, so the spec is loaded again if
   * there are several. If every state constraint holds, an action constraint excludes the step to the state.
   */
  private Map<String, String> constraintsLeft(TlcRun run, SpecInfo spec, Map<String, TraceState> outside) {
    List<String> ofSteps = ConfigFile.of(config).actionConstraints();
    List<String> all = Stream.concat(spec.constraints().stream(), ofSteps.stream()).toList();
    Map<String, String> names = new TreeMap<>();
    if (all.size() == 1) {
      outside.keySet().forEach(witness -> names.put(witness, all.get(0)));
    } else if (!outside.isEmpty()) {
      Tlc.evaluate(run, evaluator -> {
        outside.forEach((witness, last) -> {
          StateHandle state = evaluator.with(evaluator.initialStates().get(0), last.vars());
          names.put(witness, spec.constraints().stream()
              .filter(name -> evaluator.truthTable(state, name, List.of()).contains(Optional.of(false))).findFirst()
              .orElseGet(() -> String.join(" or ", ofSteps.isEmpty() ? all : ofSteps)));
        });
        return names;
      });
    }
    return names;
  }

  private JobFindings.Regression failure(CheckResult result, String command) throws IOException {
    Outcome outcome = result.outcome();
    Configuration checked = new Configuration(traceName(first()), first().module(), first().cfg());
    String found = ModelCheck.describe(outcome);
    String text = "configuration " + (found.startsWith(checked.cfg()) ? "" : checked.cfg() + ": ") + found
        + SpecJobs.counterexample(checked, result.spec(), outcome, files, command);
    String trace = SpecJobs.refuted(checked, outcome, text, files).trace();
    return new JobFindings.Regression(List.of(), "", Map.of(), Map.of(), outcome instanceof Outcome.SpecError,
        List.of(Problem.Kind.VIOLATED.of(checked.cfg(), text).withTrace(trace)));
  }

  /** Returns the name of a counterexample in an entry's module and configuration, such as {@code Door-Small}. */
  public static String traceName(Manifest.Configured entry) {
    return entry.module() + "-" + entry.cfg().replaceFirst("\\.cfg$", "").replaceAll("\\W+", "-");
  }

  /** Returns the entry whose configuration a trace has. A trace names its entry, or has the {@link #traceName}. */
  public static Optional<Manifest.Configured> entryOf(Trace trace, Manifest manifest) {
    String name = trace.header().model();
    return manifest.entry(name).or(() -> manifest.entries().filter(each -> traceName(each).equals(name)).findFirst());
  }

  /** @param leavesBounds whether a constraint excludes the last state, or the step to it */
  private record Followed(List<TraceState> states, boolean leavesBounds) {}

  /** The states that TLC's single worker has visited, with their steps. */
  private static final class RouteGraph implements TransitionListener {
    private final List<StateHandle> initial = new ArrayList<>();
    private final Map<Long, List<Transition>> stepsByState = new HashMap<>();

    @Override
    public void onInitial(StateHandle state) {
      initial.add(state);
    }

    @Override
    public void onExpanded(StateHandle state, List<Transition> steps) {
      stepsByState.put(state.fingerprint(), List.copyOf(steps));
    }

    /**
     * Takes the steps of a trace in the recorded graph. Stops if a step is disabled, has an ambiguous result, or leaves
     * the model's bounds.
     */
    Followed follow(List<TraceState> committed) {
      List<TraceState> followed = new ArrayList<>();
      List<Transition> exits = List.of();
      Optional<StateHandle> from = Optional.empty();
      for (TraceState old : committed) {
        List<Transition> alike = exits.stream().filter(exit -> exit.label().step().equals(old.step())).toList();
        List<StateHandle> candidates = followed.isEmpty() ? initial : alike.stream().map(Transition::to).toList();
        Optional<StateHandle> reached = choose(candidates, old);
        if (reached.isEmpty()) {
          break;
        }
        // The edit may have changed the choices and alternatives of the committed step.
        StepResults results = new StepResults(candidates);
        Nondeterminism open = from.isEmpty() ? results.ofInitial(reached.get())
            : results.ofStep(from.get(), alike.get(0).label(), reached.get());
        Map<String, Value> params = from.isEmpty() ? Map.of() : alike.get(0).label().params();
        TraceState state =
            open.recordedIn(new TraceState(followed.size(), old.action(), params, reached.get().values()));
        from = reached;
        exits = stepsByState.get(reached.get().fingerprint());
        if (exits == null) {
          followed.add(state);
          return new Followed(followed, true);
        }
        followed.add(state.withEnabled(exits.stream().map(exit -> exit.label().step()).toList()));
      }
      return new Followed(followed, false);
    }

    /**
     * If a step has several successors, picks the one that matches the committed trace. Only that one is known to be
     * the implementation's choice.
     */
    private static Optional<StateHandle> choose(List<StateHandle> candidates, TraceState old) {
      return only(candidates).or(() -> only(candidates.stream()
          .filter(state -> state.values().entrySet().containsAll(old.vars().entrySet())).toList()));
    }

    private static Optional<StateHandle> only(List<StateHandle> states) {
      boolean isOne = states.stream().mapToLong(StateHandle::fingerprint).distinct().count() == 1;
      return isOne ? Optional.of(states.get(0)) : Optional.empty();
    }
  }
}
