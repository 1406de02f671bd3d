package dev.rollcall.tools.footprints;

import dev.rollcall.conformance.explore.ClosedModel;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.ModelExploration;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.tools.membership.MembershipFactory;
import dev.rollcall.tools.membership.MembershipSystem;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The first states of a model after all nodes have joined, for tests that call a check themselves. */
final class SmallSearch {
  private static final Path SPEC = Path.of("../../tla");
  private static final Map<String, ClosedModel> MODELS = new ConcurrentHashMap<>();

  record Visited(Object snapshot, List<ActionInstance> enabled, List<ActionInstance> disabled) {}

  private SmallSearch() {}

  static MembershipSystem joined(String name, MembershipFactory factory) {
    ClosedModel model = MODELS.computeIfAbsent(name,
        _ -> ModelExploration.read(SPEC, Manifest.read(SPEC).model(name).orElseThrow(), Set.of()).orElseThrow());
    MembershipSystem system = (MembershipSystem) factory.start(model.header(), model.first());
    for (String action : List.of("NodeJoin", "NodeJoinComplete")) {
      system.instances().stream().filter(step -> step.action().equals(action))
          .forEach(step -> system.perform(action, step.params()));
    }
    return system;
  }

  /** Searches breadth first from the system's current state, without the model's bounds. */
  static List<Visited> first(int states, MembershipSystem system) {
    List<Visited> visited = new ArrayList<>();
    Deque<Object> queue = new ArrayDeque<>(List.of(system.snapshot()));
    Set<Object> seen = new HashSet<>();
    while (visited.size() < states) {
      Visited state = new Visited(queue.remove(), new ArrayList<>(), new ArrayList<>());
      system.restore(state.snapshot);
      List<ActionInstance> steps = new ArrayList<>(system.instances());
      system.environment().stream().filter(system::isPossible).forEach(steps::add);
      for (ActionInstance step : steps) {
        system.restore(state.snapshot);
        boolean isEnabled = system.perform(step.action(), step.params()) instanceof StepResult.Performed;
        (isEnabled ? state.enabled : state.disabled).add(step);
        if (isEnabled && seen.add(system.project())) {
          queue.add(system.snapshot());
        }
      }
      visited.add(state);
    }
    return visited;
  }
}
