package dev.rollcall.conformance.tlc.engine;

import dev.rollcall.conformance.tlc.Evaluator.Meaning;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import tla2sany.semantic.DecimalNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.impl.FastTool;

/** Hashes SANY's syntax tree. {@link TreeReader} does not serve, because it drops what the prover cannot use. */
record MeaningReader(FastTool tool, SourceText source) {
  Meaning read() {
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    Meaning meaning = new Meaning(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(),
        new TheoremReader(tool, source).read());
    Stream.<SymbolNode>concat(Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
        .forEach(symbol -> meaning.definitions().put(symbol.getName().toString(), hash(symbol)));
    Stream.of(root.getOpDefs()).forEach(each -> addFairness(each.getBody(),
        meaning.fairness().computeIfAbsent(each.getName().toString(), any -> new TreeMap<>())));
    Stream.of(tool.getAssumptions())
        .forEach(each -> meaning.assumptions().merge("ASSUME " + source.of(each), hash(each), String::concat));
    return meaning;
  }

  /** Splits a temporal formula into conjuncts. One of an instance stays whole, and so includes its actions. */
  private void addFairness(ExprOrOpArgNode formula, Map<String, String> found) {
    if (formula == null || formula.getLevel() < LevelConstants.TemporalLevel) {
      return;
    } else if (formula instanceof OpApplNode use && GuardReader.isConjunction(use)) {
      Stream.of(use.getArgs()).forEach(conjunct -> addFairness(conjunct, found));
    } else if (formula instanceof OpApplNode use && use.getOperator() instanceof OpDefNode called
        && called.getArity() == 0 && !called.getInRecursive()) {
      addFairness(called.getBody(), found);
    } else if (!QuantifiedSteps.isStep(formula)) {
      found.merge(source.of(formula), hash(formula), String::concat);
    }
  }

  private String hash(SemanticNode node) {
    StringBuilder text = new StringBuilder();
    write(node, new IdentityHashMap<>(), text);
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Serializes a tree. A node that was written before appears as its number, so recursive definitions terminate. */
  private void write(SemanticNode node, IdentityHashMap<SemanticNode, Integer> seen, StringBuilder text) {
    if (node == null || seen.putIfAbsent(node, seen.size()) != null) {
      text.append('#').append(seen.get(node));
      return;
    }
    List<SemanticNode> parts = new ArrayList<>();
    text.append('(').append(node instanceof SymbolNode symbol ? symbol.getName()
        : node instanceof StringNode string ? string.getRep().length() + ":" + string.getRep()
            : node instanceof NumeralNode || node instanceof DecimalNode ? node : node.getClass().getSimpleName());
    if (node instanceof OpApplNode use) {
      Stream.ofNullable(use.getUnbdedQuantSymbols()).flatMap(Stream::of).forEach(parts::add);
      for (int i = 0; use.getBdedQuantBounds() != null && i < use.getBdedQuantBounds().length; i++) {
        text.append(use.isBdedQuantATuple()[i]).append(use.getBdedQuantSymbolLists()[i].length);
        parts.addAll(List.of(use.getBdedQuantSymbolLists()[i]));
      }
    } else if (node instanceof SubstInNode instance) {
      Stream.of(instance.getSubsts()).forEach(each -> parts.add(each.getOp()));
    } else if (node instanceof OpDefNode definition && definition.getBody() != null) {
      parts.addAll(List.of(definition.getParams()));
    }
    // The bodies in standard modules are placeholders, which differ between versions of TLC.
    if (!(node instanceof OpDefNode definition && (definition.getBody() == null
        || definition.getSource().getOriginallyDefinedInModuleNode().isStandard()))) {
      Overrides.parts(node).forEach(parts::add);
    }
    parts.forEach(part -> write(part, seen, text));
    text.append(')');
  }
}
