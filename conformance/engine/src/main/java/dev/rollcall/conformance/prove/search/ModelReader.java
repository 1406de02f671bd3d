package dev.rollcall.conformance.prove.search;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.Model;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.smt.Connectives;
import dev.rollcall.conformance.prove.smt.Logic;
import dev.rollcall.conformance.prove.smt.SetOps;
import dev.rollcall.conformance.prove.smt.Solvers;
import dev.rollcall.conformance.prove.smt.Term;
import dev.rollcall.conformance.prove.smt.Term.Atom;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.Field;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.NameLiteral;
import dev.rollcall.conformance.prove.smt.Term.RecordTerm;
import dev.rollcall.conformance.prove.smt.Term.Sequence;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Type;
import dev.rollcall.conformance.prove.smt.Universe;
import dev.rollcall.conformance.prove.smt.Untranslatable;
import dev.rollcall.conformance.prove.translate.Translator;
import dev.rollcall.conformance.tlc.Expression.Symbol;
import dev.rollcall.conformance.trace.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the concrete values of terms from a Z3 model over a finite universe. Not thread-safe. */
final class ModelReader {
  /** The range of arguments for which an operator on integers is tabulated. */
  private static final int MIN_ARGUMENT = -1;
  private static final int MAX_ARGUMENT = 9;
  /** Z3's resource limit (rlimit) for evaluating a quantifier. */
  private static final int MAX_WORK = 1_000_000;
  /** The maximum number of values that are tested for membership in a set. */
  private static final int MAX_CANDIDATES = 5000;
  private static final int MAX_LENGTH = 100;
  /** The maximum size of a set whose subsets are enumerated. */
  private static final int MAX_BASE_SET_SIZE = 6;

  private final Logic logic;
  private final SetOps sets;
  private final Model model;

  ModelReader(Translator translator, Model model) {
    this.logic = translator.logic;
    this.sets = translator.sets;
    this.model = model;
  }

  Map<String, Value> of(Map<Symbol, Term> state) {
    Map<String, Value> values = new TreeMap<>();
    state.forEach((variable, term) -> values.put(variable.name(), of(term)));
    return new LinkedHashMap<>(values);
  }

  private boolean isTrue(BoolExpr formula) {
    Status status = Solvers.evaluate(model, formula, () -> Solvers.general(logic.z3, MAX_WORK));
    if (status == Status.UNKNOWN) {
      throw new Untranslatable("cannot be evaluated");
    }
    return status == Status.SATISFIABLE;
  }

  /** Returns the term's value. Components that cannot be read exactly become {@link Value.Unserializable}. */
  Value of(Term term) {
    try {
      return read(term);
    } catch (Untranslatable | Untranslatable.SortsOverlap | NoSuchElementException e) {
      // NoSuchElementException means that a string is missing from a finite sort, because no formula compares it with
      // the sort's elements.
      return new Value.Unserializable("a value");
    }
  }

  private Value read(Term term) {
    return switch (term) {
      case BoolTerm bool -> Value.of(isTrue(bool.value()));
      case IntTerm number -> new Value.Int(number(number));
      case NameLiteral literal -> Value.of(literal.name());
      case Atom atom -> Value.of(Universe.nameOf(model.eval(atom.value(), true)));
      case Term.Choice choice -> of(isTrue(choice.condition()) ? choice.yes() : choice.no());
      case Term.Union union -> of(isTrue(union.hasName()) ? union.name() : union.other());
      case Tuple tuple -> Value.seqOf(tuple.parts().stream().map(this::of).toList());
      case Sequence sequence -> {
        long length = number(new IntTerm(sequence.length())).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
        yield length > MAX_LENGTH ? new Value.Unserializable("a sequence of " + length) : Value.seqOf(
            LongStream.rangeClosed(1, length).mapToObj(i -> of(sequence.at().apply(new IntTerm(logic.z3.mkInt(i)))))
                .toList());
      }
      case RecordTerm record -> {
        Map<String, Value> fields = new LinkedHashMap<>();
        record.fields().forEach((name, field) -> {
          if (isTrue(field.present())) {
            fields.put(name, of(field.value()));
          }
        });
        yield Value.recOf(fields);
      }
      case SetTerm set ->
          elements(set).map(all -> Value.setOf(all.stream().map(this::of).toList()))
              .orElseGet(() -> new Value.Unserializable("a set"));
      case FunctionTerm function ->
          elements(function.domain()).map(all -> function(function, all))
              .orElseGet(() -> new Value.Unserializable("a function of many values"));
    };
  }

  /** Returns the value of a constant. An operator is returned as a table of its results. */
  Value ofConstant(Term term, boolean isOperator) {
    return isOperator && term instanceof FunctionTerm operator
        ? all(operator.domain().element(), range(MIN_ARGUMENT, MAX_ARGUMENT))
            .map(args -> function(operator, args)).orElseGet(() -> new Value.Unserializable("an operator"))
        : of(term);
  }

  private Value function(FunctionTerm function, List<Term> args) {
    Map<Value, Value> entries = new LinkedHashMap<>();
    args.forEach(arg -> entries.put(of(arg), of(function.at().apply(arg))));
    Value value = Value.funOf(entries);
    Value sequence = Value.seqOf(List.copyOf(value.parts()));
    return value.equals(sequence) ? sequence : value;
  }

