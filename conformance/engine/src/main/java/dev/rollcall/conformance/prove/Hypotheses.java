package dev.rollcall.conformance.prove;

import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Words what a proof takes from the configuration. {@link Theory} defines no constant without an entry here. Not
 * thread-safe.
 */
final class Hypotheses {
  /** Of a constant whose type an ASSUME gives. */
  static final Hypothesis NONE = new Hypothesis("", "", "");
  /** Of a constant whose value an ASSUME gives. */
  static final Hypothesis FIXED = new Hypothesis(null, "", "");

  private final Map<Symbol, Hypothesis> all = new HashMap<>();

  /**
   * What is assumed of a constant.
   *
   * @param range follows its name after "for any"; null if it has a single value
   * @param ofOne follows its name in a clause of its own; empty if there is none
   * @param ofSeveral the same after several names
   */
  record Hypothesis(String range, String ofOne, String ofSeveral) {
    static Hypothesis in(Object set) {
      return new Hypothesis("", "is in " + set, "are in " + set);
    }

    static Hypothesis setOf(String elements) {
      return new Hypothesis("", "is a finite set of " + elements, "are finite sets of " + elements);
    }

    static Hypothesis modelValue(List<String> sets) {
      String outside = sets.isEmpty() ? "" : " outside " + String.join(" and ", sets);
      return new Hypothesis(null, "is a model value" + outside, "are distinct model values" + outside);
    }

    static Hypothesis of(Type type) {
      String finite = type.contains(Type.SetOf.class::isInstance) ? " with finite sets" : "";
      // The length of a configured sequence is part of its type, so it is named at once.
      return type.contains(Type.Tuple.class::isInstance) ? new Hypothesis(" \\in " + type + finite, "", "")
          : in(type + finite);
    }
  }

  void add(Symbol constant, Hypothesis hypothesis) {
    all.put(constant, hypothesis);
  }

  /** Returns the constants that the proof varies, as they are named after "for any". */
  List<String> constants(Spec spec) {
    return spec.constantsInUse().stream().filter(constant -> of(constant).range != null)
        .map(constant -> constant.name() + of(constant).range).toList();
  }

  /** A constant that only an ASSUME mentions counts too, since it may restrict the others. */
  List<String> clauses(Spec spec) {
    List<Symbol> used = spec.constantsInUse();
    Map<Hypothesis, List<String>> names = new LinkedHashMap<>();
    for (Symbol constant : spec.constants().keySet()) {
      Search uses = new Search(part -> part instanceof Use use && use.symbol().equals(constant));
      Hypothesis hypothesis = of(constant);
      if (!used.contains(constant)) {
        if (spec.assumptions().stream().noneMatch(assumption -> uses.in(assumption, null))) {
          continue;
        } else if (hypothesis.range != null && !hypothesis.range.isEmpty()) {
          hypothesis = new Hypothesis("", hypothesis.range.strip(), hypothesis.range.strip());
        }
      }
      if (!hypothesis.ofOne.isEmpty()) {
        names.computeIfAbsent(hypothesis, key -> new ArrayList<>()).add(constant.name());
      }
    }
    return Stream.concat(names.entrySet().stream()
        .map(group -> String.join(" and ", group.getValue().stream().sorted().toList()) + " "
            + (group.getValue().size() == 1 ? group.getKey().ofOne : group.getKey().ofSeveral))
        .sorted(), spec.overrides().stream()).toList();
  }

  private Hypothesis of(Symbol constant) {
    return all.getOrDefault(constant, NONE);
  }
}
