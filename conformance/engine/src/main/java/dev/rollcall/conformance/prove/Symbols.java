package dev.rollcall.conformance.prove;

import com.microsoft.z3.Context;
import com.microsoft.z3.EnumSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.Prover.UnprovableException;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares all constants, functions and sorts of a context. Z3 identifies them by their text, and would take two with
 * the same text to be equal. So this table rejects a second meaning for a text. Not thread-safe.
 */
final class Symbols {
  private final Context z3;
  private final Map<String, Name> functions = new HashMap<>();
  private final Map<String, Name> sorts = new HashMap<>();

  /** What a symbol says about a value. */
  enum Role {
    /** Whether a record has the field. */
    IS_PRESENT("?"),
    /** Whether a union is a string or a model value. */
    HAS_NAME("!hasName"),
    /** The two alternatives of a union. */
    NAME("!name"), OTHER("!other"), LENGTH("!length"), DOMAIN("!domain"),
    /** The result of a function or a sequence, or membership in a set. */
    AT("[]");

    private final String suffix;

    Role(String suffix) {
      this.suffix = suffix;
    }
  }

  /**
   * The text of a symbol, with its meaning.
   *
   * @param whole the value of which it is a part; null if there is none
   * @param meaning which part it is, or what it stands for
   */
  record Name(String text, Name whole, Object meaning) {
    /** A symbol that the translation introduces. */
    static Name of(String text) {
      return new Name(text, null, text);
    }

    static Name of(Symbol declared) {
      return new Name(declared.name(), null, declared);
    }

    Name with(Role role) {
      return new Name(text + role.suffix, this, role);
    }

    /** @param key the name of a field, or a position */
    Name part(Object key) {
      return new Name(text + "." + key, this, key);
    }

    @Override
    public String toString() {
      return whole == null ? text : meaning + " of " + whole;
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

  /** Returns a constant that differs from all others, whatever their texts are. */
  <R extends Sort> Expr<R> fresh(String prefix, R sort) {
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
      throw new UnprovableException("needs the Z3 symbol " + name.text + " both for " + first + " and for " + name
          + ": rename one of them");
    }
    return name.text;
  }
}
