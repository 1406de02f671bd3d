package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import dev.rollcall.conformance.prove.smt.Term.Atom;
import dev.rollcall.conformance.prove.smt.Term.BoolTerm;
import dev.rollcall.conformance.prove.smt.Term.Choice;
import dev.rollcall.conformance.prove.smt.Term.Field;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.RecordTerm;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Term.Union;
import dev.rollcall.conformance.prove.smt.Type.Basic;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds equality and if-then-else for two terms, which may have different representations, such as a tuple and a
 * function. Not thread-safe.
 */
final class TermPairs {
  private final Logic logic;

  TermPairs(Logic logic) {
    this.logic = logic;
  }

  private void noteForms(Term a, Term b) {
    boolean areLists = !(a instanceof FunctionTerm || b instanceof FunctionTerm) && areSequences(a, b);
    if (a != null && b != null && a.getClass() != b.getClass() && !(a.isName() && b.isName()) && !areLists) {
      logic.noteMixedUse();
    }
  }

  Term ite(BoolExpr condition, Term then, Term otherwise) {
    noteForms(then, otherwise);
    if (otherwise == null || then != null && (condition.equals(logic.yes) || then.equals(otherwise))) {
      return then;
    } else if (then == null || condition.equals(logic.no)) {
      return otherwise;
    } else if (then.isName() && otherwise.isName()) {
      String sort = then instanceof Atom a ? a.sort() : otherwise instanceof Atom b ? b.sort() : null;
      return sort == null ? new Choice(condition, then, otherwise)
          : new Atom(logic.ite(condition, logic.atom(then, sort), logic.atom(otherwise, sort)), sort);
    } else if (then.isName() || otherwise.isName() || then instanceof Union || otherwise instanceof Union) {
      Union a = logic.union(then);
      Union b = logic.union(otherwise);
      return new Union(logic.choose(condition, a.hasName(), b.hasName()), ite(condition, a.name(), b.name()),
          ite(condition, a.other(), b.other()));
    } else if (then instanceof BoolTerm a && otherwise instanceof BoolTerm b) {
      return new BoolTerm(logic.choose(condition, a.value(), b.value()));
    } else if (then instanceof IntTerm a && otherwise instanceof IntTerm b) {
      return new IntTerm(Logic.number(logic.ite(condition, a.value(), b.value())));
    } else if (then instanceof Tuple a && otherwise instanceof Tuple b && a.parts().size() == b.parts().size()) {
      return new Tuple(paired(a, b, (x, y) -> ite(condition, x, y)).toList());
    } else if (then instanceof RecordTerm a && otherwise instanceof RecordTerm b) {
      return iteRecord(condition, a, b);
    } else if (then instanceof SetTerm a && otherwise instanceof SetTerm b) {
      return a.isSame(b) ? a : logic.set(a.element().or(b.element()), a.isFinite() && b.isFinite(),
          element -> logic.choose(condition, a.contains().apply(element), b.contains().apply(element)));
    } else if (areSequences(then, otherwise)) {
      if (then instanceof Tuple && otherwise instanceof Tuple) {
        logic.noteMixedUse();
      }
      return logic.sequences.ite(condition, logic.sequences.of(then), logic.sequences.of(otherwise));
    }
    FunctionTerm a = function(then, otherwise);
    FunctionTerm b = function(otherwise, then);
    return logic.sets.piecewise((SetTerm) ite(condition, a.domain(), b.domain()), arg -> condition, a, b);
  }

  /**
   * Returns whether to treat both terms as sequences. Two functions with the same domain remain functions, because the
   * conversion would lose their domain.
   */
  private static boolean areSequences(Term a, Term b) {
    return SequenceOps.isSequence(a) && SequenceOps.isSequence(b)
        && !(a instanceof FunctionTerm x && b instanceof FunctionTerm y && x.domain().isSame(y.domain()));
  }

  private FunctionTerm function(Term term, Term partner) {
    if (term instanceof FunctionTerm || SequenceOps.isSequence(term)) {
      return logic.sets.function(term);
    }
    throw new Untranslatable("mixes values of " + logic.typeOf(term) + " and of " + logic.typeOf(partner));
  }

  private RecordTerm iteRecord(BoolExpr condition, RecordTerm a, RecordTerm b) {
    SortedMap<String, Field> fields = new TreeMap<>();
    a.fields()
        .forEach((name, field) -> fields.put(name, new Field(field.value(), logic.and(condition, field.present()))));
    b.fields()
        .forEach((name, field) -> fields.merge(name,
            new Field(field.value(), logic.and(logic.not(condition), field.present())),
            (mine, theirs) -> new Field(ite(condition, mine.value(), theirs.value()),
                logic.choose(condition, a.fields().get(name).present(), field.present()))));
    return new RecordTerm(fields);
  }

  private static <T> Stream<T> paired(Tuple a, Tuple b, BiFunction<Term, Term, T> pair) {
    return IntStream.range(0, a.parts().size()).mapToObj(i -> pair.apply(a.parts().get(i), b.parts().get(i)));
  }

  BoolExpr equal(Term a, Term b) {
    noteForms(a, b);
    if (a.equals(b)) {
      return logic.yes;
    } else if (a instanceof Union union) {
      return logic.choose(union.hasName(), equal(union.name(), b), equal(union.other(), b));
    } else if (b instanceof Union) {
      return equal(b, a);
    } else if (a.isName() || b.isName()) {
      return a.isName() && b.isName() ? equalNames(a, b) : logic.no;
    } else if (a instanceof BoolTerm x && b instanceof BoolTerm y) {
      return logic.iff(x.value(), y.value());
    } else if (a instanceof IntTerm x && b instanceof IntTerm y) {
      return logic.equal(x.value(), y.value());
    } else if (a instanceof Tuple x && b instanceof Tuple y) {
      return x.parts().size() != y.parts().size() ? logic.no : logic.and(paired(x, y, (p, q) -> equal(p, q)));
    } else if (a instanceof RecordTerm x && b instanceof RecordTerm y) {
      Set<String> names = new TreeSet<>(x.fields().keySet());
      names.addAll(y.fields().keySet());
      return logic.and(names.stream().map(name -> equal(x.fields().get(name), y.fields().get(name))));
    } else if (a instanceof SetTerm x && b instanceof SetTerm y) {
      return logic.sets.equal(x, y);
    } else if (areSequences(a, b)) {
      return logic.sequences.equal(logic.sequences.of(a), logic.sequences.of(b));
    }
    FunctionTerm x = function(a, b);
    FunctionTerm y = function(b, a);
    return logic.and(equal(x.domain(), y.domain()), y.domain().element() == Basic.ANY ? logic.yes
        : x.domain().each().apply(arg -> equal(x.at().apply(arg), y.at().apply(arg))));
  }

  private BoolExpr equalNames(Term a, Term b) {
    if (a instanceof Atom x) {
      return logic.equal(x.value(), logic.atom(b, x.sort()));
    } else if (b instanceof Atom y) {
      return logic.equal(logic.atom(a, y.sort()), y.value());
    } else if (a instanceof Choice choice) {
      return logic.choose(choice.condition(), equal(choice.yes(), b), equal(choice.no(), b));
    }
    return b instanceof Choice ? equal(b, a) : logic.no;
  }

  private BoolExpr equal(Field a, Field b) {
    BoolExpr first = a == null ? logic.no : a.present();
    BoolExpr second = b == null ? logic.no : b.present();
    return logic.and(logic.iff(first, second), first.equals(logic.no) || second.equals(logic.no) ? logic.yes
        : logic.implies(first, equal(a.value(), b.value())));
  }
}
