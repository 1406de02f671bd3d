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
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** ClusterMembership, loaded by TLC but not explored: each state evaluates its steps on demand. Not thread-safe. */
final class UnboundedModel {
  private final TraceHeader header;
  private final List<String> actions;
  private final StateHandle initial;
  private final Map<Long, List<Transition>> steps = new HashMap<>();

  /** @param name a configuration in the test resources */
  UnboundedModel(String name) {
    TlcRun run = TlcRun.of(Path.of("../../tla/MCClusterMembership.tla"), Path.of("src/test/resources", name + ".cfg"));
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
    return steps.computeIfAbsent(state.fingerprint(), any -> state.steps());
  }
}