  private BigInteger number(IntTerm number) {
    Expr<?> value = model.eval(number.value(), true);
    while (value.isITE()) {
      value = value.getArgs()[isTrue((BoolExpr) value.getArgs()[0]) ? 1 : 2];
    }
    if (value instanceof IntNum numeral) {
      return numeral.getBigInteger();
    }
    throw new Untranslatable("cannot be evaluated");
  }

  /** Finds a set's elements by testing candidate values. Returns empty if some element is not among the candidates. */
  private Optional<List<Term>> elements(SetTerm set) {
    // First collect the explicitly listed elements, which works for any element type. The callback receives these at
    // quantifier depth 0. It receives all other elements as quantified variables.
    List<Term> written = new ArrayList<>();
    BoolExpr hasNoOthers =
        set.each().apply(element -> logic.depth() == 0 && written.add(element) ? logic.yes : logic.no);
    if (isTrue(hasNoOthers)) {
      return Optional.of(members(set, written));
    }
    return all(set.element(), numbers(set))
        .map(all -> members(set, Stream.concat(written.stream(), all.stream()).toList()))
        .filter(members -> isTrue(set.each().apply(sets.of(members).contains())));
  }

  private List<Term> members(SetTerm set, List<Term> candidates) {
    return candidates.stream().filter(element -> isTrue(set.contains().apply(element))).toList();
  }

  /**
   * Returns candidate integers for the set's elements: the literals in its definition and their neighbours. Short gaps
   * between candidates are filled in.
   */
  private Set<BigInteger> numbers(SetTerm set) {
    SortedSet<BigInteger> numbers = set.element() == Type.Basic.ANY ? new TreeSet<>()
        : nearNumerals(List.of(model.eval(set.contains().apply(logic.sample(set.element())), false)));
    BigInteger previous = null;
    for (BigInteger next : List.copyOf(numbers)) {
      if (previous != null && next.subtract(previous).compareTo(BigInteger.valueOf(MAX_LENGTH)) <= 0) {
        range(1, next.subtract(previous).intValue()).stream().map(previous::add).forEach(numbers::add);
      }
      previous = next;
    }
    return numbers;
  }

  private static Set<BigInteger> range(int first, int last) {
    return new TreeSet<>(IntStream.rangeClosed(first, last).mapToObj(BigInteger::valueOf).toList());
  }

  /** Returns n - 1, n and n + 1 for each integer literal n in the formulas. */
  static SortedSet<BigInteger> nearNumerals(List<? extends Expr<?>> formulas) {
    return new TreeSet<>(Connectives.applications(formulas).stream().flatMap(part -> Stream.of(part.getArgs()))
        .map(part -> part.isUMinus() ? part.simplify() : part).filter(Expr::isIntNum)
        .map(part -> ((IntNum) part).getBigInteger())
        .flatMap(number -> range(-1, 1).stream().map(number::add)).toList());
  }

  /** Enumerates a type's values, using only the given integers. Returns empty if there are too many values. */
  private Optional<List<Term>> all(Type type, Set<BigInteger> numbers) {
    return switch (type) {
      case Type.Basic.INTEGER ->
          Optional.of(numbers.stream().<Term>map(number -> new IntTerm(logic.z3.mkInt(number.toString()))).toList());
      case Type.Tuple tuple -> {
        List<Optional<List<Term>>> parts = tuple.parts().stream().map(part -> all(part, numbers)).toList();
        yield product(parts).map(all -> all.stream().<Term>map(Tuple::new).toList());
      }
      case Type.RecordOf record -> records(record, numbers);
      case Type.Union union ->
          all(union.name(), numbers)
              .flatMap(names -> all(union.other(), numbers)
                  .map(others -> Stream.concat(names.stream(), others.stream()).toList()));
      case Type.SetOf set ->
          all(set.element(), numbers).filter(all -> all.size() <= MAX_BASE_SET_SIZE).map(this::subsets);
      default -> logic.elements(type);
    };
  }

  private Optional<List<Term>> records(Type.RecordOf type, Set<BigInteger> numbers) {
    List<String> names = List.copyOf(type.types().keySet());
    return product(names.stream().map(name -> all(type.types().get(name), numbers).map(values -> {
      List<Term> all = new ArrayList<>(values);
      if (type.optional().contains(name)) {
        all.add(null);
      }
      return all;
    })).toList()).map(all -> all.stream().<Term>map(values -> {
      SortedMap<String, Field> fields = new TreeMap<>();
      for (int i = 0; i < names.size(); i++) {
        if (values.get(i) != null) {
          fields.put(names.get(i), new Field(values.get(i), logic.yes));
        }
      }
      return new RecordTerm(fields);
    }).toList());
  }

  private List<Term> subsets(List<Term> all) {
    return IntStream.range(0, 1 << all.size()).<Term>mapToObj(bits -> sets.of(
        IntStream.range(0, all.size()).filter(i -> (bits >> i & 1) == 1).mapToObj(all::get).toList())).toList();
  }

  private static Optional<List<List<Term>>> product(List<Optional<List<Term>>> parts) {
    int size = 1;
    for (Optional<List<Term>> part : parts) {
      if (part.isEmpty() || size * part.get().size() > MAX_CANDIDATES) {
        return Optional.empty();
      }
      size *= part.get().size();
    }
    return Optional.of(Cartesian.product(parts.stream().map(Optional::orElseThrow).toList()));
  }
}
