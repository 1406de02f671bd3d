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
import tla2sany.semantic.ASTConstants;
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
import tlc2.tool.BuiltInOPs;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.FastTool;

/** Hashes SANY's syntax tree. {@link TreeReader} does not serve, because it drops what the prover cannot use. */
final class MeaningReader {
  private final FastTool tool;
  private final SourceText source;
  private final Map<String, String> coarse = new TreeMap<>();

  /** What a hash covers. */
  private enum Detail {
    EXACT,
    /** A named tuple of variables counts only by its name. */
    WITHOUT_TUPLES,
    /** The effects of actions do not count either, because a new variable changes them. Their guards do count. */
    WITHOUT_EFFECTS
  }

  MeaningReader(FastTool tool, SourceText source) {
    this.tool = tool;
    this.source = source;
  }

  Meaning read() {
    ModuleNode root = tool.getSpecProcessor().getRootModule();
    Meaning meaning = new Meaning(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(),
        new TheoremReader(tool, source).read(), coarse);
    Stream.<SymbolNode>concat(Stream.of(root.getConstantDecls()), Stream.of(root.getOpDefs()))
        .forEach(symbol -> meaning.definitions().put(symbol.getName().toString(), hash(symbol, Detail.WITHOUT_TUPLES)));
    Stream.of(root.getOpDefs()).forEach(each -> addFairness(each.getBody(),
        meaning.fairness().computeIfAbsent(each.getName().toString(), _ -> new TreeMap<>())));
    Stream.of(tool.getAssumptions())
        .forEach(each -> meaning.assumptions()
            .merge("ASSUME " + source.of(each), hash(each, Detail.WITHOUT_TUPLES), String::concat));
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
      found.merge(source.of(formula), hash(formula, Detail.WITHOUT_EFFECTS), String::concat);
    }
  }

  /** Returns the exact hash of a formula, and records its coarse hash. */
  private String hash(SemanticNode node, Detail ofCoarse) {
    String hash = digest(node, Detail.EXACT);
    coarse.put(hash, digest(node, ofCoarse));
    return hash;
  }

  private static String digest(SemanticNode node, Detail detail) {
    StringBuilder text = new StringBuilder();
    write(node, detail, new IdentityHashMap<>(), text);
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** The bodies in standard modules are placeholders, which differ between versions of TLC. */
  private static boolean isBuiltIn(OpDefNode definition) {
    return definition.getBody() == null || definition.getSource().getOriginallyDefinedInModuleNode().isStandard();
  }

  /** Returns whether a formula is a tuple of one or more variables or such tuples, or the name of one. */
  private static boolean isTuple(SemanticNode formula) {
    if (!(formula instanceof OpApplNode use && use.getOperator() instanceof OpDefNode called)) {
      return false;
    } else if (applies(use, ToolGlobals.OPCODE_tup)) {
      return use.getArgs().length > 0 && Stream.of(use.getArgs()).allMatch(part -> isVariable(part) || isTuple(part));
    }
    return called.getArity() == 0 && !called.getInRecursive() && isTuple(called.getBody());
  }

  private static boolean isVariable(SemanticNode formula) {
    return formula instanceof OpApplNode use && use.getOperator().getKind() == ASTConstants.VariableDeclKind;
  }

  /** Returns whether a formula is an UNCHANGED clause, or has the form {@code x' = e}. */
  private static boolean isEffect(SemanticNode formula) {
    return applies(formula, ToolGlobals.OPCODE_unchanged) || (applies(formula, ToolGlobals.OPCODE_eq)
        && applies(((OpApplNode) formula).getArgs()[0], ToolGlobals.OPCODE_prime));
  }

  private static boolean applies(SemanticNode formula, int opCode) {
    return formula instanceof OpApplNode use && BuiltInOPs.getOpCode(use.getOperator().getName()) == opCode;
  }

  /** Returns the conjuncts of a formula that are not effects. */
  private static Stream<SemanticNode> withoutEffects(SemanticNode formula) {
    if (formula instanceof OpApplNode use && GuardReader.isConjunction(use)) {
      return Stream.of(use.getArgs()).flatMap(MeaningReader::withoutEffects);
    }
    return isEffect(formula) ? Stream.empty() : Stream.of(formula);
  }

  /** Serializes a tree. A node that was written before appears as its number, so recursive definitions terminate. */
  private static void write(
      SemanticNode node, Detail detail, IdentityHashMap<SemanticNode, Integer> seen, StringBuilder text) {
    if (node == null || seen.putIfAbsent(node, seen.size()) != null) {
      text.append('#').append(seen.get(node));
      return;
    } else if (detail == Detail.WITHOUT_EFFECTS
        && (isEffect(node) || (node instanceof OpApplNode use && GuardReader.isConjunction(use)))) {
      text.append("(and");
      withoutEffects(node).forEach(conjunct -> write(conjunct, detail, seen, text));
      text.append(')');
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
    boolean countsOnlyByName = node instanceof OpDefNode definition
        && (isBuiltIn(definition) || (detail != Detail.EXACT && isTuple(definition.getBody())));
    if (!countsOnlyByName) {
      Overrides.parts(node).forEach(parts::add);
    }
    parts.forEach(part -> write(part, detail, seen, text));
    text.append(')');
  }
}
