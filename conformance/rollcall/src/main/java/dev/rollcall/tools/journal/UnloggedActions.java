package dev.rollcall.tools.journal;

import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Apply;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Expression.Use;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the actions that produce no journal event: those of {@code TraceSteps} that declare all of {@code store}
 * UNCHANGED.
 *
 * <p>It is not enough that a single step changes no variable of the store. A heartbeat often changes none, because the
 * specification omits its counter, and a journal that lacks a necessary heartbeat must be rejected.
 */
final class UnloggedActions {
  private UnloggedActions() {}

  /** Returns the names of the unlogged actions, and of any other definitions that keep the store unchanged. */
  static Set<String> of(TlcRun journalSpec) {
    Set<Symbol> used = Tlc.read(journalSpec).behavior().body().usedSymbols();
    List<Symbol> store = variables(definition("store", used)).toList();
    return definition("TraceSteps", used).usedSymbols().stream().filter(symbol -> symbol.body() != null)
        .filter(action -> store.stream().allMatch(variable -> keeps(action.body(), variable))).map(Symbol::name)
        .collect(Collectors.toSet());
  }

  private static Expression definition(String name, Set<Symbol> used) {
    return used.stream().filter(symbol -> symbol.isExported() && symbol.body() != null && symbol.name().equals(name))
        .findFirst().orElseThrow(() -> new IllegalArgumentException(
            "TraceElectionsSpec must use a definition named " + name + "; journal validation depends on it"))
        .body();
  }

  /** Returns whether each branch of the formula declares the variable UNCHANGED. */
  private static boolean keeps(Expression formula, Symbol variable) {
    if (formula instanceof Use use) {
      return use.symbol().body() != null && keeps(use.symbol().body(), variable);
    }
    return formula instanceof Apply apply && switch (apply.operator()) {
      case "UNCHANGED" -> variables(apply.args().get(0)).anyMatch(variable::equals);
      case "\\land" -> apply.args().stream().anyMatch(conjunct -> keeps(conjunct, variable));
      case "\\lor", "$BoundedExists" -> apply.args().stream().allMatch(branch -> keeps(branch, variable));
      case "$IfThenElse" -> apply.args().stream().skip(1).allMatch(branch -> keeps(branch, variable));
      default -> false;
    };
  }

  /** Returns the variables of a nested tuple. */
  private static Stream<Symbol> variables(Expression tuple) {
    if (tuple instanceof Use use) {
      return use.symbol().body() == null ? Stream.of(use.symbol()) : variables(use.symbol().body());
    }
    return tuple instanceof Apply apply && apply.operator().equals("$Tuple")
        ? apply.args().stream().flatMap(UnloggedActions::variables) : Stream.empty();
  }
}
