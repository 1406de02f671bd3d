package dev.rollcall.conformance.verify;

import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.Tlc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the variables that an action overwrites: each of its branches assigns a value that does not mention the old
 * one. The action cannot be asked to preserve them. An update such as EXCEPT does not count, and neither does an
 * assignment inside an INSTANCE. Not thread-safe.
 */
final class Overwrites {
  private final VerifyOptions options;
  private final Manifest manifest;
  private final Map<String, Goals> byModel = new HashMap<>();

  /** The {@linkplain EffectCoverage#preserving coverage goals} that a specification excludes. */
  record Goals(Set<String> names) {}

  Overwrites(VerifyOptions options, Manifest manifest) {
    this.options = options;
    this.manifest = manifest;
  }

  /** Returns whether the goal is to preserve a variable that the action overwrites in this model. */
  boolean excludes(String model, String goal) {
    return byModel.computeIfAbsent(model, name -> load(manifest.model(name).orElseThrow())).names().contains(goal);
  }

  private Goals load(Manifest.Model model) {
    ResultCache cache = new ResultCache(options.keptDir());
    String key = key(model);
    Goals goals = cache.find(key, Goals.class).filter(any -> !options.fresh())
        .orElseGet(() -> excludedBy(Tlc.read(model.runIn(options.specDir()))));
    try {
      if (key.equals(key(model))) {
        cache.put(key, goals);
      }
      return goals;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + options.keptDir(), e);
    }
  }

  private String key(Manifest.Model model) {
    return new CacheKeys(options.specDir()).of(model, "overwrites");
  }

  private static Goals excludedBy(Expression.Spec spec) {
    Set<Symbol> definitions = new HashSet<>();
    Stream.of(spec.behavior(), spec.next()).filter(Objects::nonNull).forEach(root -> collect(root.body(), definitions));
    Set<String> goals = new TreeSet<>();
    for (Symbol action : definitions) {
      spec.variables().stream().filter(variable -> action.isExported() && overwrites(action.body(), variable))
          .forEach(variable -> goals.add(EffectCoverage.preserving(action.name(), variable.name())));
    }
    return new Goals(goals);
  }

  private static void collect(Expression formula, Set<Symbol> definitions) {
    if (formula instanceof Use use && use.symbol().body() != null && definitions.add(use.symbol())) {
      collect(use.symbol().body(), definitions);
    }
    formula.parts().forEach(part -> collect(part, definitions));
  }

  private static boolean overwrites(Expression action, Symbol variable) {
    if (action instanceof Use use && use.symbol().body() != null) {
      return overwrites(use.symbol().body(), variable) && noneMentions(use.parts(), variable);
    }
    if (!(action instanceof Apply apply)) {
      return false;
    }
    List<Expression> args = apply.args();
    return switch (apply.operator()) {
      case "\\land" -> args.stream().anyMatch(conjunct -> overwrites(conjunct, variable));
      case "\\lor", "$Case" -> args.stream().allMatch(branch -> overwrites(branch, variable));
      case "$IfThenElse" -> overwrites(args.get(1), variable) && overwrites(args.get(2), variable);
      case "$Pair" -> overwrites(args.get(args.size() - 1), variable);
      case "$BoundedExists" -> overwrites(args.get(0), variable) && noneMentions(apply.parts().skip(1), variable);
      case "=" -> isPrimed(args.get(0), variable) && noneMentions(apply.parts().skip(1), variable);
      default -> false;
    };
  }

  private static boolean isPrimed(Expression formula, Symbol variable) {
    return formula instanceof Apply prime && prime.operator().equals("'")
        && prime.args().get(0) instanceof Use use && use.symbol().equals(variable);
  }

  private static boolean noneMentions(Stream<Expression> formulas, Symbol variable) {
    return formulas.noneMatch(formula -> SpecVariables.mentions(formula, variable));
  }
}
