package dev.rollcall.conformance.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.replay.SystemUnderTest;
import dev.rollcall.conformance.replay.SystemUnderTest.InvariantViolation;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadParameterException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.BadTraceConstantException;
import dev.rollcall.conformance.replay.UnreplayableTraceException.UnknownActionException;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.io.IOException;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks how annotations map methods and fields to actions, variables and invariants. */
@SuppressWarnings("unused") // The members of the fixtures are accessed by reflection.
class AnnotatedSystemTest {
  private static final Value CLIENTS = Value.setOf(Value.of("a"), Value.of("b"));

  private static TraceHeader header(Map<String, Value> constants) {
    return TraceHeader.of("Spec", "Model", "", List.of()).withConstants(constants);
  }

  private static TraceState first(Map<String, Value> vars) {
    return new TraceState(0, TraceState.INIT, Map.of(), vars);
  }

  private static ExplorableSystem start(Supplier<?> adapter) {
    return AnnotatedSystem.of(adapter).start(header(Map.of("Clients", CLIENTS)), first(Map.of()));
  }

  enum Mode { OPEN, SHUT }

  record Pair(String left, int right) {}

  /** An adapter with one action for each way to report an outcome. */
  static class Machine {
    @SpecState
    int steps;

    @SpecDomain
    final List<Integer> amounts = List.of(1, 2);

    @SpecAction
    void go() {
      steps++;
    }

    @SpecAction(refusal = "it is shut")
    boolean open(boolean yes) {
      return yes;
    }

    @SpecAction
    boolean shut(Mode mode) {
      return mode == Mode.SHUT;
    }

    @SpecAction("Why")
    String say(@SpecParam("c") @In("Clients") String client) {
      return client.equals("a") ? null : client.equals("b") ? "" : "no such client";
    }

    @SpecAction
    Optional<Mode> maybe(@In("Amounts") int n) {
      return n == 1 ? Optional.empty() : Optional.of(Mode.SHUT);
    }

    @SpecAction
    StepResult plain() {
      return StepResult.refused("as it is");
    }

    @SpecAction(refusedBy = {IOException.class, IllegalStateException.class})
    void fail(@In("Clients") String c, @In("Amounts") int n) throws IOException {
      if (n == 1) {
        throw c.equals("a") ? new IllegalStateException("it broke") : new IllegalStateException();
      } else if (c.equals("a")) {
        throw new IOException("disk");
      }
      throw new UnsupportedOperationException("bug");
    }

    @SpecAction(environment = true)
    void crash(Pair pair) throws Exception {
      throw new Exception("checked " + pair);
    }

    @SpecVariable
    int steps() {
      return steps;
    }

    @SpecVariable(none = "Nobody")
    private final String holder = null;

    @SpecVariable("left")
    Map<String, Integer> amounts(@In("Clients") String c) {
      return Map.of(c, steps);
    }
  }

  private final ExplorableSystem machine = start(Machine::new);

  private StepResult perform(String action, Object... params) {
    Map<String, Value> byName = new LinkedHashMap<>();
    for (int i = 0; i < params.length; i += 2) {
      byName.put((String) params[i], (Value) params[i + 1]);
    }
    return machine.perform(action, byName);
  }

  @Test
  void the_return_value_determines_whether_a_step_was_performed_or_refused() {
    assertThat(perform("Go")).isEqualTo(StepResult.performed());
    assertThat(perform("Open", "yes", Value.of(true))).isEqualTo(StepResult.performed());
    assertThat(perform("Open", "yes", Value.of(false))).isEqualTo(StepResult.refused("it is shut"));
    assertThat(perform("Shut", "mode", Value.of("OPEN"))).isEqualTo(StepResult.refused("it returned false"));
    assertThat(perform("Why", "c", Value.of("a"))).isEqualTo(StepResult.performed());
    assertThat(perform("Why", "c", Value.of("b"))).isEqualTo(StepResult.performed());
    assertThat(perform("Why", "c", Value.of("x"))).isEqualTo(StepResult.refused("no such client"));
    assertThat(perform("Maybe", "n", Value.of(1))).isEqualTo(StepResult.performed());
    assertThat(perform("Maybe", "n", Value.of(2))).isEqualTo(StepResult.refused("SHUT"));
    assertThat(perform("Plain")).isEqualTo(StepResult.refused("as it is"));
  }

  @Test
  void only_declared_exceptions_count_as_refusals() {
    assertThat(perform("Fail", "c", Value.of("a"), "n", Value.of(1))).isEqualTo(StepResult.refused("it broke"));
    assertThat(perform("Fail", "c", Value.of("b"), "n", Value.of(1)))
        .isEqualTo(StepResult.refused("IllegalStateException"));
    assertThat(perform("Fail", "c", Value.of("a"), "n", Value.of(2))).isEqualTo(StepResult.refused("disk"));
    assertThatThrownBy(() -> perform("Fail", "c", Value.of("b"), "n", Value.of(2)))
        .isInstanceOf(UnsupportedOperationException.class).hasMessage("bug");
    Value pair = Value.recOf(Map.of("left", Value.of("a"), "right", Value.of(1)));
    assertThatThrownBy(() -> perform("Crash", "pair", pair)).isInstanceOf(UndeclaredThrowableException.class)
        .hasRootCauseMessage("checked Pair[left=a, right=1]");
  }

