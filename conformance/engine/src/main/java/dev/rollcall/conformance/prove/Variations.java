package dev.rollcall.conformance.prove;

import com.microsoft.z3.Context;
import dev.rollcall.conformance.model.ModelCheck;
import dev.rollcall.conformance.prove.CrossCheck.Instance;
import dev.rollcall.conformance.prove.cover.CoveredConstants;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.translate.ExpressionFinder;
import dev.rollcall.conformance.prove.translate.Hypotheses;
import dev.rollcall.conformance.prove.translate.ProofGoal;
import dev.rollcall.conformance.prove.translate.Theory;
import dev.rollcall.conformance.tlc.ConfigFile;
import dev.rollcall.conformance.tlc.Evaluator.SpecErrorException;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Literal;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.Outcome;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the proved properties with TLC, using slightly different constant values. The proof claims to hold for those
 * values too, so a violation fails the proof. An evaluation error is tolerated, because a definition may be valid only
 * for the configured values. Single-use.
 */
final class Variations {
  /** The name prefix of a generated state predicate that wraps a constant-level property. */
  private static final String IN_STATE = "RollcallInState";

  private final TlcRun run;
  private final Spec spec;
  /** A copy of the spec with example constant values. Each example stands for the type that the proof assumes. */
  private final Spec kinds;
  private final Set<String> proved;
  private final Set<String> modelValues;
  private final List<Instance> instances;

  /** @param instances receives an entry for each variation that is tried or skipped */
  Variations(TlcRun run, Spec spec, Set<String> proved, List<Instance> instances) {
    this.instances = instances;
    this.run = run;
    this.spec = spec;
    this.proved = proved;
    this.modelValues = new LinkedHashSet<>(spec.modelValues());
    Map<String, String> sorts = new HashMap<>();
    this.kinds = changed(Prover.mergingSorts(sorts, () -> signed(sorts)), spec.modelValues());
  }

