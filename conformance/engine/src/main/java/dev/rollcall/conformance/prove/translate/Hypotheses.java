package dev.rollcall.conformance.prove.translate;

import dev.rollcall.conformance.prove.smt.Type;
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
 * Describes the assumptions that a proof takes from the configuration, for its verdict. {@link Theory} adds an entry
 * for every constant that it defines. Not thread-safe.
 */
public final class Hypotheses {
  /** The hypothesis for a constant whose type is stated in an ASSUME. */
  public static final Hypothesis NONE = new Hypothesis("", "", "");
  /** The hypothesis for a constant whose value is stated in an ASSUME. */
  static final Hypothesis FIXED = new Hypothesis(null, "", "");

  private final Map<Symbol, Hypothesis> all = new HashMap<>();

  /**
   * The wording of an assumption about a constant.
   *
   * @param range the text after the constant's name in the "for any" list; null if the constant has a single value
   * @param singular the text after the constant's name in the "where" clause; empty if no clause is needed
   * @param plural the plural form of that text
   */
  public record Hypothesis(String range, String singular, String plural) {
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
      // A tuple type fixes the length of a configured sequence, so it is shown right next to the constant.
      return type.contains(Type.Tuple.class::isInstance) ? new Hypothesis(" \\in " + type + finite, "", "")
          : in(type + finite);
    }
  }

  void add(Symbol constant, Hypothesis hypothesis) {
    all.put(constant, hypothesis);
  }

  /** Returns the constants that the proof generalizes over, for the "for any" list of the verdict. */
  public List<String> constants(Spec spec) {
    return spec.constantsInUse().stream().filter(constant -> of(constant).range != null)
        .map(constant -> constant.name() + of(constant).range).toList();
  }

  /** Returns the verdict's "where" clauses. Constants used only in an ASSUME count, since they may restrict others. */
  public List<String> clauses(Spec spec) {
    List<Symbol> used = spec.constantsInUse();
    Map<Hypothesis, List<String>> names = new LinkedHashMap<>();
    for (Symbol constant : spec.constants().keySet()) {
      ExpressionFinder uses = new ExpressionFinder(part -> part instanceof Use use && use.symbol().equals(constant));
      Hypothesis hypothesis = of(constant);
      if (!used.contains(constant)) {
        if (spec.assumptions().stream().noneMatch(assumption -> uses.in(assumption, null))) {
          continue;
        } else if (hypothesis.range != null && !hypothesis.range.isEmpty()) {
          hypothesis = new Hypothesis("", hypothesis.range.strip(), hypothesis.range.strip());
        }
      }
      if (!hypothesis.singular.isEmpty()) {
        names.computeIfAbsent(hypothesis, key -> new ArrayList<>()).add(constant.name());
      }
    }
    return Stream.concat(names.entrySet().stream()
        .map(group -> String.join(" and ", group.getValue().stream().sorted().toList()) + " "
            + (group.getValue().size() == 1 ? group.getKey().singular : group.getKey().plural))
        .sorted(), spec.overrides().stream()).toList();
  }

  public Hypothesis of(Symbol constant) {
    return all.getOrDefault(constant, NONE);
  }
}
