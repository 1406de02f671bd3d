package dev.rollcall.conformance.tlc.engine;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;

/**
 * Finds the range of each action parameter in the next-state relation, as the source text of a constant set. Skips
 * instances and LET, because their names are local. Single-use.
 */
final class ParameterSets {
  private final SourceText source;
  private final Map<SymbolNode, String> sets = new HashMap<>();
  private final Set<OpDefNode> visited = new HashSet<>();

  /**
   * @param next the next-state relation; null if the spec has no behaviour
   */
  ParameterSets(Action next, SourceText source) {
    this.source = source;
    if (next != null) {
      visit(next.pred);
    }
  }

  /** Returns the range of each action parameter. Omits a range that is unknown or differs between call sites. */
  Map<String, String> of(OpDefNode action) {
    Map<String, String> found = new LinkedHashMap<>();
    if (action != null && action.getParams() != null) {
      for (FormalParamNode param : action.getParams()) {
        String set = sets.getOrDefault(param, "");
        if (!set.isEmpty()) {
          found.put(param.getName().toString(), set);
        }
      }
    }
    return found;
  }

  private void visit(SemanticNode formula) {
    if (!(formula instanceof OpApplNode application)) {
      return;
    }
    ExprNode[] bounds = application.getBdedQuantBounds();
    for (int i = 0; bounds != null && i < bounds.length; i++) {
      for (FormalParamNode symbol : application.getBdedQuantSymbolLists()[i]) {
        add(symbol, application.isBdedQuantATuple()[i] ? "" : text(bounds[i]));
      }
    }
    if (application.getOperator() instanceof OpDefNode called && called.getParams() != null) {
      ExprOrOpArgNode[] args = application.getArgs();
      for (int i = 0; i < called.getParams().length && i < args.length; i++) {
        add(called.getParams()[i],
            args[i] instanceof OpApplNode name ? sets.getOrDefault(name.getOperator(), "") : "");
      }
      if (visited.add(called)) {
        visit(called.getBody());
      }
    }
    for (ExprOrOpArgNode arg : application.getArgs()) {
      visit(arg);
    }
  }

  private void add(SymbolNode param, String set) {
    sets.merge(param, set, (known, other) -> known.equals(other) ? known : "");
  }

  private String text(ExprNode set) {
    boolean isConstant = set.getLevel() == LevelConstants.ConstantLevel
        && set.getAllParams().stream().noneMatch(FormalParamNode.class::isInstance);
    return isConstant ? source.of(set) : "";
  }
}
