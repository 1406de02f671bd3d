package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** A node of a spec's syntax tree, with every name resolved to its declaration. */
public sealed interface Expression {
  Place at();

  /** Returns the symbols that this expression uses, directly or through definitions. */
  default Set<Symbol> usedSymbols() {
    Set<Symbol> used = new HashSet<>();
    Spec.add(this, used);
    return used;
  }

  /** Returns the direct subexpressions, without following references to definitions. */
  default Stream<Expression> parts() {
    if (this instanceof Use use) {
      return use.args().stream();
    } else if (this instanceof Apply apply) {
      return Stream.concat(apply.args().stream(), apply.bounds().stream().map(Bound::set).filter(Objects::nonNull));
    }
    return this instanceof Instance instance
        ? Stream.concat(instance.substitutes().values().stream(), Stream.of(instance.body())) : Stream.empty();
  }

  /** The source location at which an expression begins; the line is 1-based. */
  record Place(String module, int line) {
    @Override
    public String toString() {
      return module + ".tla, line " + line;
    }
  }

  /** A number, a string, TRUE or FALSE. */
  record Literal(Value value, Place at) implements Expression {}

  /** A reference to a symbol, with arguments if it is an operator call. */
  record Use(Symbol symbol, List<Expression> args, Place at) implements Expression {}

  /**
   * An application of a built-in operator, or of an operator of a standard module.
   *
   * @param operator TLC's name for the operator, such as {@code +} or {@code $BoundedExists}
   * @param bounds the names that it binds; they may occur in the arguments. A clause of an EXCEPT binds its {@code @}
   */
  record Apply(String operator, List<Expression> args, List<Bound> bounds, Place at) implements Expression {}

  /** An expression of an instantiated module, with the substitutions for its constants and variables. */
  record Instance(Map<Symbol, Expression> substitutes, Expression body, Place at) implements Expression {}

  /**
   * Bound variables and the set that they range over.
   *
   * @param isTuple whether the variables destructure one element of the set
   * @param set null in a quantifier without bounds, and for {@code @}
   */
  record Bound(List<Symbol> names, boolean isTuple, Expression set) {}

  /** A declaration or definition. Symbols are compared by identity, not by name. */
  final class Symbol {
    public enum Kind {
      CONSTANT, VARIABLE, DEFINITION,
      /** A parameter of a definition, or a name that a quantifier binds. */
      BOUND
    }

    private final String name;
    private final Kind kind;
    private List<Symbol> params = List.of();
    private Expression body;
    private boolean isExported;

    public Symbol(String name, Kind kind) {
      this.name = name;
      this.kind = kind;
    }

    /** Sets a definition's parameters and body. Call it only once. Constants have no body. */
    public void define(List<Symbol> parameters, Expression definition) {
      params = List.copyOf(parameters);
      body = definition;
    }

    /** Marks this symbol as visible to modules that extend the root module. */
    public void export() {
      isExported = true;
    }

    /**
     * Returns whether modules that extend the root module can use this symbol. Bound names, local definitions and
     * definitions internal to an instance are not exported.
     */
    public boolean isExported() {
      return isExported;
    }

    public String name() {
      return name;
    }

    public Kind kind() {
      return kind;
    }

    public List<Symbol> params() {
      return params;
    }

    /** Returns the body of a definition, or null for any other kind of symbol. */
    public Expression body() {
      return body;
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    /** Returns a hash that is stable across runs, because the order of symbols affects Z3's running time. */
    @Override
    public int hashCode() {
      return name.hashCode();
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * A parsed spec, with the formulas that its configuration selects.
   *
   * @param constants the constants with their configured values, if any, and the definitions overridden by model
   *     values. A string that is spelled like a model value is quoted, here and in literals
   * @param modelValues the names of all model values
   * @param assumptions the ASSUME formulas of all modules
   * @param behavior the SPECIFICATION formula; null if the configuration uses INIT and NEXT
   * @param init the INIT formula; null if the configuration uses SPECIFICATION
   * @param next the NEXT formula; null if the configuration uses SPECIFICATION
   * @param names all names in scope at the end of the root module, including those of standard modules
   * @param overrides the entries of the configuration that replace a definition in use, such as {@code Nat <- Few}
   */
  record Spec(Map<Symbol, Value> constants, Set<String> modelValues, Set<Symbol> variables,
      List<Expression> assumptions, Symbol behavior, Symbol init,
      Symbol next, List<Symbol> invariants, List<Symbol> properties, Set<String> names, List<String> overrides) {

    /** Returns the constants used by the spec's behaviour formula or its properties, sorted by name. */
    public List<Symbol> constantsInUse() {
      Set<Symbol> used = new HashSet<>();
      Stream.of(Stream.of(behavior, init, next), invariants.stream(), properties.stream()).flatMap(all -> all)
          .filter(Objects::nonNull).forEach(symbol -> add(symbol, used));
      return constants.keySet().stream().filter(used::contains).sorted(Comparator.comparing(Symbol::name)).toList();
    }

    private static void add(Symbol symbol, Set<Symbol> used) {
      if (used.add(symbol) && symbol.body() != null) {
        add(symbol.body(), used);
      }
    }

    private static void add(Expression expression, Set<Symbol> used) {
      if (expression instanceof Use use) {
        add(use.symbol(), used);
      }
      expression.parts().forEach(part -> add(part, used));
    }
  }
}
