package dev.rollcall.conformance.prove;

import com.microsoft.z3.EnumSort;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Sort;
import dev.rollcall.conformance.prove.Symbols.Name;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The sorts of Z3 for constant sets and strings: of any size, or with few elements that have names. */
final class Universe {
  private static final String SEPARATOR = "/";

  private final Symbols symbols;
  private final Map<String, EnumSort<?>> finite = new TreeMap<>();

  /** @param elements of each sort that has few */
  Universe(Symbols symbols, Map<String, List<String>> elements) {
    this.symbols = symbols;
    elements.forEach((sort, names) -> finite.put(sort,
        symbols.sort(Name.of(sort),
            names.stream().map(name -> new Name(sort + SEPARATOR + name, Name.of(sort), name)).toList())));
  }

  boolean isSmall() {
    return !finite.isEmpty();
  }

  Sort sort(String name) {
    return finite.containsKey(name) ? finite.get(name) : symbols.sort(Name.of(name));
  }

  /** All elements of a sort, if they are few. */
  Optional<List<Expr<?>>> elements(String sort) {
    return Optional.ofNullable(finite.get(sort)).map(few -> List.of(few.getConsts()));
  }

  /** The same for a sort of Z3; none if there are many. */
  List<Expr<?>> elements(Sort sort) {
    return elements(sort.getName().toString()).orElse(List.of());
  }

  /** The element of this name. */
  Expr<?> element(String name, String sort) {
    return elements(sort)
        .<Expr<?>>map(few -> few.stream().filter(element -> nameOf(element).equals(name)).findFirst().orElseThrow())
        .orElseGet(() -> symbols.constant(new Name('"' + name + '"', null, new Term.Word(name)), sort(sort)));
  }

  /** The name of an element where there are few. */
  static String nameOf(Expr<?> element) {
    String name = element.toString().replace("|", "");
    return name.substring(name.indexOf(SEPARATOR) + 1);
  }
}
