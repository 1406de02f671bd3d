package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.ActionLabel;
import dev.rollcall.conformance.tlc.FailedAssert;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Outcome.Counterexample;
import dev.rollcall.conformance.tlc.Outcome.Kind;
import dev.rollcall.conformance.tlc.Outcome.Violated;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcMessage;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.tlc.engine.PropertyChecker.CheckFailure;
import dev.rollcall.conformance.tlc.engine.Recorder.Message;
import dev.rollcall.conformance.trace.Nondeterminism;
import dev.rollcall.conformance.trace.TraceState;
import dev.rollcall.conformance.trace.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import tlc2.output.EC;
import tlc2.output.MP;
import tlc2.tool.Action;
import tlc2.tool.IStateFunctor;
import tlc2.tool.ITool;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.CallStackTool;
import tlc2.tool.impl.FastTool;

/** Derives the outcome of a run from TLC's recorded messages. */
public final class OutcomeReader {
  private static final Set<Integer> VIOLATIONS = Set.of(
      EC.TLC_INVARIANT_VIOLATED_INITIAL, EC.TLC_INVARIANT_VIOLATED_BEHAVIOR,
      EC.TLC_PROPERTY_VIOLATED_INITIAL, EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR,
      EC.TLC_DEADLOCK_REACHED, EC.TLC_TEMPORAL_PROPERTY_VIOLATED, EC.TLC_ASSUMPTION_FALSE);
  private static final Pattern EXCEPTION_CLASS = Pattern.compile("^(tlc2|util)\\.\\S+Exception: ");
  /** Describes how TLC decomposes one configured property, by counting the resulting formulas of each kind. */
  public record PropertyFormulas(String property, int inits, int actions, int temporals, List<String> invariants) {
    Kind kind(Kind single) {
      return inits > 0 && actions + temporals > 0 ? Kind.REFINEMENT : single;
    }
  }

  private final TlcRun run;
  private final LoadedSpec spec;
  private final Recorder recorder;
  private final Supplier<Optional<TLCState>> errorState;
  private final ErrorTraceBuilder traces;

  /**
   * @param errorState the state in which the run ended, if TLC holds one
   */
  public OutcomeReader(
      TlcRun run, LoadedSpec spec, ActionTable actions, Recorder recorder,
      Supplier<Optional<TLCState>> errorState) {
    this.run = run;
    this.spec = spec;
    this.recorder = recorder;
    this.errorState = errorState;
    this.traces = new ErrorTraceBuilder(actions, spec.tool());
  }

  /**
   * Returns the outcome, or empty if the run was stopped before TLC reported success or an error. If TLC printed
   * several errors, reports the others as warnings.
   */
  public Optional<Outcome> outcome() {
    List<Message> messages = recorder.messages();
    List<Message> errors =
        messages.stream().takeWhile(m -> m.code() != EC.TLC_SUCCESS).filter(Message::isError).toList();
    if (errors.isEmpty()) {
      return messages.stream().anyMatch(m -> m.code() == EC.TLC_SUCCESS) ? Optional.of(new Outcome.Passed())
          : Optional.empty();
    }
    Optional<Message> violation = errors.stream().filter(m -> VIOLATIONS.contains(m.code())).findFirst();
    Message decisive = violation.orElse(errors.get(0));
    errors.stream().filter(other -> !other.equals(decisive))
        .forEach(other -> recorder.report(TlcMessage.warning("a further error: " + plain(other.withoutPrefix()))));
    return Optional.of(violation.isPresent() ? violated(decisive) : error(decisive));
  }

  private Outcome violated(Message message) {
    String name = message.parameter(0);
    int code = message.code();
    return switch (code) {
      case EC.TLC_ASSUMPTION_FALSE -> new Violated(Kind.ASSUMPTION, name, Counterexample.of(List.of()));
      case EC.TLC_DEADLOCK_REACHED -> new Violated(Kind.DEADLOCK, "Deadlock", finite(shown((a, b) -> true)));
      case EC.TLC_TEMPORAL_PROPERTY_VIOLATED -> temporal();
      case EC.TLC_ACTION_PROPERTY_VIOLATED_BEHAVIOR -> {
        List<TLCState> states = violating(violates(spec.tool().getImpliedActions()));
        Counterexample trace = finite(states);
        int index = firstOf(spec.tool().getImpliedActNames(), name, i -> states.size() < 2 || !spec.tool().isValid(
            spec.tool().getImpliedActions()[i], states.get(states.size() - 2), states.getLast()));
        yield named(Kind.ACTION_PROPERTY, name, index, PropertyFormulas::actions, trace);
      }
      case EC.TLC_PROPERTY_VIOLATED_INITIAL -> {
        List<TLCState> states = initial();
        Counterexample trace = finite(states);
        int index = firstOf(spec.tool().getImpliedInitNames(), name,
            i -> states.isEmpty() || !spec.tool().isValid(spec.tool().getImpliedInits()[i], states.get(0)));
        yield named(Kind.INVARIANT, name, index, PropertyFormulas::inits, trace);
      }
      default -> {
        boolean atStart = code == EC.TLC_INVARIANT_VIOLATED_INITIAL;
        yield invariant(name, finite(atStart ? initial() : violating(breaksInvariant())));
      }
    };
  }