  @Test
  void an_unknown_action_or_mismatched_parameters_are_adapter_errors() {
    assertThatThrownBy(() -> perform("Jump")).isInstanceOf(UnknownActionException.class).hasMessageContaining("Maybe");
    assertThatThrownBy(() -> perform("Why", "c", Value.of(1))).isInstanceOf(BadParameterException.class)
        .hasMessageContaining("action Why, parameter \"c\": expected a string, found the number 1");
    assertThatThrownBy(() -> perform("Why")).isInstanceOf(BadParameterException.class)
        .hasMessageContaining("parameter \"c\": expected a value for it, found nothing");
    String remedy = "give the method the same names in the same order, with @SpecParam";
    assertThatThrownBy(() -> perform("Why", "client", Value.of("a"))).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("action Why has the parameters [client] in the spec, but [c] in the adapter; " + remedy);
    assertThatThrownBy(() -> perform("Fail", "n", Value.of(1), "c", Value.of("a")))
        .isInstanceOf(BadAdapterException.class).hasMessageContaining("[n, c] in the spec, but [c, n] in the adapter");
    assertThatThrownBy(() -> perform("Go", "c", Value.of("a"))).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("[c] in the spec, but [] in the adapter");
  }

  @Test
  void the_adapter_lists_all_argument_combinations_for_all_actions_except_those_of_the_environment() {
    assertThat(machine.instances()).extracting(ActionInstance::step).containsExactly(
        "Fail(c = a, n = 1)", "Fail(c = a, n = 2)", "Fail(c = b, n = 1)", "Fail(c = b, n = 2)", "Go", "Maybe(n = 1)",
        "Maybe(n = 2)", "Open(yes = FALSE)", "Open(yes = TRUE)", "Plain", "Shut(mode = OPEN)", "Shut(mode = SHUT)",
        "Why(c = a)", "Why(c = b)");
  }

  @Test
  void variables_are_read_from_fields_and_from_methods_with_or_without_a_parameter() {
    perform("Go");
    assertThat(AnnotatedSystem.of(Machine::new).variables()).containsExactlyInAnyOrder("steps", "holder", "left");
    assertThat(machine.project()).isEqualTo(Map.of("steps", Value.of(1), "holder", Value.of("Nobody"),
        "left", Value.recOf(Map.of("a", Value.recOf(Map.of("a", Value.of(1))),
            "b", Value.recOf(Map.of("b", Value.of(1)))))));
  }

  @Test
  void a_function_over_model_values_is_not_printed_as_a_record() {
    Value left = Value.funOf(Map.of(Value.of("a"), Value.funOf(Map.of(Value.of("a"), Value.of(0)))));
    ExplorableSystem system = AnnotatedSystem.of(Machine::new)
        .start(header(Map.of("Clients", CLIENTS)), first(Map.of("left", left)));
    assertThat(system.project().get("left")).hasToString("(a :> (a :> 0) @@ b :> (b :> 0))");
  }

  @Test
  void refusal_reasons_are_read_from_the_annotations() {
    assertThat(AnnotatedSystem.of(Machine::new).refusalReasons())
        .containsEntry("Open", Set.of("it is shut")).containsEntry("Plain", Set.of());
  }

  static class Watched extends Machine {
    @SpecInvariant
    boolean fewSteps() {
      return steps < 1;
    }

    @SpecInvariant("Apart")
    boolean differ(@In("Clients") String c, @In("Clients") String d) {
      return steps < 2 || c.equals(d);
    }

    @SpecInvariant
    String told(@In("Clients") String c) {
      return steps < 3 ? null : steps < 4 ? "" : c.equals("b") ? "too many" : "";
    }

    @SpecInvariant
    Optional<Mode> open() {
      return steps < 5 ? Optional.empty() : Optional.of(Mode.SHUT);
    }
  }

  @Test
  void a_violated_invariant_is_reported_with_its_arguments() {
    ExplorableSystem watched = start(Watched::new);
    assertThat(watched.violatedInvariants()).isEmpty();
    for (int i = 0; i < 5; i++) {
      watched.perform("Go", Map.of());
    }
    assertThat(watched.violatedInvariants()).containsExactly(
        new InvariantViolation("Apart", "it does not hold, for c = a, d = b"),
        new InvariantViolation("FewSteps", "it does not hold"),
        new InvariantViolation("Open", "SHUT"),
        new InvariantViolation("Told", "too many, for c = b"));
  }

  @Test
  void an_invariant_that_returns_a_non_empty_optional_is_violated() {
    class Broken extends Machine {
      @SpecInvariant
      Optional<Boolean> broken() {
        return Optional.of(true);
      }
    }

    assertThat(start(Broken::new).violatedInvariants()).containsExactly(new InvariantViolation("Broken", "true"));
  }

