package dev.rollcall.tools.ownership;

import dev.rollcall.conformance.trace.Value;
import dev.rollcall.runtime.ownership.Condition;
import dev.rollcall.runtime.ownership.Entry;
import dev.rollcall.runtime.ownership.Machine;
import dev.rollcall.runtime.ownership.MemberStatus;
import dev.rollcall.runtime.ownership.OwnershipAction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The state of the ownership machine for one actor or election. Immutable. */
record MachineState(MemberStatus status, Entry entry) {
  /** The variables of {@code Ownership.tla}, with their TLA+ names. */
  enum Variable {
    PHASE(state -> state.status.phase()),
    LEASE(state -> state.status.lease()),
    CLAIM(state -> state.entry.claim()),
    TXN(state -> state.entry.txn()),
    DOUBT(state -> state.entry.doubt()),
    HELD(state -> state.entry.held()),
    ENDING(state -> state.entry.ending()),
    WISH(state -> state.entry.intent()),
    REQUEST(state -> state.entry.request()),
    WORK(state -> state.entry.work()),
    TOLD(state -> state.entry.startedEpoch()),
    OVERDUE(state -> state.entry.overdue());

    static final List<Variable> ALL = List.of(values());
    private static final Map<Object, Value> VALUES = new ConcurrentHashMap<>();

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<MachineState, Object> getter;

    Variable(Function<MachineState, Object> getter) {
      this.getter = getter;
    }

    String inSpec() {
      return name().toLowerCase(Locale.ROOT);
    }

    Value valueIn(MachineState state) {
      return VALUES.computeIfAbsent(getter.apply(state), value -> value instanceof Boolean flag ? Value.of(flag)
          : value instanceof Long epoch ? Value.of(epoch) : Value.of(value.toString().toLowerCase(Locale.ROOT)));
    }

    boolean differs(MachineState one, MachineState other) {
      return !getter.apply(one).equals(getter.apply(other));
    }
  }

  static MachineState initial(MemberStatus.Kind kind) {
    return new MachineState(MemberStatus.initial(kind), Entry.NONE);
  }

  static MachineState after(Machine.Step step) {
    return new MachineState(step.status(), step.entry());
  }

  /** Returns the values of the variables by their TLA+ names. */
  Map<String, Value> variables() {
    Map<String, Value> values = new LinkedHashMap<>();
    Variable.ALL.forEach(variable -> values.put(variable.inSpec(), variable.valueIn(this)));
    return values;
  }

  /** Applies the transition, or returns empty if one of its guards does not hold. */
  Optional<Machine.Step> take(OwnershipAction transition, long epoch) {
    return take(transition, transition.guards(), epoch);
  }

  Optional<Machine.Step> take(OwnershipAction transition, List<Condition> guards, long epoch) {
    return Machine.take(status, entry, transition, guards, epoch);
  }

  /** Returns a copy of this state with one variable taken from {@code other}. */
  MachineState with(Variable variable, MachineState other) {
    Function<Variable, MachineState> from = wanted -> wanted == variable ? other : this;
    return new MachineState(
        new MemberStatus(status.kind(), from.apply(Variable.PHASE).status.phase(),
            from.apply(Variable.LEASE).status.lease()),
        new Entry(from.apply(Variable.CLAIM).entry.claim(), from.apply(Variable.TXN).entry.txn(),
            from.apply(Variable.DOUBT).entry.doubt(), from.apply(Variable.HELD).entry.held(),
            from.apply(Variable.ENDING).entry.ending(), from.apply(Variable.WISH).entry.intent(),
            from.apply(Variable.REQUEST).entry.request(), from.apply(Variable.WORK).entry.work(),
            from.apply(Variable.TOLD).entry.startedEpoch(), from.apply(Variable.OVERDUE).entry.overdue()));
  }
}
