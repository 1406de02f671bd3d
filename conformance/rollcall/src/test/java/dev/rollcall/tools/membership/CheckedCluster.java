package dev.rollcall.tools.membership;

import dev.rollcall.conformance.model.DivergenceCause;
import dev.rollcall.conformance.replay.ActionCoverage.RefusalCounts;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.DivergenceReport;
import dev.rollcall.conformance.replay.PrefixShrinker;
import dev.rollcall.conformance.replay.ReplayResult.Diverged;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.tlc.StateHandle;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.Transition;
import dev.rollcall.conformance.trace.Trace;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Production nodes in lockstep with the specification. After each step, they must be in the state that TLC computes,
 * satisfy the invariants, and refuse every step that TLC finds disabled. Not thread-safe.
 */
final class CheckedCluster {
  private final SystemUnderTest.Factory factory;
  private final List<Value> nodes = new ArrayList<>();
  private final List<TraceState> states = new ArrayList<>();
  private final RefusalCounts refusals = new RefusalCounts();
  private UnboundedModel model;
  private SystemUnderTest system;
  private StepCheck check;
  private List<ActionInstance> steps = List.of();
  private List<Transition> enabled = List.of();

  /** Thrown at the first difference from the specification. */
  static final class Divergence extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final transient PrefixShrinker.Failure failure;
    private final transient TlcRun model;
    private final transient SystemUnderTest.Factory factory;

    Divergence(Trace trace, Diverged diverged, TlcRun model, SystemUnderTest.Factory factory) {
      super(diverged.kind() + " after " + trace.steps() + " steps");
      this.failure = new PrefixShrinker.Failure(trace, diverged);
      this.model = model;
      this.factory = factory;
    }

    String explanation() {
      return DivergenceCause.of(failure, Optional.of(model)).text(factory::javaClassOf);
    }

    DivergenceReport report(String name, String command) {
      return new DivergenceReport(name, failure.diverged().step(), failure, command);
    }
  }

  CheckedCluster(SystemUnderTest.Factory factory) {
    this.factory = factory;
  }

  /** Joins this many nodes, unless the cluster has already started. The model's other nodes never start. */
  void start(UnboundedModel chosen, int size) {
    if (model != null) {
      return;
    }
    model = chosen;
    TraceState first = advanceSpec(TraceState.INIT, Map.of(), model.initial());
    system = factory.start(model.header(), first);
    check = new StepCheck(system);
    check.compare(first.vars()).ifPresent(mismatch -> fail(Diverged.at(first, mismatch)));
    while (nodes.size() < size) {
      Value node = Value.of("n" + (nodes.size() + 1));
      nodes.add(node);
      steps = system.instances().stream().filter(step -> allTakePart(step.params())).toList();
      attempt("NodeJoin", node);
      attempt("NodeJoinComplete", node);
    }
  }

  /** Returns the current value of a variable of the specification. */
  Value valueOf(String variable) {
    return states.getLast().vars().get(variable);
  }

  Trace trace() {
    return new Trace(model.header(), states);
  }

  RefusalCounts refusals() {
    return refusals;
  }

  /** Returns the enabled steps of an action, among the nodes that take part. */
  List<Transition> enabled(String action) {
    return enabled.stream().filter(step -> step.label().action().equals(action))
        .filter(step -> allTakePart(step.label().params())).toList();
  }

  private boolean allTakePart(Map<String, Value> params) {
    return params.values().stream().allMatch(this::takesPart);
  }

  private boolean takesPart(Value nodeOrLink) {
    return nodeOrLink instanceof Value.Set link ? nodes.containsAll(link.elements()) : nodes.contains(nodeOrLink);
  }

  /** Takes a step if it is enabled. If it is not, the nodes have already refused it in this state. */
  void attempt(String action, Value... arguments) {
    enabled(action).stream().filter(step -> List.copyOf(step.label().params().values()).equals(List.of(arguments)))
        .findFirst().ifPresent(this::take);
  }

  void take(Transition step) {
    TraceState next = advanceSpec(step.label().action(), step.label().params(), step.to());
    check.take(next.action(), next.params(), next.vars()).ifPresent(mismatch -> fail(Diverged.at(next, mismatch)));
    tryDisabledSteps(next);
  }

  private TraceState advanceSpec(String action, Map<String, Value> params, StateHandle to) {
    enabled = model.stepsFrom(to);
    TraceState state = new TraceState(states.size(), action, params, to.values())
        .withEnabled(enabled.stream().map(step -> step.label().step()).toList());
    states.add(state);
    return state;
  }

  private void tryDisabledSteps(TraceState state) {
    Set<String> allowed = state.enabled().orElseThrow();
    Object before = system.fingerprint();
    for (ActionInstance step : steps) {
      if (!allowed.contains(step.step())) {
        check.refuse(step, before, state.vars(), refusals)
            .ifPresent(mismatch -> fail(Diverged.trying(step, state, mismatch)));
      }
    }
  }

  private void fail(Diverged diverged) {
    throw new Divergence(trace(), diverged, model.run(), factory);
  }

  @Override
  public String toString() {
    return nodes.size() + " nodes";
  }
}