  @Test
  void an_override_needs_no_annotation_of_its_own() {
    class Faster extends Machine {
      @Override
      void go() {
        steps += 2;
      }
    }

    ExplorableSystem faster = start(Faster::new);
    faster.perform("Go", Map.of());
    assertThat(faster.project()).containsEntry("steps", Value.of(2));
  }

  @Test
  void an_unknown_or_ill_typed_domain_is_reported_with_an_explanation() {
    ExplorableSystem.Factory factory = AnnotatedSystem.of(Machine::new);
    assertThatThrownBy(() -> factory.start(header(Map.of("Nodes", CLIENTS)), first(Map.of())))
        .isInstanceOf(BadTraceConstantException.class).hasMessageContainingAll("constant \"Clients\": ", "Machine.",
            "has a parameter that ranges over it, but it is neither a @SpecDomain [Amounts] nor a finite set of"
                + " the model, which has [Nodes]");
    assertThatThrownBy(() -> factory.start(header(Map.of("Clients", Value.of(1))), first(Map.of())))
        .isInstanceOf(BadTraceConstantException.class).hasMessageContaining("but it is the number 1, not a set");
    assertThatThrownBy(() -> factory.start(header(Map.of("Clients", Value.setOf(Value.of(1)))), first(Map.of())))
        .isInstanceOf(BadTraceConstantException.class)
        .hasMessageContaining("expects a string, found the number 1");
  }

  @Test
  void a_null_in_a_parameter_domain_is_reported_with_the_name_of_the_domain_field() {
    class Holey extends Machine {
      @SpecDomain
      final List<String> names = Arrays.asList("a", null);
    }

    assertThatThrownBy(() -> start(Holey::new)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("Holey.names: element 2: it is null");
  }

  @Test
  void an_ill_typed_or_null_variable_is_reported_with_its_method() {
    class Polluted extends Machine {
      @SpecVariable
      @SuppressWarnings({"unchecked", "rawtypes"})
      Set<String> names() {
        return (Set) Set.of(1);
      }
    }

    class Empty extends Machine {
      @SpecVariable
      String name() {
        return null;
      }
    }

    assertThatThrownBy(() -> start(Polluted::new).project()).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining(
            "variable names in Polluted.names(): its value does not match its type java.util.Set<");
    assertThatThrownBy(() -> start(Empty::new).project()).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("variable name in Empty.name(): it is null; declare its value in the spec");
  }

  @Test
  void a_nested_conversion_error_is_reported_with_its_path() {
    class Deep extends Machine {
      @SpecVariable
      Map<String, List<Pair>> pairs(@In("Clients") String c) {
        return Map.of("x", c.equals("a") ? List.of() : List.of(new Pair("y", 1), new Pair(null, 2)));
      }
    }

    assertThatThrownBy(() -> start(Deep::new).project()).isInstanceOf(BadAdapterException.class)
        .hasMessageStartingWith("variable pairs in Deep.pairs(String), for c = b: value of x: element 2: field left: it"
            + " is null; declare its value in the spec");
  }

  @Test
  void an_exception_from_a_variable_or_invariant_is_reported_with_its_method() {
    class Failing extends Machine {
      @SpecVariable
      int failing(@In("Clients") String c) {
        return 1 / steps;
      }

      @SpecInvariant
      boolean holds(@In("Clients") String c) {
        return 1 / steps > 0;
      }
    }

    ExplorableSystem failing = start(Failing::new);
    assertThatThrownBy(failing::project).hasRootCauseInstanceOf(ArithmeticException.class).hasMessage(
        "variable failing in Failing.failing(String), for c = a: it threw an exception, but must succeed in every"
            + " state");
    assertThatThrownBy(failing::violatedInvariants).hasRootCauseInstanceOf(ArithmeticException.class).hasMessage(
        "property Holds in Failing.holds(String), for c = a: it threw an exception, but must succeed in every state");
  }

  @Test
  void each_system_gets_its_own_object_under_test_and_the_supplier_must_always_return_the_same_class() {
    ExplorableSystem other = start(Machine::new);
    perform("Go");
    assertThat(other.project()).containsEntry("steps", Value.of(0));
    assertThatThrownBy(() -> AnnotatedSystem.of(() -> null)).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("the supplier returned null");
    int[] made = {0};
    ExplorableSystem.Factory factory = AnnotatedSystem.of(() -> made[0]++ == 0 ? new Machine() : new Watched());
    assertThatThrownBy(() -> factory.start(header(Map.of()), first(Map.of()))).isInstanceOf(BadAdapterException.class)
        .hasMessageContaining("it must return objects of one class");
  }

  static class Stateless {
    private int count;

    @SpecAction
    void step() {
      count++;
    }

    @SpecVariable
    int count() {
      return count;
    }
  }

  @Test
  void an_adapter_without_snapshot_support_can_still_replay_steps() {
    SystemUnderTest system = AnnotatedSystem.forReplay(Stateless::new).start(header(Map.of()), first(Map.of()));
    Object before = system.fingerprint();
    assertThat(before).isEqualTo(system.fingerprint());
    system.perform("Step", Map.of());
    assertThat(before).isNotEqualTo(system.fingerprint());
    assertThat(AnnotatedSystem.of(Stateless::new).impossibleChecks()).hasSize(1);
  }
}
