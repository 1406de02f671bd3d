package dev.rollcall.conformance.tlc.engine;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.ModelConfig;

/**
 * Rejects {@code C <- Def} if {@code Def} is a constant expression with a random value. TLC draws a new value at each
 * use of {@code C}. Even {@code C # C} could then hold, and TLC could miss a violation.
 */
final class RandomOverrides {
  private RandomOverrides() {}

  static void refuse(FastTool tool) {
    ModelConfig config = tool.getModelConfig();
    Map<?, ?> byModule = config.getModOverrides();
    Stream.concat(Stream.of(config.getOverrides()), byModule.values().stream())
        .forEach(overrides -> ((Map<?, ?>) overrides).forEach((name, other) -> {
          OpDefNode definition = tool.getSpecProcessor().getRootModule().getOpDef(other.toString());
          if (definition != null && definition.getArity() == 0 && definition.getLevel() == LevelConstants.ConstantLevel
              && isRandom(definition, Collections.newSetFromMap(new IdentityHashMap<>()))) {
            throw new IllegalArgumentException("the override " + name + " <- " + other + " is random, and TLC would "
                + "draw a new value at each use of " + name + ". Define " + name + " in the module instead.");
          }
        }));
  }

  private static boolean isRandom(SemanticNode node, Set<SemanticNode> seen) {
    if (node == null || !seen.add(node)) {
      return false;
    } else if (node instanceof OpDefNode definition) {
      return isStandard(definition, "Random") || isRandom(definition.getBody(), seen);
    }
    // Some TLC versions, such as 1.8.0, have a separate TLCEval class. They evaluate a constant argument of TLCEval
    // only once, so that argument does not count as random.
    boolean isCached = node instanceof OpApplNode use && use.getOperator() instanceof OpDefNode definition
        && isStandard(definition, "TLCEval") && FastTool.class.getResource("/tlc2/module/TLCEval.class") != null;
    return !isCached && Overrides.parts(node).anyMatch(part -> isRandom(part, seen));
  }

  private static boolean isStandard(OpDefNode definition, String prefix) {
    OpDefNode source = definition.getSource();
    return source.getName().toString().startsWith(prefix)
        && Set.of("TLC", "Randomization").contains(source.getLocation().source());
  }
}
