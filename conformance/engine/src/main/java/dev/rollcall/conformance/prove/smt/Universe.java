package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.EnumSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.smt.Symbols.Name;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The Z3 sorts for constant sets and strings: uninterpreted for proofs, or enumerations for a bounded search. */
public final class Universe {
  private static final String SEPARATOR = "/";

  private final Symbols symbols;
  private final Map<String, EnumSort<?>> finite = new TreeMap<>();

  /** @param elements the names of the elements of each finite sort */
  Universe(Symbols symbols, Map<String, List<String>> elements) {
    this.symbols = symbols;
    elements.forEach((sort, names) -> finite.put(sort,
        symbols.sort(Name.of(sort),
            names.stream().map(name -> new Name(sort + SEPARATOR + name, Name.of(sort), name)).toList())));
  }

  boolean isBounded() {
    return !finite.isEmpty();
  }

  Sort sort(String name) {
    return finite.containsKey(name) ? finite.get(name) : symbols.sort(Name.of(name));
  }

  /** Returns all elements of a sort, or empty if the sort is unbounded. */
  Optional<List<Expr<?>>> elements(String sort) {
    return Optional.ofNullable(finite.get(sort)).map(few -> List.of(few.getConsts()));
  }

  /** Returns all elements of a Z3 sort, or an empty list if the sort is unbounded. */
  List<Expr<?>> elements(Sort sort) {
    return elements(sort.getName().toString()).orElse(List.of());
  }

  Expr<?> element(String name, String sort) {
    return elements(sort)
        .<Expr<?>>map(few -> few.stream().filter(element -> nameOf(element).equals(name)).findFirst().orElseThrow())
        .orElseGet(() -> symbols.constant(new Name('"' + name + '"', null, new Term.NameLiteral(name)), sort(sort)));
  }

  /** Returns the TLA+ name of an element of a finite sort. */
  public static String nameOf(Expr<?> element) {
    String name = element.toString().replace("|", "");
    return name.substring(name.indexOf(SEPARATOR) + 1);
  }
}
