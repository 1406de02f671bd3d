package dev.rollcall.conformance.adopt;

import dev.rollcall.conformance.adopt.TypeConversion.Unconvertible;
import dev.rollcall.conformance.explore.ExplorableSystem;
import dev.rollcall.conformance.explore.StoreFault;
import dev.rollcall.conformance.explore.StoreFault.Kind;
import dev.rollcall.conformance.replay.ActionInstance;
import dev.rollcall.conformance.replay.StepCheck;
import dev.rollcall.conformance.replay.StepRequest;
import dev.rollcall.conformance.replay.StepResult;
import dev.rollcall.conformance.trace.TraceHeader;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import dev.rollcall.conformance.trace.VariableMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adapts one annotated object under test to {@link ExplorableSystem}. Not thread-safe. */
final class AnnotatedInstance implements ExplorableSystem, StepCheck.DeclaredFingerprint {
  private final ActionInvoker actions;
  private final VariableMap.Names names;
  private final List<Function<Object, Value>> variables = new ArrayList<>();
  private final Map<SpecMember<SpecInvariant>, List<Domains.Choice>> invariants = new LinkedHashMap<>();
  private final List<ActionInstance> instances;
  private final Optional<MemberCall> store;
  private final boolean isRestorable;
  private final RestorableState state;
  private final OwnedResources owned;

  AnnotatedInstance(AdapterSpec adapter, VariableMap.Names names, Object target, TraceHeader header, TraceState first,
      OwnedResources owned) {
    this.owned = owned;
    this.actions = new ActionInvoker(adapter.actions());
    this.names = names;
    this.store = adapter.store();
    this.isRestorable = !adapter.state().isEmpty();
    boolean isCopied = adapter.state().stream().anyMatch(StateField::isEntireObject);
    this.state = new RestorableState(target, adapter.state(), adapter.constants(),
        new ObjectInspector(adapter.mayDiffer(), adapter.immutable(), isCopied ? null : target));
    Map<String, Value> own = new HashMap<>();
    adapter.domains().forEach((name, domain) -> own.put(name, values(domain, target)));
    Domains domains = new Domains(own, header.constants());
    adapter.variables().forEach(
        (name, variable) -> variables.add(reader(variable, domains, first.vars().get(name))));
    adapter.invariants().values()
        .forEach(invariant -> invariants.put(invariant, domains.choices(invariant.parameters())));
    this.instances = actions.instances(domains);
  }

  private static Value values(SpecMember<SpecDomain> domain, Object target) {
    try {
      return TypeConversion.toValue(domain.type(), null, null).apply(domain.call().on(target));
    } catch (Unconvertible e) {
      throw new BadAdapterException(domain.where() + ": " + e.getMessage());
    }
  }

  /**
   * Returns a function that reads a spec variable from the object under test. Its results use the same TLA+ notation,
   * such as record or function, as the sample value {@code like}.
   */
  private static Function<Object, Value> reader(SpecMember<SpecVariable> variable, Domains domains, Value like) {
    List<Domains.Choice> choices = domains.choices(variable.parameters());
    Value none = variable.annotation().none().isEmpty() ? null : Value.of(variable.annotation().none());
    if (variable.parameters().isEmpty()) {
      Function<Object, Value> conversion = TypeConversion.toValue(variable.type(), none, like);
      return target -> read(variable, target, choices.get(0), conversion);
    }
    Function<Object, Value> conversion = TypeConversion.toValue(variable.type(), none, TypeConversion.anyElement(like));
    return target -> {
      Map<Value, Value> entries = new HashMap<>();
      choices.forEach(
          choice -> entries.put(choice.values().get(0), read(variable, target, choice, conversion)));
      return TypeConversion.function(entries, like);
    };
  }

  private static Value read(SpecMember<SpecVariable> variable, Object target, Domains.Choice choice,
      Function<Object, Value> conversion) {
    Object java = variable.evaluate("variable", target, choice);
    try {
      return conversion.apply(java);
    } catch (Unconvertible e) {
      throw new BadAdapterException(variable.describe("variable", choice) + ": " + e.getMessage());
    } catch (ClassCastException e) {
      throw new BadAdapterException(variable.describe("variable", choice) + ": its value does not match its type "
          + variable.type().getTypeName() + ": " + e.getMessage());
    }
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params) {
    return perform(action, params, Map.of());
  }

  @Override
  public StepResult perform(String action, Map<String, Value> params, Map<String, Value> wanted) {
    return perform(new StepRequest(action, params, wanted));
  }

  @Override
  public StepResult perform(StepRequest step) {
    return actions.perform(state.target(), step);
  }

  @Override
  public Optional<FaultedStep> performUnder(
      StoreFault fault, String action, Map<String, Value> params, Map<String, Value> wanted) {
    return store.map(store -> performUnder(fault, action, params, wanted, (StoreFailures) store.on(state.target())));
  }

  private FaultedStep performUnder(
      StoreFault fault, String action, Map<String, Value> params, Map<String, Value> wanted, StoreFailures failures) {
    failures.inject(fault);
    try {
      StepResult result = perform(action, params, wanted);
      // An injected conflict does not count as triggered if the step retried and succeeded.
      boolean isAffected = fault.kind() != Kind.CONFLICT || !(result instanceof StepResult.Performed);
      return new FaultedStep(result, isAffected && failures.thrown().isPresent());
    } catch (RuntimeException e) {
      if (Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
          .noneMatch(cause -> cause == failures.thrown().orElse(null))) {
        throw e;
      }
      return new FaultedStep(StepResult.refused(e.toString()), true);
    } finally {
      failures.inject(null);
    }
  }

  @Override
  public Set<String> chosenParameters(String action) {
    return actions.chosen(action);
  }

  @Override
  public Map<String, Value> project() {
    Value[] values = new Value[variables.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = variables.get(i).apply(state.target());
    }
    return new VariableMap(names, values);
  }

  @Override
  public List<InvariantViolation> violatedInvariants() {
    List<InvariantViolation> violations = new ArrayList<>(0);
    invariants.forEach((invariant, choices) -> choices.stream()
        .flatMap(choice -> violation(invariant, choice).stream()).findFirst().ifPresent(violations::add));
    return violations;
  }

  private Optional<InvariantViolation> violation(SpecMember<SpecInvariant> invariant, Domains.Choice choice) {
    Object result = invariant.evaluate("property", state.target(), choice);
    Object broken = result instanceof Optional<?> optional ? optional.orElse(null)
        : Boolean.TRUE.equals(result) ? "" : Boolean.FALSE.equals(result) ? "it does not hold" : result;
    return broken == null || broken.toString().isEmpty() ? Optional.empty()
        : Optional.of(new InvariantViolation(invariant.name(), broken + invariant.at(choice)));
  }

  @Override
  public List<ActionInstance> instances() {
    return instances;
  }

  @Override
  public Object fingerprint() {
    return isRestorable ? state.fingerprint() : project();
  }

  @Override
  public List<String> changesSince(Object fingerprint) {
    return isRestorable ? state.changesSince(fingerprint) : ExplorableSystem.super.changesSince(fingerprint);
  }

  @Override
  public Object snapshot() {
    return state.snapshot();
  }

  @Override
  public void restore(Object snapshot) {
    state.restore(snapshot);
  }

  @Override
  public Object hiddenState() {
    return state.hidden();
  }

  @Override
  public void close() {
    owned.close();
  }
}