  /**
   * Runs TLC with each variation of the constants, and returns the first run that finds a violation.
   *
   * @param budget the total number of transitions for all runs; each gets at least {@link CrossCheck#QUICK_BOUND}
   */
  Optional<CrossCheck> check(long budget, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    List<Map<Symbol, Value>> all = candidates();
    long left = budget;
    for (int i = 0; i < all.size(); i++) {
      Map<Symbol, Value> changes = all.get(i);
      String name = changes.entrySet().stream().map(change -> change.getKey() + " = " + change.getValue())
          .collect(Collectors.joining(", "));
      long bound = Math.max(CrossCheck.QUICK_BOUND, left / (all.size() - i));
      Duration time = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()) / Math.min(2, all.size() - i));
      Optional<String> excluded = excluded(changes);
      if (excluded.isPresent()) {
        instances.add(skipped(name, excluded.get()));
        continue;
      }
      Function<TlcRun, CrossCheck> search = varied -> CrossChecker.run(varied.withTimeLimit(time), bound);
      CrossCheck found = with(changes, true, search);
      boolean isRefuted =
          found.outcome() instanceof Outcome.Violated violated && violated.kind() != Outcome.Kind.ASSERTION;
      if (found.failed() && !isRefuted && !(found.outcome() instanceof Outcome.TimedOut)) {
        // A CONSTRAINT or VIEW may refer to an element that was removed from a constant set. The proof depends on
        // neither entry, so retry without them.
        found = with(changes, false, search);
      }
      left -= found.transitions();
      Instance instance = instance(name, changes, found);
      instances.add(instance);
      if (instance.result().equals("failed") && found.outcome() instanceof Outcome.Violated violated) {
        return Optional.of(new CrossCheck(found.result(), found.states(), found.transitions(), found.seconds(),
            found.spec(),
            new Outcome.Violated(violated.kind(), violated.property().replace(IN_STATE, ""),
                violated.counterexample())));
      }
    }
    return Optional.empty();
  }

  private Instance instance(String name, Map<Symbol, Value> changes, CrossCheck found) {
    return switch (found.outcome()) {
      case Outcome.Violated violated when violated.kind() == Outcome.Kind.ASSUMPTION ->
          skipped(name, "the assumption (" + violated.property() + ") is false");
      case Outcome.Violated violated when violated.counterexample().steps().isEmpty() ->
          skipped(name, violated.property() + " rejects these constants");
      case Outcome.Violated _ ->
          with(changes, false, this::excluded).map(why -> skipped(name, why))
              .orElseGet(() -> checked(name, found));
      case Outcome.SpecError _ ->
          skipped(name, "TLC reports an error: " + CounterexampleCheck.brief(ModelCheck.describe(found.outcome())));
      case Outcome.TimedOut _ -> checked(name, found);
      default -> found.failed() ? skipped(name, "there is no initial state") : checked(name, found);
    };
  }

  private static Instance skipped(String constants, String reason) {
    return new Instance(constants, "skipped", "skipped, because " + reason);
  }

  private static Instance checked(String constants, CrossCheck run) {
    CrossCheck.Result result = run.outcome() instanceof Outcome.TimedOut ? CrossCheck.Result.TIMED_OUT : run.result();
    return new Instance(constants, result.name().toLowerCase(Locale.ROOT), CrossChecker.progress(run, result));
  }

  /** Returns the proof hypothesis that these constant values violate, if any. */
  private Optional<String> excluded(Map<Symbol, Value> changes) {
    return new CoveredConstants(kinds, changed(changes, modelValues)).mismatch();
  }

  private Spec changed(Map<Symbol, Value> changes, Set<String> names) {
    Map<Symbol, Value> constants = new LinkedHashMap<>(spec.constants());
    constants.putAll(changes);
    return new Spec(constants, names, spec.variables(), spec.assumptions(), spec.behavior(), spec.init(), spec.next(),
        spec.invariants(), spec.properties(), spec.names(), spec.overrides());
  }

  /**
   * Maps each integer constant to the example value -1 if an ASSUME declares its type. This makes the inferred type Int
   * instead of Nat, so the cross-check does not skip negative values.
   */
  private Map<Symbol, Value> signed(Map<String, String> sorts) {
    try (Context z3 = Solvers.context()) {
      Hypotheses stated = new Theory(new Logic(z3, sorts, Map.of()), spec).hypotheses;
      return spec.constants().keySet().stream()
          .filter(constant -> spec.constants().get(constant) instanceof Value.Int
              && stated.of(constant).equals(Hypotheses.NONE))
          .collect(Collectors.toMap(constant -> constant, constant -> Value.of(-1)));
    }
  }

  /**
   * Returns the assumption of the proof that the changed constants violate, if any. Loads the spec with TLC, so that
   * constants defined in terms of the changed ones are checked too.
   */
  private Optional<String> excluded(TlcRun varied) {
    try {
      return new CoveredConstants(kinds, Tlc.read(varied)).mismatch();
    } catch (SpecErrorException e) {
      return Optional.of(CounterexampleCheck.brief(e.error().message()));
    }
  }

  /**
   * Returns the changes of constant values to try. Smaller models come first, so that larger ones can use what remains
   * of the transition budget.
   */
  private List<Map<Symbol, Value>> candidates() {
    Set<Map<Symbol, Value>> all = new LinkedHashSet<>();
    for (Symbol constant : spec.constantsInUse()) {
      Value value = spec.constants().get(constant);
      if (value instanceof Value.Int number) {
        // A change of sign often exposes errors, so -1 is tried unless a hypothesis excludes it.
        Stream.of(number.value().subtract(BigInteger.ONE), number.value().add(BigInteger.ONE), BigInteger.valueOf(-1))
            .map(other -> Map.of(constant, Value.of(other))).filter(change -> !change.containsValue(value))
            .filter(change -> !change.containsValue(Value.of(-1)) || excluded(change).isEmpty()).forEach(all::add);
      } else if (value instanceof Value.Bool bool) {
        all.add(Map.of(constant, Value.of(!bool.value())));
      } else if (value instanceof Value.Set set) {
        smaller(set).ifPresent(all::add);
        larger(constant, set).ifPresentOrElse(all::add,
            () -> instances.add(skipped("a larger " + constant, "no further element is known")));
      } else if (!(value instanceof Value.Str)) {
        instances.add(skipped("another " + constant, "only sets, numbers and Booleans are varied"));
      }
    }
    return all.stream().sorted(Comparator.comparing(changes -> changes.entrySet().stream()
        .anyMatch(change -> size(change.getValue()) > size(spec.constants().get(change.getKey()))))).toList();
  }

  private static long size(Value value) {
    return value instanceof Value.Int number ? number.value().longValue() : value.parts().size();
  }

  /** Removes an element from a constant set and its constant subsets. Prefers an element that no constant equals. */
  private Optional<Map<Symbol, Value>> smaller(Value.Set set) {
    return set.elements().stream().reduce((kept, next) -> spec.constants().containsValue(next) ? kept : next)
        .map(removed -> change(other -> other.contains(removed) && set.elements().containsAll(other.elements()),
            other -> other.elements().stream().filter(element -> !element.equals(removed))));
  }

  /**
   * Adds one element to a constant set. If an ASSUME declares a superset, an element of that superset is preferred.
   * Otherwise a new element is created, and is also added to all constant supersets.
   */
  private Optional<Map<Symbol, Value>> larger(Symbol constant, Value.Set set) {
    return spec.assumptions().stream().flatMap(assumption -> ProofGoal.conjuncts(assumption, null))
        .flatMap(assumption -> assumption instanceof Apply apply && apply.operator().equals("\\subseteq")
            && apply.args().get(0) instanceof Use use && use.symbol().equals(constant)
                ? elements(apply.args().get(1)) : Stream.empty())
        .filter(element -> !set.contains(element)).findFirst()
        .map(added -> Map.of(constant, Value.setOf(Stream.concat(set.elements().stream(), Stream.of(added)).toList())))
        .or(() -> set.elements().stream().reduce((first, last) -> last).flatMap(this::successor)
            .map(added -> change(other -> other.elements().containsAll(set.elements()),
                other -> Stream.concat(other.elements().stream(), Stream.of(added)))));
  }

  private Stream<Value> elements(Expression set) {
    return set instanceof Use use && spec.constants().get(use.symbol()) instanceof Value.Set value
        ? value.elements().stream()
        : set instanceof Apply apply && apply.operator().equals("$SetEnumerate")
            ? apply.args().stream().filter(Literal.class::isInstance).map(part -> ((Literal) part).value())
            : Stream.empty();
  }

  /** Returns a new set element after the given one: the next integer, or an unused name such as n3 after n2. */
  private Optional<Value> successor(Value last) {
    if (!(last instanceof Value.Str name)) {
      return Optional.of(last).filter(Value.Int.class::isInstance).map(number -> Value.of(size(number) + 1));
    }
    String fresh = IntStream.iterate(1, i -> i + 1).mapToObj(i -> name.value().replaceAll("\"|[0-9]+$", "") + i)
        .filter(other -> !spec.modelValues().contains(other) && spec.constants().values().stream()
            .noneMatch(value -> value != null && value.parts().contains(Value.of(other))))
        .findFirst().orElseThrow();
    if (spec.modelValues().contains(name.value())) {
      modelValues.add(fresh);
    }
    return Optional.of(Value.of(fresh));
  }

  private Map<Symbol, Value> change(Predicate<Value.Set> isAffected, Function<Value.Set, Stream<Value>> elements) {
    Map<Symbol, Value> changes = new LinkedHashMap<>();
    spec.constants().forEach((constant, value) -> {
      if (value instanceof Value.Set set && isAffected.test(set)) {
        changes.put(constant, Value.setOf(elements.apply(set).toList()));
      }
    });
    return changes;
  }

  /** Calls the function with a TLC run that uses the changed constants. Omits SYMMETRY, which may no longer hold. */
  private <T> T with(Map<Symbol, Value> changes, boolean isConstrained, Function<TlcRun, T> work) {
    List<String> module = new ArrayList<>(List.of("RollcallIntegers == INSTANCE Integers"));
    List<String> entries = new ArrayList<>();
    changes.forEach((constant, value) -> {
      String text = text(value, module, entries);
      // Convert a name M!C, the definition C of module M, to TLC's syntax for an override within a module.
      entries.add("CONSTANT " + (constant + " <- ").replaceFirst("(.*)!(.*)", "$2[$1] ") + "Rollcall" + module.size());
      module.add("Rollcall" + module.size() + " == " + text);
    });
    for (Symbol property : Stream.concat(spec.invariants().stream(), spec.properties().stream()).toList()) {
      if (proved.contains(property.name())) {
        // Turn a constant-level property into a state predicate. TLC refuses to load a spec with a false constant-level
        // property, and would then never check the ASSUME statements.
        boolean isConstant = !ExpressionFinder.forVariables().in(property.body(), null);
        if (isConstant) {
          module.add(IN_STATE + property + " == " + property + " /\\ ENABLED TRUE");
        }
        entries.add((spec.invariants().contains(property) ? "INVARIANT " : "PROPERTY ") + (isConstant ? IN_STATE : "")
            + property);
      }
    }
    return TemporaryModule.apply(run.withDeadlockCheck(false), String.join("\n", module), text -> {
      return Stream.concat(ConfigFile.of(text).withoutSymmetry().lines()
          .filter(line -> isConstrained || !line.matches("((ACTION_)?CONSTRAINTS?|VIEW) .*")), entries.stream())
          .collect(Collectors.joining("\n", "", "\n"));
    }, work);
  }

  /** Formats a value as TLA+, and declares a constant for each model value, which a module cannot name directly. */
  private String text(Value value, List<String> module, List<String> entries) {
    return switch (value) {
      case Value.Str name when modelValues.contains(name.value()) -> {
        String constant = "Rollcall" + module.size();
        module.add("CONSTANT " + constant);
        entries.add("CONSTANT " + constant + " = " + name);
        yield constant;
      }
      case Value.Str name ->
          '"' + name.value().replaceFirst("(?s)^\"(.*)\"$", "$1").replaceAll("[\\\\\"]", "\\\\$0") + '"';
      case Value.Set _ ->
          value.parts().stream().map(part -> text(part, module, entries)).collect(Collectors.joining(", ", "{", "}"));
      case Value.Seq _ ->
          value.parts().stream().map(part -> text(part, module, entries)).collect(Collectors.joining(", ", "<<", ">>"));
      case Value.Rec record ->
          record.fields().entrySet().stream()
              .map(field -> field.getKey() + " |-> " + text(field.getValue(), module, entries))
              .collect(Collectors.joining(", ", "[", "]"));
      default -> value.toString().replaceFirst("^-(.*)", "RollcallIntegers!-(0, $1)");
    };
  }
}
