package dev.rollcall.tools.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rollcall.conformance.tlc.CheckResult;
import dev.rollcall.conformance.tlc.SpecInfo;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.tlc.TransitionListener;
import dev.rollcall.conformance.trace.TraceHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** ClusterMembership, loaded by TLC but not explored: each state evaluates its steps on demand. Not thread-safe. */
final class UnboundedModel {
  private final TlcRun run;
  private final TraceHeader header;
  private final List<String> actions;
  private final StateHandle initial;
  private final Map<Long, List<Transition>> steps = new HashMap<>();

  /** Loads a model of seven nodes. */
  UnboundedModel(int votes, boolean pauses) {
    String name = "SevenNodes";
    run = TlcRun.of(Path.of("../../tla/MCClusterMembership.tla"), configuration(votes, pauses));
    List<StateHandle> states = new CopyOnWriteArrayList<>();
    // The empty route ends TLC's search at the initial state.
    CheckResult result = Tlc.check(run.withWorkers(1).along(List.of()).withTransitions(new TransitionListener() {
      @Override
      public void onInitial(StateHandle state) {
        states.add(state);
      }

      @Override
      public void onExpanded(StateHandle state, List<Transition> enabled) {}
    }));
    assertThat(result.passed()).as("TLC loads %s: %s", name, result.outcome()).isTrue();
    assertThat(states).as("initial states").hasSize(1);
    SpecInfo spec = result.spec();
    header = TraceHeader.of(run.rootModule(), name, "jqwik", spec.variables()).withConstants(spec.constants());
    actions = spec.actions().stream().map(SpecInfo.ActionInfo::name).distinct().toList();
    initial = states.get(0);
  }

  /** There is no CONSTRAINT, so the two maxima are unused. */
  private static Path configuration(int votes, boolean pauses) {
    List<String> lines = List.of("SPECIFICATION Spec", "CONSTANTS",
        "Nodes = {n1, n2, n3, n4, n5, n6, n7}",
        "Processes = {n1, n2, n3, n4, n5, n6, n7}",
        "NodeOf <- Self  None = None  MaxViewNumber = 0  MaxTerm = 0",
        "Votes = " + votes,
        "Faults = {\"crash\", \"cut\", \"partition\", \"resign\"" + (pauses ? ", \"pause\"}" : "}"));
    try {
      return Files.write(Files.createTempFile(Path.of("target"), "SevenNodes", ".cfg"), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  TlcRun run() {
    return run;
  }

  TraceHeader header() {
    return header;
  }

  List<String> actions() {
    return actions;
  }

  StateHandle initial() {
    return initial;
  }

  /** Returns the enabled steps. They are cached, because chains begin alike, and shrinking repeats them. */
  List<Transition> stepsFrom(StateHandle state) {
    return steps.computeIfAbsent(state.fingerprint(), _ -> state.steps());
  }
}
