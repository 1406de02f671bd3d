package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.Model;
import com.microsoft.z3.Status;
import dev.rollcall.conformance.prove.Term.Atom;
import dev.rollcall.conformance.prove.Term.Container;
import dev.rollcall.conformance.prove.Term.Field;
import dev.rollcall.conformance.prove.Term.Fields;
import dev.rollcall.conformance.prove.Term.Mapping;
import dev.rollcall.conformance.prove.Term.Sequence;
import dev.rollcall.conformance.prove.Term.Truth;
import dev.rollcall.conformance.prove.Term.Tuple;
import dev.rollcall.conformance.prove.Term.Whole;
import dev.rollcall.conformance.prove.Term.Word;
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

/** Reads terms in a model of Z3, where constant sets have few elements. Not thread-safe. */
final class ModelValues {
  /** The arguments for which an operator on numbers is listed. */
  private static final int LEAST = -1;
  private static final int GREATEST = 9;
  /** The work that Z3 may do to evaluate a quantifier, in its own unit. */
  private static final int MOST_WORK = 1_000_000;
  /** How many values are tried for an element of a set. */
  private static final int MOST = 5000;
  private static final int LONGEST = 100;
  /** Of sets with more elements not all subsets are tried. */
  private static final int MOST_OF_POWER_SET = 6;

  private final Logic logic;
  private final Sets sets;
  private final Model model;

  ModelValues(Translator translator, Model model) {
    this.logic = translator.logic;
    this.sets = translator.sets;
    this.model = model;
  }

  Map<String, Value> of(Map<Symbol, Term> state) {
    Map<String, Value> values = new TreeMap<>();
    state.forEach((variable, term) -> values.put(variable.name(), of(term)));
    return new LinkedHashMap<>(values);
  }

  /** Z3 leaves quantifiers over numbers unevaluated; those are decided by a solver. */
  private boolean isTrue(BoolExpr formula) {
    BoolExpr closed = (BoolExpr) model.eval(formula, true);
    if (closed.isTrue() || closed.isFalse()) {
      return closed.isTrue();
    }
    Status status = Solvers.checkOnce(Solvers.general(logic.z3, MOST_WORK), List.of(closed));
    if (status == Status.UNKNOWN) {
      throw new Untranslatable("cannot be evaluated");
    }
    return status == Status.SATISFIABLE;
  }

  /** Returns the value, in which each part that cannot be read exactly is {@link Value.Unserializable}. */
  Value of(Term term) {
    try {
      return read(term);
    } catch (Untranslatable | Untranslatable.SortsMeet | NoSuchElementException e) {
      // The last is for a string that the universe lacks, because no formula has compared it.
      return new Value.Unserializable("a value");
    }
  }

  private Value read(Term term) {
    if (term instanceof Truth truth) {
      return Value.of(isTrue(truth.value()));
    } else if (term instanceof Whole number) {
      return new Value.Int(number(number));
    } else if (term instanceof Word word) {
      return Value.of(word.name());
    } else if (term instanceof Atom atom) {
      return Value.of(Universe.nameOf(model.eval(atom.value(), true)));
    } else if (term instanceof Term.Choice choice) {
      return of(isTrue(choice.condition()) ? choice.yes() : choice.no());
    } else if (term instanceof Term.Union union) {
      return of(isTrue(union.hasName()) ? union.name() : union.other());
    } else if (term instanceof Tuple tuple) {
      return Value.seqOf(tuple.parts().stream().map(this::of).toList());
    } else if (term instanceof Sequence sequence) {
      long length = number(new Whole(sequence.length())).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
      return length > LONGEST ? new Value.Unserializable("a sequence of " + length) : Value.seqOf(
          LongStream.rangeClosed(1, length).mapToObj(i -> of(sequence.at().apply(new Whole(logic.z3.mkInt(i)))))
              .toList());
    } else if (term instanceof Fields record) {
      Map<String, Value> fields = new LinkedHashMap<>();
      record.fields().forEach((name, field) -> {
        if (isTrue(field.present())) {
          fields.put(name, of(field.value()));
        }
      });
      return Value.recOf(fields);
    } else if (term instanceof Container set) {
      return elements(set).map(all -> Value.setOf(all.stream().map(this::of).toList()))
          .orElseGet(() -> new Value.Unserializable("a set"));
    }
    Mapping function = (Mapping) term;
    return elements(function.domain()).map(all -> function(function, all))
        .orElseGet(() -> new Value.Unserializable("a function of many values"));
  }

  /** The value of a constant; of an operator, for all arguments. */
  Value ofConstant(Term term, boolean isOperator) {
    return isOperator && term instanceof Mapping operator ? all(operator.domain().element(), range(LEAST, GREATEST))
        .map(args -> function(operator, args)).orElseGet(() -> new Value.Unserializable("an operator")) : of(term);
  }