  /**
   * Returns how TLC decomposes each PROPERTY into initial, action and temporal formulas. TLC keeps the formulas in
   * order, but does not record which property each came from. This method therefore loads each property alone. Loading
   * overwrites TLC's static state, so {@code spec} cannot be evaluated afterwards.
   */
  public static List<PropertyFormulas> formulasByProperty(TlcRun run, LoadedSpec spec) {
    return spec.properties().stream().map(property -> formulasOf(property, run, spec)).toList();
  }

  private static PropertyFormulas formulasOf(String property, TlcRun run, LoadedSpec spec) {
    FastTool alone = spec.properties().size() == 1 ? spec.tool()
        : LoadedSpec.load(run, spec.scratch(), Optional.of(property)).tool();
    return new PropertyFormulas(property, alone.getImpliedInits().length, alone.getImpliedActions().length,
        alone.getImpliedTemporals().length, Arrays.asList(alone.getInvNames()));
  }

  /** Returns the index of the first formula with this name, preferring a violated one; -1 if the name is absent. */
  private static int firstOf(String[] names, String name, IntPredicate violated) {
    int byName = -1;
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(name)) {
        if (violated.test(i)) {
          return i;
        }
        byName = byName < 0 ? i : byName;
      }
    }
    return byName;
  }

  private Outcome named(
      Kind kind, String reported, int index, ToIntFunction<PropertyFormulas> count, Counterexample trace) {
    int before = 0;
    for (String property : spec.properties()) {
      PropertyFormulas formulas = formulasOf(property, run, spec);
      before += count.applyAsInt(formulas);
      if (index >= 0 && index < before) {
        return new Violated(formulas.kind(kind), formulas.property(), trace);
      }
    }
    return new Violated(kind, reported, trace);
  }

  private Outcome invariant(String reported, Counterexample trace) {
    if (spec.invariants().contains(reported)) {
      return new Violated(Kind.INVARIANT, reported, trace);
    }
    for (String property : spec.properties()) {
      PropertyFormulas formulas = formulasOf(property, run, spec);
      if (formulas.invariants().contains(reported)) {
        return new Violated(formulas.kind(Kind.INVARIANT), formulas.property(), trace);
      }
    }
    return new Violated(Kind.INVARIANT, reported, trace);
  }

  /** Identifies the violated temporal property. TLC does not name it, so each candidate is checked alone, in order. */
  private Outcome temporal() {
    recorder.enterPhase("violated, identifying the property");
    Counterexample trace = traces.lasso(recorder.states(), recorder.loopStart(), recorder.stuttering());
    List<PropertyFormulas> temporal = formulasByProperty(run, spec).stream().filter(s -> s.temporals() > 0).toList();
    if (temporal.size() == 1) {
      PropertyFormulas only = temporal.get(0);
      return new Violated(only.kind(Kind.TEMPORAL), only.property(), trace);
    }
    for (PropertyFormulas formulas : temporal) {
      TlcRun alone =
          TlcRun.of(run.specDir(), run.rootModule(),
              LoadedSpec.checkingOnly(formulas.property(), run, spec.scratch()))
              .withWorkers(run.workers()).withLibrary(run.libraries().toArray(Path[]::new))
              .withProgress(reached -> recorder.enterPhase(String.format(Locale.ROOT,
                  "violated, checking %s alone, %,d states", formulas.property(), reached.distinct())));
      alone = run.overlayDir().isPresent() ? alone.withOverlay(run.overlayDir().get()) : alone;
      if (Tlc.check(alone.withCancellation(run.cancelled())).outcome() instanceof Violated found) {
        return found.kind() == Kind.ASSERTION ? found
            : new Violated(formulas.kind(Kind.TEMPORAL), formulas.property(), found.counterexample());
      }
    }
    return new Violated(Kind.TEMPORAL, "one of " + temporal.stream().map(PropertyFormulas::property).toList(), trace);
  }

  private Outcome error(Message message) {
    String text = message.withoutPrefix();
    List<TLCState> states = !recorder.states().isEmpty() ? shown((a, b) -> true)
        : FailedAssert.isIn(text) ? failingInitial() : initial();
    String stack = stackOfInvariant(states, text).or(() -> recorder.messages().stream()
        .filter(m -> m.code() == EC.TLC_NESTED_EXPRESSION).map(m -> m.parameter(0)).findFirst()).orElse("");
    List<String> callers = SpecErrors.lines(stack);
    if (callers.size() > 1) {
      recorder.report(TlcMessage.output("the call stack of the error, innermost first: " + String.join(", ", callers)));
    }
    if (FailedAssert.isTooLong(text)) {
      recorder.report(TlcMessage.output(plain(text)));
    }
    return FailedAssert.outcomeOf(SpecErrors.whileEvaluating(plain(text), stack, traces.label(states)));
  }

  /**
   * Finds the initial state in which an Assert of a constraint or a property fails, because TLC does not keep it.
   * Returns no state if the initial predicate itself fails.
   */
  private List<TLCState> failingInitial() {
    List<TLCState> evaluated = List.of();
    try {
      StateVec initial = spec.tool().getInitStates();
      for (int i = 0; i < initial.size(); i++) {
        evaluated = List.of(initial.elementAt(i));
        spec.tool().isInModel(initial.elementAt(i));
        new PropertyChecker(spec.tool()).checkInitial(initial.elementAt(i));
      }
      return List.of();
    } catch (CheckFailure | RuntimeException | StackOverflowError e) {
      return FailedAssert.isIn(SpecErrors.message(e)) ? evaluated : List.of();
    }
  }

  /**
   * Re-evaluates the invariants in the last state to get the call stack of this error. TLC's own stack is missing or
   * belongs to another error. To build it, TLC repeats the step, but skips the invariants because the state is no
   * longer new.
   */
  private Optional<String> stackOfInvariant(List<TLCState> states, String error) {
    if (states.size() < 2) {
      return Optional.empty();
    }
    CallStackTool tool = new CallStackTool(spec.tool());
    try {
      Arrays.stream(tool.getInvariants()).forEach(invariant -> tool.isValid(invariant, states.getLast()));
      return Optional.empty();
    } catch (RuntimeException | StackOverflowError e) {
      return error.contains(SpecErrors.message(e)) ? Optional.of(tool.toString()) : Optional.empty();
    }
  }

  /** Strips the boilerplate that TLC puts before the message of an evaluation error. */
  private static String plain(String text) {
    if (text.contains("The exception was a " + StackOverflowError.class.getName())) {
      // TLC's explanation is more useful than the Java stack trace that some versions print instead.
      return MP.getMessage(MP.NONE, EC.SYSTEM_STACK_OVERFLOW, new String[] {""}).strip();
    }
    int start = text.indexOf("\n: ");
    boolean wrapped = start >= 0 && text.contains("The exception was a");
    return (wrapped ? EXCEPTION_CLASS.matcher(text.substring(start + 3)).replaceFirst("") : text).strip();
  }

  private Counterexample finite(List<TLCState> states) {
    return Counterexample.of(traces.label(states));
  }

  private List<TLCState> initial() {
    return errorState.get().map(List::of).orElse(List.of());
  }

  private List<TLCState> shown(BiPredicate<TLCState, TLCState> violates) {
    return traces.follow(recorder.states(), violates);
  }

  /**
   * Returns the error trace including its violating state. TLC omits that state if another step from the same
   * predecessor fails to evaluate.
   */
  private List<TLCState> violating(BiPredicate<TLCState, TLCState> violates) {
    List<TLCState> states = new ArrayList<>(recorder.states());
    errorState.get()
        .filter(last -> !states.isEmpty() && last.fingerPrint() != states.getLast().fingerPrint())
        .ifPresent(states::add);
    return traces.follow(states, violates);
  }

  private BiPredicate<TLCState, TLCState> violates(Action[] formulas) {
    return (from, to) -> Arrays.stream(formulas).anyMatch(formula -> !spec.tool().isValid(formula, from, to));
  }

  private BiPredicate<TLCState, TLCState> breaksInvariant() {
    return (from, to) -> Arrays.stream(spec.tool().getInvariants()).anyMatch(inv -> !spec.tool().isValid(inv, to));
  }

  /**
   * Converts TLC's error trace into a behaviour with action labels. Under symmetry, TLC's last state may be only a
   * permutation of a real successor. This class then substitutes the real successor, which has the same fingerprint.
   */
  private static final class ErrorTraceBuilder {
    private record Step(TLCState state, Optional<ActionLabel> label) {}

    /** Bounds the memory for the alternatives of the first state. */
    private static final int MAX_INITIAL_STATES = 10_000;

    private final ActionTable actions;
    private final ITool tool;

    ErrorTraceBuilder(ActionTable actions, ITool tool) {
      this.actions = actions;
      this.tool = tool;
    }

    /** Rebuilds TLC's error trace from real spec steps. If the final step is ambiguous, {@code violates} selects it. */
    List<TLCState> follow(List<TLCState> shown, BiPredicate<TLCState, TLCState> violates) {
      List<TLCState> states = new ArrayList<>();
      for (int i = 0; i < shown.size(); i++) {
        boolean last = i == shown.size() - 1;
        TLCState from = i == 0 ? null : states.get(i - 1);
        BiPredicate<TLCState, TLCState> wanted = last ? violates : (a, b) -> true;
        states.add(from == null ? shown.get(i) : successor(from, shown.get(i), wanted).state);
      }
      return states;
    }

    List<TraceState> label(List<TLCState> states) {
      List<TraceState> steps = new ArrayList<>();
      for (int i = 0; i < states.size(); i++) {
        Optional<ActionLabel> label =
            i == 0 ? Optional.empty() : successor(states.get(i - 1), states.get(i), (a, b) -> true).label;
        Map<String, Value> values = ValueConverter.state(states.get(i));
        // No action is found for a change that TLC cannot repeat, such as a random choice.
        String unlabelled =
            i == 0 ? TraceState.INIT : values.equals(steps.get(i - 1).vars()) ? "Stuttering" : TraceState.NO_ACTION;
        Nondeterminism open = i == 0 ? ofInitial(states.get(0))
            : label.isEmpty() ? Nondeterminism.NONE : ofStep(states.get(i - 1), label.get(), states.get(i));
        TraceState step = open.recordedIn(new TraceState(i, label.map(ActionLabel::action).orElse(unlabelled),
            label.map(ActionLabel::params).orElse(Map.of()), values));
        steps.add(enabled(states.get(i)).map(step::withEnabled).orElse(step));
      }
      return steps;
    }

    /** Omits the alternatives if there are too many initial states, or their evaluation fails. */
    private Nondeterminism ofInitial(TLCState first) {
      List<TLCState> initial = new ArrayList<>();
      try {
        tool.getInitStates(new IStateFunctor() {
          @Override
          public Object addElement(TLCState state) {
            if (initial.size() == MAX_INITIAL_STATES) {
              throw new IllegalStateException("too many initial states");
            }
            initial.add(state);
            return this;
          }
        });
        return actions.nondeterminism(initial.stream()).apply(first);
      } catch (RuntimeException | StackOverflowError e) {
        return Nondeterminism.NONE;
      }
    }

    /** Omits the choices and alternatives if their evaluation fails, as it can in the trace of a spec error. */
    private Nondeterminism ofStep(TLCState from, ActionLabel label, TLCState to) {
      try {
        return actions.nondeterminism(from, label, to, actions.evaluableSuccessors(from));
      } catch (RuntimeException | StackOverflowError e) {
        return Nondeterminism.NONE;
      }
    }

    /** Returns the enabled steps, or empty if their evaluation fails. That can happen in the trace of a spec error. */
    private Optional<List<String>> enabled(TLCState state) {
      try {
        return Optional.of(actions.enabled(state));
      } catch (RuntimeException | StackOverflowError e) {
        return Optional.empty();
      }
    }

    Counterexample lasso(List<TLCState> states, OptionalInt loopStart, boolean stuttering) {
      Optional<ActionLabel> back = loopStart.isEmpty() ? Optional.empty()
          : successor(states.getLast(), states.get(loopStart.getAsInt()), (a, b) -> true).label;
      return new Counterexample(label(states), loopStart, stuttering, back);
    }

    private Step successor(TLCState from, TLCState shown, BiPredicate<TLCState, TLCState> wanted) {
      List<Step> steps = actions.evaluableSuccessors(from).stream()
          .filter(next -> next.state().allAssigned() == shown.allAssigned())
          .map(next -> new Step(next.state(), Optional.of(next.action().label()))).toList();
      // TLC can neither compare nor fingerprint a state with an unassigned variable.
      Optional<Step> found = !shown.allAssigned()
          ? steps.stream().filter(step -> ValueConverter.state(step.state).equals(ValueConverter.state(shown)))
              .findFirst()
          : steps.stream().filter(step -> step.state.equals(shown)).findFirst()
              .or(() -> steps.stream().filter(step -> step.state.fingerPrint() == shown.fingerPrint())
                  .filter(step -> wanted.test(from, step.state)).findFirst());
      return found.orElseGet(() -> new Step(shown, Optional.empty()));
    }
  }
}
