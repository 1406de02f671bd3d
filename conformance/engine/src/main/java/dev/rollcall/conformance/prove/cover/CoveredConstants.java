package dev.rollcall.conformance.prove.cover;

import dev.rollcall.conformance.prove.translate.Theory;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a model's constant values against the types that a proof assumes. {@link Theory} derives those types from the
 * proof's configuration.
 *
 * <p>The model may lack some of the proof's constants. A missing set is treated as empty if the behavior spec or a
 * property uses it. For example, a proof for any set of misconfigured processes also applies to a model without such
 * processes. Other missing constants keep their values from the proof's configuration.
 */
public final class CoveredConstants {
  private final Spec proof;
  private final Spec model;
  /** The model's value for each constant of the proof; null if TLC has no finite value. */
  private final Map<Symbol, Value> values = new HashMap<>();
  private final List<Symbol> undeclared = new ArrayList<>();
  private final Set<Symbol> empty = new HashSet<>();

  /** A requirement on a constant's value, with its description for error messages. */
  private record Requirement(String name, Predicate<Value> includes) {}

  public CoveredConstants(Spec proof, Spec model) {
    this.proof = proof;
    this.model = model;
    Map<String, Value> declared = new HashMap<>();
    model.constants().forEach((constant, value) -> declared.put(constant.name(), value));
    List<Symbol> used = proof.constantsInUse();
    proof.constants().forEach((constant, value) -> {
      if (declared.containsKey(constant.name())) {
        values.put(constant, declared.get(constant.name()));
        return;
      } else if (value instanceof Value.Set && used.contains(constant)) {
        empty.add(constant);
      }
      values.put(constant, empty.contains(constant) ? Value.setOf() : value);
      undeclared.add(constant);
    });
  }

  Set<Symbol> takenAsEmpty() {
    return Set.copyOf(empty);
  }

  /** Returns the constant assignments that the model's configuration lacks, in TLC's syntax. */
  List<String> undeclared() {
    return undeclared.stream().filter(constant -> values.get(constant) != null)
        .map(constant -> constant + " = " + text(values.get(constant), proof)).toList();
  }

  /** Describes the first constant whose value violates a hypothesis of the proof. */
  public Optional<String> mismatch() {
    for (Map.Entry<Symbol, Value> constant : proof.constants().entrySet()) {
      Value value = values.get(constant.getKey());
      Spec source = undeclared.contains(constant.getKey()) ? proof : model;
      for (Requirement requirement : requirements(constant.getKey(), source)) {
        if (!requirement.includes.test(value)) {
          return Optional.of("the proof takes " + constant.getKey() + " to be " + requirement.name + ", but it "
              + (value == null ? "has no finite value" : "is " + text(value, source)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the proof's requirements on a constant's value, apart from those in ASSUME statements. */
  private List<Requirement> requirements(Symbol constant, Spec source) {
    Value example = proof.constants().get(constant);
    if (example instanceof Value.Int number) {
      return List.of(number.value().signum() < 0 ? new Requirement("an integer", Value.Int.class::isInstance)
          : new Requirement("a natural number", value -> value instanceof Value.Int n && n.value().signum() >= 0));
    } else if (example instanceof Value.Bool) {
      return List.of(new Requirement("a boolean", Value.Bool.class::isInstance));
    } else if (example instanceof Value.Str) {
      return nameRequirements(example, source);
    }
    List<Requirement> requirements =
        example instanceof Value.Set set && !set.elements().isEmpty() ? setRequirements(set, source) : List.of();
    // Infer the value's type in both the proof and the model, because their constant sets may differ. Those sets affect
    // the type: a record counts as a function only if its field names form a constant set.
    return !requirements.isEmpty() ? requirements : Theory.configuredType(constant, proof)
        .map(type -> new Requirement("an element of " + type, value -> Stream.of(source, proof)
            .flatMap(spec -> Theory.configuredType(value, spec).stream()).anyMatch(type::includes)))
        .stream().toList();
  }

  private List<Requirement> nameRequirements(Value example, Spec source) {
    List<Requirement> elements = setsOfNames(set -> set.contains(example)).stream()
        .map(set -> new Requirement("an element of " + set, value -> value != null && contains(set, value))).toList();
    if (!elements.isEmpty()) {
      return elements;
    }
    return List.of(isModelValue(example, proof)
        ? new Requirement("the model value " + example, value -> example.equals(value) && isModelValue(value, source))
        : new Requirement("a string", value -> value instanceof Value.Str && !isModelValue(value, source)));
  }

  private List<Requirement> setRequirements(Value.Set example, Spec source) {
    if (isSetOf(example, element -> isModelValue(element, proof))) {
      // The proof assumes that no constant set of model values contains a standalone model value such as None.
      List<Value> apart = source.modelValues().stream().sorted().map(Value::of)
          .filter(name -> isModelValue(name, proof) && setsOfNames(set -> set.contains(name)).isEmpty()).toList();
      return List.of(new Requirement("a set of model values"
          + (apart.isEmpty() ? "" : " other than " + Value.setOf(apart)),
          value -> isSetOf(value, element -> isModelValue(element, source) && !apart.contains(element))));
    } else if (isSetOf(example, Value.Str.class::isInstance)) {
      return List
          .of(new Requirement("a set of strings or model values",
              value -> isSetOf(value, Value.Str.class::isInstance)));
    } else if (isSetOf(example, Value.Int.class::isInstance)) {
      return List.of(new Requirement("a set of integers", value -> isSetOf(value, Value.Int.class::isInstance)));
    }
    return setsOfNames(set -> isSetOf(example, member -> isSetOf(member, set::contains))).stream().limit(1)
        .map(set -> new Requirement("a set of subsets of " + set,
            value -> isSetOf(value, member -> isSetOf(member, element -> contains(set, element)))))
        .toList();
  }

  /**
   * Returns the proof's constant sets that match the predicate. Considers only non-empty sets of strings or model
   * values.
   */
  private List<Symbol> setsOfNames(Predicate<Value.Set> test) {
    return proof.constants().entrySet().stream()
        .filter(constant -> constant.getValue() instanceof Value.Set set && !set.elements().isEmpty()
            && isSetOf(set, Value.Str.class::isInstance) && test.test(set))
        .map(Map.Entry::getKey).toList();
  }

  private boolean contains(Symbol set, Value element) {
    return values.get(set) instanceof Value.Set value && value.contains(element);
  }

  private static boolean isSetOf(Value value, Predicate<Value> element) {
    return value instanceof Value.Set set && set.elements().stream().allMatch(element);
  }

  private static boolean isModelValue(Value value, Spec spec) {
    return value instanceof Value.Str name && spec.modelValues().contains(name.value());
  }

  private static String text(Value value, Spec spec) {
    if (value instanceof Value.Set set) {
      return set.elements().stream().map(element -> text(element, spec)).collect(Collectors.joining(", ", "{", "}"));
    }
    boolean needsQuotes =
        value instanceof Value.Str name && !isModelValue(name, spec) && !name.value().startsWith("\"");
    return needsQuotes ? "\"" + value + "\"" : value.toString();
  }
}
