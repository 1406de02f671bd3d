package dev.rollcall.conformance.tlc.engine;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.FastTool;
import tlc2.tool.impl.ModelConfig;
import tlc2.util.Vect;
import tlc2.value.IValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;

/**
 * Resolves the configuration's overrides by TLC's rules. {@code Op <- Other} and {@code Op = value} replace only the Op
 * that is visible in the root module. An override scoped with {@code [M]} replaces the body of Op in module M, and so
 * affects all instances of M. Immutable.
 */
final class Overrides {
  private final FastTool tool;
  private final ModuleNode root;
  /** The overrides, by root module symbol. A module-scoped override uses the definition's body as its key. */
  private final IdentityHashMap<SemanticNode, Replacement> replacements = new IdentityHashMap<>();
  /**
   * The CONSTANT operators that are called with a primed argument. The set holds names, because an INSTANCE substitutes
   * symbols by name by default.
   */
  private final Set<String> actions = new HashSet<>();

  sealed interface Replacement {}

  record ByName(SymbolNode other) implements Replacement {}

  /** An override {@code name = value}, where the name is qualified to be unique in the spec. */
  record ByValue(String name, IValue value) implements Replacement {}

  /** An override that cannot be translated, with its description for error messages. */
  record Unsupported(String what) implements Replacement {}

  Overrides(FastTool tool) {
    this.tool = tool;
    this.root = tool.getSpecProcessor().getRootModule();
    ModelConfig config = tool.getModelConfig();
    Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (ModuleNode module : tool.getSpecProcessor().getModuleTbl().getModuleNodes()) {
      String name = module.getName().toString();
      for (OpDefNode definition : module.getOpDefs()) {
        findActions(definition.getBody(), seen);
        find(definition, name + "!", (Map<?, ?>) config.getModOverrides().get(name),
            (Vect<?>) config.getModConstants().get(name))
            .ifPresent(replacement -> replacements.put(definition.getBody(), replacement));
      }
    }
    for (OpDefNode definition : root.getOpDefs()) {
      find(definition, "", config.getOverrides(), config.getConstants())
          .ifPresent(replacement -> replacements.put(definition, replacement));
    }
    for (SymbolNode constant : root.getConstantDecls()) {
      find(constant, "", config.getOverrides(), null).ifPresent(replacement -> replacements.put(constant, replacement));
    }
  }

  private void findActions(SemanticNode node, Set<SemanticNode> seen) {
    if (node == null || !seen.add(node)) {
      return;
    } else if (node instanceof OpApplNode use && use.getOperator().getKind() == ASTConstants.ConstantDeclKind
        && use.getLevel() == LevelConstants.ActionLevel) {
      actions.add(use.getOperator().getName().toString());
    }
    Stream.ofNullable(node.getChildren()).flatMap(Arrays::stream).forEach(part -> findActions(part, seen));
  }

  /** Finds a symbol's override. TLC stores each assignment of the configuration as a list: name, arguments, value. */
  private Optional<Replacement> find(SymbolNode node, String prefix, Map<?, ?> names, Vect<?> lines) {
    String name = node.getName().toString();
    if (names != null && names.get(name) instanceof String other) {
      return Optional.of(named(root, other).<Replacement>map(ByName::new)
          .orElseGet(() -> new Unsupported("the override " + name + " <- " + other)));
    }
    for (int i = 0; lines != null && i < lines.size(); i++) {
      Vect<?> line = (Vect<?>) lines.elementAt(i);
      if (name.equals(line.elementAt(0))) {
        return Optional.of(line.size() == 2 ? new ByValue(prefix + name, (IValue) line.lastElement())
            : new Unsupported("the override " + name + "(...) = ..., which lists values by argument"));
      }
    }
    return Optional.empty();
  }

  /** Looks up a definition or constant by name in the root module. */
  static Optional<SymbolNode> named(ModuleNode root, String name) {
    return Optional.<SymbolNode>ofNullable(root.getOpDef(name)).or(() -> Arrays.stream(root.getConstantDecls())
        .filter(constant -> constant.getName().toString().equals(name)).findFirst());
  }

  /**
   * Returns the configuration's override of a symbol. Overrides of a CONSTANT are normally ignored, because a proof
   * holds for all values of the constant. They do apply if they depend on the state, or if their arguments let them
   * determine the next state.
   */
  Optional<Replacement> of(SymbolNode node) {
    Replacement replacement = configured(node);
    if (node.getKind() == ASTConstants.ConstantDeclKind && !actions.contains(node.getName().toString())
        && !dependsOnState(node, Collections.newSetFromMap(new IdentityHashMap<>()))) {
      return Optional.empty();
    } else if (replacement instanceof ByName name) {
      String override = "the override " + node.getName() + " <- " + name.other().getName();
      if (name.other().getArity() != node.getArity()) {
        return Optional.of(new Unsupported(override + ", which has another number of parameters"));
      } else if (ofBody(name.other()) != null) {
        // Reject an override whose replacement is itself overridden: TLC applies the second override inconsistently.
        return Optional.of(new Unsupported(override + ", which is overridden itself"));
      }
    }
    return Optional.ofNullable(replacement);
  }

  private Replacement configured(SymbolNode node) {
    return replacements.containsKey(node) ? replacements.get(node) : ofBody(node);
  }

  private Replacement ofBody(SymbolNode node) {
    return bodies(node).map(replacements::get).filter(found -> found != null).findFirst().orElse(null);
  }

  /** Returns whether TLC runs a Java method for a definition, whose body may then be a mere placeholder. */
  boolean isInJava(SymbolNode node) {
    return bodies(node).anyMatch(body -> {
      Object attached = body.getToolObject(tool.getId());
      return attached != null
          && !(body instanceof NumeralNode number && attached instanceof IntValue value && value.val == number.val())
          && !(body instanceof StringNode text && attached instanceof StringValue string
              && string.val.equals(text.getRep()));
    });
  }

  /** Returns a definition's body, and then each inner body found by unwrapping INSTANCE substitutions. */
  private static Stream<ExprNode> bodies(SymbolNode node) {
    return Stream.iterate(node instanceof OpDefNode definition ? definition.getBody() : null, body -> body != null,
        body -> body instanceof SubstInNode instance ? instance.getBody() : null);
  }

  /**
   * Returns whether a syntax node depends on the state after the configuration's overrides are applied. The TLA+ level
   * that the parser computes ignores overrides.
   */
  private boolean dependsOnState(SemanticNode node, Set<SemanticNode> seen) {
    if (node == null || !seen.add(node)) {
      return false;
    } else if (node instanceof SymbolNode symbol && configured(symbol) != null) {
      return configured(symbol) instanceof ByName name && dependsOnState(name.other(), seen);
    } else if (node instanceof OpDefNode definition) {
      return definition.getLevel() > LevelConstants.ConstantLevel || dependsOnState(definition.getBody(), seen);
    }
    return parts(node).anyMatch(part -> dependsOnState(part, seen));
  }

  /** Returns the operator that a node applies or passes, if any, and then its children. A child may be null. */
  static Stream<SemanticNode> parts(SemanticNode node) {
    return Stream.concat(Stream.ofNullable(node instanceof OpApplNode use ? use.getOperator()
        : node instanceof OpArgNode argument ? argument.getOp() : null),
        Stream.ofNullable(node.getChildren()).flatMap(Arrays::stream));
  }
}
