package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Theorem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.TheoremNode;
import tlc2.tool.impl.FastTool;

/** Reads the theorems of the root module and of the modules that it extends. Ignores their proofs. */
final class TheoremReader {
  private final FastTool tool;
  private final SourceText source;
  private final ModuleNode root;

  TheoremReader(FastTool tool, SourceText source) {
    this.tool = tool;
    this.source = source;
    this.root = tool.getSpecProcessor().getRootModule();
  }

  List<Theorem> read() {
    // SANY lists a theorem once for each path of EXTENDS that leads to it.
    return Stream.of(root.getTheorems()).distinct().map(this::read).toList();
  }

  private Theorem read(TheoremNode theorem) {
    String name = (theorem.getDef() == null ? "" : theorem.getName() + " ")
        + Theorem.location(theorem.getLocation().source() + ".tla", theorem.getLocation().beginLine());
    String statement = source.of(theorem.getTheorem());
    List<LevelNode> sides = operands(theorem.getTheorem(), "=>");
    if (sides.isEmpty() || sides.get(0).getLevel() != LevelConstants.TemporalLevel) {
      return new Theorem(name, statement, Set.of(), List.of(), List.of(statement));
    }
    Set<String> premises = new TreeSet<>();
    addPremises(sides.get(0), premises);
    List<Boolean> hypotheses = conjuncts(sides.get(0))
        .filter(conjunct -> conjunct.getLevel() == LevelConstants.ConstantLevel).map(this::isTrue).toList();
    return new Theorem(name, statement, premises, hypotheses,
        conjuncts(sides.get(1)).flatMap(this::conclusions).toList());
  }

  private void addPremises(LevelNode formula, Set<String> premises) {
    for (LevelNode conjunct : conjuncts(formula).toList()) {
      Optional<OpDefNode> named = definition(conjunct);
      if (QuantifiedSteps.isStep(conjunct)) {
        LevelNode action = operands(operands(conjunct, "[]").get(0), "$SquareAct").get(0);
        premises.add(Theorem.always(text(action)));
      } else if (named.isPresent() && premises.add(text(conjunct))) {
        addPremises(named.get().getBody(), premises);
      }
    }
  }

  private Stream<String> conclusions(LevelNode formula) {
    List<LevelNode> invariant = operands(formula, "[]");
    return invariant.isEmpty() ? Stream.of(text(formula))
        : conjuncts(invariant.get(0)).map(this::text).map(Theorem::always);
  }

  /** Returns the name by which a configuration can refer to the formula, or else its text in parentheses. */
  private String text(LevelNode formula) {
    return definition(formula).map(named -> named.getName().toString()).orElseGet(() -> "(" + source.of(formula) + ")");
  }

  /** Excludes a LOCAL definition of another module, whose name may mean something else in the root module. */
  private Optional<OpDefNode> definition(LevelNode formula) {
    return formula instanceof OpApplNode use && use.getOperator() instanceof OpDefNode named && named.getArity() == 0
        && named.getBody() != null && named.equals(root.getOpDef(named.getName())) ? Optional.of(named)
            : Optional.empty();
  }

  /** A hypothesis that TLC cannot evaluate counts as false: the model is not known to be an instance of the theorem. */
  private boolean isTrue(LevelNode hypothesis) {
    try {
      return hypothesis instanceof ExprNode formula && tool.isValid(formula);
    } catch (RuntimeException | StackOverflowError e) {
      return false;
    }
  }

  private static Stream<LevelNode> conjuncts(LevelNode formula) {
    return formula instanceof OpApplNode use && GuardReader.isConjunction(use)
        ? Stream.of(use.getArgs()).flatMap(TheoremReader::conjuncts) : Stream.of(formula);
  }

  /** Returns the operands if the formula applies this operator, and otherwise an empty list. */
  private static List<LevelNode> operands(LevelNode formula, String operator) {
    return formula instanceof OpApplNode use && use.getOperator().getName().toString().equals(operator)
        ? List.of(use.getArgs()) : List.of();
  }
}
