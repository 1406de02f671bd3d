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
 * Describes the assumptions that a proof takes from the TLC configuration. They appear in the proof's result.
 * {@link Theory} adds an entry whenever it defines a constant. Not thread-safe.
 */
public final class Hypotheses {
  /** Used if an ASSUME states the constant's type, so that there is no implicit assumption to report. */
  public static final Hypothesis NONE = new Hypothesis("", "", "");
  /** Used if an ASSUME fixes the constant's value. The proof covers only that value, and assumes nothing else. */
  static final Hypothesis FIXED = new Hypothesis(null, "", "");

  private final Map<Symbol, Hypothesis> all = new HashMap<>();

  /**
   * How an assumption about a constant is worded in a proof's summary, such as "proved for any Max, where Max is in
   * Nat".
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
      // Print a tuple type next to the constant's name, because it limits the proof to sequences of the configured
      // length.
      return type.contains(Type.Tuple.class::isInstance) ? new Hypothesis(" \\in " + type + finite, "", "")
          : in(type + finite);
    }
  }

  void add(Symbol constant, Hypothesis hypothesis) {
    all.put(constant, hypothesis);
  }

  /** Returns the constants that the proof generalizes over, as listed in its summary: "proved for any Max, Nodes". */
  public List<String> constants(Spec spec) {
    return spec.constantsInUse().stream().filter(constant -> of(constant).range != null)
        .map(constant -> constant.name() + of(constant).range).toList();
  }

  /**
   * Returns the assumptions for the proof's summary, as in "where Max is in Nat". A constant is included even if it
   * occurs only in an ASSUME, since it may restrict other constants.
   */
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