  private Value function(Mapping function, List<Term> args) {
    Map<Value, Value> entries = new LinkedHashMap<>();
    args.forEach(arg -> entries.put(of(arg), of(function.at().apply(arg))));
    Value value = Value.funOf(entries);
    Value sequence = Value.seqOf(List.copyOf(value.parts()));
    return value.equals(sequence) ? sequence : value;
  }

  private BigInteger number(Whole number) {
    Expr<?> value = model.eval(number.value(), true);
    while (value.isITE()) {
      value = value.getArgs()[isTrue((BoolExpr) value.getArgs()[0]) ? 1 : 2];
    }
    if (value instanceof IntNum numeral) {
      return numeral.getBigInteger();
    }
    throw new Untranslatable("cannot be evaluated");
  }

  /** Returns all elements of a set; empty if it has others than those that were tried. */
  private Optional<List<Term>> elements(Container set) {
    // Elements that are written out may be of any kind. Others are met only within a quantifier.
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

  private List<Term> members(Container set, List<Term> candidates) {
    return candidates.stream().filter(element -> isTrue(set.contains().apply(element))).toList();
  }

  /** Returns the numbers to try for a set: those near the numerals that define it, and between them if they are few. */
  private Set<BigInteger> numbers(Container set) {
    SortedSet<BigInteger> numbers = set.element() == Type.Basic.ANY ? new TreeSet<>()
        : nearNumerals(List.of(model.eval(set.contains().apply(logic.sample(set.element())), false)));
    BigInteger previous = null;
    for (BigInteger next : List.copyOf(numbers)) {
      if (previous != null && next.subtract(previous).compareTo(BigInteger.valueOf(LONGEST)) <= 0) {
        range(1, next.subtract(previous).intValue()).stream().map(previous::add).forEach(numbers::add);
      }
      previous = next;
    }
    return numbers;
  }

  private static Set<BigInteger> range(int first, int last) {
    return new TreeSet<>(IntStream.rangeClosed(first, last).mapToObj(BigInteger::valueOf).toList());
  }

  /** Returns the numerals in the formulas, each with its two neighbours. */
  static SortedSet<BigInteger> nearNumerals(List<? extends Expr<?>> formulas) {
    return new TreeSet<>(Connectives.applications(formulas).stream().flatMap(part -> Stream.of(part.getArgs()))
        .map(part -> part.isUMinus() ? part.simplify() : part).filter(Expr::isIntNum)
        .map(part -> ((IntNum) part).getBigInteger())
        .flatMap(number -> range(-1, 1).stream().map(number::add)).toList());
  }

  /** The values of a type that contain only these numbers; empty if there are too many. */
  private Optional<List<Term>> all(Type type, Set<BigInteger> numbers) {
    if (type == Type.Basic.INTEGER) {
      return Optional.of(numbers.stream().<Term>map(number -> new Whole(logic.z3.mkInt(number.toString()))).toList());
    } else if (type instanceof Type.Tuple tuple) {
      List<Optional<List<Term>>> parts = tuple.parts().stream().map(part -> all(part, numbers)).toList();
      return product(parts).map(all -> all.stream().<Term>map(Tuple::new).toList());
    } else if (type instanceof Type.Fields record) {
      return records(record, numbers);
    } else if (type instanceof Type.Union union) {
      return all(union.name(), numbers)
          .flatMap(names -> all(union.other(), numbers)
              .map(others -> Stream.concat(names.stream(), others.stream()).toList()));
    } else if (type instanceof Type.SetOf set) {
      return all(set.element(), numbers).filter(all -> all.size() <= MOST_OF_POWER_SET).map(this::subsets);
    }
    return logic.elements(type);
  }

  private Optional<List<Term>> records(Type.Fields type, Set<BigInteger> numbers) {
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
      return new Fields(fields);
    }).toList());
  }

  private List<Term> subsets(List<Term> all) {
    return IntStream.range(0, 1 << all.size()).<Term>mapToObj(bits -> sets.of(
        IntStream.range(0, all.size()).filter(i -> (bits >> i & 1) == 1).mapToObj(all::get).toList())).toList();
  }

  private static Optional<List<List<Term>>> product(List<Optional<List<Term>>> parts) {
    int size = 1;
    for (Optional<List<Term>> part : parts) {
      if (part.isEmpty() || size * part.get().size() > MOST) {
        return Optional.empty();
      }
      size *= part.get().size();
    }
    return Optional.of(Vocabulary.product(parts.stream().map(Optional::orElseThrow).toList()));
  }
}
