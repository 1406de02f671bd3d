package dev.rollcall.conformance.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntSort;
import dev.rollcall.conformance.prove.smt.Term.Extent;
import dev.rollcall.conformance.prove.smt.Term.FunctionTerm;
import dev.rollcall.conformance.prove.smt.Term.IntTerm;
import dev.rollcall.conformance.prove.smt.Term.Sequence;
import dev.rollcall.conformance.prove.smt.Term.SetTerm;
import dev.rollcall.conformance.prove.smt.Term.Tuple;
import dev.rollcall.conformance.prove.smt.Term.Union;
import dev.rollcall.conformance.prove.smt.Type.Basic;
import java.util.List;

/** The TLA+ operators on sequences, including tuples and functions over {@code 1 .. n}. Not thread-safe. */
public final class SequenceOps {
  private final Logic logic;

  SequenceOps(Logic logic) {
    this.logic = logic;
  }

  static boolean isSequence(Term term) {
    return term instanceof Sequence || term instanceof Tuple
        || term instanceof FunctionTerm function && function.domain().isIndices();
  }

  public Sequence of(Term term) {
    if (term instanceof Union union) {
      // If the value may be a tuple or None, convert the tuple to a sequence first. Otherwise None would become a
      // sequence of the tuple's length, although the result must be unspecified.
      return (Sequence) logic.withoutName(new Union(union.hasName(), union.name(), of(union.other())));
    } else if (term instanceof Sequence sequence) {
      return sequence;
    } else if (term instanceof Tuple tuple) {
      List<Term> parts = tuple.parts();
      Type element = parts.stream().map(subSeq -> logic.typeOf(subSeq).general()).reduce(Basic.ANY, Type::or);
      return new Sequence(logic.z3.mkInt(parts.size()), element, index -> at(parts, index));
    } else if (!isSequence(term)) {
      throw logic.unexpected(term, "a sequence");
    }
    logic.noteMixedUse();
    FunctionTerm function = (FunctionTerm) term;
    return new Sequence(
        function.domain().extent() instanceof Extent.Interval indices ? logic.atLeastZero(indices.last())
            : logic.z3.mkInt(0),
        ((Type.Function) logic.typeOf(function)).to().general(), function.at());
  }

  private Term at(List<Term> parts, Term index) {
    if (parts.isEmpty()) {
      throw new Untranslatable("takes an element of <<>>");
    }
    Term value = parts.getLast();
    for (int i = parts.size() - 1; i > 0; i--) {
      value = logic.ite(logic.equal(logic.number(index), logic.z3.mkInt(i)), parts.get(i - 1), value);
    }
    return value;
  }

  private BoolExpr isIndex(Term term, Sequence sequence) {
    Expr<IntSort> index = logic.number(term);
    return logic.and(logic.z3.mkGe(index, logic.z3.mkInt(1)), logic.z3.mkLe(index, sequence.length()));
  }

  BoolExpr equal(Sequence a, Sequence b) {
    return logic.and(logic.equal(a.length(), b.length()), a.element() == Basic.ANY || b.element() == Basic.ANY
        ? logic.yes : logic.all(Basic.INTEGER,
            index -> logic.implies(isIndex(index, a), logic.equal(a.at().apply(index), b.at().apply(index)))));
  }

  Sequence ite(BoolExpr condition, Sequence a, Sequence b) {
    return new Sequence(Logic.number(logic.ite(condition, a.length(), b.length())), a.element().or(b.element()),
        a.element() == Basic.ANY ? b.at() : b.element() == Basic.ANY ? a.at()
            : index -> logic.ite(condition, a.at().apply(index), b.at().apply(index)));
  }

  /** Returns {@code Seq(elements)}. */
  public SetTerm all(SetTerm elements) {
    return logic.set(new Type.Sequence(elements.element()), false, value -> {
      Sequence sequence = of(value);
      return sequence.element() == Basic.ANY ? logic.yes : logic.all(Basic.INTEGER,
          index -> logic.implies(isIndex(index, sequence), elements.contains().apply(sequence.at().apply(index))));
    });
  }

  /** Returns a copy of the sequence with the given length, and with the value stored at the given index. */
  Sequence with(Sequence sequence, Term key, Term value, Expr<IntSort> length) {
    return new Sequence(length, sequence.element().or(logic.typeOf(value).general()),
        sequence.element() == Basic.ANY ? index -> value
            : index -> logic.ite(logic.equal(index, key), value, sequence.at().apply(index)));
  }

  public Sequence append(Sequence sequence, Term last) {
    Expr<IntSort> length = logic.z3.mkAdd(sequence.length(), logic.z3.mkInt(1));
    return with(sequence, new IntTerm(length), last, length);
  }

  public Sequence concat(Sequence a, Sequence b) {
    if (a.element() == Basic.ANY || b.element() == Basic.ANY) {
      return a.element() == Basic.ANY ? b : a;
    }
    return new Sequence(logic.z3.mkAdd(a.length(), b.length()), a.element().or(b.element()),
        index -> logic.ite(isIndex(index, a), a.at().apply(index),
            b.at().apply(new IntTerm(logic.z3.mkSub(logic.number(index), a.length())))));
  }

  public Sequence subSeq(Sequence sequence, Expr<IntSort> first, Expr<IntSort> last) {
    Expr<IntSort> skipped = logic.z3.mkSub(first, logic.z3.mkInt(1));
    return new Sequence(logic.atLeastZero(logic.z3.mkSub(last, skipped)), sequence.element(),
        index -> sequence.at().apply(new IntTerm(logic.z3.mkAdd(logic.number(index), skipped))));
  }
}
