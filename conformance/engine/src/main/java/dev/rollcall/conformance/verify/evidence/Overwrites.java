package dev.rollcall.conformance.verify.evidence;

import dev.rollcall.conformance.explore.EffectCoverage;
import dev.rollcall.conformance.model.Manifest;
import dev.rollcall.conformance.model.SpecVariables;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.verify.jobs.CacheKeys;
import dev.rollcall.conformance.verify.jobs.ResultCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the variables that an action overwrites, meaning that each of its branches assigns a value that does not
 * mention the old one. The coverage goal of preserving such a variable does not apply to the action. An update such as
 * EXCEPT does not count as overwriting, and neither does an assignment inside an INSTANCE. Not thread-safe.
 */
public final class Overwrites {
  private final Path specDir;
  private final ResultCache cache;
  private final Manifest manifest;
  private final Map<String, Goals> byModel = new HashMap<>();

  /** The {@linkplain EffectCoverage#preserving coverage goals} that a specification makes impossible. */
  record Goals(Set<String> names) {}

  public Overwrites(Path specDir, ResultCache cache, Manifest manifest) {
    this.specDir = specDir;
    this.cache = cache;
    this.manifest = manifest;
  }

  /** Returns whether the goal is to preserve a variable that the action overwrites in this model. */
  public boolean excludes(String model, String goal) {
    return byModel.computeIfAbsent(model, name -> load(manifest.model(name).orElseThrow())).names().contains(goal);
  }

  private Goals load(Manifest.Model model) {
    try {
      return cache.findOrCompute(new CacheKeys(specDir).of(model, "overwrites"), Goals.class,
          () -> excludedBy(Tlc.read(model.runIn(specDir))));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to the result cache", e);
    }
  }

  private static Goals excludedBy(Expression.Spec spec) {
    List<Symbol> definitions = Stream.of(spec.behavior(), spec.next()).filter(Objects::nonNull)
        .flatMap(root -> root.body().usedSymbols().stream()).filter(symbol -> symbol.body() != null).toList();
    Set<String> goals = new TreeSet<>();
    for (Symbol action : definitions) {
      spec.variables().stream().filter(variable -> action.isExported() && overwrites(action.body(), variable))
          .forEach(variable -> goals.add(EffectCoverage.preserving(action.name(), variable.name())));
    }
    return new Goals(goals);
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
      case "$Pair" -> overwrites(args.getLast(), variable);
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
