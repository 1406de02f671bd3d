package dev.rollcall.conformance.tlc;

import dev.rollcall.conformance.trace.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** An expression of a spec, as TLC has parsed it: each name is resolved to what it stands for. */
public sealed interface Expression {
  Place at();

  /** Returns the expressions that this one is made of, without the definitions that it names. */
  default Stream<Expression> parts() {
    if (this instanceof Use use) {
      return use.args().stream();
    } else if (this instanceof Apply apply) {
      return Stream.concat(apply.args().stream(), apply.bounds().stream().map(Bound::set).filter(Objects::nonNull));
    }
    return this instanceof Instance instance
        ? Stream.concat(instance.substitutes().values().stream(), Stream.of(instance.body())) : Stream.empty();
  }

  /** The place where an expression begins; the line is 1-based. */
  record Place(String module, int line) {
    @Override
    public String toString() {
      return module + ".tla, line " + line;
    }
  }

  /** A number, a string, TRUE or FALSE. */
  record Literal(Value value, Place at) implements Expression {}

  /** A name, with arguments if it is an operator that is applied. */
  record Use(Symbol symbol, List<Expression> args, Place at) implements Expression {}

  /**
   * An operator of TLA+ or of a standard module is applied.
   *
   * @param operator as TLC calls it, such as {@code +} or {@code $BoundedExists}
   * @param bounds the names that it binds; they may occur in the arguments. A clause of an EXCEPT binds its {@code @}
   */
  record Apply(String operator, List<Expression> args, List<Bound> bounds, Place at) implements Expression {}

  /** An expression of an instantiated module, whose constants and variables stand for others. */
  record Instance(Map<Symbol, Expression> substitutes, Expression body, Place at) implements Expression {}

  /**
   * Names that range over a set.
   *
   * @param isTuple whether they are the parts of one element
   * @param set null in a quantifier without bounds, and for {@code @}
   */
  record Bound(List<Symbol> names, boolean isTuple, Expression set) {}

  /** A declaration or definition that names refer to. Two symbols of one name are different. */
  final class Symbol {
    /** The kinds of names. */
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

    /** Gives a definition its parameters and body, once. A constant has no body. */
    public void define(List<Symbol> parameters, Expression definition) {
      params = List.copyOf(parameters);
      body = definition;
    }

    /** Records that a module which extends the root module can use this name. */
    public void export() {
      isExported = true;
    }

    /** Returns false for a bound name, a local definition, and a definition that is only known inside an instance. */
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

    /** The body of a definition; null for all else. */
    public Expression body() {
      return body;
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    /** The same in each run, because the order of symbols in a map decides how much work a formula takes Z3. */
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
   * A spec with the names that its configuration gives.
   *
   * @param constants with their values in the configuration, if they have any. Also the definitions that it gives model
   *     values. A string that is spelled like a model value has quotes around it, here and in literals
   * @param modelValues the names of all model values
   * @param assumptions what the modules ASSUME
   * @param behavior under SPECIFICATION; null where the configuration has INIT and NEXT
   * @param init null where it has SPECIFICATION
   * @param next null where it has SPECIFICATION
   * @param names all that have a meaning at the end of the root module, including those of standard modules
   * @param overrides the entries of the configuration that replace a definition in use, such as {@code Nat <- Few}
   */
  record Spec(Map<Symbol, Value> constants, Set<String> modelValues, Set<Symbol> variables,
      List<Expression> assumptions, Symbol behavior, Symbol init,
      Symbol next, List<Symbol> invariants, List<Symbol> properties, Set<String> names, List<String> overrides) {

    /** A spec without overrides. */
    public Spec(Map<Symbol, Value> constants, Set<String> modelValues, Set<Symbol> variables,
        List<Expression> assumptions, Symbol behavior, Symbol init, Symbol next, List<Symbol> invariants,
        List<Symbol> properties, Set<String> names) {
      this(constants, modelValues, variables, assumptions, behavior, init, next, invariants, properties, names,
          List.of());
    }

    /** Returns the constants on which the behaviour or a property depends, by name. */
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
