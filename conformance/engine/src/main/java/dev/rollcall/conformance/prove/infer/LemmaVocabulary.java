package dev.rollcall.conformance.prove.infer;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.search.Cartesian;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Encoding;
import dev.rollcall.conformance.prove.translate.ExpressionFinder;
import dev.rollcall.conformance.tlc.Expression;
import dev.rollcall.conformance.tlc.Expression.Bound;
import dev.rollcall.conformance.tlc.Expression.Spec;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.tlc.Tlc;
import dev.rollcall.conformance.tlc.TlcRun;
import dev.rollcall.conformance.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The building blocks of lemmas: the sets to quantify over, and the atoms that both Z3 and TLC can evaluate. */
final class LemmaVocabulary {
  private static final int MAX_PARAMS = 3;
  private static final int MAX_RANGES = 8;
  private static final int MAX_ELEMENTS = 8;

  /**
   * Matches the tokens that count towards an atomic formula's complexity. A string literal counts twice, so a named set
   * is preferred to a list of strings.
   */
  private static final Pattern WEIGHTED_TOKEN = Pattern.compile("(?<![\\w\\\\])\\w+|\"(?=\\w)");

  final List<Range> ranges = new ArrayList<>();
  final List<Atom> atoms = new ArrayList<>();
  private final Set<String> names;
  private final AtomCollector formulas;

  /**
   * A constant set that lemmas can quantify over.
   *
   * @param size the set's size in the configuration
   * @param variables the names of the bound variables that range over this set in the spec, the shortest first
   */
  record Range(Expression set, String text, Type element, int size, List<String> variables) {
    boolean has(Type type) {
      return element.general().withFiniteSets(true).equals(type.general().withFiniteSets(true));
    }
  }

  /**
   * An atomic formula.
   *
   * @param ranges for each parameter, the index of the set that it ranges over
   * @param text the formula in TLA+, with placeholders for the parameters
   */
  record Atom(Expression formula, List<Symbol> params, List<Integer> ranges, String text, String negation) {
    /** Returns the atom's textual complexity, which is used to prefer readable lemmas. */
    int weight() {
      return (int) WEIGHTED_TOKEN.matcher(text).results().count();
    }

    String text(boolean isPositive, List<String> args) {
      String written = isPositive ? text : negation;
      for (int i = 0; i < args.size(); i++) {
        written = written.replace(TlaPrinter.placeholder(i), args.get(i));
      }
      return written;
    }
  }

  LemmaVocabulary(TlcRun run, Spec spec, Encoding encoding) {
    this.names = spec.names();
    this.formulas = new AtomCollector(spec, encoding);
    addRanges(run);
    Set<BoolExpr> seen = new HashSet<>(List.of(encoding.logic.yes, encoding.logic.no));
    Stream<Expression> equalities = ranges.stream()
        .map(range -> AtomCollector.apply("=", formulas.any(range.element), formulas.any(range.element)));
    Stream.concat(formulas.all.stream(), equalities).forEach(formula -> {
      List<Symbol> params = formulas.params(formula);
      Optional<String> text = text(formula, params);
      if (params.size() <= MAX_PARAMS && text.isPresent()
          && formulas.value(formula).orElse(null) instanceof BoolTerm bool && seen.add(bool.value())) {
        seen.add(encoding.logic.not(bool.value()));
        String negation = new TlaPrinter(names, params).negated(formula);
        Cartesian.product(params.stream().map(param -> indices(ranges, range -> range.has(formulas.typeOf(param))))
            .toList()).forEach(sets -> atoms.add(new Atom(formula, params, sets, text.get(), negation)));
      }
    });
  }

  private void addRanges(TlcRun run) {
    Map<String, List<Bound>> bounds = new LinkedHashMap<>();
    ExpressionFinder variables = ExpressionFinder.forVariables();
    formulas.bounds.forEach(bound -> text(bound.set(), List.of()).filter(text -> !variables.in(bound.set(), null))
        .ifPresent(text -> bounds.computeIfAbsent(text, key -> new ArrayList<>()).add(bound)));
    Map<String, Value> values = Tlc.evaluate(run.withSets(bounds.keySet()), tlc -> tlc.spec().constants());
    Set<Term> seen = new HashSet<>();
    bounds.forEach((text, all) -> {
      Expression set = all.get(0).set();
      Type element = ((SetTerm) formulas.value(set).orElseThrow()).element();
      if (ranges.size() < MAX_RANGES && values.get(text) instanceof Value.Set value && !value.elements().isEmpty()
          && value.elements().size() <= MAX_ELEMENTS && isSimple(element)
          && formulas.value(AtomCollector.apply("\\in", formulas.any(element), set)).filter(seen::add).isPresent()) {
        ranges.add(new Range(set, text, element, value.elements().size(),
            all.stream().flatMap(bound -> bound.names().stream()).map(Symbol::name).distinct()
                .sorted(Comparator.comparingInt(String::length)).toList()));
      }
    });
  }

  /**
   * Returns whether a lemma can quantify over this type. Tuples are excluded because each component gets its own
   * variable, and functions because Z3 cannot quantify over them.
   */
  private static boolean isSimple(Type element) {
    return !(element instanceof Type.Tuple)
        && !element.contains(part -> part instanceof Type.Function || part instanceof Type.Sequence);
  }

  private Optional<String> text(Expression expression, List<Symbol> params) {
    try {
      return Optional.of(new TlaPrinter(names, params).of(expression));
    } catch (Untranslatable e) {
      return Optional.empty();
    }
  }

  /** Returns distinct names for variables over the ranges, preferring the names that the specification uses. */
  List<String> variables(List<Integer> sets) {
    List<String> chosen = new ArrayList<>();
    for (int set : sets) {
      List<String> usual = ranges.get(set).variables;
      chosen.add(Stream.concat(usual.stream(), numbered(usual.get(0)))
          .filter(name -> isFree(name) && !chosen.contains(name)).findFirst().orElseThrow());
    }
    return chosen;
  }

  /** Returns the names stem1, stem2 and so on, skipping those that the root module uses. */
  Stream<String> numbered(String stem) {
    return Stream.iterate(1, i -> i + 1).map(i -> stem + i).filter(this::isFree);
  }

  private boolean isFree(String name) {
    return names.stream().noneMatch(taken -> taken.equals(name) || taken.startsWith(name + "!"));
  }

  static <T> List<Integer> indices(List<T> all, Predicate<T> wanted) {
    return IntStream.range(0, all.size()).filter(i -> wanted.test(all.get(i))).boxed().toList();
  }
}
