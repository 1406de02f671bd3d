package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.Context;
import com.microsoft.z3.EnumSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.smt.Untranslatable.NameClash;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The symbol table of a Z3 context. Z3 treats constants, functions or sorts with the same name as equal, so this table
 * rejects a name that is already used for something else. Not thread-safe.
 */
public final class Symbols {
  private final Context z3;
  private final Map<String, Name> functions = new HashMap<>();
  private final Map<String, Name> sorts = new HashMap<>();

  /** Identifies which component of a composite value a Z3 symbol represents. */
  enum Role {
    /** Whether an optional record field is present. */
    IS_PRESENT("?"),
    /** The tag of a union type such as "integer or None". True if the value is a string or model value. */
    HAS_NAME("!hasName"),
    /**
     * The two alternatives of a union type. The first holds strings and model values, and the second all other values.
     */
    NAME("!name"), OTHER("!other"), LENGTH("!length"), DOMAIN("!domain"),
    /** The result of applying a function, indexing a sequence, or testing membership in a set. */
    AT("[]");

    private final String suffix;

    Role(String suffix) {
      this.suffix = suffix;
    }
  }

  /**
   * The name and meaning of a Z3 symbol.
   *
   * @param parent the enclosing composite value, or null for a top-level symbol
   * @param meaning what the symbol represents: a declaration, or a component of the enclosing value
   */
  record Name(String text, Name parent, Object meaning) {
    /** Returns the name of an auxiliary symbol that the translation introduces. */
    static Name of(String text) {
      return new Name(text, null, text);
    }

    static Name of(Symbol declared) {
      return new Name(declared.name(), null, declared);
    }

    Name with(Role role) {
      return new Name(text + role.suffix, this, role);
    }

    /** Returns the name of the record field or tuple element with the given key. */
    Name part(Object key) {
      return new Name(text + "." + key, this, key);
    }

    @Override
    public String toString() {
      return parent == null ? text : meaning + " of " + parent;
    }
  }

  Symbols(Context z3) {
    this.z3 = z3;
  }

  <R extends Sort> FuncDecl<R> function(Name name, List<Expr<?>> args, R result) {
    return z3.mkFuncDecl(claim(functions, name), args.stream().map(Expr::getSort).toArray(Sort[]::new), result);
  }

  <R extends Sort> Expr<R> constant(Name name, R sort) {
    return z3.mkConst(claim(functions, name), sort);
  }

  /** Returns a new constant that cannot clash with any other symbol. */
  public <R extends Sort> Expr<R> fresh(String prefix, R sort) {
    return z3.mkFreshConst(prefix, sort);
  }

  Sort sort(Name name) {
    return z3.mkUninterpretedSort(claim(sorts, name));
  }

  EnumSort<?> sort(Name name, List<Name> elements) {
    return z3.mkEnumSort(claim(sorts, name),
        elements.stream().map(element -> claim(functions, element)).toArray(String[]::new));
  }

  private static String claim(Map<String, Name> table, Name name) {
    Name first = table.putIfAbsent(name.text, name);
    if (first != null && !first.equals(name)) {
      throw new NameClash("needs the Z3 symbol " + name.text + " both for " + first + " and for " + name
          + ": rename one of them");
    }
    return name.text;
  }
}
