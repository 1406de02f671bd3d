package dev.rollcall.conformance.prove;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Model;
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
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads terms in a model of Z3, where constant sets have few elements. Not thread-safe. */
final class ModelValues {
  /** Elements of sets and arguments of functions are looked for among these numbers. */
  private static final int LEAST = -1;
  private static final int GREATEST = 9;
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

  private boolean isTrue(BoolExpr formula) {
    return model.eval(formula, true).isTrue();
  }

  Value of(Term term) {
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
    return isOperator && term instanceof Mapping operator ? all(operator.domain().element())
        .map(args -> function(operator, args)).orElseGet(() -> new Value.Unserializable("an operator")) : of(term);
  }

  private Value function(Mapping function, List<Term> args) {
    Map<Value, Value> entries = new LinkedHashMap<>();
    args.forEach(arg -> entries.put(of(arg), of(function.at().apply(arg))));
    return Value.funOf(entries);
  }

  private BigInteger number(Whole number) {
    return new BigInteger(model.eval(number.value(), true).toString());
  }

  private Optional<List<Term>> elements(Container set) {
    try {
      return all(set.element())
          .map(all -> all.stream().filter(element -> isTrue(set.contains().apply(element))).toList())
          .filter(members -> members.stream()
              .noneMatch(member -> member instanceof Whole last && number(last).equals(BigInteger.valueOf(GREATEST))));
    } catch (Untranslatable | Untranslatable.SortsMeet e) {
      // Z3 knows nothing of a set of sets.
      return Optional.empty();
    }
  }

  /** The values of a type, those of numbers only as far as they are small; empty if there are too many. */
  private Optional<List<Term>> all(Type type) {
    if (type == Type.Basic.INTEGER) {
      return Optional
          .of(IntStream.rangeClosed(LEAST, GREATEST).<Term>mapToObj(i -> new Whole(logic.z3.mkInt(i))).toList());
    } else if (type instanceof Type.Tuple tuple) {
      List<Optional<List<Term>>> parts = tuple.parts().stream().map(this::all).toList();
      return product(parts).map(all -> all.stream().<Term>map(Tuple::new).toList());
    } else if (type instanceof Type.Fields record) {
      return records(record);
    } else if (type instanceof Type.Union union) {
      return all(union.name())
          .flatMap(names -> all(union.other()).map(others -> Stream.concat(names.stream(), others.stream()).toList()));
    } else if (type instanceof Type.SetOf set) {
      return all(set.element()).filter(all -> all.size() <= MOST_OF_POWER_SET).map(this::subsets);
    }
    return logic.elements(type);
  }

  private Optional<List<Term>> records(Type.Fields type) {
    List<String> names = List.copyOf(type.types().keySet());
    return product(names.stream().map(name -> all(type.types().get(name)).map(values -> {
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
    List<List<Term>> all = List.of(List.of());
    for (Optional<List<Term>> part : parts) {
      if (part.isEmpty() || all.size() * part.get().size() > MOST) {
        return Optional.empty();
      }
      all = all.stream().flatMap(former -> part.get().stream().map(next -> {
        List<Term> longer = new ArrayList<>(former);
        longer.add(next);
        return longer;
      })).toList();
    }
    return Optional.of(all);
  }
}
