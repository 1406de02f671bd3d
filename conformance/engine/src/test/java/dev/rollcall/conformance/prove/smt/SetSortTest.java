package dev.rollcall.conformance.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Quantifier;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the cardinality axioms directly. End-to-end tests would rarely expose an unsound axiom: the prover stops as
 * soon as it finds a small counterexample, before it uses most axioms.
 */
class SetSortTest {
  @Test
  void every_cardinality_axiom_holds_for_all_subsets_of_a_set_of_three_elements() {
    try (Context z3 = Solvers.context()) {
      Logic logic = new Logic(z3, Map.of(), Map.of("Nodes", List.of("n1", "n2", "n3")));
      List<Term> nodes = logic.elements(logic.atoms("Nodes")).orElseThrow();
      SetSort sort = new SetSort(logic, logic.atoms("Nodes"), "set");
      Solver solver = z3.mkSolver();
      List<Expr<?>> subsets = new ArrayList<>();
      for (int bits = 0; bits < 1 << nodes.size(); bits++) {
        Expr<?> set = z3.mkConst("subset" + bits, sort.sort);
        subsets.add(set);
        for (int i = 0; i < nodes.size(); i++) {
          Solvers.add(solver, logic.iff(sort.contains(set, nodes.get(i)), z3.mkBool((bits & (1 << i)) != 0)));
        }
        Solvers.add(solver, logic.equal(sort.asArgument(set), set));
        Solvers.add(solver, logic.equal(sort.size(set, true), z3.mkInt(Integer.bitCount(bits))));
        Solvers.add(solver, logic.equal(sort.size(set, false), z3.mkInt(Integer.bitCount(bits))));
      }

      List<BoolExpr> laws =
          Stream.of(SetSort.Laws.values()).flatMap(group -> sort.laws(group).stream()).distinct().toList();
      laws.forEach(law -> addInstances(solver, (Quantifier) law, subsets, List.of()));

      assertThat(laws).isNotEmpty();
      assertThat(solver.check()).isEqualTo(Status.SATISFIABLE);
    }
  }

  private static void addInstances(Solver solver, Quantifier law, List<Expr<?>> subsets, List<Expr<?>> chosen) {
    if (chosen.size() == law.getNumBound()) {
      Solvers.add(solver, (BoolExpr) law.getBody().substituteVars(chosen.toArray(Expr<?>[]::new)));
    } else {
      subsets
          .forEach(set -> addInstances(solver, law, subsets, Stream.concat(chosen.stream(), Stream.of(set)).toList()));
    }
  }
}
