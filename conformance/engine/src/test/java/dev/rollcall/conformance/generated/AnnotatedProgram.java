package dev.rollcall.conformance.generated;

import dev.rollcall.conformance.adopt.In;
import dev.rollcall.conformance.adopt.SpecAction;
import dev.rollcall.conformance.adopt.SpecDomain;
import dev.rollcall.conformance.adopt.SpecState;
import dev.rollcall.conformance.adopt.SpecVariable;
import dev.rollcall.conformance.generated.Model.Step;
import dev.rollcall.conformance.trace.Value;
import java.util.List;
import java.util.Map;

/** Wraps a {@link Program} in an annotated class without a copy method, so states are restored by replay. */
class AnnotatedProgram {
  final Program program;
  @SpecDomain
  final List<Value> messages;
  Program.State state;

  /** A subclass with a copy method, so that the engine restores its states from copies instead of by replay. */
  @SpecState(copy = "copy", immutable = {Program.class, Program.State.class, Value.class})
  static final class Copied extends AnnotatedProgram {
    Copied(Program program, List<Value> messages) {
      super(program, messages);
    }

    Copied copy() {
      Copied copy = new Copied(program, messages);
      copy.state = state;
      return copy;
    }
  }

  AnnotatedProgram(Program program, List<Value> messages) {
    this.program = program;
    this.messages = messages;
    this.state = program.initial();
  }

  private boolean perform(String action, Map<String, Value> params) {
    Program.Result result = program.perform(state, new Step(action, params));
    state = result.state();
    return result.performed();
  }

  @SpecAction
  boolean tick() {
    return perform("Tick", Map.of());
  }

  @SpecAction
  boolean start(@In("Nodes") Value n) {
    return perform("Start", Map.of("n", n));
  }

  @SpecAction
  boolean stop(@In("Nodes") Value n) {
    return perform("Stop", Map.of("n", n));
  }

  @SpecAction
  boolean send(@In("Nodes") Value n, @In("Nodes") Value k) {
    return perform("Send", Map.of("n", n, "k", k));
  }

  @SpecAction
  boolean receive(@In("Nodes") Value n, @In("Messages") Value m) {
    return perform("Receive", Map.of("n", n, "m", m));
  }

  @SpecVariable
  Value x() {
    return state.variables().get("x");
  }

  @SpecVariable
  Value y() {
    return state.variables().get("y");
  }

  @SpecVariable
  Value z() {
    return state.variables().get("z");
  }

  @SpecVariable
  Value msgs() {
    return state.variables().get("msgs");
  }
}
